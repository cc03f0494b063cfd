//! The only place that knows how earlier releases behaved.

use core::hash::{Hash, Hasher};

/// The behaviour of a node, for programs that replay recorded runs. Every other driver needs [`Revision::LATEST`], which
/// [`Node::new`](crate::Node::new) gives.
///
/// All revisions are safe and use the same messages and storage. Earlier ones stall under faults that later ones tolerate.
///
/// ```
/// # use raft_core::{Configuration, Node, NodeId, NodeSetup, Persisted, Revision};
/// # let disk = Persisted::bootstrap(Configuration::of_voters([NodeId(1)]));
/// let node = Node::new(NodeSetup::new(NodeId(1)), disk)?;
/// assert_eq!(node.revision(), Revision::LATEST);
/// assert_eq!(node.with_revision(Revision::V1).revision(), Revision::V1);
/// # Ok::<(), raft_core::SetupError>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Revision {
    /// The behaviour of version 1 scenarios.
    V1,
    /// The behaviour of version 2 scenarios, which `DIVERGENCE.md` describes.
    V2,
}

impl Revision {
    /// The behaviour of a new node.
    pub const LATEST: Self = Self::V2;

    /// Whether a pre-candidate that becomes a candidate restarts its election timer.
    pub(crate) fn resets_timeout_after_pre_vote(self) -> bool {
        self >= Self::V2
    }

    /// Whether check-quorum gives the followers of a new leader a whole timeout from its first heartbeat.
    pub(crate) fn counts_silence_from_first_heartbeat(self) -> bool {
        self >= Self::V2
    }

    /// Whether a leader applies committed entries that are not durable on its own disk.
    pub(crate) fn leader_applies_before_persisting(self) -> bool {
        self >= Self::V2
    }

    /// Whether a leader retains compacted entries that its followers need.
    pub(crate) fn retains_compacted_entries(self) -> bool {
        self >= Self::V2
    }

    /// Whether a membership change lets a leadership transfer finish.
    pub(crate) fn protects_transfers(self) -> bool {
        self >= Self::V2
    }

    /// Whether a leader notices a follower that has lost acknowledged entries.
    pub(crate) fn detects_lost_entries(self) -> bool {
        self >= Self::V2
    }
}

/// State that [`Revision::V1`] does not have. Stored traces end with a hash of every node, so `None` adds nothing to a hash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SinceV2<T>(pub(crate) Option<T>);

impl<T> Default for SinceV2<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T: Hash> Hash for SinceV2<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Some(value) = &self.0 {
            value.hash(state);
        }
    }
}

/// The revision as a field of a node. It adds nothing to a hash, for the same reason.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Unhashed(pub(crate) Revision);

impl Hash for Unhashed {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
