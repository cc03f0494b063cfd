//! Finds reads that are too old for a client, whichever write they came from. This works even if several operations
//! write the same value, or if a key is both appended to and overwritten.

use std::collections::{BTreeMap, BTreeSet};

use super::history::{Act, History, Operation, Status};
use super::level::{Label, Level};
use super::sessions::describe_violation;
use super::states::normal;
use super::value::Value;
use super::walk::{Moment, walks};

/// The check gives up if the appended pieces have more distinct lengths than this.
const MAX_LENGTHS: usize = 64;
/// The time of the initial value: before every operation.
const START: u64 = 0;

/// The interval in which a value may have been written.
#[derive(Clone, Copy)]
struct Span {
    from: u64,
    until: u64,
}

impl Span {
    fn of(write: &Operation) -> Self {
        let end = write.returned.filter(|_| write.status == Status::Ok);
        Self { from: write.call.saturating_add(1), until: end.map_or(u64::MAX, |end| end.saturating_add(1)) }
    }

    fn or(self, other: Self) -> Self {
        Self { from: self.from.min(other.from), until: self.until.max(other.until) }
    }
}

/// Two operations of a client of which the later one reads a value older than what the earlier one wrote or read.
/// Assumes that a write takes effect between its call and its return.
pub(super) fn conflict(
    history: &History,
    operations: &[&Operation],
    level: Level,
    label: Label<'_>,
) -> Option<(Vec<u64>, String)> {
    let sources = Sources::new(history, operations)?;
    // The earliest time at which the value of an operation can have been written.
    let age = |known: &Operation| match &known.act {
        Act::Read(value) => sources.of(value).filter(|_| level == Level::MonotonicReads).map(|span| span.from),
        act => (level == Level::ReadYourWrites && act.is_mutation()).then(|| Span::of(known).from),
    };
    walks(operations).iter().find_map(|walk| {
        let mut newest: Option<(u64, &Operation)> = None;
        walk.iter().find_map(|&(_, moment, one)| match moment {
            Moment::Return => {
                let from = age(one)?;
                newest = newest.filter(|(most, _)| *most >= from).or(Some((from, one)));
                None
            }
            Moment::Call => {
                let Act::Read(value) = &one.act else { return None };
                let span = sources.of(value).filter(|_| one.status == Status::Ok)?;
                let (_, first) = newest.filter(|(from, _)| span.until < *from)?;
                Some((
                    vec![first.id, one.id],
                    format!("{}: {}; {}", describe_violation(level), label(first), label(one)),
                ))
            }
        })
    })
}

/// When the values of a key may have been written.
struct Sources<'a> {
    history: &'a History,
    written: BTreeMap<Value, Span>,
    /// What was appended, and how long the pieces are.
    appended: BTreeMap<&'a str, Span>,
    lengths: BTreeSet<usize>,
}

impl<'a> Sources<'a> {
    /// `None` if the check would be too expensive.
    fn new(history: &'a History, operations: &[&'a Operation]) -> Option<Self> {
        let start = Span { from: START, until: START };
        let written = BTreeMap::from([(normal(history.model, &history.initial), start)]);
        let mut sources = Self { history, written, appended: BTreeMap::new(), lengths: BTreeSet::new() };
        for one in operations {
            let span = Span::of(one);
            let value = match &one.act {
                Act::Write(value) | Act::Cas { new: value, swapped: true, .. } => value,
                Act::Delete => &Value::Null,
                Act::Append(piece) => {
                    sources.appended.entry(piece).and_modify(|known| *known = known.or(span)).or_insert(span);
                    sources.lengths.insert(piece.len());
                    continue;
                }
                Act::Read(_) | Act::Cas { swapped: false, .. } => continue,
            };
            let value = normal(history.model, value);
            sources.written.entry(value).and_modify(|known| *known = known.or(span)).or_insert(span);
        }
        (sources.lengths.len() <= MAX_LENGTHS).then_some(sources)
    }

    /// `None` if no operation can have written it.
    fn of(&self, value: &Value) -> Option<Span> {
        let value = normal(self.history.model, value);
        let text = value.text().unwrap_or_default();
        let ends = self.lengths.iter().filter_map(|length| text.get(text.len().checked_sub(*length)?..));
        let appended = ends.filter_map(|end| self.appended.get(end)).copied();
        self.written.get(&value).copied().into_iter().chain(appended).reduce(Span::or)
    }
}
