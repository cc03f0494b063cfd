//! Membership changes as set operations on a configuration, independent of the log.

use alloc::vec::Vec;

use thiserror::Error;

use crate::{Configuration, LogIndex, NodeId, Term};

/// A change of the configuration (§6, dissertation ch. 4).
///
/// ```
/// # use raft_core::{Configuration, MembershipChange, NodeId};
/// let start = Configuration::of_voters([1, 2, 3].map(NodeId));
/// let learner = start.changed(&MembershipChange::AddLearner(NodeId(4)))?;
/// let voter = learner.changed(&MembershipChange::AddVoter(NodeId(4)))?;
/// let demoted = voter.changed(&MembershipChange::Demote(NodeId(1)))?;
/// let removed = demoted.changed(&MembershipChange::Remove(NodeId(1)))?;
/// assert_eq!(removed, Configuration::of_voters([2, 3, 4].map(NodeId)));
///
/// let replace = MembershipChange::Replace { voters: vec![NodeId(5)], learners: vec![] };
/// assert_eq!(removed.changed(&replace)?.voters(), [NodeId(5)]);
/// # Ok::<(), raft_core::MembershipError>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MembershipChange {
    /// Adds a learner, which receives the log but does not vote (dissertation §4.2.1).
    AddLearner(NodeId),
    /// Adds a voter. The server should be a learner that has caught up.
    AddVoter(NodeId),
    /// Demotes a voter to a learner.
    Demote(NodeId),
    /// Removes a voter or a learner.
    Remove(NodeId),
    /// Replaces the whole configuration through joint consensus (§6). The leader moves on to C_new automatically.
    Replace {
        /// The voters of C_new.
        voters: Vec<NodeId>,
        /// The learners of C_new.
        learners: Vec<NodeId>,
    },
}

/// Why a change of the configuration was refused. Nothing has changed.
///
/// ```
/// # use raft_core::{Configuration, MembershipChange, MembershipError, NodeId};
/// let alone = Configuration::of_voters([NodeId(1)]);
/// let refusal = alone.changed(&MembershipChange::Remove(NodeId(1)));
/// assert_eq!(refusal, Err(MembershipError::NoVoters));
/// let refusal = alone.changed(&MembershipChange::Demote(NodeId(2)));
/// assert_eq!(refusal, Err(MembershipError::NotAMember { node: NodeId(2) }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum MembershipError {
    /// Only the leader changes the configuration.
    #[error("this server is not the leader; ask the leader it names, or try another server")]
    NotLeader {
        /// The leader, if this server knows it.
        leader_hint: Option<NodeId>,
    },
    /// A leadership transfer is in progress.
    #[error("a leadership transfer to S{target} is in progress; wait until it has ended")]
    TransferInProgress {
        /// The target of the transfer.
        target: NodeId,
    },
    /// Only one change at a time (dissertation §4.1).
    #[error("the membership change at index {index} is still in progress; wait until it is complete")]
    ChangePending {
        /// The log index of the latest configuration.
        index: LogIndex,
    },
    /// A leader first commits an entry of its own term (dissertation §4.1).
    #[error("the leader has committed nothing in term {term} yet; wait until it has")]
    NothingCommitted {
        /// The leader's term.
        term: Term,
    },
    /// A server must catch up before it may vote (dissertation §4.2.1).
    #[error(
        "S{node} must be a learner that is caught up and responds in time (match index {match_index} of {last_index})"
    )]
    NotCaughtUp {
        /// The server.
        node: NodeId,
        /// The server's match index; 0 if it is not a learner yet.
        match_index: LogIndex,
        /// The leader's last log index.
        last_index: LogIndex,
    },
    /// The change would not alter the configuration.
    #[error("this would change nothing")]
    NothingToChange,
    /// The server is not a member or, for a demotion, not a voter.
    #[error("S{node} is not a member that can be changed this way")]
    NotAMember {
        /// The server.
        node: NodeId,
    },
    /// A cluster without voters could commit nothing, not even a change that adds some.
    #[error("no voter would be left")]
    NoVoters,
    /// More than [`Configuration::MAX_MEMBERS`].
    #[error("{members} members are too many, at most {} are allowed", Configuration::MAX_MEMBERS)]
    TooManyMembers {
        /// How many there would be.
        members: usize,
    },
}

impl Configuration {
    /// The configuration that results from `change`, without the joint configuration in between.
    ///
    /// ```
    /// # use raft_core::{Configuration, MembershipChange, MembershipError, NodeId};
    /// let three = Configuration::of_voters([1, 2, 3].map(NodeId));
    /// let two = three.changed(&MembershipChange::Remove(NodeId(3)))?;
    /// assert_eq!(two.voters(), [1, 2].map(NodeId));
    /// let again = three.changed(&MembershipChange::AddVoter(NodeId(3)));
    /// assert_eq!(again, Err(MembershipError::NothingToChange));
    /// # Ok::<(), MembershipError>(())
    /// ```
    pub fn changed(&self, change: &MembershipChange) -> Result<Self, MembershipError> {
        let voters = self.voters().iter().copied();
        let learners = self.learners().iter().copied();
        let without = |ids: &[NodeId], gone: NodeId| ids.iter().copied().filter(|&id| id != gone).collect::<Vec<_>>();
        let new = match *change {
            // If the server is a voter, the constructor does not add it to the learners.
            MembershipChange::AddLearner(node) => Self::new(voters, learners.chain([node])),
            MembershipChange::AddVoter(node) => Self::new(voters.chain([node]), learners),
            MembershipChange::Demote(node) if !self.is_voter(node) => return Err(MembershipError::NotAMember { node }),
            MembershipChange::Demote(node) => Self::new(without(self.voters(), node), learners.chain([node])),
            MembershipChange::Remove(node) if !self.is_member(node) => {
                return Err(MembershipError::NotAMember { node });
            }
            MembershipChange::Remove(node) => Self::new(without(self.voters(), node), without(self.learners(), node)),
            MembershipChange::Replace { ref voters, ref learners } => {
                Self::new(voters.iter().copied(), learners.iter().copied())
            }
        };
        let members = new.voters().len() + new.learners().len();
        if new.voters().is_empty() {
            return Err(MembershipError::NoVoters);
        }
        if members > Self::MAX_MEMBERS {
            return Err(MembershipError::TooManyMembers { members });
        }
        if new == *self {
            return Err(MembershipError::NothingToChange);
        }
        Ok(new)
    }
}
