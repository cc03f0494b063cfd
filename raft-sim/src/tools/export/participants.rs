//! The clients of a run, and the host on which each event happens.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::NodeId;

use crate::base::error::SimError;
use crate::base::limits::MAX_DRAWN_CLIENTS;
use crate::base::reasons;
use crate::model::event::{Event, EventKind, OperationId};
use crate::world::raft::World;

/// Where an event happens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Host {
    /// The user, the script or the checker.
    User,
    /// The network, where messages are lost or duplicated.
    Network,
    /// A server.
    Server(NodeId),
    /// A client, numbered in the order of first calls.
    Client(usize),
}

/// The clients of a run.
pub(super) struct Participants {
    clients: Vec<Arc<str>>,
    numbers: BTreeMap<Arc<str>, usize>,
}

impl Participants {
    /// The clients that have called an operation so far.
    pub(super) fn of(world: &World) -> Result<Self, SimError> {
        let (mut clients, mut numbers) = (Vec::new(), BTreeMap::new());
        for operation in world.operations().iter() {
            if !numbers.contains_key(&operation.client) {
                numbers.insert(operation.client.clone(), clients.len());
                clients.push(operation.client.clone());
            }
        }
        if clients.len() > MAX_DRAWN_CLIENTS {
            return Err(reasons::too_many_clients(MAX_DRAWN_CLIENTS, clients.len()));
        }
        Ok(Self { clients, numbers })
    }

    /// The names of the clients, in the order of their first calls.
    pub(super) fn clients(&self) -> &[Arc<str>] {
        &self.clients
    }

    /// The number of the client of an operation.
    pub(super) fn client_of(&self, world: &World, id: OperationId) -> Option<usize> {
        self.numbers.get(&world.operations().get(id.0 as usize)?.client).copied()
    }

    pub(super) fn host(&self, world: &World, event: &Event) -> Host {
        match &event.kind {
            EventKind::Acted(_) | EventKind::Expected(..) | EventKind::Violated(_) => Host::User,
            EventKind::Lost(..) | EventKind::Duplicated(_) => Host::Network,
            EventKind::Called(id)
            | EventKind::Returned(id, _)
            | EventKind::Redirected(id, _)
            | EventKind::Resent(id) => self.client_of(world, *id).map_or(Host::User, Host::Client),
            _ => event.server().map_or(Host::User, Host::Server),
        }
    }
}
