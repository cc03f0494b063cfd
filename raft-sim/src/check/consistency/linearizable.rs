//! Linearizability (Herlihy and Wing 1990): each operation takes effect at one moment between its call and its return.

use std::collections::BTreeMap;

use super::clusters;
use super::history::{Act, History, Operation, Status};
use super::level::{Hooks, Label};
use super::problem::{Problem, diverging_reads};
use super::search::{Found, furthest, longest, search};
use super::states::normal;
use super::sweep::{self, Swept};
use super::value::Value;
use super::verdict::{Conflict, Order, Verdict, state_after};

/// An explanation names at most this many blocked operations.
pub(super) const MAX_STUCK: usize = 20;

/// Checks each key separately, which suffices (Herlihy and Wing, theorem 1). It sorts if written values are unique,
/// then tries the sweep, and then searches for at most `budget` steps.
pub(super) fn check(history: &History, budget: u64, Hooks { label, progress }: Hooks<'_>) -> Verdict {
    let mut keys: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for (at, operation) in history.operations.iter().enumerate() {
        keys.entry(&operation.key).or_default().push(at as u32);
    }
    let mut left = budget;
    let mut witness = Vec::new();
    let mut exhausted = None;
    for (key, sources) in keys {
        if let Some(order) = clusters::order(history, &sources) {
            witness.push(Order { key: Some(key.into()), operations: ids(history, &order) });
            progress(sources.len());
            continue;
        }
        let mut problem = Problem::new(history, &sources, 1, |_| 0);
        let contradiction = contradiction(history, &sources, label);
        if let Some((operations, words)) = contradiction.or_else(|| fork(history, &problem, label)) {
            let (key, (prefix, _)) = (Some(key.into()), longest(&mut problem, budget));
            let prefix = ids(history, &prefix);
            return Verdict::Violated(Box::new(Conflict { key, operations, prefix, words }));
        }
        let found = match sweep::order(&problem) {
            Swept::Order(order) => Found::Order(order),
            Swept::Nothing => Found::Nothing { prefix: Vec::new(), stuck: Vec::new() },
            Swept::Unclear => search(&mut problem, &mut left),
        };
        match found {
            Found::Order(order) => witness.push(Order { key: Some(key.into()), operations: ids(history, &order) }),
            Found::GaveUp { .. } => exhausted = exhausted.or_else(|| Some(key.into())),
            Found::Nothing { prefix, stuck } => {
                let (prefix, stuck) = furthest(&mut problem, budget, (prefix, stuck));
                return Verdict::Violated(Box::new(dead_end(history, key, &prefix, &stuck, label)));
            }
        }
        progress(sources.len());
    }
    match exhausted {
        Some(key) => Verdict::Exhausted { steps: budget, key: Some(key) },
        None => Verdict::Holds { witness },
    }
}

/// The numbers of some operations.
pub(super) fn ids(history: &History, sources: &[u32]) -> Vec<u64> {
    sources.iter().map(|source| history.operations[*source as usize].id).collect()
}

/// After the longest legal order, nothing can come next.
fn dead_end(history: &History, key: &str, prefix: &[u32], stuck: &[u32], label: Label<'_>) -> Conflict {
    let operation = |source: &u32| &history.operations[*source as usize];
    let state = state_after(history, prefix.iter().map(operation)).unwrap_or_default();
    let mut shown = stuck.to_vec();
    shown.sort_by_key(|source| operation(source).returned);
    let named: Vec<_> = shown.iter().take(MAX_STUCK).map(|source| label(operation(source))).collect();
    let more = if shown.len() > MAX_STUCK { format!(" and {} more", shown.len() - MAX_STUCK) } else { String::new() };
    let words = format!(
        "no order explains all results: the longest legal one ends after {} operations, when {key} holds {state}, and none of \
         these can come next: {}{more}",
        prefix.len(),
        named.join("; ")
    );
    let (operations, prefix) = (ids(history, &shown), ids(history, prefix));
    Conflict { key: Some(key.into()), operations, prefix, words }
}

/// Two reads of an append-only key of which neither is a prefix of the other.
fn fork(history: &History, problem: &Problem, label: Label<'_>) -> Option<(Vec<u64>, String)> {
    let (first, second) = diverging_reads(history, problem)?;
    let words = |source: u32| label(&history.operations[source as usize]);
    let words = format!(
        "the key is only appended to, so one of two reads must be a prefix of the other, but neither is: {}; {}",
        words(first),
        words(second)
    );
    Some((ids(history, &[first, second]), words))
}

/// Finds a result that is impossible in every order: its value was never written, written only later, or certainly
/// overwritten before the call. Applies to keys without appends. Returns the operations and an explanation.
fn contradiction(history: &History, sources: &[u32], label: Label<'_>) -> Option<(Vec<u64>, String)> {
    let model = history.model;
    let operations = || sources.iter().map(|source| &history.operations[*source as usize]);
    if operations().any(|operation| matches!(operation.act, Act::Append(_))) {
        return None;
    }
    let overwriters = Overwriters::new(operations());
    let mut producers: Vec<_> =
        operations().filter_map(|one| made(one).map(|value| (normal(model, value), one))).collect();
    producers.sort_by(|(a, one), (b, other)| a.cmp(b).then(one.call.cmp(&other.call)));
    let initial = normal(model, &history.initial);
    operations().find_map(|asked| {
        let value = normal(model, seen(asked)?);
        let end = asked.returned?;
        let start = producers.partition_point(|(made, _)| *made < value);
        let producers = &producers[start..];
        let producers = &producers[..producers.partition_point(|(made, _)| *made == value)];
        // A cas that swaps a value for itself cannot be the source of the value that it found.
        let others = |until: usize| {
            producers[..until].iter().map(|(_, producer)| *producer).filter(|producer| producer.id != asked.id)
        };
        let at_first =
            (value == initial).then(|| overwriters.since(None)).map(|over| over.filter(|over| over.1 < asked.call));
        if at_first == Some(None) {
            return None;
        }
        // The latest write is the least likely to be overwritten, so this loop ends early unless there is a
        // contradiction.
        let mut last = None;
        for producer in others(producers.partition_point(|(_, producer)| producer.call <= end)).rev() {
            let over = certain_end(producer).and_then(|end| overwriters.since(Some(end)));
            let (over, _) = over.filter(|(_, end)| *end < asked.call)?;
            last = last.or(Some((producer, over)));
        }
        let stale = |what: &str, over| {
            format!(
                "stale value: {} saw {what}, but {} had replaced it and completed earlier",
                label(asked),
                label(over)
            )
        };
        Some(match (last, at_first.flatten(), others(producers.len()).next()) {
            (Some((producer, over)), ..) => {
                (vec![asked.id, producer.id, over.id], stale(&format!("the value from {}", label(producer)), over))
            }
            (None, Some((over, _)), _) => (vec![asked.id, over.id], stale("the initial value", over)),
            (None, None, Some(first)) => {
                let words = format!(
                    "{} completed before the first operation that writes its value was invoked: {}",
                    label(asked),
                    label(first)
                );
                (vec![asked.id, first.id], words)
            }
            (None, None, None) => {
                let words = format!(
                    "{} saw a value that no operation wrote and that is not the initial value ({initial})",
                    label(asked)
                );
                (vec![asked.id], words)
            }
        })
    })
}

/// For any time, the successful write that was called after it and returned first.
struct Overwriters<'a> {
    /// In order of the calls: the call, and the operation from there on that returned first.
    firsts: Vec<(u64, &'a Operation, u64)>,
}

impl<'a> Overwriters<'a> {
    fn new(operations: impl Iterator<Item = &'a Operation>) -> Self {
        let certain = |one: &'a Operation| made(one).and(certain_end(one)).map(|end| (one.call, one, end));
        let mut firsts: Vec<_> = operations.filter_map(certain).collect();
        firsts.sort_by_key(|(call, ..)| *call);
        for at in (1..firsts.len()).rev() {
            let (_, operation, end) = firsts[at];
            if end < firsts[at - 1].2 {
                (firsts[at - 1].1, firsts[at - 1].2) = (operation, end);
            }
        }
        Self { firsts }
    }

    /// The one that was called after a time, or at any time, and returned first.
    fn since(&self, time: Option<u64>) -> Option<(&'a Operation, u64)> {
        let at = time.map_or(0, |time| self.firsts.partition_point(|(call, ..)| *call <= time));
        self.firsts.get(at).map(|(_, operation, end)| (*operation, *end))
    }
}

/// The value that a successful operation observed.
fn seen(operation: &Operation) -> Option<&Value> {
    match &operation.act {
        _ if operation.status != Status::Ok => None,
        Act::Read(value) | Act::Cas { expected: value, swapped: true, .. } => Some(value),
        _ => None,
    }
}

/// The value that an operation writes, unless it failed.
fn made(operation: &Operation) -> Option<&Value> {
    match &operation.act {
        _ if operation.status == Status::Fail => None,
        Act::Write(value) | Act::Cas { new: value, swapped: true, .. } => Some(value),
        Act::Delete => Some(&Value::Null),
        _ => None,
    }
}

/// The time by which an operation certainly took effect.
fn certain_end(operation: &Operation) -> Option<u64> {
    operation.returned.filter(|_| operation.status == Status::Ok)
}
