//! Options that may explain a violation, because a file does not say how its test began or what nil means in it.

use serde::Serialize;

use super::super::history::{Act, Operation, Status};
use super::super::value::Value;
use super::super::verdict::Verdict;
use super::{FileFormat, HistoryFile};

/// A [`ReadOptions`](super::ReadOptions) setting under which a violation may disappear.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "option", rename_all = "camelCase")]
#[non_exhaustive]
pub enum Hint {
    /// An operation saw this value before any write had completed.
    Initial {
        /// The value that the keys may start with.
        value: Value,
    },
    /// A read of nil is part of the violation.
    NilMatchesAny,
}

impl HistoryFile {
    /// The options to try after a verdict on this file. Empty unless it is a violation.
    pub fn hints(&self, verdict: &Verdict) -> Vec<Hint> {
        let Some(conflict) = verdict.conflict() else { return Vec::new() };
        let involved = self.locate(&conflict.operations);
        let initial = involved.iter().find_map(|(operation, _)| self.seen_at_start(operation));
        let has_nil = self.format != FileFormat::Jsonl && involved.iter().any(|(operation, _)| reads_nil(operation));
        let initial = initial.map(|value| Hint::Initial { value: value.clone() });
        initial.into_iter().chain(has_nil.then_some(Hint::NilMatchesAny)).collect()
    }

    /// The value that an operation saw, if only another initial value than nil can explain it.
    fn seen_at_start<'a>(&self, operation: &'a Operation) -> Option<&'a Value> {
        let (Act::Read(value) | Act::Cas { expected: value, swapped: true, .. }) = &operation.act else { return None };
        let excludes = |other: &Operation| {
            let is_written = matches!(&other.act, Act::Write(new) | Act::Cas { new, .. } if new == value);
            let is_earlier = other.status == Status::Ok && other.returned < Some(operation.call);
            let may_be_source = is_written && other.status != Status::Fail && Some(other.call) <= operation.returned;
            other.key == operation.key
                && other.id != operation.id
                && (may_be_source || (is_earlier && other.act.is_mutation()))
        };
        let is_candidate =
            self.history.initial == Value::Null && operation.status == Status::Ok && *value != Value::Null;
        (is_candidate && !self.history.operations.iter().any(excludes)).then_some(value)
    }
}

pub(super) fn reads_nil(operation: &Operation) -> bool {
    operation.status == Status::Ok && operation.act == Act::Read(Value::Null)
}
