//! The health properties that the health monitor checks.

/// Something that a healthy cluster does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Habit {
    /// A leader appears within ten of the longest election timeouts after the last disturbance, if a majority runs.
    LeaderAppears,
    /// While a majority follows a leader, nobody else begins an election.
    LeaderKept,
    /// A leader that no quorum answered for the shortest election timeout, by its own clock, does not go on leading.
    QuorumChecked,
    /// A new leader finds where a follower's log parts from its own with one step back for each term that only the follower
    /// has, and two more.
    QuickRepair,
    /// A new leader commits what it inherited within a few round trips, without waiting for a client.
    InheritanceCommitted,
    /// No follower has more unanswered messages with entries on their way than its window allows.
    WindowKept,
    /// A server that runs takes in what reaches it, whatever else it does.
    Attentive,
    /// A write that waits for the disk is part of the next sync but one at the latest. Holds under any faults.
    SyncsShared,
    /// A server becomes a voter when the leader knows it to hold a part of its log. Holds under any faults.
    VotersGrown,
}

impl Habit {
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

    /// The number: `C4`.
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
