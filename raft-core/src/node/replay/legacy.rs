//! The functions that only earlier revisions call.

use crate::progress::Outgoing;
use crate::{Event, LogIndex, Node, ProgressState, StepDownCause};

/// Revisions 1 and 2 treat a missing reply as a loss.
impl Node {
    /// Sends a heartbeat, or makes `replicate` send again what has had no reply.
    pub(crate) fn resend_or_send_heartbeat(&mut self, peer_position: usize) {
        let peer = &mut self.leadership.progress[peer_position];
        let follower = peer.id;
        match peer.state {
            ProgressState::Probe => peer.probe_sent = false,
            ProgressState::Snapshot => self.resend_chunk_on_timeout(peer_position),
            ProgressState::Replicate if peer.ack_overdue => {
                peer.probe_from(peer.match_index.next());
                self.event(Event::ProgressChanged { follower, state: ProgressState::Probe });
            }
            ProgressState::Replicate => {
                peer.ack_overdue = peer.inflight() > 0;
                self.send_heartbeat(peer_position);
            }
        }
    }

    /// Resends a chunk that was unanswered for an interval. It switches to the latest snapshot if no chunk has arrived
    /// and the entries after the older snapshot are no longer retained.
    fn resend_chunk_on_timeout(&mut self, peer_position: usize) {
        let first_index = self.first_retained_index();
        let peer = &mut self.leadership.progress[peer_position];
        let Some(outgoing) = &mut peer.outgoing else { return };
        if !outgoing.chunk_sent || !outgoing.stalled {
            outgoing.stalled = outgoing.chunk_sent;
            return self.send_heartbeat(peer_position);
        }
        outgoing.chunk_sent = false;
        // The reply may have been lost, or the follower may have lost all its chunks. A transfer that has begun
        // continues, or it would restart with each lost chunk and never finish.
        let is_unstarted = outgoing.offset == 0;
        let is_obsolete = outgoing.snapshot.last_included_index.next() < first_index;
        if let Some(newer) = self.snapshot.as_ref().filter(|_| is_unstarted && is_obsolete) {
            peer.send_snapshot(newer.clone());
        }
    }
}

impl Outgoing {
    /// Whether a follower that asks for the bytes from `next` on has lost chunks. Before a timeout, its reply may just
    /// be old.
    pub(crate) const fn is_lost_after_timeout(&self, next: usize) -> bool {
        next < self.offset && self.stalled
    }
}

/// Revisions 1 and 2 limit the uncommitted entries instead of the whole backlog. In later ones the count is `None`.
impl Node {
    pub(crate) fn uncommitted_bytes(&self) -> usize {
        self.leadership.uncommitted_bytes.unwrap_or_default()
    }

    pub(crate) fn init_uncommitted_bytes(&mut self) {
        let uncommitted = self.log.iter_from(self.commit_index.next());
        self.leadership.uncommitted_bytes = Some(uncommitted.map(|(_, entry)| entry.size()).sum());
    }

    pub(crate) fn grow_uncommitted_bytes(&mut self, size: usize) {
        if let Some(bytes) = &mut self.leadership.uncommitted_bytes {
            *bytes += size;
        }
    }

    /// Subtracts the committed entries after `from`.
    pub(crate) fn shrink_uncommitted_bytes(&mut self, from: LogIndex) {
        if let Some(bytes) = &mut self.leadership.uncommitted_bytes {
            let committed = self.log.iter_from(from.next()).take_while(|(index, _)| *index <= self.commit_index);
            *bytes = bytes.saturating_sub(committed.map(|(_, entry)| entry.size()).sum());
        }
    }
}

/// Revision 3 ignores entries after a handover.
impl Node {
    /// Whether this server handed over because of its disk, and that disk has not even stored the successor's term.
    pub(crate) fn is_disk_still_stalled(&self) -> bool {
        self.step_down_cause == Some(StepDownCause::SlowDisk) && self.durability.is_storing_hard_state()
    }
}
