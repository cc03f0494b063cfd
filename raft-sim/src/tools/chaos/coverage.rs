//! Coverage: the abstract protocol states, called situations, that a run has reached.
//!
//! A situation describes the servers relative to each other, without ids or numbers: their roles, whose term and commit
//! index lag, whether each log equals the most up-to-date one, is a prefix of it or diverges, any pending membership
//! change, and the messages in flight. Two runs with the same situations have tested the same things.

use std::collections::BTreeSet;

use raft_core::{LogIndex, MessageKind, Node, Term};

use crate::base::hash::PortableHasher;
use crate::parts::server::Server;
use crate::world::raft::World;

/// The situations of a run, as hashes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coverage(BTreeSet<u64>);

impl Coverage {
    /// Records the current situation.
    pub(super) fn record(&mut self, world: &World) {
        self.0.insert(situation(world));
    }

    /// Adds the situations of another run.
    pub fn extend(&mut self, other: &Self) {
        self.0.extend(&other.0);
    }

    /// How many of its situations are not among others.
    pub(super) fn beyond(&self, others: &Self) -> usize {
        self.0.difference(&others.0).count()
    }

    /// The situations, as hashes in ascending order.
    pub fn situations(&self) -> impl Iterator<Item = u64> {
        self.0.iter().copied()
    }
}

/// The highest term, the highest commit index and the most up-to-date log among all servers.
struct Best<'a> {
    term: Term,
    commit: LogIndex,
    node: Option<&'a Node>,
}

fn situation(world: &World) -> u64 {
    let best = Best {
        term: world.nodes().map(Node::current_term).max().unwrap_or_default(),
        commit: world.nodes().map(Node::commit_index).max().unwrap_or_default(),
        node: world.nodes().max_by_key(|node| (node.log().last_term(), node.log().last_index())),
    };
    let mut servers: Vec<_> = world.servers().iter().map(|server| relative_state(server, &best)).collect();
    servers.sort_unstable();
    let mut in_flight: Vec<_> =
        world.messages().iter().filter_map(|it| rare(it.message.kind(), it.message.term < best.term)).collect();
    in_flight.sort_unstable();
    in_flight.dedup();
    PortableHasher::hash_of(&(servers, in_flight))
}

/// A hash of one server's state relative to the others.
fn relative_state(server: &Server, best: &Best<'_>) -> u64 {
    let Some(node) = server.node() else { return PortableHasher::hash_of(&0_u8) };
    let log = node.log();
    let tail = match best.node.map(Node::log) {
        Some(other) if log.last_index() < log.first_index() => u8::from(other.last_index() > log.last_index()),
        Some(other) if other.term_at(log.last_index()) != Some(log.last_term()) => 2,
        Some(other) => u8::from(other.last_index() > log.last_index()),
        None => 0,
    };
    let configuration = node.configuration();
    let membership = (
        configuration.is_joint(),
        configuration.is_voter(node.id()),
        configuration.learners().is_empty(),
        log.configuration_index() > node.commit_index(),
    );
    PortableHasher::hash_of(&(
        (server.status() as u8, node.role() as u8),
        (best.term.0 - node.current_term().0).min(2),
        (tail, node.commit_index() < best.commit, log.last_index() > node.commit_index()),
        log.last_term() < node.current_term(),
        (membership, server.snapshot_begun().is_some()),
    ))
}

/// The features of a message in flight that count towards a situation, if any.
fn rare(kind: MessageKind, is_old: bool) -> Option<(u8, bool)> {
    let is_rare = !matches!(kind, MessageKind::AppendEntries | MessageKind::AppendEntriesReply);
    (is_old || is_rare).then_some((kind as u8, is_old))
}
