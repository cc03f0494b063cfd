//! The invariants: id, name, statement, and why each holds.

macro_rules! invariants {
    ($($variant:ident = $id:literal, $name:literal, $statement:literal, $why:literal;)*) => {
        /// A safety property of the whole cluster, over the whole run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Invariant { $(#[doc = $statement] $variant,)* }

        impl Invariant {
            /// All of them, in the order of their numbers.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// The id: `I4`.
            pub const fn id(self) -> &'static str {
                match self { $(Self::$variant => $id,)* }
            }

            /// The name: `Leader Completeness`.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// What holds.
            pub const fn statement(self) -> &'static str {
                match self { $(Self::$variant => $statement,)* }
            }

            /// Why it holds, and its exceptions.
            pub const fn why(self) -> &'static str {
                match self { $(Self::$variant => $why,)* }
            }
        }
    };
}

invariants! {
    ElectionSafety = "I1", "Election Safety",
        "At most one leader is elected in a term (§5.2).",
        "A leader needs the votes of a majority, any two majorities share a server, and a server votes once per term.";
    LeaderAppendOnly = "I2", "Leader Append-Only",
        "A leader never overwrites or removes entries in its log (§5.3).",
        "Only the leader of a term changes other logs, and a leader accepts no other leader in its term. Compaction does not count as removal, because the snapshot replaces the entries.";
    LogMatching = "I3", "Log Matching",
        "If two logs have an entry with the same index and term, they are identical up to that entry (§5.3).",
        "The one leader of a term creates at most one entry per index, and the consistency check extends the match to all earlier entries. Logs are compared over the whole run, and a snapshot counts as the committed entries that it covers.";
    LeaderCompleteness = "I4", "Leader Completeness",
        "An entry committed in a term is in the logs of the leaders of all later terms (§5.4).",
        "The majority that stored the entry and the majority that elected the leader share a server, which votes only for logs at least as up-to-date as its own. Entries covered by a snapshot count as present.";
    StateMachineSafety = "I5", "State Machine Safety",
        "No two servers ever apply different entries at the same index (§5.4.3).",
        "Only committed entries are applied, and they never change. Entries applied before a crash still count. An installed snapshot is compared by its last entry.";
    CommittedOnQuorum = "I6", "Committed on a Quorum",
        "When a leader commits an entry, a majority of every voter set in its configuration has it on disk (§5.3).",
        "A leader counts acknowledgements, which are sent only after the write is durable. This is checked at the moment of the commit, because a snapshot may replace the entry later.";
    CommitOwnTerm = "I7", "Commit Own Term Only",
        "A leader advances its commit index only to an entry of its own term (§5.4.2).",
        "Entries of earlier terms are committed together with that entry. Counting their replicas alone is not safe (Figure 8).";
    CommitDurable = "I8", "Commit What Is Durable",
        "A leader never commits beyond the durable logs of a majority.",
        "The leader's own log also counts only as far as it is durable. A leader may commit an entry that is not yet on its own disk if a majority of other servers has it.";
    Monotone = "I9", "Monotone Numbers",
        "A server's durable term never decreases, and its term, commit index and applied index never decrease while it runs.",
        "A restart may lose a term that was not durable. It resets the commit index and the applied index to those of the snapshot.";
    VoteOnce = "I10", "Vote Once",
        "A server votes for at most one candidate per term, even across restarts (§5.2).",
        "A vote is persisted before it is sent. Only votes that are sent are checked, because no others can be counted.";
    IndexOrder = "I11", "Order of Indices",
        "On every server, snapshot index ≤ applied index ≤ commit index ≤ last index.",
        "Each index advances only up to the next one. Exception: the applied index stays behind a snapshot from the leader until that snapshot is durable.";
    MonotoneLog = "I12", "Monotone Log",
        "The terms in a log start at 1, never decrease, and do not exceed the current term.",
        "A leader appends entries of its own term, and terms only increase.";
    MonotoneMessages = "I13", "Messages Never Outrun Their Sender",
        "No message in flight has a higher term than its sender.",
        "A term is persisted before any message carries it. Exception: a pre-vote request and its grant carry the term of the coming election.";
    FreshTerm = "I14", "A Won Term Is Fresh",
        "When a candidate wins a term, no other server has created entries in that term.",
        "Only the leader of a term creates entries in it, and a term has at most one leader.";
    CommittedPrefix = "I15", "Committed Prefixes Agree",
        "The committed prefixes of any two servers agree, over the whole run.",
        "A leader commits only entries that all later leaders have, and a follower commits only entries that match its leader's log.";
    MatchSound = "I16", "Match Index Is Sound",
        "Up to a follower's matchIndex, the follower's disk holds the leader's log.",
        "A follower acknowledges only durable entries, and only a later leader can replace them. This applies to followers that know of no later term. It is checked when matchIndex changes and when the follower restarts.";
    MatchMonotone = "I17", "Match Index Is Monotone",
        "A leader's matchIndex for a follower never decreases during its term.",
        "A follower keeps the entries that it has acknowledged. A server that leaves the configuration and rejoins starts again from 0. Disks are assumed never to be replaced by empty ones.";
    ProgressRelations = "I18", "Progress Is Consistent",
        "For every follower, matchIndex < nextIndex ≤ last index + 1. A follower that is being probed has no in-flight window, and no window exceeds its limit. A follower gets a snapshot exactly if it needs entries that the leader no longer has.",
        "Every reply updates matchIndex and nextIndex together. This holds whenever the leader has finished processing an input.";
    PermittedLogChanges = "I19", "Permitted Log Changes",
        "A follower's log changes only as its leader directs, and a leader only appends. Committed entries are never removed.",
        "A server truncates its log only where it conflicts with the leader's, and committed entries never conflict. Applied entries may be compacted, and a restart may lose entries that were not durable.";
    StateTransitions = "I20", "Permitted Transitions",
        "Only a candidate becomes leader, and only in the term of its election. A leader can only become a follower. Neither role continues into a later term.",
        "These are the transitions of Figure 4, plus pre-candidates (dissertation §9.6). A candidate whose election times out may also become a pre-candidate.";
    LeaderSelf = "I21", "A Leader Is Its Own",
        "A leader has voted for itself and runs a heartbeat timer. Every other server runs an election timer.",
        "A leader was a candidate in the same term, and the role determines which timer runs.";
    OneLeaderSeen = "I22", "One Leader per Term Seen",
        "A server follows only one leader in a term, and only the server that won that term.",
        "Only the winner of a term sends AppendEntries and InstallSnapshot in it. This is checked across restarts.";
    ConfigurationFromLog = "I23", "Configuration Comes From the Log",
        "A server uses the latest configuration in its log, committed or not. If there is none, it uses that of its snapshot, or else the initial one.",
        "A configuration takes effect as soon as it is appended (§6). If it is truncated, the previous one applies again.";
    OneReconfiguration = "I24", "One Reconfiguration at a Time",
        "No log has two uncommitted configurations, and a leader appends one only after it has committed an entry of its own term.",
        "A leader waits until the previous change is committed (dissertation §4.1). A commit by any server counts: a new leader may hold two configurations that it does not yet know to be committed.";
    QuorumOverlap = "I25", "Quorums Overlap",
        "Two consecutive configurations never have disjoint quorums.",
        "Adding or removing one server keeps the majorities overlapping (dissertation §4.1), and C_old,new needs a majority of both sides (§6). The first configuration that a spare receives is not checked, because it has no predecessor there.";
    RemovedInert = "I26", "Removed Servers Are Inert",
        "A leader steps down once it knows that a configuration without its vote is committed. Replies from non-voters are never counted.",
        "The exceptions are those of the dissertation (§4.2.2). A leader manages its own removal. A server that does not yet know that its removal is committed may campaign, lead and commit it, counting only the other servers.";
    NoDivergence = "I27", "Committed Logs Never Diverge",
        "Up to its commit index, every server's log always equals the committed log.",
        "The entries agreed when they were committed, and committed entries are never removed. So any two logs agree up to the lower commit index. A snapshot is compared by its last entry.";
    AckedDurability = "I28", "Acknowledged Writes Last",
        "A write that was acknowledged to a client is committed, and is in the log of every leader of a later term.",
        "A server replies only after it has applied the entry. A stale leader of an earlier term may lack it.";
    LinearizableReads = "I29", "Linearizable Reads",
        "A linearizable read reflects every result that any client had received before the read began (dissertation §6.4).",
        "The leader confirms that it was still leader after the read began. A lease proves this only while clock drift stays within the configured limit. Reads from a server's local state give no such guarantee and are not checked.";
    AppliedOnce = "I30", "Applied Once and in Order",
        "A state machine applies every committed entry exactly once and in order, unless a snapshot skips it. A command in a client session is executed only once.",
        "A repeated command is recognized by its serial number, which is part of the state and of snapshots (dissertation §6.3). Sessions never expire. The state is compared with the result of the entries at every snapshot and at the end of every trial.";
    AppendPrefix = "I31", "What Is Accepted Matches",
        "When a follower accepts an AppendEntries, its log equals the sender's up to the last entry sent.",
        "The consistency check is an induction along the log (§5.3). The checker identifies the sender's log by the first entry that it saw with that index and term.";
    CommitVerified = "I32", "Commit Only What Is Verified",
        "A follower commits at most up to the last entry that the message has verified, or to the end of the snapshot that it installed.",
        "Beyond that point its log may still differ from the leader's, whatever the leader has committed.";
    SnapshotFaithful = "I33", "Faithful Snapshots",
        "A snapshot ends at a committed entry, with the term and the configuration of that index. Its state is the result of the committed entries up to there (§7).",
        "Only applied entries are compacted. The checker replays the entries independently of all servers. It cannot compare a snapshot that is older than the oldest one on any disk.";
    PersistBeforeTalk = "I34", "Persist Before Talking",
        "A server sends a vote, a vote request or an acknowledgement only after the state that it depends on is durable.",
        "These messages wait for the write. A message of a term older than the durable term is not checked, because it no longer binds the server.";
    Provenance = "I35", "Provenance",
        "AppendEntries and InstallSnapshot come only from the winner of their term, and never reach another leader of that term.",
        "Only leaders send them. A message that a leader produced before it stepped down is still valid.";
    RestartEquivalence = "I36", "Restart Equivalence",
        "What a server does after a restart depends only on its disk and on its inputs since.",
        "A node has no other input. This is checked on samples: after a restart in a trial, two nodes are built from copies of the disk and given the same inputs.";
}
