//! Snapshots, which replace the start of a log.

use alloc::sync::Arc;
use core::fmt;

use crate::{Configuration, LogIndex, Term};

/// The state of the state machine after an entry, with the metadata that Raft needs about the log up to that entry
/// (§7).
///
/// Copies share the data.
///
/// ```
/// # use raft_core::{Configuration, LogIndex, NodeId, Snapshot, Term};
/// let snapshot = Snapshot {
///     last_included_index: LogIndex(120),
///     last_included_term: Term(3),
///     configuration: Configuration::of_voters([NodeId(1)]).into(),
///     data: b"the state after entry 120".as_slice().into(),
/// };
/// assert!(format!("{snapshot:?}").contains("bytes: 25"));
/// ```
#[derive(Clone, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry that the snapshot replaces.
    pub last_included_index: LogIndex,
    /// Term of that entry.
    pub last_included_term: Term,
    /// The configuration as of that entry: without it a server that starts from a snapshot would not know the voters.
    pub configuration: Arc<Configuration>,
    /// The serialized state, which is opaque to Raft. It must include everything that has to survive compaction, such
    /// as client sessions (dissertation §6.3).
    pub data: Arc<[u8]>,
}

impl fmt::Debug for Snapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Snapshot")
            .field("last_included_index", &self.last_included_index)
            .field("last_included_term", &self.last_included_term)
            .field("configuration", &self.configuration)
            .field("bytes", &self.data.len())
            .finish()
    }
}
