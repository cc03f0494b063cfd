//! Checks each answer that the clients of a run got.
//!
//! The answers are taken in their order, with all later outcomes unknown. So what is found about one stays true when the
//! run goes on. An answer *breaks* the history if the history is linearizable without it, and is not with it.

use super::history::{Act, History, Operation, Status};
use super::level::Level;
use super::verdict::{Order, Verdict};
use crate::model::action::ReadName;
use crate::model::event::EventId;
use crate::parts::client::{self, OperationKind};

/// Answers are checked until the call of the operation after this many.
const MAX_OPERATIONS: usize = 300;
/// The steps of one search: a tenth of the default, because each break takes several searches.
const BUDGET: u64 = 1_000_000;
/// The distance between two events. It leaves room for a return and a later call between them.
const EVENT_GAP: u64 = 3;

/// What the checker found about the answers of a run.
///
/// A read that breaks the history is set aside, and the check goes on. It ends at a write that breaks the history, at a
/// search that gives up, and after 300 operations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct AnswerCheck {
    /// The history is linearizable before this event. `None`: all of it is.
    pub linearizable_before: Option<EventId>,
    /// For each key, an order that explains the history up to there.
    pub orders: Vec<Order>,
    /// The ids of the reads that succeeded and break nothing.
    pub accepted_reads: Vec<u64>,
    /// The answers that break the history, in their order.
    pub breaks: Vec<Break>,
}

/// An answer that breaks the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Break {
    /// The id of the operation.
    pub operation: u64,
    /// For a stale read, the latest write that it missed. `None`: the answer is not stale, but fits no order.
    pub missed: Option<u64>,
    /// It is a stale session read. The history is sequentially consistent with it and with all earlier allowed reads, and
    /// it missed no write that had completed before a `sync` of its client.
    pub is_allowed: bool,
}

impl AnswerCheck {
    /// Checks the operations of a run, given in the order of their calls. An operation's id is its position.
    pub fn of<'a>(operations: impl IntoIterator<Item = &'a client::Operation>) -> Self {
        let mut operations = operations.into_iter();
        let checked = operations.by_ref().take(MAX_OPERATIONS).collect();
        let limit = operations.next().map(|operation| operation.called);
        let answers = Answers::new(checked, limit);

        let (mut fitting, mut is_broken) = answers.count_fitting(0, &[]);
        let mut check = Self {
            linearizable_before: answers.get(fitting).map(|answer| answers.source(answer).ended).or(limit),
            orders: witness(Level::Linearizable, &answers.history(fitting, &[])).ok().flatten().unwrap_or_default(),
            ..Self::default()
        };
        while is_broken && let Some(answer) = answers.get(fitting) {
            if !matches!(answer.act, Act::Read(_)) {
                check.breaks.push(Break::without_order(answer));
                break;
            }
            let Ok(found) = answers.classify(answer, fitting + 1, &check.breaks) else { break };
            check.breaks.push(found);
            (fitting, is_broken) = answers.count_fitting(fitting + 1, &check.breaks);
        }
        let reads = (0..fitting).filter_map(|at| answers.get(at)).filter(|one| answers.source(one).answer().is_some());
        check.accepted_reads = reads.map(|read| read.id).filter(|id| !is_among(*id, &check.breaks)).collect();
        check
    }
}

impl Break {
    const fn without_order(answer: &Operation) -> Self {
        Self { operation: answer.id, missed: None, is_allowed: false }
    }
}

/// A search has used up its budget.
struct GaveUp;

/// The history of a run, with event ids for times, and its answers in their order.
struct Answers<'a> {
    /// By id.
    sources: Vec<&'a client::Operation>,
    whole: History,
    /// The time of each answer, and the position of its operation in `whole`.
    returns: Vec<(u64, usize)>,
}

impl<'a> Answers<'a> {
    /// Leaves out the answers after `limit`.
    fn new(sources: Vec<&'a client::Operation>, limit: Option<EventId>) -> Self {
        let mut whole = History::of("", sources.iter().copied());
        let mut returns = Vec::new();
        for (at, operation) in whole.operations.iter_mut().enumerate() {
            let source = sources[operation.id as usize];
            operation.call = time_of(source.called);
            operation.returned = operation.returned.map(|_| time_of(source.ended));
            if limit.is_none_or(|limit| source.ended < limit) {
                returns.extend(operation.returned.map(|time| (time, at)));
            }
        }
        returns.sort_unstable();
        Self { sources, whole, returns }
    }

    /// The operation of the answer after `earlier` others.
    fn get(&self, earlier: usize) -> Option<&Operation> {
        self.returns.get(earlier).map(|(_, at)| &self.whole.operations[*at])
    }

    fn source(&self, operation: &Operation) -> &'a client::Operation {
        self.sources[operation.id as usize]
    }

    /// The history just after `count` answers, without the reads that are set `aside`.
    fn history(&self, count: usize, aside: &[Break]) -> History {
        let now = self.returns[..count].last().map_or(0, |(time, _)| *time);
        let mut history = self.whole.clone();
        history.operations.retain(|operation| operation.call < now && !is_among(operation.id, aside));
        for operation in history.operations.iter_mut().filter(|one| one.returned.is_some_and(|time| time > now)) {
            (operation.returned, operation.status) = (None, Status::Unknown);
            if let Act::Cas { swapped, .. } = &mut operation.act {
                *swapped = true;
            }
        }
        history
    }

    /// How many answers are linearizable together, given that the first `fitting` are, and whether the next is known to
    /// break the history. It is a binary search, which begins at the end because most histories are linearizable.
    fn count_fitting(&self, mut fitting: usize, aside: &[Break]) -> (usize, bool) {
        let mut count = self.returns.len();
        let (mut too_many, mut is_broken) = (count + 1, false);
        while count > fitting {
            match witness(Level::Linearizable, &self.history(count, aside)) {
                Ok(Some(_)) => fitting = count,
                other => (too_many, is_broken) = (count, other.is_ok()),
            }
            count = fitting.midpoint(too_many);
        }
        (fitting, is_broken)
    }

    /// Classifies a read that breaks the history, and is the last of `count` answers.
    ///
    /// It is stale if the key can have held its value, but only before a write that had completed at its call.
    fn classify(&self, read: &Operation, count: usize, earlier: &[Break]) -> Result<Break, GaveUp> {
        let mut of_key = self.history(count, earlier);
        of_key.operations.retain(|operation| operation.key == read.key);
        if order_after_writes(&of_key, read, read.call)?.is_some() {
            return Ok(Break::without_order(read));
        }
        let Some(order) = order_after_writes(&of_key, read, 0)? else { return Ok(Break::without_order(read)) };
        let is_missed = |id: &u64| of_key.operations.iter().any(|one| one.id == *id && has_written(one, read.call));
        let missed = order.into_iter().rfind(is_missed);

        let source = self.source(read);
        let violations: Vec<_> = earlier.iter().copied().filter(|one| !one.is_allowed).collect();
        let is_allowed = matches!(source.kind, OperationKind::Get { mode: ReadName::Session, .. })
            && order_after_writes(&of_key, read, self.last_sync(source))?.is_some()
            && witness(Level::Sequential, &self.history(count, &violations))?.is_some();
        Ok(Break { operation: read.id, missed, is_allowed })
    }

    /// When the client of a read called the last `sync` that succeeded before it; 0 if there is none.
    fn last_sync(&self, read: &client::Operation) -> u64 {
        let syncs = self.sources.iter().filter(|one| one.kind == OperationKind::Sync && one.client == read.client);
        syncs.filter(|sync| sync.is_answered_before(read)).map(|sync| time_of(sync.called)).max().unwrap_or(0)
    }
}

/// A linearization of one key in which `read` may take effect before its call, but only after the writes that had
/// completed by `time`. It tries each instant that can lie between those writes and the read.
fn order_after_writes(of_key: &History, read: &Operation, time: u64) -> Result<Option<Vec<u64>>, GaveUp> {
    let writes = || of_key.operations.iter().filter(|operation| has_written(operation, time));
    let first = writes().map(|write| write.call).max().unwrap_or(0);
    let last = writes().filter_map(|write| write.returned).max().unwrap_or(0);
    let events = of_key.operations.iter().flat_map(|operation| [Some(operation.call), operation.returned]).flatten();
    for instant in events.filter(|event| (first..last).contains(event)).chain([last]) {
        let mut history = of_key.clone();
        for operation in &mut history.operations {
            if operation.id == read.id {
                operation.call = instant + 2;
            } else if has_written(operation, time) {
                operation.returned = operation.returned.min(Some(instant + 1));
            }
        }
        if let Some(orders) = witness(Level::Linearizable, &history)? {
            return Ok(Some(orders.into_iter().flat_map(|order| order.operations).collect()));
        }
    }
    Ok(None)
}

/// Whether an operation is a write that had completed by `time`.
fn has_written(operation: &Operation, time: u64) -> bool {
    operation.status == Status::Ok && operation.act.is_mutation() && operation.returned.is_some_and(|end| end < time)
}

/// The orders that explain a history at a level. `None`: the level is violated.
fn witness(level: Level, history: &History) -> Result<Option<Vec<Order>>, GaveUp> {
    match level.check(history, BUDGET) {
        Verdict::Holds { witness } => Ok(Some(witness)),
        Verdict::Violated(_) => Ok(None),
        Verdict::Exhausted { .. } => Err(GaveUp),
    }
}

fn is_among(id: u64, breaks: &[Break]) -> bool {
    breaks.iter().any(|one| one.operation == id)
}

fn time_of(event: EventId) -> u64 {
    (u64::from(event.0) + 1) * EVENT_GAP
}
