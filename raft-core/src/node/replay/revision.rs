//! The revisions, and how each earlier one deviates from the latest.

/// The behaviour of a node, for programs that replay recorded runs. Every other driver needs [`Revision::LATEST`], which
/// [`Node::new`](crate::Node::new) gives.
///
/// All revisions are safe and use the same messages and storage. Earlier ones stall under faults that later ones tolerate.
///
/// ```
/// # use raft_core::{Configuration, Node, NodeId, NodeSetup, Persisted, Revision};
/// # let disk = Persisted::bootstrap(Configuration::of_voters([NodeId(1)]));
/// let node = Node::new(NodeSetup::new(NodeId(1), 0), disk)?;
/// assert_eq!(node.revision(), Revision::LATEST);
/// assert_eq!(node.with_revision(Revision::V1).revision(), Revision::V1);
/// # Ok::<(), raft_core::SetupError>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Revision {
    /// The behaviour of version 1 scenarios.
    V1,
    /// The behaviour of version 2 scenarios.
    ///
    /// | situation | version 1 | version 2 |
    /// |---|---|---|
    /// | a pre-candidate becomes a candidate | its election timer runs on, so a slow network or disk can prevent every election | the timer restarts |
    /// | a new leader's followers have slow disks | check-quorum counts from the election, so the leader can step down before any follower has stored the no-op | it counts from the first heartbeat, which followers answer at once |
    /// | the leader's disk hangs | the leader applies nothing and answers no client | it applies what a majority of other servers has stored |
    /// | the leader compacts its log (`compactEvery`) | a follower that lacks any compacted entry needs a snapshot | the leader retains the entries that responsive followers need |
    /// | a leadership transfer during a membership change | the leader may append `C_new` after `TimeoutNow`, or step down before sending it | `C_new` waits for the transfer, and a removed leader sends `TimeoutNow` before it steps down |
    /// | a follower has lost acknowledged entries | its rejections are ignored as outdated | an event (`refused`, reason `lostEntries`) names the loss and how to recover |
    V2,
    /// The behaviour of version 3 scenarios.
    ///
    /// | situation | version 2 | version 3 |
    /// |---|---|---|
    /// | entries or a snapshot chunk get no reply for a heartbeat interval | they are sent again | an empty message checks whether they arrived, and they are sent again only if they are missing |
    /// | heartbeats are queued behind entries for a follower with a slow disk | the leader hears nothing until the disk has stored them | the follower replies once per heartbeat interval |
    /// | the leader's disk hangs | it applies what a majority of other servers has stored | it applies only what it has persisted, and transfers leadership |
    /// | a majority replies but stores nothing | the leader stays | it steps down after 12 minimum election timeouts |
    /// | a disk or a state machine is slow | entries pile up without limit | `maxUncommittedBytes` limits all entries that wait to be applied |
    /// | a read makes no progress | it waits | it is refused (reason `readExpired`) after two maximum election timeouts |
    /// | a server compacts its log (`compactEvery`) | only a leader retains entries, for followers that replied within an election timeout | entries are retained through 12 minimum election timeouts of silence, a slow restore and a change of leader |
    /// | a follower returns in the middle of a snapshot | it may install an obsolete one first | it gets the latest |
    /// | a follower reads before it has heard of a commit | it waits for the next heartbeat | the heartbeat that confirms the read tells it |
    /// | a majority refuses to vote for a candidate | it becomes a follower | it stays a candidate (§5.2) |
    V3,
    /// The behaviour of version 4 scenarios.
    ///
    /// | situation | version 3 | version 4 |
    /// |---|---|---|
    /// | the leader's disk is behind other slow disks | it transfers leadership after a minimum election timeout | it also waits for four times the recent commit latency |
    /// | a majority has received entries and stores none | the leader steps down after 12 minimum election timeouts | it stays if the other voters cannot form a majority |
    /// | equally slow disks take longer than an election timeout to store the votes | no election succeeds | the timer restarts without a new election; a slower disk gets more restarts |
    /// | a server that transferred leadership because of its disk stores a new term | it ignores entries meanwhile | it takes them |
    /// | a restarted follower applies its stored log again | that log counts towards `maxUncommittedBytes`, and can delay its acknowledgements | only new entries count |
    /// | a follower rejects a message while more than 4 KiB are in flight | the leader sends the entries again at once | it first gives them the time to arrive, and probes without large messages |
    /// | a learner reads, and the leader is the only voter | it waits for the next heartbeat | the leader sends its commit index before the reply |
    V4,
    /// The behaviour of version 5 scenarios.
    ///
    /// | situation | version 4 | version 5 |
    /// |---|---|---|
    /// | without pre-vote, a server with a slow disk refuses a candidate in every term | storing each term postpones its own election, perhaps for ever | only storing a vote postpones it, and only within that term |
    /// | a candidate has a fast disk, and its voters have slow ones | it starts the next election before their votes arrive | each late reply makes its next elections wait one more election timeout, up to 7 more |
    V5,
    /// The behaviour of version 6 scenarios, which `DIVERGENCE.md` describes.
    ///
    /// | situation | version 5 | version 6 |
    /// |---|---|---|
    /// | a leader removes a server and adds it again | a late reply from the earlier membership sets `match_index`, so a server that was wiped meanwhile never catches up | the leader begins a round, and ignores that server's replies to earlier rounds |
    /// | a learner has lost acknowledged entries | it still counts as caught up, and can be promoted | it must catch up again |
    V6,
}

impl Revision {
    /// The behaviour of a new node.
    pub const LATEST: Self = Self::V6;
}

/// The revision that a node replays. Each method names a deviation of an earlier revision, and is false for [`Revision::LATEST`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Replay(pub(crate) Revision);

impl Replay {
    /// A pre-candidate that becomes a candidate does not restart its election timer.
    pub(crate) fn keeps_timer_after_pre_vote(self) -> bool {
        self.0 < Revision::V2
    }

    /// Check-quorum counts the followers' silence from the election, and not from the first heartbeat.
    pub(crate) fn counts_silence_from_election(self) -> bool {
        self.0 < Revision::V2
    }

    /// No server retains compacted entries.
    pub(crate) fn lacks_retention(self) -> bool {
        self.0 < Revision::V2
    }

    /// A membership change does not wait for a leadership transfer.
    pub(crate) fn interrupts_transfers(self) -> bool {
        self.0 < Revision::V2
    }

    /// A leader does not notice that a follower has lost acknowledged entries.
    pub(crate) fn overlooks_lost_entries(self) -> bool {
        self.0 < Revision::V2
    }

    /// A leader applies committed entries that are not durable on its own disk.
    pub(crate) fn leader_applies_before_persisting(self) -> bool {
        self.0 == Revision::V2
    }

    /// After a heartbeat interval without a reply, a leader assumes a loss, and resends the entries or the chunk.
    pub(crate) fn resends_on_timeout(self) -> bool {
        self.0 < Revision::V3
    }

    /// A follower replies to new entries only once they are durable, even if heartbeats are queued behind them.
    pub(crate) fn delays_overdue_replies(self) -> bool {
        self.0 < Revision::V3
    }

    /// Check-quorum keeps a leader whose own disk, or whose quorum, stores nothing.
    pub(crate) fn overlooks_storage_stalls(self) -> bool {
        self.0 < Revision::V3
    }

    /// Only uncommitted entries are limited, and not those that wait to be applied or the messages that wait for the disk.
    pub(crate) fn lacks_backlog_limit(self) -> bool {
        self.0 < Revision::V3
    }

    /// A read that makes no progress waits for ever.
    pub(crate) fn lacks_read_timeout(self) -> bool {
        self.0 < Revision::V3
    }

    /// Compacted entries are not retained through a follower's silence, a slow restore or a change of leader.
    pub(crate) fn retains_entries_briefly(self) -> bool {
        self.0 < Revision::V3
    }

    /// A follower that needs the commit index to serve a read must wait for the next heartbeat.
    pub(crate) fn withholds_commit_index(self) -> bool {
        self.0 < Revision::V3
    }

    /// A candidate becomes a follower when a majority has denied its vote.
    pub(crate) fn denied_candidate_gives_up(self) -> bool {
        self.0 < Revision::V3
    }

    /// A server that has transferred leadership because of its disk ignores entries while it stores a new term.
    pub(crate) fn ignores_entries_after_handover(self) -> bool {
        self.0 == Revision::V3
    }

    /// A leader waits a fixed time for its own disk, however long its recent commits have taken.
    pub(crate) fn overlooks_commit_latency(self) -> bool {
        self.0 < Revision::V4
    }

    /// A leader whose quorum stores nothing steps down, even if no majority could store a vote.
    pub(crate) fn steps_down_without_successor(self) -> bool {
        self.0 < Revision::V4
    }

    /// An election gets no more time when a server is slow to store its term and vote.
    pub(crate) fn overlooks_slow_votes(self) -> bool {
        self.0 < Revision::V4
    }

    /// The log that a follower read at start-up counts towards its backlog limit.
    pub(crate) fn counts_stored_log_as_backlog(self) -> bool {
        self.0 < Revision::V4
    }

    /// A leader assumes that entries are lost when an empty message overtakes them.
    pub(crate) fn takes_overtaking_for_loss(self) -> bool {
        self.0 < Revision::V4
    }

    /// A leader that is the only voter answers a learner's read without sending its commit index.
    pub(crate) fn sole_voter_withholds_commit_index(self) -> bool {
        self.0 < Revision::V4
    }

    /// Every wait for the disk extends the election timeout, even in a term in which the server has not voted.
    pub(crate) fn extends_election_without_vote(self) -> bool {
        self.0 < Revision::V5
    }

    /// Replies that came too late for their election do not extend the next ones.
    pub(crate) fn overlooks_late_replies(self) -> bool {
        self.0 < Revision::V5
    }

    /// A leader that adds a server again accepts the replies from that server's earlier membership.
    pub(crate) fn forgets_removed_members(self) -> bool {
        self.0 < Revision::V6
    }

    /// A learner that has lost acknowledged entries still counts as caught up.
    pub(crate) fn promotes_after_loss(self) -> bool {
        self.0 < Revision::V6
    }
}
