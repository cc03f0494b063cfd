//! Session guarantees (Terry et al. 1994): what one client can rely on when its requests go to different servers.
//!
//! They are checked key by key. A value that only one operation wrote identifies a *version*; one that several wrote
//! only [bounds the time of the write](stale). The versions of a key have one unknown order. Each guarantee adds
//! constraints of the form "not newer than", and is violated if they form a cycle.
//!
//! - Monotonic reads: what a client read is not newer than what it reads later.
//! - Read your writes: what a client wrote is not newer than what it reads later.
//! - Monotonic writes: what a client wrote is not newer than what it writes later.
//! - Writes follow reads: what a client read is not newer than what it writes later.
//!
//! The first two assume that a write takes effect between its call and its return, so that the later of two sequential
//! writes is newer. A key that is sequentially consistent without this assumption is not reported. The last two are
//! observed through reads: they assume monotonic reads, and skip a key whose reads are not monotonic.
//!
//! On an append-only key, a read shows all earlier appends. On a key that is also overwritten, only the age of reads is
//! checked. The check is sound but incomplete: every report is a violation, but some violations cannot be observed.

use std::collections::BTreeMap;

use super::graph::Graph;
use super::growth;
use super::history::{Act, History, Operation, Status};
use super::level::{Hooks, Label, Level};
use super::sequential::{Explained, is_explained};
use super::stale;
use super::states::normal;
use super::value::Value;
use super::verdict::{Conflict, Verdict};

/// Checks a session guarantee for each key. The search for a sequential order that excuses a conflict takes at most
/// `budget` steps.
pub(super) fn check(history: &History, level: Level, budget: u64, Hooks { label, progress }: Hooks<'_>) -> Verdict {
    let mut keys: BTreeMap<&str, Vec<&Operation>> = BTreeMap::new();
    for operation in history.operations.iter().filter(|operation| operation.status != Status::Fail) {
        keys.entry(&operation.key).or_default().push(operation);
    }
    let mut left = budget;
    let mut exhausted = None;
    for (key, operations) in keys {
        let is_append = |operation: &&&Operation| matches!(operation.act, Act::Append(_));
        let appends = operations.iter().filter(is_append).count();
        let is_append_only = operations.iter().all(|operation| matches!(operation.act, Act::Append(_) | Act::Read(_)));
        let of_reads = matches!(level, Level::MonotonicReads | Level::ReadYourWrites);
        let found = if appends == 0 {
            of_versions(history, &operations, level, label)
        } else if is_append_only {
            growth::conflict(history, &operations, level, label)
        } else {
            None
        };
        let found = found.map(|found| (found, appends == 0 && of_reads));
        let found = found.or_else(|| {
            let is_unclear = of_reads && (appends == 0 || !is_append_only);
            is_unclear.then(|| stale::conflict(history, &operations, level, label)).flatten().map(|found| (found, true))
        });
        progress(operations.len());
        let Some(((operations, words), assumes_time)) = found else { continue };
        if assumes_time {
            match is_explained(history, key, &mut left) {
                Explained::Yes => continue,
                Explained::No => {}
                Explained::GaveUp => {
                    exhausted = exhausted.or_else(|| Some(key.into()));
                    continue;
                }
            }
        }
        let (key, prefix) = (Some(key.into()), Vec::new());
        return Verdict::Violated(Box::new(Conflict { key, operations, prefix, words }));
    }
    match exhausted {
        None => Verdict::Holds { witness: Vec::new() },
        key => Verdict::Exhausted { steps: budget, key },
    }
}

/// An operation whose version is known.
#[derive(Clone, Copy)]
struct Seen<'a> {
    operation: &'a Operation,
    version: u32,
}

/// A cycle among the versions of a key: its operations and an explanation.
fn of_versions(
    history: &History,
    operations: &[&Operation],
    level: Level,
    label: Label<'_>,
) -> Option<(Vec<u64>, String)> {
    let versions = Versions::new(history, operations);
    let (reads, writes) = (versions.reads(operations), versions.writes());
    let cycle = |levels: &[Level]| {
        let mut graph = versions.graph();
        for level in levels {
            let (given, taken) = match level {
                Level::MonotonicReads => (&reads, &reads),
                Level::ReadYourWrites => (&writes, &reads),
                Level::MonotonicWrites => (&writes, &writes),
                Level::WritesFollowReads => (&reads, &writes),
                // Not a session guarantee: the real-time order of all writes.
                Level::Linearizable | Level::Sequential => {
                    graph.chain(ends(&writes), calls(&writes));
                    continue;
                }
            };
            let mut taken = by_client(taken);
            for (client, given) in by_client(given) {
                graph.chain(ends(&given), calls(&taken.remove(&client).unwrap_or_default()));
            }
        }
        graph.cycle()
    };
    let found = match level {
        Level::MonotonicReads | Level::ReadYourWrites => cycle(&[Level::Linearizable, level]),
        _ if cycle(&[Level::MonotonicReads]).is_some() => None,
        _ => cycle(&[level, Level::MonotonicReads]),
    }?;
    Some(versions.explain(&found, &reads, level, label))
}

fn by_client<'a>(seen: &[Seen<'a>]) -> BTreeMap<u64, Vec<Seen<'a>>> {
    let mut clients: BTreeMap<u64, Vec<_>> = BTreeMap::new();
    for one in seen {
        clients.entry(one.operation.client).or_default().push(*one);
    }
    clients
}

fn ends(seen: &[Seen<'_>]) -> Vec<(u64, u32)> {
    let certain = |one: &Seen<'_>| one.operation.returned.filter(|_| one.operation.status == Status::Ok);
    seen.iter().filter_map(|one| Some((certain(one)?, one.version))).collect()
}

fn calls(seen: &[Seen<'_>]) -> Vec<(u64, u32)> {
    seen.iter().map(|one| (one.operation.call, one.version)).collect()
}

/// The versions of a key. The first is the initial value.
struct Versions<'a> {
    history: &'a History,
    producers: Vec<&'a Operation>,
    /// The version that a value names; `None` if several have it.
    of_value: BTreeMap<Value, Option<u32>>,
}

impl<'a> Versions<'a> {
    fn new(history: &'a History, operations: &[&'a Operation]) -> Self {
        let mut of_value = BTreeMap::from([(normal(history.model, &history.initial), Some(0))]);
        let mut producers = Vec::new();
        for operation in operations {
            let value = match &operation.act {
                Act::Write(value) | Act::Cas { new: value, swapped: true, .. } => value,
                Act::Delete => &Value::Null,
                _ => continue,
            };
            producers.push(*operation);
            let version = Some(producers.len() as u32);
            of_value.entry(normal(history.model, value)).and_modify(|known| *known = None).or_insert(version);
        }
        Self { history, producers, of_value }
    }

    fn of(&self, value: &Value) -> Option<u32> {
        self.of_value.get(&normal(self.history.model, value)).copied().flatten()
    }

    /// The constraints of every level: the initial value is oldest, and a cas follows the value that it found.
    fn graph(&self) -> Graph {
        let mut graph = Graph::new(self.producers.len() + 1);
        for version in 1..=self.producers.len() as u32 {
            graph.edge(0, version);
        }
        for one in self.writes() {
            if let Act::Cas { expected, .. } = &one.operation.act
                && one.operation.status == Status::Ok
                && let Some(found) = self.of(expected)
            {
                graph.edge(found, one.version);
            }
        }
        graph
    }

    fn reads(&self, operations: &[&'a Operation]) -> Vec<Seen<'a>> {
        let read = |operation: &&'a Operation| match &operation.act {
            Act::Read(value) if operation.status == Status::Ok => Some(Seen { operation, version: self.of(value)? }),
            _ => None,
        };
        operations.iter().filter_map(read).collect()
    }

    fn writes(&self) -> Vec<Seen<'a>> {
        self.producers.iter().zip(1..).map(|(operation, version)| Seen { operation, version }).collect()
    }

    /// The operations behind a cycle: the writes of its versions, and the pairs of one client that order them.
    fn explain(&self, cycle: &[u32], reads: &[Seen<'_>], level: Level, label: Label<'_>) -> (Vec<u64>, String) {
        let writes = self.writes();
        let (given, taken): (&[Seen<'_>], &[Seen<'_>]) = match level {
            Level::MonotonicReads => (reads, reads),
            Level::ReadYourWrites => (&writes, reads),
            Level::MonotonicWrites => (&writes, &writes),
            _ => (reads, &writes),
        };
        let next = cycle.iter().skip(1).chain(cycle.first());
        let mut involved: Vec<&Operation> = Vec::new();
        for (from, to) in cycle.iter().zip(next) {
            let producers =
                [from, to].into_iter().filter_map(|version| Some(self.producers[version.checked_sub(1)? as usize]));
            involved.extend(producers);
            let written = [from, to].map(|version| version.checked_sub(1).map(|at| self.producers[at as usize]));
            if let [Some(first), Some(second)] = written
                && matches!(level, Level::MonotonicReads | Level::ReadYourWrites)
                && first.status == Status::Ok
                && first.returned.is_some_and(|end| end < second.call)
            {
                continue;
            }
            let pair = pair(given, *from, taken, *to).or_else(|| pair(reads, *from, reads, *to));
            involved.extend(pair.into_iter().flatten());
        }
        involved.sort_by_key(|operation| (operation.call, operation.id));
        involved.dedup_by_key(|operation| operation.id);
        let named: Vec<_> = involved.iter().map(|operation| label(operation)).collect();
        let words = format!("{}: {}", describe_violation(level), named.join("; "));
        (involved.iter().map(|operation| operation.id).collect(), words)
    }
}

/// Describes the violation of a guarantee, and its assumption.
pub(super) fn describe_violation(level: Level) -> String {
    let what = match level {
        Level::MonotonicReads => "a client read something older than what it had read",
        Level::ReadYourWrites => "a client read something older than what it had written",
        Level::MonotonicWrites => "the writes of a client became visible in another order",
        _ => "a write became visible before what its client had read",
    };
    let assumption = match level {
        Level::MonotonicReads | Level::ReadYourWrites => {
            "if writes take effect between their call and their return, and no order of the key explains it otherwise"
        }
        _ => "as seen by readers who never go back",
    };
    format!("{what}, {assumption}")
}

/// Two operations of one client, the first of which returned before the second was called.
fn pair<'a>(given: &[Seen<'a>], from: u32, taken: &[Seen<'a>], to: u32) -> Option<[&'a Operation; 2]> {
    let end = |one: &Seen<'_>| one.operation.returned.filter(|_| one.operation.status == Status::Ok);
    given.iter().filter(|first| first.version == from).find_map(|first| {
        let follows = |second: &&Seen<'_>| {
            let is_own = second.operation.client == first.operation.client;
            second.version == to && is_own && end(first).is_some_and(|end| end < second.operation.call)
        };
        taken.iter().find(follows).map(|second| [first.operation, second.operation])
    })
}
