//! Ordered links with a bandwidth and an unlimited queue, as TCP connections are, and an account of what they carried.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raft_core::{LogIndex, Message, Rpc, Term};

use crate::plan::{Plan, Random};

/// Bytes of a message without entries or data.
const HEADER: usize = 50;

pub(crate) struct Network {
    /// By sender, then by receiver.
    pub(crate) links: Vec<Vec<Link>>,
    pub(crate) loss_permille: u64,
    /// The messages that arrive in the next millisecond, in the one after it, and so on.
    arrivals: VecDeque<Vec<Message>>,
    latency: u64,
    random: Random,
}

#[derive(Default)]
pub(crate) struct Link {
    pub(crate) is_cut: bool,
    /// Bytes of entries and snapshots that were sent for the first time in their term, and those that were sent again.
    pub(crate) new_bytes: usize,
    pub(crate) repeated_bytes: usize,
    /// Bytes of entries and snapshots that were sent while the link was cut.
    pub(crate) undeliverable_bytes: usize,
    /// Messages lost at random.
    pub(crate) losses: usize,
    pub(crate) longest_queue_bytes: usize,
    bytes_per_ms: u64,
    /// When the queue will be empty, in units of the time that one byte takes.
    free_at: u64,
    /// Each index that was sent, with the leader's term.
    sent_entries: BTreeSet<(Term, LogIndex)>,
    /// For each term and snapshot, the highest offset sent.
    sent_snapshots: BTreeMap<(Term, u64), u64>,
}

impl Network {
    pub(crate) fn new(plan: &Plan) -> Self {
        let link = |a: &u64, b: &u64| Link { bytes_per_ms: *a.min(b), ..Link::default() };
        Self {
            links: plan.bytes_per_ms.iter().map(|a| plan.bytes_per_ms.iter().map(|b| link(a, b)).collect()).collect(),
            loss_permille: 0,
            arrivals: VecDeque::new(),
            latency: plan.latency,
            random: Random::new(plan.seed, 1),
        }
    }

    pub(crate) fn cut(&mut self, a: usize, b: usize) {
        self.links[a][b].is_cut = true;
        self.links[b][a].is_cut = true;
    }

    pub(crate) fn heal(&mut self) {
        self.loss_permille = 0;
        self.links.iter_mut().flatten().for_each(|link| link.is_cut = false);
    }

    pub(crate) fn send(&mut self, message: Message, now: u64) {
        let link = &mut self.links[message.from.0 as usize][message.to.0 as usize];
        let bytes = link.count(&message);
        if link.is_cut {
            link.undeliverable_bytes += bytes;
            return;
        }
        let start = now * link.bytes_per_ms;
        link.free_at = link.free_at.max(start) + (HEADER + bytes) as u64;
        let queue = link.free_at - start;
        link.longest_queue_bytes = link.longest_queue_bytes.max(queue as usize);
        if (self.random.below(1_000) as u64) < self.loss_permille {
            link.losses += 1;
            return;
        }
        let slot = (queue / link.bytes_per_ms + self.latency - 1) as usize;
        if slot >= self.arrivals.len() {
            self.arrivals.resize_with(slot + 1, Vec::new);
        }
        self.arrivals[slot].push(message);
    }

    /// Lets a millisecond pass, and returns what arrives.
    pub(crate) fn tick(&mut self) -> Vec<Message> {
        self.arrivals.pop_front().unwrap_or_default()
    }
}

impl Link {
    /// Counts the bytes of entries or of a snapshot in a message, and returns them.
    fn count(&mut self, message: &Message) -> usize {
        let (bytes, repeated) = match &message.rpc {
            Rpc::AppendEntries(append) => {
                let first = append.prev_log_index.next();
                let entries = append.entries.as_slice().iter().enumerate();
                let known = entries.filter(|(at, _)| !self.sent_entries.insert((message.term, first.plus(*at))));
                (append.entries.size(), known.map(|(_, entry)| entry.size()).sum())
            }
            Rpc::InstallSnapshot(chunk) => {
                let highest = self.sent_snapshots.entry((message.term, chunk.last_included_index.0)).or_default();
                let known = highest.saturating_sub(chunk.offset) as usize;
                *highest = (chunk.offset + chunk.data.len() as u64).max(*highest);
                (chunk.data.len(), known.min(chunk.data.len()))
            }
            _ => (0, 0),
        };
        self.new_bytes += bytes - repeated;
        self.repeated_bytes += repeated;
        bytes
    }
}
