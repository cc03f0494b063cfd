//! Refusals as JavaScript sees them: `{ code, message, details }`.

use std::fmt::Display;

use raft_core::{CompactError, MembershipError, NodeId, ProposeError, ReadError, SetupError, TransferError};
use serde::Serialize;
use wasm_bindgen::JsValue;

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// Why a call was refused. The node has not changed.
#[derive(Serialize)]
pub struct Error {
    code: &'static str,
    message: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    details: Option<LeaderHint>,
}

#[derive(Serialize)]
struct LeaderHint {
    leader: Option<f64>,
}

impl Error {
    pub(crate) fn new(code: &'static str, message: &dyn Display) -> Self {
        Self { code, message: message.to_string(), details: None }
    }

    pub(crate) fn invalid(message: impl Display) -> Self {
        Self::new("invalidArgument", &message)
    }

    fn not_leader(leader: Option<NodeId>, message: &dyn Display) -> Self {
        Self { details: Some(LeaderHint { leader: leader.map(|id| id.0 as f64) }), ..Self::new("notLeader", message) }
    }
}

impl From<Error> for JsValue {
    fn from(error: Error) -> Self {
        crate::to_js(&error)
    }
}

impl From<SetupError> for Error {
    fn from(error: SetupError) -> Self {
        let code = match error {
            SetupError::Options(_) => "invalidArgument",
            SetupError::Persisted(_) => "invalidStorage",
        };
        Self::new(code, &error)
    }
}

impl From<ProposeError> for Error {
    fn from(error: ProposeError) -> Self {
        let code = match error {
            ProposeError::NotLeader { leader_hint } => return Self::not_leader(leader_hint, &error),
            ProposeError::TooLarge { .. } => "tooLarge",
            ProposeError::TransferInProgress { .. } => "transferInProgress",
            ProposeError::Busy { .. } => "overloaded",
        };
        Self::new(code, &error)
    }
}

impl From<ReadError> for Error {
    fn from(error: ReadError) -> Self {
        let code = match error {
            ReadError::NoLeader => "noLeader",
            ReadError::NothingOwn { .. } => "nothingCommitted",
            ReadError::Busy { .. } => "overloaded",
        };
        Self::new(code, &error)
    }
}

impl From<CompactError> for Error {
    fn from(error: CompactError) -> Self {
        let code = match error {
            CompactError::NotApplied { .. } => "notApplied",
            CompactError::AlreadyCompacted { .. } => "alreadyCompacted",
            CompactError::NoConfiguration { .. } => "noVoters",
            CompactError::TooLarge { .. } => "tooLarge",
        };
        Self::new(code, &error)
    }
}

impl From<MembershipError> for Error {
    fn from(error: MembershipError) -> Self {
        let code = match error {
            MembershipError::NotLeader { leader_hint } => return Self::not_leader(leader_hint, &error),
            MembershipError::TransferInProgress { .. } => "transferInProgress",
            MembershipError::ChangePending { .. } => "changePending",
            MembershipError::NothingCommitted { .. } => "nothingCommitted",
            MembershipError::NotCaughtUp { .. } => "notCaughtUp",
            MembershipError::NothingToChange => "nothingToChange",
            MembershipError::NotAMember { .. } => "notAMember",
            MembershipError::NoVoters => "noVoters",
            MembershipError::TooManyMembers { .. } => "tooManyMembers",
        };
        Self::new(code, &error)
    }
}

impl From<TransferError> for Error {
    fn from(error: TransferError) -> Self {
        let code = match error {
            TransferError::NotLeader { leader_hint } => return Self::not_leader(leader_hint, &error),
            TransferError::AlreadyLeader { .. } => "alreadyLeader",
            TransferError::NotAVoter { .. } => "notAVoter",
            TransferError::TransferInProgress { .. } => "transferInProgress",
        };
        Self::new(code, &error)
    }
}
