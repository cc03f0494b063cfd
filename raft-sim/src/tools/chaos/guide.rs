//! Coverage guidance: of several candidate faults, picks the one that reaches the most new situations.
//!
//! The choice depends only on the run, so a guided seed is reproducible.

use super::{Chaos, Coverage, mix};
use crate::base::limits::MAX_SEED;
use crate::base::random::Stream;
use crate::base::time::Time;
use crate::model::action::Action;
use crate::world::raft::World;

/// How often a fault is chosen by coverage, in thousandths. The rest stay as drawn, because a bug does not always need
/// a new situation.
const CHOSEN_PERMILLE: u32 = 500;
/// Number of candidate faults to compare.
const CANDIDATES: u64 = 4;
/// Number of steps to simulate for each candidate.
const MAX_STEPS: usize = 40;

/// A candidate fault and its outcome.
struct Candidate {
    /// The generator's state after it.
    chaos: Chaos,
    actions: Vec<Action>,
    situations: Coverage,
    new_situations: usize,
}

impl Chaos {
    /// The same chaos, guided by coverage if `is_on`: about half the faults are the best of a few candidates at
    /// reaching new situations. A trial then takes several times as long.
    #[must_use]
    pub fn guided(mut self, is_on: bool) -> Self {
        self.seen = is_on.then(Coverage::default);
        self
    }

    pub(super) fn next_guided(&mut self, mut seen: Coverage, world: &World) -> Vec<Action> {
        let candidates = if self.stream.happens(CHOSEN_PERMILLE) { CANDIDATES } else { 1 };
        let outcomes = (0..candidates).map(|attempt| self.candidate(attempt, &seen, world));
        // On a tie, the first one wins.
        let best = outcomes.reduce(|best, other| if other.new_situations > best.new_situations { other } else { best });
        let Some(Candidate { chaos, actions, situations, .. }) = best else { return Vec::new() };
        seen.extend(&situations);
        *self = chaos;
        self.seen = Some(seen);
        actions
    }

    /// Draws a candidate and simulates it.
    fn candidate(&self, attempt: u64, seen: &Coverage, world: &World) -> Candidate {
        let mut chaos = self.clone();
        if attempt > 0 {
            let seed = chaos.stream.between(0, MAX_SEED);
            chaos.stream = Stream::new(seed, mix::CONCERN + 4 + attempt);
        }
        let actions = chaos.next_fault(world);
        let situations = look_ahead(world.clone(), &actions, (self.next_time(), chaos.next_time()));
        let new_situations = situations.beyond(seen);
        Candidate { chaos, actions, situations, new_situations }
    }
}

/// The situations reached between one fault and the next.
fn look_ahead(mut world: World, actions: &[Action], (now, next): (Time, Time)) -> Coverage {
    let (mut situations, mut events) = (Coverage::default(), Vec::new());
    for action in actions {
        // An action that does not apply is refused, as it will be in the real run.
        drop(world.act(action, now, &mut events));
    }
    situations.record(&world);
    for _ in 0..MAX_STEPS {
        if !world.has_step_before(next) {
            break;
        }
        events.clear();
        world.step(&mut events);
        situations.record(&world);
    }
    situations
}
