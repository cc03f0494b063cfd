//! What the reader of a Jepsen history skipped or assumed. Each kind is reported once, however long the file is.

use std::collections::{BTreeMap, BTreeSet};

use super::super::value::Value;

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
            Assumption::RepeatedEvents => format!("events without a log prefix were skipped, the first on line {line}"),
            Assumption::TimeDecreases => format!(":time decreases on line {line}; the order of the lines is used, not :time"),
            Assumption::TimeContradicts => format!(
                ":time contradicts the order of the lines on line {line}; that order is used, so sort the events by :time if \
                 all processes share one clock"
            ),
            Assumption::MissingValue => format!("a missing :value was read as nil, first on line {line}"),
            Assumption::OtherFunction => format!(
                "a :fail or :info with another :f ends the pending operation of its process, first on line {line}"
            ),
        });
        let lists = [("unknown fields", self.fields), ("processes that are not clients", self.processes)];
        let skipped = lists.into_iter().filter(|(_, names)| !names.is_empty());
        assumed
            .chain(skipped.map(|(what, names)| format!("skipped {what}: {}", Vec::from_iter(names).join(", "))))
            .collect()
    }
}

fn add<'a>(known: &mut BTreeSet<String>, names: impl Iterator<Item = &'a str>) {
    let room = MAX_NAMES - known.len();
    known.extend(names.take(room).map(|name| Value::from(name).to_string()));
}
