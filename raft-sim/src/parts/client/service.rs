//! The interface that clients need from a world of any design.

use std::hash::{Hash, Hasher};

use raft_core::{LogIndex, NodeId};

use super::{Clients, load, requests};
use crate::base::time::Time;
use crate::model::config::ClusterConfig;
use crate::model::event::{EventId, OperationId, Outcome};

/// A world with servers that clients can ask.
pub(crate) trait Service {
    fn clients(&self) -> &Clients;
    fn clients_mut(&mut self) -> &mut Clients;
    /// What the run started from.
    fn settings(&self) -> &ClusterConfig;
    /// The present moment.
    fn time(&self) -> Time;
    /// The event that caused the current step.
    fn trigger(&mut self) -> &mut Option<EventId>;
    /// Appends to the event stream; returns the id of the new event.
    fn record_client_event(&mut self, server: Option<NodeId>, cause: Option<EventId>, what: Note) -> EventId;
    /// Schedules a call of [`handle`].
    fn plan(&mut self, time: Time, due: Due);

    /// How many servers there are, with ids from 1.
    fn server_count(&self) -> u64;
    /// Whether a server is not crashed.
    fn is_up(&self, server: NodeId) -> bool;
    /// Whether a running server is processing its input.
    fn is_listening(&self, server: NodeId) -> bool;
    /// The server that a client without latency reaches. If there is none, an event records that.
    fn server_for_clients(&mut self) -> Option<NodeId>;
    /// A server takes a client's request, or refuses it; it says so with [`requests::reply`], now or later. Returns the index of
    /// the entry that a write became, if servers have a log.
    fn take_request(&mut self, server: NodeId, operation: OperationId, request: u32) -> Option<LogIndex>;
    /// Whether servers recognise a write that is sent again.
    fn has_sessions(&self) -> bool;

    /// An operation was called.
    fn was_called(&mut self, operation: OperationId);
    /// An operation has ended, with this event.
    fn has_ended(&mut self, operation: OperationId, outcome: Outcome, event: EventId);
}

/// A client event.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Note {
    /// An operation began.
    Called(OperationId),
    /// A request has reached a server.
    Asked(OperationId),
    /// A client turned to another server.
    Redirected(OperationId, NodeId),
    /// A client sent its request again.
    Resent(OperationId),
    /// An operation ended.
    Returned(OperationId, Outcome),
}

/// A scheduled client event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Due {
    /// The next operation of an open loop, by its number.
    Load(u32),
    /// A client of the load calls its next operation.
    Call(u32),
    /// A request reaches a server; with the event of its sending.
    Request(NodeId, OperationId, u32, EventId),
    /// An answer reaches its client; with its cause.
    Reply(OperationId, u32, EventId),
    /// A client's backoff ends.
    TryAgain(OperationId, u32),
}

/// Runs a scheduled event.
pub(crate) fn handle(world: &mut impl Service, due: Due) {
    match due {
        Due::Load(number) => load::next(world, number),
        Due::Call(worker) => load::work(world, worker),
        Due::Request(server, operation, request, sent) => requests::arrive(world, server, operation, request, sent),
        Due::Reply(operation, request, cause) => requests::reply_arrives(world, operation, request, cause),
        Due::TryAgain(operation, request) => requests::end_backoff(world, operation, request),
    }
}

impl Hash for Due {
    /// The tags continue those of the world's own scheduled events. Event ids do not affect the future, so they are
    /// omitted.
    fn hash<H: Hasher>(&self, state: &mut H) {
        match *self {
            Self::Load(number) => (3_u8, number).hash(state),
            Self::Request(server, operation, request, _) => (7_u8, server, operation, request).hash(state),
            Self::Reply(operation, request, _) => (8_u8, operation, request).hash(state),
            Self::TryAgain(operation, request) => (9_u8, operation, request).hash(state),
            Self::Call(worker) => (10_u8, worker).hash(state),
        }
    }
}
