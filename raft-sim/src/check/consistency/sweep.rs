//! All orders of a register at once, from event to event: linear in the length of a history.
//!
//! Nothing is placed before something returns that is not placed yet (after Lowe 2017, *just-in-time linearization*), except for
//! answers that fit what the register holds: they stand nowhere better. An order is dropped if another one is as good:
//!
//! - What it still has to place is all that matters, and what it can place. Which answers it gave, and when, is not.
//! - A write that nobody sees can stand just before any other one. So after a write, those that are open are free to be seen
//!   later, or never.
//! - Of operations that do the same, the one that returns first goes first.
//!
//! Where that leaves too many, those go on that are [furthest from missing something](super::demand). If they lead nowhere, more of
//! them go on from a little earlier.

use super::demand::Demands;
use super::problem::{Kind, Move, NEVER, Problem};
use super::states::State;

/// Most orders that go on after a return: at first, where fewer lead nowhere, and where none is a cas. There it does not matter much
/// which ones are dropped, and a search that follows one order at a time is quicker.
const WIDTH: usize = 8;
const MAX_WIDTH: usize = 256;
const WIDTH_WITHOUT_CAS: usize = 64;
/// Events between two stages to which a sweep can go back.
const STAGE: usize = 128;

/// How a sweep ended.
pub(super) enum Swept {
    /// A legal order. Numbers of operations in the history.
    Order(Vec<u32>),
    /// There is none.
    Nothing,
    /// There may be one: orders were dropped that might have led to it, or too much is open at a time.
    Unclear,
}

/// What an order has come to.
#[derive(Clone, Copy)]
struct Way {
    /// Which of the open operations have to be placed before they return, a bit for each.
    owed: u64,
    /// Which of them can change the register.
    usable: u64,
    holds: State,
    /// Its last step; [`NEVER`]: none.
    last: u32,
}

impl Way {
    /// Whether whatever can follow the other one can follow this one.
    fn is_as_good_as(&self, other: &Self) -> bool {
        self.holds == other.holds && self.owed & !other.owed == 0 && other.usable & !self.usable == 0
    }
}

/// An operation of an order.
#[derive(Clone, Copy)]
struct Step {
    move_at: u32,
    /// The step before it.
    before: u32,
    /// Whether it is a write that stands unseen before the last one that does not.
    is_unseen: bool,
}

/// An operation that was called and has not returned.
#[derive(Clone, Copy)]
pub(super) struct Open {
    pub(super) move_at: u32,
    pub(super) one: Move,
    /// The open operations that do the same and return before, a bit for each.
    twins: u64,
}

/// Where a sweep stands after some event.
#[derive(Clone)]
struct Stage {
    open: [Option<Open>; 64],
    writes: u64,
    ways: Vec<Way>,
    /// Whether an order was dropped although no other was as good.
    is_narrowed: bool,
}

struct Sweep<'a> {
    problem: &'a Problem,
    /// The event that comes next.
    now: usize,
    stage: Stage,
    steps: Vec<Step>,
    /// Most orders that go on after a return.
    width: usize,
}

/// Looks for a legal order of the operations on one key.
pub(super) fn order(problem: &Problem) -> Swept {
    let is_register = problem.keys.iter().all(|key| !key.has_appends);
    if problem.keys.len() != 1 || problem.lanes != 1 || !is_register || !problem.maybes.is_empty() {
        return Swept::Unclear;
    }
    let start = Way { owed: 0, usable: 0, holds: problem.keys[0].initial, last: NEVER };
    let stage = Stage { open: [None; 64], writes: 0, ways: vec![start], is_narrowed: false };
    let has_cas = problem.moves.iter().any(|one| one.kind == Kind::Cas);
    let width = if has_cas { WIDTH } else { WIDTH_WITHOUT_CAS };
    Sweep { problem, now: problem.lanes, stage, steps: Vec::new(), width }.run(has_cas)
}

impl Sweep<'_> {
    fn run(mut self, has_cas: bool) -> Swept {
        let first = self.now;
        let mut stages = Vec::new();
        // Up to where more orders go on than at first.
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
            match (self.stage.is_narrowed, self.stage.ways.is_empty()) {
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

    /// The operations of an order that came to the end.
    fn order(&self) -> Vec<u32> {
        let mut order = Vec::with_capacity(self.problem.moves.len());
        let mut unseen = Vec::new();
        let mut last = self.stage.ways.first().map_or(NEVER, |way| way.last);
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

    /// An operation is called. Whether there is a place for it.
    fn begin(&mut self, move_at: u32) -> bool {
        let Stage { open, writes, ways, .. } = &mut self.stage;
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
        for way in ways {
            if fits(one, way.holds) {
                put(&mut self.steps, way, move_at, false);
            } else {
                way.owed |= bit;
                way.usable |= if one.is_change() { bit } else { 0 };
            }
        }
        true
    }

    /// An operation returns: every order has to have placed it by now.
    fn end(&mut self, at: u32) {
        let is_it = |open: &Option<Open>| open.is_some_and(|open| open.move_at == at);
        let Some(place) = self.stage.open.iter().position(is_it) else { return };
        let bit = 1 << place;
        let mut left = std::mem::take(&mut self.stage.ways);
        for way in &left {
            self.finish(*way, at, bit);
        }
        left.retain(|way| (way.owed | way.usable) & bit != 0);
        // Those behind `next` are looked at; what they lead to comes after them.
        let mut next = 0;
        while let Some(way) = left.get(next).copied() {
            next += 1;
            let mut candidates = way.usable;
            while candidates != 0 {
                let place = candidates.trailing_zeros();
                candidates &= candidates - 1;
                let known = self.steps.len();
                let Some(then) = self.change(way, place) else { continue };
                let mut is_kept = self.finish(then, at, bit);
                if (then.owed | then.usable) & bit != 0 && !left.iter().any(|other| other.is_as_good_as(&then)) {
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

    /// Goes on with an order after the return of an operation, if it need not place it any more and none is as good.
    fn finish(&mut self, mut way: Way, at: u32, bit: u64) -> bool {
        if way.owed & bit != 0 {
            return false;
        }
        let is_unseen = way.usable & bit != 0;
        way.usable &= !bit;
        let ways = &mut self.stage.ways;
        if ways.iter().any(|other| other.is_as_good_as(&way)) {
            return false;
        }
        if is_unseen {
            put(&mut self.steps, &mut way, at, true);
        }
        ways.retain(|other| !way.is_as_good_as(other));
        ways.push(way);
        if ways.len() > 8 * self.width {
            self.narrow(4 * self.width);
        }
        true
    }

    /// Drops the orders that are closest to missing something.
    fn narrow(&mut self, width: usize) {
        let Stage { open, ways, is_narrowed, .. } = &mut self.stage;
        if ways.len() <= width {
            return;
        }
        let demands = Demands::new(self.problem, self.now, open);
        let need = |way: Way| Some((demands.need(way.holds, way.usable)? + way.owed.count_ones(), way));
        let mut needs: Vec<_> = ways.drain(..).filter_map(need).collect();
        needs.sort_by_key(|(need, _)| *need);
        *is_narrowed |= needs.len() > width;
        ways.extend(needs.into_iter().take(width).map(|(_, way)| way));
    }

    /// Places an open operation that changes the register, if it can come next, and every answer that fits then.
    fn change(&mut self, mut way: Way, place: u32) -> Option<Way> {
        let Open { move_at, one, twins } = self.stage.open[place as usize]?;
        let is_write = one.kind == Kind::Write;
        if !is_write && one.needs != way.holds || way.usable & twins != 0 {
            return None;
        }
        put(&mut self.steps, &mut way, move_at, false);
        way.usable &= !(1 << place);
        way.owed &= !(1 << place);
        way.owed &= if is_write { !self.stage.writes } else { u64::MAX };
        way.holds = one.makes;
        let mut answers = way.owed & !way.usable;
        while answers != 0 {
            let place = answers.trailing_zeros();
            answers &= answers - 1;
            if let Some(open) = self.stage.open[place as usize].filter(|open| fits(open.one, way.holds)) {
                put(&mut self.steps, &mut way, open.move_at, false);
                way.owed &= !(1 << place);
            }
        }
        Some(way)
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

fn put(steps: &mut Vec<Step>, way: &mut Way, move_at: u32, is_unseen: bool) {
    steps.push(Step { move_at, before: way.last, is_unseen });
    way.last = steps.len() as u32 - 1;
}

#[cfg(test)]
mod tests {
    use super::super::history::{Act, History, Model, Operation, Status};
    use super::super::search::{Found, search};
    use super::super::value::Value;
    use super::*;

    /// 40 operations on a register of three values, of which about ten overlap. Now and then an answer is wrong.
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

    /// Goal: where orders are dropped and the sweep has to go back, it finds what a search finds, and never says that there is
    /// nothing where there is something.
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
