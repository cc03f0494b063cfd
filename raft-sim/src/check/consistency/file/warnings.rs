//! What the reader of a Jepsen history skipped or assumed. Each kind is reported once, however long the file is.

use std::collections::{BTreeMap, BTreeSet};

use super::super::value::Value;
use crate::base::reasons;

/// A warning lists at most this many names.
const MAX_NAMES: usize = 10;

#[derive(Default)]
pub(super) struct Warnings {
    /// The first line of each, counted from 1.
    assumptions: BTreeMap<Assumption, usize>,
    fields: BTreeSet<String>,
    processes: BTreeSet<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Assumption {
    RepeatedEvents,
    TimeDecreases,
    TimeContradicts,
    MissingValue,
    OtherFunction,
}

impl Warnings {
    /// `line` is counted from 0.
    pub(super) fn assume(&mut self, assumption: Assumption, line: usize) {
        self.assumptions.entry(assumption).or_insert(line + 1);
    }

    pub(super) fn skip_fields<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        add(&mut self.fields, names);
    }

    pub(super) fn skip_process(&mut self, name: &str) {
        add(&mut self.processes, std::iter::once(name));
    }

    pub(super) fn into_sentences(mut self) -> Vec<String> {
        if self.assumptions.contains_key(&Assumption::TimeContradicts) {
            self.assumptions.remove(&Assumption::TimeDecreases);
        }
        let assumed = self.assumptions.into_iter().map(|(assumption, line)| match assumption {
            Assumption::RepeatedEvents => reasons::skipped_unprefixed(line),
            Assumption::TimeDecreases => reasons::time_decreases(line),
            Assumption::TimeContradicts => reasons::time_contradicts(line),
            Assumption::MissingValue => reasons::assumed_nil(line),
            Assumption::OtherFunction => reasons::assumed_completion(line),
        });
        let listed = |names: BTreeSet<String>| (!names.is_empty()).then(|| Vec::from_iter(names).join(", "));
        let skipped =
            [listed(self.fields).map(reasons::skipped_fields), listed(self.processes).map(reasons::skipped_processes)];
        assumed.chain(skipped.into_iter().flatten()).map(|warning| warning.message).collect()
    }
}

fn add<'a>(known: &mut BTreeSet<String>, names: impl Iterator<Item = &'a str>) {
    let room = MAX_NAMES - known.len();
    known.extend(names.take(room).map(|name| Value::from(name).to_string()));
}
