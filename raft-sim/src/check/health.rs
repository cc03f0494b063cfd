//! The health properties that the health monitor checks.

/// A health property: behaviour expected of a healthy cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum HealthProperty {
    /// If a majority is running, a leader is elected within ten maximum election timeouts of the last disturbance.
    LeaderAppears,
    /// While a majority follows a leader, no other server starts an election.
    LeaderKept,
    /// A leader steps down if no quorum has replied for the minimum election timeout, by its own clock.
    QuorumChecked,
    /// A new leader finds where a follower's log diverges in at most one backtracking step per term that only the
    /// follower has, plus two.
    QuickRepair,
    /// A new leader commits the entries it inherited within a few round trips, without waiting for a client.
    InheritanceCommitted,
    /// No follower has more unacknowledged AppendEntries with entries in flight than its window allows.
    WindowKept,
    /// A running server processes incoming messages, whatever else it is doing.
    Attentive,
    /// A pending write is included in the second sync after it at the latest. Holds under any faults.
    SyncsShared,
    /// A server becomes a voter only when the leader knows that it holds part of the log. Holds under any faults.
    VotersGrown,
}

impl HealthProperty {
    /// All of them.
    pub const ALL: &'static [Self] = &[
        Self::LeaderAppears,
        Self::LeaderKept,
        Self::QuorumChecked,
        Self::QuickRepair,
        Self::InheritanceCommitted,
        Self::WindowKept,
        Self::Attentive,
        Self::SyncsShared,
        Self::VotersGrown,
    ];

    /// The id: `C4`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::LeaderAppears => "C1",
            Self::LeaderKept => "C2",
            Self::QuorumChecked => "C3",
            Self::QuickRepair => "C4",
            Self::InheritanceCommitted => "C5",
            Self::WindowKept => "C6",
            Self::Attentive => "C7",
            Self::SyncsShared => "C8",
            Self::VotersGrown => "C9",
        }
    }

    /// The name: `Quick Repair`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::LeaderAppears => "A Leader Appears",
            Self::LeaderKept => "A Followed Leader Is Kept",
            Self::QuorumChecked => "A Lonely Leader Steps Down",
            Self::QuickRepair => "Quick Repair",
            Self::InheritanceCommitted => "Inheritance Is Committed",
            Self::WindowKept => "The Window Is Kept",
            Self::Attentive => "Always Attentive",
            Self::SyncsShared => "Writes Share Syncs",
            Self::VotersGrown => "Voters Are Grown Up",
        }
    }
}
