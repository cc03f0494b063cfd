//! Why something was refused.

use std::fmt;
use std::hash::{Hash, Hasher};

use raft_core::{CompactError, LogIndex, MembershipError, NodeId, ProposeError, ReadError, TransferError};
use serde::{Deserialize, Serialize};

use crate::model::values::Values;
use crate::model::wording::events::refusal::KINDS;
use crate::model::wording::{frozen, render};

/// Why something was refused, as text and as data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The frozen sentence, for hashes and stored traces.
    text: Box<str>,
    /// The index into [`KINDS`].
    kind: u8,
    /// The values of the fields that [`KINDS`] lists.
    numbers: Box<[u64]>,
}

/// Why a server does not respond.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unresponsive {
    Crashed,
    Paused,
    TakingSnapshot,
}

impl Refusal {
    #[inline(never)]
    fn new(kind: &str, numbers: &[u64]) -> Self {
        let at = KINDS.iter().position(|(name, _)| *name == kind).unwrap_or_default();
        Self { text: frozen::refusal(at, numbers).into(), kind: at as u8, numbers: numbers.into() }
    }

    /// No running server is leader.
    pub(crate) fn no_leader() -> Self {
        Self::new("noLeader", &[])
    }

    /// A leader aborted a read because it lost its leadership.
    pub(crate) fn leadership_lost() -> Self {
        Self::new("leadershipLost", &[])
    }

    /// The leader that was asked about a read is no longer leader.
    pub(crate) fn leader_changed() -> Self {
        Self::new("leaderChanged", &[])
    }

    /// A read was aborted because it made no progress.
    pub(crate) fn read_expired() -> Self {
        Self::new("readExpired", &[])
    }

    /// A leader does not repair the log of a follower that has lost acknowledged entries.
    pub(crate) fn lost_entries(node: NodeId, match_index: LogIndex) -> Self {
        Self::new("lostEntries", &[node.0, match_index.0])
    }

    /// The reason as data.
    pub fn values(&self) -> Values {
        let (name, fields) = KINDS.get(usize::from(self.kind)).unwrap_or(&KINDS[0]);
        Values::named(name, fields, &self.numbers)
    }

    /// The sentence that stored traces have for it.
    pub(crate) fn frozen_text(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&render("{type:Refusal}", &self.values()))
    }
}

/// Only the frozen sentence is hashed, so that stored traces keep their hashes.
impl Hash for Refusal {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text.hash(state);
    }
}

impl From<Unresponsive> for Refusal {
    fn from(unresponsive: Unresponsive) -> Self {
        match unresponsive {
            Unresponsive::Crashed => Self::new("crashed", &[]),
            Unresponsive::Paused => Self::new("paused", &[]),
            Unresponsive::TakingSnapshot => Self::new("takingSnapshot", &[]),
        }
    }
}

impl From<ProposeError> for Refusal {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NotLeader { .. } => Self::new("notLeader", &[]),
            ProposeError::TooLarge { bytes, limit } => Self::new("commandTooLarge", &[bytes as u64, limit as u64]),
            ProposeError::TransferInProgress { target } => Self::new("transferInProgress", &[target.0]),
            ProposeError::Busy { bytes, limit } => Self::new("busy", &[bytes as u64, limit as u64]),
        }
    }
}

impl From<TransferError> for Refusal {
    fn from(error: TransferError) -> Self {
        match error {
            TransferError::NotLeader { .. } => Self::new("notLeader", &[]),
            TransferError::AlreadyLeader { target } => Self::new("alreadyLeader", &[target.0]),
            TransferError::NotAVoter { target } => Self::new("targetNotAVoter", &[target.0]),
            TransferError::TransferInProgress { target } => Self::new("transferUnderway", &[target.0]),
        }
    }
}

impl From<ReadError> for Refusal {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoLeader => Self::new("knowsNoLeader", &[]),
            ReadError::NothingOwn { term } => Self::new("nothingOwn", &[term.0]),
            ReadError::Busy { limit } => Self::new("readsBusy", &[limit as u64]),
        }
    }
}

impl From<MembershipError> for Refusal {
    fn from(error: MembershipError) -> Self {
        match error {
            MembershipError::NotLeader { .. } => Self::new("notLeader", &[]),
            MembershipError::TransferInProgress { target } => Self::new("transferUnderway", &[target.0]),
            MembershipError::ChangePending { index } => Self::new("changePending", &[index.0]),
            MembershipError::NothingCommitted { term } => Self::new("nothingCommitted", &[term.0]),
            MembershipError::NotCaughtUp { node, match_index, last_index } => {
                Self::new("notCaughtUp", &[node.0, match_index.0, last_index.0])
            }
            MembershipError::NothingToChange => Self::new("nothingToChange", &[]),
            MembershipError::NotAMember { node } => Self::new("notAMember", &[node.0]),
            MembershipError::NoVoters => Self::new("noVoters", &[]),
            MembershipError::TooManyMembers { members } => Self::new("tooManyMembers", &[members as u64]),
        }
    }
}

impl From<CompactError> for Refusal {
    fn from(error: CompactError) -> Self {
        match error {
            CompactError::NotApplied { index, last_applied } => Self::new("notApplied", &[index.0, last_applied.0]),
            CompactError::AlreadyCompacted { last_included_index } => {
                Self::new("alreadyCompacted", &[last_included_index.0])
            }
            CompactError::NoConfiguration { index } => Self::new("noConfiguration", &[index.0]),
            CompactError::TooLarge { bytes, limit } => Self::new("snapshotTooLarge", &[bytes as u64, limit as u64]),
        }
    }
}
