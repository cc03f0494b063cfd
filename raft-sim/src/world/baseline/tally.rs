//! Counts the anomalies that clients observe.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::SharedVec;

use crate::model::event::{EventId, OperationId, Outcome};
use crate::parts::client::{Operation, OperationKind};

/// The anomalies so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// Reads that returned a value older than a write that had completed before they were called.
    pub stale_reads: u32,
    /// Writes that were overwritten by a concurrent write.
    pub conflicts: u32,
}

/// Detects stale reads. A read misses a write W if W completed before the read was called, and the value that the read
/// returns was written by a write that completed before W was called.
///
/// If several writes have the same value, the read gets the benefit of the doubt. Keys that are appended to need a
/// total order of operations and are left to the consistency checkers.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Freshness {
    keys: BTreeMap<Arc<str>, Key>,
}

#[derive(Clone, Debug, Default, Hash)]
struct Key {
    is_appended_to: bool,
    /// The event after which no read may find the key unset.
    superseded: Option<EventId>,
    /// The writes that a read in progress may return, in call order.
    writes: Vec<Write>,
}

#[derive(Clone, Debug, Hash)]
struct Write {
    id: OperationId,
    /// `None`: it deletes the key.
    value: Option<Arc<str>>,
    called: EventId,
    /// When it completed. Until then, or if it never does, it may take effect at any time.
    ended: Option<EventId>,
    /// When a later write completed. A read called after that must not return this write.
    superseded: Option<EventId>,
}

impl Freshness {
    /// Records the call of an operation.
    pub(super) fn called(&mut self, id: OperationId, operation: &Operation) {
        if !operation.is_write() {
            return;
        }
        let key = self.keys.entry(operation.key.clone()).or_default();
        if matches!(operation.kind, OperationKind::Append { .. }) {
            *key = Key { is_appended_to: true, ..Key::default() };
        } else if !key.is_appended_to {
            let value = operation.kind.value().map(Into::into);
            key.writes.push(Write { id, value, called: operation.called, ended: None, superseded: None });
        }
    }

    /// Records the end of an operation. For a stale read, returns a write that it missed. `oldest` is the call of the
    /// oldest operation still in progress.
    pub(super) fn ended(&mut self, id: OperationId, operation: &Operation, oldest: EventId) -> Option<OperationId> {
        let key = self.keys.get_mut(&operation.key).filter(|key| !key.is_appended_to)?;
        if let Some((_, answer)) = operation.answer() {
            return key.missed(answer, operation.called);
        }
        match operation.outcome() {
            Some(Outcome::Ok) if !matches!(operation.kind, OperationKind::Cas { matched: Some(false), .. }) => {
                key.written(id, operation, oldest);
            }
            Some(Outcome::Ok | Outcome::Fail) => key.writes.retain(|write| write.id != id),
            Some(Outcome::Unknown) | None => {}
        }
        None
    }
}

impl Key {
    fn written(&mut self, id: OperationId, operation: &Operation, oldest: EventId) {
        self.superseded.get_or_insert(operation.ended);
        for write in &mut self.writes {
            if write.id == id {
                write.ended = Some(operation.ended);
            } else if write.ended.is_some_and(|ended| ended < operation.called) {
                write.superseded.get_or_insert(operation.ended);
            }
        }
        self.writes.retain(|write| write.superseded.is_none_or(|superseded| superseded > oldest));
    }

    /// The last write that a read should have seen, if its result was already superseded when it was called.
    fn missed(&self, answer: Option<&str>, called: EventId) -> Option<OperationId> {
        let is_superseded = |superseded: Option<EventId>| superseded.is_some_and(|superseded| superseded < called);
        let is_found = |write: &Write| write.value.as_deref() == answer && !is_superseded(write.superseded);
        if answer.is_none() && !is_superseded(self.superseded) || self.writes.iter().any(is_found) {
            return None;
        }
        let before = self.writes.iter().filter(|write| write.ended.is_some_and(|ended| ended < called));
        before.max_by_key(|write| write.called).map(|write| write.id)
    }
}

/// The reads of a run that missed a write, each with the last write that it should have seen. Decided from the history alone.
pub fn missed_writes(operations: &SharedVec<Operation>) -> Vec<(OperationId, OperationId)> {
    let numbered = operations.iter().enumerate();
    let mut moments: Vec<_> = numbered
        .flat_map(|(at, operation)| {
            let ended = operation.returned.map(|_| (operation.ended, at, true));
            [Some((operation.called, at, false)), ended]
        })
        .flatten()
        .collect();
    moments.sort_unstable();
    let mut freshness = Freshness::default();
    let observe = |(_, at, has_ended): (EventId, usize, bool)| {
        let (id, operation) = (OperationId(at as u32), operations.get(at)?);
        if has_ended {
            return freshness.ended(id, operation, EventId(0)).map(|missed| (id, missed));
        }
        freshness.called(id, operation);
        None
    };
    moments.into_iter().filter_map(observe).collect()
}
