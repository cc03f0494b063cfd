//! The events and messages of the baseline world.

use raft_core::NodeId;
use serde::{Deserialize, Serialize};

use crate::base::packing::{Packed, pack_any, unpack_any};
use crate::model::action::KindName;
use crate::model::event::{Loss, MessageId, OperationId, Outcome};
use crate::parts::network::Addressed;
use crate::world::baseline::node::{Body, NodeEvent, Refusal, Versioned};

/// What happened.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum BaselineEventKind {
    /// An event inside a server.
    Happened(NodeEvent),
    /// A message left its sender.
    Sent(BaselineEnvelope),
    /// A message reached its receiver.
    Delivered(BaselineEnvelope),
    /// A message was lost.
    Lost(BaselineEnvelope, Loss),
    /// A second copy of a message is in flight.
    Duplicated(BaselineEnvelope),
    /// The user or the script performed an action, with its description.
    Acted(Box<str>),
    /// A server stopped.
    Crashed,
    /// A server started from its disk.
    Restarted,
    /// A client's operation began.
    Called(OperationId),
    /// A client's operation ended.
    Returned(OperationId, Outcome),
    /// A read missed a write that had completed before it: the read and the write.
    StaleRead(OperationId, OperationId),
    /// A request to a server, or to the current primary, was refused for this reason.
    Refused(Refusal),
    /// An expectation of the script was decided; its number and whether it held.
    Expected(u32, bool),
    /// A client's request has reached the server.
    Asked(OperationId),
    /// A client turned to another server.
    Redirected(OperationId, NodeId),
    /// A client sent its request again.
    Resent(OperationId),
    /// The flapping link from the server to this one broke.
    LinkBroke(NodeId),
    /// The flapping link from the server to this one works again.
    LinkRecovered(NodeId),
}

/// A summary of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BaselineEnvelope {
    /// The message.
    pub message: MessageId,
    /// Its kind.
    pub kind: MessageName,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// A description of its contents: `x = 1`.
    pub about: Box<str>,
}

/// The kinds of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum MessageName {
    /// Asks the receiver to store a copy.
    Store,
    /// Confirms a `Store`.
    Stored,
    /// Asks for the receiver's copy.
    Fetch,
    /// Answers a `Fetch`.
    Fetched,
    /// The primary's whole state.
    Mirror,
}

/// A message between two servers of a baseline design.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BaselineMessage {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    pub(super) body: Body,
}

impl MessageName {
    /// All of them, in the order of their numbers.
    pub const ALL: [Self; 5] = [Self::Store, Self::Stored, Self::Fetch, Self::Fetched, Self::Mirror];

    /// The name: `Store`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Store => "Store",
            Self::Stored => "Stored",
            Self::Fetch => "Fetch",
            Self::Fetched => "Fetched",
            Self::Mirror => "Mirror",
        }
    }
}

impl BaselineMessage {
    /// Its kind.
    pub const fn name(&self) -> MessageName {
        match self.body {
            Body::Store { .. } => MessageName::Store,
            Body::Stored { .. } => MessageName::Stored,
            Body::Fetch { .. } => MessageName::Fetch,
            Body::Fetched { .. } => MessageName::Fetched,
            Body::Mirror { .. } => MessageName::Mirror,
        }
    }

    /// A description of its contents.
    pub fn about(&self) -> String {
        match &self.body {
            Body::Store { key, copy: Versioned { value: Some(value), .. }, .. } => format!("{key} = {value}"),
            Body::Store { key, .. } => format!("{key} deleted"),
            Body::Stored { request } => format!("operation {}", request.operation.0),
            Body::Fetch { key, .. } => key.to_string(),
            Body::Fetched { copy: Some(Versioned { value: Some(value), .. }), .. } => value.to_string(),
            Body::Fetched { .. } => "nothing".into(),
            Body::Mirror { epoch, round, .. } => format!("epoch {}, round {round}", epoch.number),
        }
    }

    pub(super) fn envelope(&self, message: MessageId) -> BaselineEnvelope {
        let (kind, about) = (self.name(), self.about().into());
        BaselineEnvelope { message, kind, from: self.from, to: self.to, about }
    }
}

impl Addressed for BaselineMessage {
    fn from(&self) -> NodeId {
        self.from
    }

    fn to(&self) -> NodeId {
        self.to
    }

    fn is_of(&self, _: KindName) -> bool {
        false
    }
}

impl Packed for BaselineEventKind {
    fn form(&self) -> u8 {
        0
    }

    fn pack(&self, bytes: &mut Vec<u8>) {
        pack_any(self, bytes);
    }

    fn unpack(_: u8, bytes: &mut &[u8]) -> Self {
        unpack_any(bytes)
    }
}
