//! Connects the Raft world to the clients.

use raft_core::{LogIndex, NodeId};

use super::{Due, World};
use crate::base::time::Time;
use crate::model::action::ReadName;
use crate::model::config::ClusterConfig;
use crate::model::event::{EventId, EventKind, OperationId, Outcome};
use crate::model::rules::WorldRule;
use crate::parts::client::{self, Clients, Note, OperationKind, Service};

impl Service for World {
    fn clients(&self) -> &Clients {
        &self.clients
    }

    fn clients_mut(&mut self) -> &mut Clients {
        &mut self.clients
    }

    fn settings(&self) -> &ClusterConfig {
        &self.config
    }

    fn time(&self) -> Time {
        self.now
    }

    fn trigger(&mut self) -> &mut Option<EventId> {
        &mut self.trigger
    }

    fn record_client_event(&mut self, server: Option<NodeId>, cause: Option<EventId>, what: Note) -> EventId {
        let kind = match what {
            Note::Called(id) => EventKind::Called(id),
            Note::Asked(id) => EventKind::Asked(id),
            Note::Redirected(id, to) => EventKind::Redirected(id, to),
            Note::Resent(id) => EventKind::Resent(id),
            Note::Returned(id, outcome) => EventKind::Returned(id, outcome),
        };
        self.event(server, cause, kind)
    }

    fn plan(&mut self, time: Time, due: client::Due) {
        self.schedule(time, Due::Client(due));
    }

    fn server_count(&self) -> u64 {
        self.servers.len() as u64
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.server(server).node.is_some()
    }

    fn is_listening(&self, server: NodeId) -> bool {
        self.server(server).is_responsive()
    }

    fn server_for_clients(&mut self) -> Option<NodeId> {
        self.leader_for_clients()
    }

    fn take_request(&mut self, server: NodeId, operation: OperationId, request: u32) -> Option<LogIndex> {
        self.take(server, operation, request)
    }

    fn has_sessions(&self) -> bool {
        self.rules.has(WorldRule::ClientSessions)
    }

    fn was_called(&mut self, id: OperationId) {
        let is_linearizable = self.clients.operation(id).is_some_and(|operation| match operation.kind {
            OperationKind::Get { mode, .. } => matches!(mode, ReadName::ReadIndex | ReadName::Lease),
            _ => operation.kind == OperationKind::Sync,
        });
        if is_linearizable {
            self.checker.read_called(id, self.now);
        }
    }

    fn has_ended(&mut self, id: OperationId, outcome: Outcome, _: EventId) {
        if outcome != Outcome::Ok && self.clients.operation(id).is_some_and(|operation| !operation.is_write()) {
            self.checker.read_failed(id);
        }
    }
}
