//! The enabled steps of a state, in a fixed order.

use raft_core::NodeId;

use super::code::Code;
use super::config::Bounds;
use super::tables::Tables;

/// The counters of bounded events. Four bits each, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Count {
    Timeouts,
    Heartbeats,
    Proposals,
    Reads,
    Crashes,
    Drops,
    Duplicates,
    Snapshots,
    Changes,
    Transfers,
}

/// The values of all counters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counts(pub(super) u64);

impl Counts {
    pub(super) const fn get(self, count: Count) -> u32 {
        (self.0 >> (4 * count as u32)) as u32 & 15
    }

    pub(super) const fn plus(self, count: Count) -> Self {
        Self(self.0 + (1 << (4 * count as u32)))
    }
}

/// One step of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// An input to the server at this zero-based position.
    Transition(u8, Code),
    /// A message arrives.
    Deliver(u32),
    /// A message is lost.
    Drop(u32),
    /// A message is duplicated.
    Duplicate(u32),
}

/// A step and the counter that it increments.
#[derive(Clone, Copy, Debug)]
pub(super) struct Move {
    pub(super) step: Step,
    /// The position of its message among those in flight.
    pub(super) at: u16,
    pub(super) count: Option<Count>,
}

/// A state: one word per server, one for the history, two for the counters, and one per message in flight, sorted by
/// hash.
#[derive(Clone, Copy)]
pub(super) struct State<'a> {
    pub(super) words: &'a [u32],
    pub(super) total: usize,
}

impl<'a> State<'a> {
    pub(super) fn servers(self) -> &'a [u32] {
        &self.words[..self.total]
    }

    pub(super) const fn history(self) -> u32 {
        self.words[self.total]
    }

    pub(super) const fn counts(self) -> Counts {
        Counts(self.words[self.total + 1] as u64 | (self.words[self.total + 2] as u64) << 32)
    }

    pub(super) fn messages(self) -> &'a [u32] {
        &self.words[self.total + 3..]
    }

    /// Lists the enabled steps, in an order that depends only on the state.
    pub(super) fn moves(self, tables: &Tables, choices: &Choices, moves: &mut Vec<Move>) {
        moves.clear();
        let counts = self.counts();
        let may = |count: Count| counts.get(count) < choices.limits[count as usize];
        let mut transition = |at: usize, code: Code, count: Option<Count>| {
            moves.push(Move { step: Step::Transition(at as u8, code), at: 0, count });
        };
        for (at, &server) in self.servers().iter().enumerate() {
            let summary = tables.summaries[server as usize];
            if !summary.is_up {
                transition(at, Code::RESTART, None);
                continue;
            }
            if summary.is_syncing {
                transition(at, Code::SYNC, None);
            }
            if summary.is_leader {
                let proposal = choices.proposals.get(counts.get(Count::Proposals) as usize);
                if let Some(&proposal) = proposal {
                    transition(at, Code::propose(proposal), Some(Count::Proposals));
                }
                if may(Count::Heartbeats) {
                    transition(at, Code::HEARTBEAT, Some(Count::Heartbeats));
                }
                if may(Count::Reads) {
                    let acknowledged = tables.histories.get(self.history()).acknowledged;
                    transition(at, Code::read(acknowledged), Some(Count::Reads));
                }
                if may(Count::Changes) {
                    (0..choices.changes).for_each(|change| transition(at, Code::change(change), Some(Count::Changes)));
                }
                if may(Count::Transfers) {
                    let others = (0..self.total).filter(|&other| other != at).map(|other| NodeId(other as u64 + 1));
                    others.for_each(|target| transition(at, Code::transfer(target), Some(Count::Transfers)));
                }
            } else if may(Count::Timeouts) {
                transition(at, Code::TIMEOUT, Some(Count::Timeouts));
            }
            if may(Count::Snapshots) {
                transition(at, Code::SNAPSHOT, Some(Count::Snapshots));
            }
            if may(Count::Crashes) {
                transition(at, Code::CRASH, Some(Count::Crashes));
            }
        }
        let messages = self.messages();
        for (at, &message) in messages.iter().enumerate() {
            // Identical messages lead to the same state.
            if at > 0 && messages[at - 1] == message {
                continue;
            }
            let at = at as u16;
            let receiver = self.servers()[tables.addresses[message as usize].to as usize];
            if tables.summaries[receiver as usize].is_up {
                moves.push(Move { step: Step::Deliver(message), at, count: None });
            }
            if may(Count::Drops) {
                moves.push(Move { step: Step::Drop(message), at, count: Some(Count::Drops) });
            }
            if may(Count::Duplicates) {
                moves.push(Move { step: Step::Duplicate(message), at, count: Some(Count::Duplicates) });
            }
        }
    }
}

/// The limits and choices of steps, the same in all states.
pub(super) struct Choices {
    limits: [u32; 10],
    /// The commands, in the order in which they are proposed.
    proposals: Vec<u32>,
    changes: usize,
    pub(super) messages: usize,
}

impl Choices {
    pub(super) fn of(bounds: &Bounds, changes: usize, proposals: Vec<u32>) -> Self {
        let limits = bounds.counts().map(|(_, limit)| limit);
        Self { limits, proposals, changes, messages: bounds.messages as usize }
    }
}
