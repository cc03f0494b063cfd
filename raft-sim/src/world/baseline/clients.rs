//! Connects the baseline world to the clients, which are the same as in the Raft world.

use raft_core::{LogIndex, NodeId};

use super::{BaselineEventKind, BaselineWorld, Due};
use crate::base::time::Time;
use crate::model::config::ClusterConfig;
use crate::model::event::{EventId, OperationId, Outcome};
use crate::parts::client::{self, Clients, Note, Reply, Service, Wait, requests};
use crate::parts::server::Status;
use crate::world::baseline::node::{Refusal, Request, RequestId};
use crate::world::shared_service::shared_service_methods;

impl Service for BaselineWorld {
    shared_service_methods!(BaselineEventKind, Due);

    fn is_up(&self, server: NodeId) -> bool {
        self.server(server).status() != Status::Crashed
    }

    fn is_listening(&self, server: NodeId) -> bool {
        self.server(server).status() == Status::Up
    }

    /// The primary of the latest epoch, or the first running server in a design without a primary.
    fn server_for_clients(&mut self) -> Option<NodeId> {
        let mut running = self.servers.iter().filter(|server| server.status() == Status::Up);
        let found = if self.servers.iter().all(|server| server.epoch().is_none()) {
            running.next()
        } else {
            running.filter(|server| server.is_primary()).max_by_key(|server| server.epoch())
        };
        let found = found.map(|server| server.id);
        if found.is_none() {
            self.event(None, self.trigger, BaselineEventKind::Refused(Refusal::Nobody));
        }
        found
    }

    fn take_request(&mut self, server: NodeId, operation: OperationId, number: u32) -> Option<LogIndex> {
        let asked = self.clients.operation(operation)?;
        let request = Request { key: asked.key.clone(), kind: asked.kind.clone() };
        // The node may reply at once, so register the wait first.
        self.clients.wait_for(server, operation, number, Wait::Node);
        let (now, mut refusal) = (self.now, None);
        match self.server(server).status() {
            Status::Crashed => refusal = Some(Refusal::Crashed),
            Status::Paused => refusal = Some(Refusal::Paused),
            Status::Up => self.with_node(server, |node, effects| {
                refusal = node.request(RequestId { operation, number }, request, now, effects).err();
            }),
        }
        if let Some(why) = refusal {
            self.event(Some(server), self.trigger, BaselineEventKind::Refused(why));
            let known = self.server(server).epoch().filter(|_| self.is_listening(server));
            let leader = known.map(|epoch| epoch.primary);
            requests::reply(self, operation, number, Reply::Refused { leader });
        }
        None
    }

    /// These designs treat a retried write as a new one.
    fn has_sessions(&self) -> bool {
        false
    }

    fn was_called(&mut self, id: OperationId) {
        if let Some(operation) = self.clients.operation(id) {
            self.freshness.called(id, operation);
        }
    }

    fn has_ended(&mut self, id: OperationId, _: Outcome, event: EventId) {
        let Some(operation) = self.clients.operation(id) else { return };
        let oldest = self.clients.oldest_call().unwrap_or(event);
        if let Some(missed) = self.freshness.ended(id, operation, oldest) {
            self.stale_reads += 1;
            self.event(None, Some(event), BaselineEventKind::StaleRead(id, missed));
        }
    }
}

impl BaselineWorld {
    /// Delivers a node's reply, if the client is still waiting.
    pub(super) fn answer(&mut self, RequestId { operation, number }: RequestId, reply: Reply, cause: Option<EventId>) {
        let trigger = std::mem::replace(&mut self.trigger, cause);
        requests::reply(self, operation, number, reply);
        self.trigger = trigger;
    }
}
