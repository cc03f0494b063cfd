//! What a run costs its clients, counted from what they saw.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::SharedVec;

use crate::model::event::{EventId, OperationId, Outcome};
use crate::parts::client::{Operation, OperationKind};

/// What went wrong so far, in numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// Reads that were answered with a value older than one whose write was answered before they were called.
    pub stale_reads: u32,
    /// Writes that were lost to another one that had not seen them.
    pub conflicts: u32,
}

/// Notices reads that miss a write: it was answered before the read was called, and whatever the read answers was written and
/// answered before that write was called.
///
/// Where several writes have the same value, the read gets the benefit of the doubt. What keys that are appended to may hold only
/// an order of all operations can tell, which is for the judges.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Freshness {
    keys: BTreeMap<Arc<str>, Key>,
}

#[derive(Clone, Debug, Default, Hash)]
struct Key {
    is_appended_to: bool,
    /// Since when nobody may find the key as it was at first.
    over: Option<EventId>,
    /// The writes that a read which is under way may be answered with, in the order of their calls.
    writes: Vec<Write>,
}

#[derive(Clone, Debug, Hash)]
struct Write {
    id: OperationId,
    /// `None`: it deletes the key.
    value: Option<Arc<str>>,
    called: EventId,
    /// When it was answered; until then, or if it never is, it may take effect at any time.
    ended: Option<EventId>,
    /// When a later one was answered: who asks after that may not find this one.
    over: Option<EventId>,
}

impl Freshness {
    /// A client asks.
    pub(super) fn called(&mut self, id: OperationId, operation: &Operation) {
        if !operation.is_write() {
            return;
        }
        let key = self.keys.entry(operation.key.clone()).or_default();
        if matches!(operation.kind, OperationKind::Append { .. }) {
            *key = Key { is_appended_to: true, ..Key::default() };
        } else if !key.is_appended_to {
            let value = operation.kind.value().map(Into::into);
            key.writes.push(Write { id, value, called: operation.called, ended: None, over: None });
        }
    }

    /// A client was told how its operation ended. Returns a write that it should have seen, if it is a read that missed any.
    /// `oldest`: the call of the oldest operation that is still under way.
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
        self.over.get_or_insert(operation.ended);
        for write in &mut self.writes {
            if write.id == id {
                write.ended = Some(operation.ended);
            } else if write.ended.is_some_and(|ended| ended < operation.called) {
                write.over.get_or_insert(operation.ended);
            }
        }
        self.writes.retain(|write| write.over.is_none_or(|over| over > oldest));
    }

    /// The last write that a read should have seen, if what it was answered was over when it was called.
    fn missed(&self, answer: Option<&str>, called: EventId) -> Option<OperationId> {
        let is_over = |over: Option<EventId>| over.is_some_and(|over| over < called);
        let is_found = |write: &Write| write.value.as_deref() == answer && !is_over(write.over);
        if answer.is_none() && !is_over(self.over) || self.writes.iter().any(is_found) {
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
    let look = |(_, at, has_ended): (EventId, usize, bool)| {
        let (id, operation) = (OperationId(at as u32), operations.get(at)?);
        if has_ended {
            return freshness.ended(id, operation, EventId(0)).map(|missed| (id, missed));
        }
        freshness.called(id, operation);
        None
    };
    moments.into_iter().filter_map(look).collect()
}
