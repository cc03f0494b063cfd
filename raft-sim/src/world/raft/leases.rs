//! Explains stale lease reads that follow a forced election.
//!
//! A lease relies on each follower waiting for its election timeout before it votes, even for itself (dissertation §6.4.1).
//! [`Action::Timeout`](crate::Action::Timeout) skips that wait.

use raft_core::{Node, NodeId, Rule};

use super::World;
use crate::base::time::Time;
use crate::model::action::ReadName;
use crate::model::event::OperationId;
use crate::parts::client::OperationKind;

impl World {
    /// Fires a server's election timer early.
    pub(super) fn force_election(&mut self, id: NodeId) {
        let is_leader = self.server(id).node().is_some_and(|node| node.role().is_leader());
        if self.options.lease_drift_permille.is_some() && !is_leader {
            self.forced_elections.retain(|(candidate, _)| *candidate != id);
            self.forced_elections.push((id, self.now));
        }
        self.with_node(id, Node::campaign);
    }

    /// The forced election that voided the lease under which `leader` answers a read: its candidate and its time.
    pub(super) fn election_voiding_lease(&self, leader: NodeId, read: OperationId) -> Option<(NodeId, Time)> {
        let read = self.clients.operation(read)?;
        let term = self.server(leader).node()?.current_term();
        let uses_lease = matches!(read.kind, OperationKind::Get { mode: ReadName::Lease, .. })
            && self.rules.raft.has(Rule::ReadIndex);
        // No lease lasts longer than the shortest election timeout.
        let longest_lease = Time::of_ticks(self.options.election_timeout_min.0);
        self.forced_elections.iter().copied().rfind(|&(candidate, time)| {
            uses_lease
                && time.after(longest_lease) > read.called_at
                && self.server(candidate).durable().hard_state.current_term > term
        })
    }
}
