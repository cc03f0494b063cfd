//! The liveness properties that must hold once all faults are healed.

/// A liveness property of a healed cluster. It must hold within ten maximum election timeouts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Liveness {
    /// Exactly one server leads.
    OneLeader,
    /// Every running member has every acknowledged write, and no refused one.
    AcknowledgedEverywhere,
    /// The logs of all members are equal and committed.
    LogsEqual,
    /// A new write succeeds, and every operation of a client has ended.
    ProposalsResolved,
    /// Any membership change is complete: the configuration is committed and not joint, and its learners have the whole
    /// log.
    ReconfigurationEnds,
    /// A leader that a majority follows stays leader while other servers are partitioned or paused, and when they
    /// return.
    LeaderStays,
}

impl Liveness {
    /// All of them, in the order of their numbers.
    pub const ALL: &'static [Self] = &[
        Self::OneLeader,
        Self::AcknowledgedEverywhere,
        Self::LogsEqual,
        Self::ProposalsResolved,
        Self::ReconfigurationEnds,
        Self::LeaderStays,
    ];

    /// The id: `L3`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::OneLeader => "L1",
            Self::AcknowledgedEverywhere => "L2",
            Self::LogsEqual => "L3",
            Self::ProposalsResolved => "L4",
            Self::ReconfigurationEnds => "L5",
            Self::LeaderStays => "L6",
        }
    }

    /// Why it holds, and its limits.
    pub const fn why(self) -> &'static str {
        match self {
            Self::OneLeader => {
                "Random timeouts elect somebody, and who loses an election or the quorum steps down. Servers outside of the configuration are not asked."
            }
            Self::AcknowledgedEverywhere => {
                "The leader holds what is committed and sends it to every member, as entries or as a snapshot."
            }
            Self::LogsEqual => {
                "A leader repairs every log; with no new proposals all of it is committed. What snapshots cover is equal by their last entry."
            }
            Self::ProposalsResolved => {
                "The first entry of the leader's term commits all before it. Restricted: a client gives up after a while and counts as answered."
            }
            Self::ReconfigurationEnds => {
                "The leader that commits a joint configuration leaves it, whoever proposed it. Whether a learner is made a voter is up to the operator."
            }
            Self::LeaderStays => {
                "Voters that hear a leader refuse others their pre-votes, so nobody's term grows. Restricted: nobody knows a later term already, and nobody was asked to take over, because who was asked may campaign at any later time."
            }
        }
    }
}
