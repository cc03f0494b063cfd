//! Entries that a leader has compacted and keeps in memory, because a follower still needs them.
//!
//! A healthy follower is often a few entries behind the commit index, and a follower that installs a snapshot needs every
//! entry after it. Without these entries the first would get the whole state, and the second one snapshot after another.
//! They are not persisted, and go when the leader steps down.

use alloc::boxed::Box;

use crate::node::State;
use crate::{Log, LogIndex, Node, Progress, ProgressState};

/// The entries right before the leader's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Retained {
    /// Ends at the `last_included_index` of the leader's log.
    pub(super) log: Log,
    /// Size of the entries in `log`.
    bytes: usize,
}

impl Node {
    /// The first entry that this node can send. It is before [`Log::first_index`] while a leader retains compacted entries
    /// for its followers; see [`Node::compact`].
    ///
    /// ```
    /// # mod tour { include!(concat!(env!("CARGO_MANIFEST_DIR"), "/doc/tour.rs")); } use tour::Cluster;
    /// # use raft_core::LogIndex;
    /// # let mut cluster = Cluster::start(&[1, 2, 3]);
    /// # cluster.node(1).campaign();
    /// # cluster.settle();
    /// # let slow = cluster.0.remove(&3);
    /// let index = cluster.node(1).propose("x".into())?;
    /// cluster.settle();                                    // S3 has not acknowledged the entry
    /// let leader = cluster.node(1);
    /// leader.compact(index, b"x".as_slice())?;
    /// assert_eq!((leader.first_retained_index(), leader.log().first_index()), (index, index.next()));
    /// leader.discard_retained_entries();
    /// assert_eq!(leader.first_retained_index(), index.next());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn first_retained_index(&self) -> LogIndex {
        self.retained_log().unwrap_or(&self.log).first_index()
    }

    /// Frees the compacted entries that a leader retains. Followers that need them get the snapshot.
    pub fn discard_retained_entries(&mut self) {
        if let State::Leader(leadership) = &mut self.state {
            leadership.retained.0 = None;
        }
    }

    /// The log from which a leader sends the entry at `index`; it also has the term of the entry before.
    pub(super) fn log_holding(&self, index: LogIndex) -> &Log {
        if index > self.log.last_included_index() { &self.log } else { self.retained_log().unwrap_or(&self.log) }
    }

    /// Retains the entries up to `index`, which are about to be compacted, as far as followers need them.
    pub(super) fn retain_through(&mut self, index: LogIndex) {
        let State::Leader(leadership) = &mut self.state else { return };
        if !self.revision.0.retains_compacted_entries() {
            return;
        }
        let retained = leadership.retained.0.get_or_insert_with(|| {
            let mut log = self.log.clone();
            log.truncate_after(log.last_included_index());
            Box::new(Retained { log, bytes: 0 })
        });
        for (_, entry) in self.log.iter_from(self.log.first_index()).take_while(|(at, _)| *at <= index) {
            retained.bytes += entry.size();
            retained.log.append(entry.clone());
        }
        self.trim_retained();
    }

    /// Drops the retained entries that no responsive follower needs, and the oldest ones beyond the size limit.
    pub(super) fn trim_retained(&mut self) {
        let State::Leader(leadership) = &mut self.state else { return };
        let Some(retained) = &mut leadership.retained.0 else { return };
        let is_served = |peer: &&Progress| peer.silence < self.options.election_timeout_min && !peer.has_lost_entries();
        let needed = leadership.progress.iter().filter(is_served).map(first_needed).min().unwrap_or(LogIndex::MAX);
        let mut dropped = retained.log.last_included_index();
        for (index, entry) in retained.log.iter_from(dropped.next()) {
            if index >= needed && retained.bytes <= self.options.max_snapshot_bytes {
                break;
            }
            retained.bytes -= entry.size();
            dropped = index;
        }
        if dropped == retained.log.last_index() {
            leadership.retained.0 = None;
        } else {
            retained.log.drop_through(dropped);
        }
    }

    fn retained_log(&self) -> Option<&Log> {
        let State::Leader(leadership) = &self.state else { return None };
        leadership.retained.0.as_ref().map(|retained| &retained.log)
    }
}

/// The first entry that may have to be sent to a follower.
fn first_needed(peer: &Progress) -> LogIndex {
    if peer.state == ProgressState::Snapshot { peer.next_index } else { peer.match_index.next() }
}
