//! Tracks all legal orders of a register at once, event by event, in time linear in the length of the history.
//!
//! An operation is placed only when an unplaced one returns (*just-in-time linearization*, Lowe 2017), except that a
//! read that matches the register is placed at once. An order is dropped if another one dominates it:
//!
//! - Only its state and its unplaced operations matter, not when it placed its reads.
//! - An unobserved write can directly precede any other write. So after a write, the open writes may be observed later
//!   or never.
//! - Of equivalent operations, the one that returns first goes first.
//!
//! If too many orders remain, those with the [most slack](super::demand) are kept. If they all fail, the sweep returns
//! to a checkpoint and keeps more.

use super::demand::Demands;
use super::problem::{Kind, Move, NEVER, Problem};
use super::states::State;

/// The number of orders kept after a return: initially, after a failure, and for a key without a cas. For such a key it
/// matters little which are dropped, and the backtracking search is faster.
const WIDTH: usize = 8;
const MAX_WIDTH: usize = 256;
const WIDTH_WITHOUT_CAS: usize = 64;
/// The number of events between two checkpoints.
const STAGE: usize = 128;

/// How a sweep ended.
pub(super) enum Swept {
    /// A legal order, as indexes into the history.
    Order(Vec<u32>),
    /// There is none.
    Nothing,
    /// Undecided: orders were dropped that might have succeeded, or too many operations are open at once.
    Unclear,
}

/// The state that a partial order has reached.
#[derive(Clone, Copy)]
struct PartialOrder {
    /// Bit set of the open operations that must be placed before they return.
    owed: u64,
    /// Which of them can change the register.
    usable: u64,
    holds: State,
    /// Its last step; [`NEVER`]: none.
    last: u32,
}

impl PartialOrder {
    /// Whether it dominates the other: every continuation of that one also continues this one.
    fn dominates(&self, other: &Self) -> bool {
        self.holds == other.holds && self.owed & !other.owed == 0 && other.usable & !self.usable == 0
    }
}

/// An operation of an order.
#[derive(Clone, Copy)]
struct Step {
    move_at: u32,
    /// The step before it.
    before: u32,
    /// Whether it is an unobserved write, placed directly before the latest observed one.
    is_unseen: bool,
}

/// An operation that was called and has not returned.
#[derive(Clone, Copy)]
pub(super) struct Open {
    pub(super) move_at: u32,
    pub(super) one: Move,
    /// Bit set of the equivalent open operations that return earlier.
    twins: u64,
}

/// The state of a sweep after some event.
#[derive(Clone)]
struct Stage {
    open: [Option<Open>; 64],
    writes: u64,
    partials: Vec<PartialOrder>,
    /// Whether an order was dropped that no other dominated.
    is_narrowed: bool,
}

struct Sweep<'a> {
    problem: &'a Problem,
    /// The event that comes next.
    now: usize,
    stage: Stage,
    steps: Vec<Step>,
    /// The number of orders kept after a return.
    width: usize,
}

/// Looks for a legal order of the operations on one key.
pub(super) fn order(problem: &Problem) -> Swept {
    let is_register = problem.keys.iter().all(|key| !key.has_appends);
    if problem.keys.len() != 1 || problem.lanes != 1 || !is_register || !problem.indeterminate.is_empty() {
        return Swept::Unclear;
    }
    let start = PartialOrder { owed: 0, usable: 0, holds: problem.keys[0].initial, last: NEVER };
    let stage = Stage { open: [None; 64], writes: 0, partials: vec![start], is_narrowed: false };
    let has_cas = problem.moves.iter().any(|one| one.kind == Kind::Cas);
    let width = if has_cas { WIDTH } else { WIDTH_WITHOUT_CAS };
    Sweep { problem, now: problem.lanes, stage, steps: Vec::new(), width }.run(has_cas)
}

impl Sweep<'_> {
    fn run(mut self, has_cas: bool) -> Swept {
        let first = self.now;
        let mut stages = Vec::new();
        // The event up to which more orders are kept than initially.
        let mut hard_until = first;
        while let Some(event) = self.problem.events.get(self.now) {
            if (self.now - first).is_multiple_of(STAGE) {
                stages.push(self.stage.clone());
            }
            if self.now == hard_until && has_cas {
                self.width = WIDTH;
            }
            if event.is_return {
                self.end(event.move_at);
            } else if !self.begin(event.move_at) {
                return Swept::Unclear;
            }
            self.now += 1;
            match (self.stage.is_narrowed, self.stage.partials.is_empty()) {
                (true, _) if !has_cas => return Swept::Unclear,
                (true, true) if self.width == MAX_WIDTH => return Swept::Unclear,
                (false, true) => return Swept::Nothing,
                (_, false) => continue,
                (true, true) => {}
            }
            self.width *= 2;
            hard_until = hard_until.max(self.now + 2 * STAGE);
            stages.truncate(stages.len().saturating_sub(2).max(1));
            let Some(stage) = stages.pop() else { return Swept::Unclear };
            self.now = first + stages.len() * STAGE;
            self.stage = stage;
        }
        Swept::Order(self.order())
    }

    /// The operations of a complete order.
    fn order(&self) -> Vec<u32> {
        let mut order = Vec::with_capacity(self.problem.moves.len());
        let mut unseen = Vec::new();
        let mut last = self.stage.partials.first().map_or(NEVER, |partial| partial.last);
        while let Some(step) = self.steps.get(last as usize) {
            let one = self.problem.moves[step.move_at as usize];
            if step.is_unseen {
                unseen.push(one.source);
            } else {
                order.push(one.source);
                if one.kind == Kind::Write {
                    order.append(&mut unseen);
                }
            }
            last = step.before;
        }
        order.reverse();
        order
    }

    /// Handles a call. Returns whether a slot was free.
    fn begin(&mut self, move_at: u32) -> bool {
        let Stage { open, writes, partials, .. } = &mut self.stage;
        let Some(place) = open.iter().position(Option::is_none) else { return false };
        let (one, bit) = (self.problem.moves[move_at as usize], 1 << place);
        let mut twins = 0;
        for (place, open) in open.iter_mut().enumerate() {
            if let Some(open) = open.as_mut().filter(|open| open.one.class == one.class) {
                if open.one.end < one.end { twins |= 1 << place } else { open.twins |= bit }
            }
        }
        open[place] = Some(Open { move_at, one, twins });
        *writes |= if one.kind == Kind::Write { bit } else { 0 };
        for partial in partials {
            if fits(one, partial.holds) {
                put(&mut self.steps, partial, move_at, false);
            } else {
                partial.owed |= bit;
                partial.usable |= if one.is_change() { bit } else { 0 };
            }
        }
        true
    }

    /// Handles a return: every order must have placed the operation by now.
    fn end(&mut self, at: u32) {
        let is_it = |open: &Option<Open>| open.is_some_and(|open| open.move_at == at);
        let Some(place) = self.stage.open.iter().position(is_it) else { return };
        let bit = 1 << place;
        let mut left = std::mem::take(&mut self.stage.partials);
        for partial in &left {
            self.finish(*partial, at, bit);
        }
        left.retain(|partial| (partial.owed | partial.usable) & bit != 0);
        // The list is a work queue: orders are appended while it is processed.
        let mut next = 0;
        while let Some(partial) = left.get(next).copied() {
            next += 1;
            let mut candidates = partial.usable;
            while candidates != 0 {
                let place = candidates.trailing_zeros();
                candidates &= candidates - 1;
                let known = self.steps.len();
                let Some(then) = self.change(partial, place) else { continue };
                let mut is_kept = self.finish(then, at, bit);
                if (then.owed | then.usable) & bit != 0 && !left.iter().any(|other| other.dominates(&then)) {
                    let has_room = left.len() < 2 * self.width;
                    self.stage.is_narrowed |= !has_room;
                    if has_room {
                        left.push(then);
                        is_kept = true;
                    }
                }
                if !is_kept {
                    self.steps.truncate(known);
                }
            }
        }
        self.narrow(self.width);
        self.stage.writes &= !bit;
        self.stage.open[place] = None;
        for open in self.stage.open.iter_mut().flatten() {
            open.twins &= !bit;
        }
    }

    /// Keeps an order after a return if it need not place that operation any more and no other order dominates it.
    fn finish(&mut self, mut partial: PartialOrder, at: u32, bit: u64) -> bool {
        if partial.owed & bit != 0 {
            return false;
        }
        let is_unseen = partial.usable & bit != 0;
        partial.usable &= !bit;
        let partials = &mut self.stage.partials;
        if partials.iter().any(|other| other.dominates(&partial)) {
            return false;
        }
        if is_unseen {
            put(&mut self.steps, &mut partial, at, true);
        }
        partials.retain(|other| !partial.dominates(other));
        partials.push(partial);
        if partials.len() > 8 * self.width {
            self.narrow(4 * self.width);
        }
        true
    }

    /// Drops the orders with the least slack.
    fn narrow(&mut self, width: usize) {
        let Stage { open, partials, is_narrowed, .. } = &mut self.stage;
        if partials.len() <= width {
            return;
        }
        let demands = Demands::new(self.problem, self.now, open);
        let need = |partial: PartialOrder| {
            Some((demands.need(partial.holds, partial.usable)? + partial.owed.count_ones(), partial))
        };
        let mut needs: Vec<_> = partials.drain(..).filter_map(need).collect();
        needs.sort_by_key(|(need, _)| *need);
        *is_narrowed |= needs.len() > width;
        partials.extend(needs.into_iter().take(width).map(|(_, partial)| partial));
    }

    /// Places an open operation that changes the register, if it can come next, then every read that matches.
    fn change(&mut self, mut partial: PartialOrder, place: u32) -> Option<PartialOrder> {
        let Open { move_at, one, twins } = self.stage.open[place as usize]?;
        let is_write = one.kind == Kind::Write;
        if !is_write && one.needs != partial.holds || partial.usable & twins != 0 {
            return None;
        }
        put(&mut self.steps, &mut partial, move_at, false);
        partial.usable &= !(1 << place);
        partial.owed &= !(1 << place);
        partial.owed &= if is_write { !self.stage.writes } else { u64::MAX };
        partial.holds = one.makes;
        let mut reads = partial.owed & !partial.usable;
        while reads != 0 {
            let place = reads.trailing_zeros();
            reads &= reads - 1;
            if let Some(open) = self.stage.open[place as usize].filter(|open| fits(open.one, partial.holds)) {
                put(&mut self.steps, &mut partial, open.move_at, false);
                partial.owed &= !(1 << place);
            }
        }
        Some(partial)
    }
}

/// Whether an operation changes nothing and can come next.
fn fits(one: Move, holds: State) -> bool {
    match one.kind {
        Kind::Read | Kind::Cas => one.needs == holds && !one.is_change(),
        Kind::Refute => one.needs != holds,
        Kind::Write | Kind::Append => false,
    }
}

fn put(steps: &mut Vec<Step>, partial: &mut PartialOrder, move_at: u32, is_unseen: bool) {
    steps.push(Step { move_at, before: partial.last, is_unseen });
    partial.last = steps.len() as u32 - 1;
}

#[cfg(test)]
mod tests {
    use super::super::history::{Act, History, Model, Operation, Status};
    use super::super::search::{Found, search};
    use super::super::value::Value;
    use super::*;

    /// 40 operations on a register with three values, about ten of them concurrent. Some results are wrong.
    fn random_problem(seed: u64) -> Problem {
        let mut state = seed;
        let mut roll = |sides: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % sides
        };
        let mut history = History::new("register", Model::CasRegister);
        let mut held = Value::Null;
        for id in 0..40 {
            let [value, expected] = [(); 2].map(|()| Value::Integer(roll(3) as i64));
            let is_wrong = roll(40) == 0;
            let act = match roll(5) {
                0 => Act::Write(value),
                1 => Act::Read(if is_wrong { value } else { held.clone() }),
                _ => Act::Cas { swapped: (expected == held) != is_wrong, expected, new: value },
            };
            if let Act::Write(value) | Act::Cas { new: value, swapped: true, .. } = &act {
                held = value.clone();
            }
            let moment = 10 + 2 * id;
            let (call, returned) = (moment - roll(10), Some(moment + roll(10)));
            let (client, key, status) = (id, "x".into(), Status::Ok);
            history.operations.push(Operation { id, client, key, act, call, returned, status });
        }
        Problem::new(&history, &(0..40).collect::<Vec<_>>(), 1, |_| 0)
    }

    /// Goal: when the sweep drops orders and backtracks, it agrees with the search and never misses an existing order.
    #[test]
    fn agrees_with_the_search() {
        let mut ends = [0; 3];
        for seed in 0..3_000 {
            let mut problem = random_problem(seed);
            let swept = order(&problem);
            let is_legal = matches!(search(&mut problem, &mut 1_000_000), Found::Order(_));
            let end = match swept {
                Swept::Order(_) => 0,
                Swept::Nothing => 1,
                Swept::Unclear => 2,
            };
            assert!(end == 2 || is_legal == (end == 0), "seed {seed}");
            ends[end] += 1;
        }
        assert!(ends[0] > 500 && ends[1] > 500 && ends[2] < 300, "{ends:?}");
    }
}
