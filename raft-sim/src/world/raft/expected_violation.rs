//! Whether the violation that a scenario expects has occurred.

use raft_core::{EntryKind, LogIndex, Node};

use super::World;
use crate::check::liveness::Liveness;
use crate::model::event::Outcome;
use crate::parts::client::Operation;
use crate::scenario::condition::Condition;
use crate::scenario::expected_violation::ExpectedViolation;

impl ExpectedViolation {
    /// Whether the property is violated in a world whose script is over.
    pub fn is_broken(self, world: &World) -> bool {
        match self {
            Self::Invariant(invariant) => world.violations().iter().any(|found| found.violation.invariant == invariant),
            Self::Liveness(property) => !holds_at_end(property, world),
            Self::Health(property) => world.health_violations().iter().any(|violation| violation.property == property),
            Self::Level(level) => world.history().satisfies(level) == Some(false),
            // These expectations are checked together with all others.
            Self::Expectation => {
                world.script().lines().iter().any(|line| line.expect_off.is_some() || line.meanwhile_off.is_some())
            }
        }
    }
}

/// Whether a liveness property holds at the end of a run.
fn holds_at_end(property: Liveness, world: &World) -> bool {
    let mut writes = world.operations().iter().filter(|operation| operation.is_write());
    let known = world.furthest().map(Node::configuration);
    let is_member = |node: &Node| known.is_some_and(|known| known.is_member(node.id()));
    let is_ok = |operation: &Operation| matches!(operation.returned, Some((_, Outcome::Ok)));
    match property {
        Liveness::OneLeader => world.nodes().filter(|node| node.role().is_leader()).count() == 1,
        Liveness::AcknowledgedEverywhere => writes.filter(|write| is_ok(write)).all(|write| {
            let command = write.command().unwrap_or_default();
            let mut members = world.nodes().filter(|node| is_member(node));
            members.all(|node| node.log().last_included_index() > LogIndex(0) || holds(node, command.as_bytes()))
        }),
        Liveness::LogsEqual => Condition::Converged.holds(world),
        Liveness::ProposalsResolved => {
            let is_resolved = world.operations().iter().all(|operation| operation.returned.is_some());
            is_resolved && writes.next_back().is_none_or(is_ok)
        }
        Liveness::ReconfigurationEnds => {
            // A removed server may never learn that the change is complete.
            known.is_some_and(|known| !known.is_joint()) && Condition::Converged.holds(world)
        }
        // The final state cannot decide this, so `ExpectedViolation::all` omits it.
        Liveness::LeaderStays => true,
    }
}

/// Whether a command is in a node's log. Compacted entries cannot be checked.
fn holds(node: &Node, command: &[u8]) -> bool {
    let mut entries = node.log().iter_from(LogIndex(1));
    entries.any(|(_, entry)| matches!(&entry.kind, EntryKind::Command(payload) if payload.as_bytes() == command))
}
