//! Prunes the search by counting the producers and consumers of each state.

use super::Search;
use crate::check::consistency::problem::{Kind, Move, NEVER};
use crate::check::consistency::states::State;

/// The length of the lookahead, in events.
const LOOK_AHEAD: usize = 96;

/// How often a state can and must be reached from here to some return.
#[derive(Clone, Copy, Default)]
pub(super) struct Visits {
    round: u32,
    /// Operations called by then that produce it.
    made: u32,
    /// Operations that must consume it by then.
    taken: u32,
}

impl Search<'_> {
    /// Whether each state that an upcoming operation requires can be produced in time, as often as it is consumed.
    /// Applies to keys without appends and to a single lane.
    pub(super) fn has_enough_producers(&mut self) -> bool {
        if self.problem.lanes > 1 {
            // Other lanes can produce a required state at any time.
            return true;
        }
        for lane in 0..self.problem.lanes as u32 {
            let mut at = self.lists.next(lane);
            for _ in 0..LOOK_AHEAD {
                if at == NEVER {
                    break;
                }
                let event = self.problem.events[at as usize];
                let one = self.problem.moves[event.move_at as usize];
                if !self.problem.keys[one.key as usize].has_appends {
                    if event.is_return {
                        if !self.can_be_made(one, lane, at) {
                            return false;
                        }
                    } else if matches!(one.kind, Kind::Write | Kind::Cas) {
                        self.visits(one.makes).made += 1;
                    }
                }
                at = self.lists.next(at);
            }
        }
        true
    }

    fn visits(&mut self, state: State) -> &mut Visits {
        let visits = &mut self.visits[state as usize];
        if visits.round != self.round {
            *visits = Visits { round: self.round, made: 0, taken: 0 };
        }
        visits
    }

    /// Whether the state that an operation requires is present, or can be produced before the event at which it
    /// returns.
    fn can_be_made(&mut self, one: Move, lane: u32, end: u32) -> bool {
        let needed = match one.kind {
            Kind::Read => 1,
            Kind::Cas if one.makes != one.needs => {
                self.visits(one.needs).taken += 1;
                self.visits(one.needs).taken
            }
            _ => return true,
        };
        let is_there = u32::from(self.current[one.key as usize] == one.needs);
        let made = self.visits(one.needs).made + is_there;
        made >= needed || made + self.indeterminate_until(one.needs, lane, end) >= needed
    }

    /// The number of operations with an unknown outcome that produce a state and were called before an event.
    fn indeterminate_until(&self, state: State, lane: u32, end: u32) -> u32 {
        let unused = |class: &u32| {
            let indeterminate = &self.problem.indeterminate[*class as usize];
            let called = indeterminate.members.partition_point(|(after, _)| *after <= end) as u32;
            if indeterminate.lane == lane { called.saturating_sub(self.used_maybes[*class as usize]) } else { 0 }
        };
        self.problem.producers[state as usize].iter().map(unused).sum()
    }
}
