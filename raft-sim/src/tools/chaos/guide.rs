//! Coverage as guidance: of several strikes the one that leads to most situations in which the run has not been.
//!
//! The choice depends on the run alone, so a guided seed makes the same trouble wherever and whenever it is tried.

use super::{Chaos, Coverage, mix};
use crate::base::limits::MAX_SEED;
use crate::base::random::Stream;
use crate::base::time::Time;
use crate::model::action::Action;
use crate::world::raft::World;

/// How often a strike is chosen at all, out of a thousand. The others are as they are drawn: what a bug needs is not always new.
const CHOSEN_PERMILLE: u32 = 500;
/// Strikes that are weighed against each other.
const CANDIDATES: u64 = 4;
/// Steps that each of them is given to show what comes of it.
const MAX_STEPS: usize = 40;

/// A strike and what comes of it.
struct Prospect {
    /// The trouble after it.
    chaos: Chaos,
    actions: Vec<Action>,
    situations: Coverage,
    news: usize,
}

impl Chaos {
    /// The same kind of trouble, but led by coverage if `is_on`: every other strike is the one of a few that brings about most that
    /// is new to the run. A trial takes several times as long.
    #[must_use]
    pub fn guided(mut self, is_on: bool) -> Self {
        self.seen = is_on.then(Coverage::default);
        self
    }

    pub(super) fn strike_guided(&mut self, mut seen: Coverage, world: &World) -> Vec<Action> {
        let candidates = if self.stream.happens(CHOSEN_PERMILLE) { CANDIDATES } else { 1 };
        let prospects = (0..candidates).map(|turn| self.prospect(turn, &seen, world));
        // Of several that are equally good the first one counts.
        let best = prospects.reduce(|best, other| if other.news > best.news { other } else { best });
        let Some(Prospect { chaos, actions, situations, .. }) = best else { return Vec::new() };
        seen.extend(&situations);
        *self = chaos;
        self.seen = Some(seen);
        actions
    }

    /// What would come of other draws.
    fn prospect(&self, turn: u64, seen: &Coverage, world: &World) -> Prospect {
        let mut chaos = self.clone();
        if turn > 0 {
            let seed = chaos.stream.between(0, MAX_SEED);
            chaos.stream = Stream::new(seed, mix::CONCERN + 4 + turn);
        }
        let actions = chaos.strike(world);
        let situations = look_ahead(world.clone(), &actions, (self.next_time(), chaos.next_time()));
        let news = situations.beyond(seen);
        Prospect { chaos, actions, situations, news }
    }
}

/// The situations from one strike to the next.
fn look_ahead(mut world: World, actions: &[Action], (now, next): (Time, Time)) -> Coverage {
    let (mut situations, mut events) = (Coverage::default(), Vec::new());
    for action in actions {
        // What makes no sense is refused, as it will be in the run.
        drop(world.act(action, now, &mut events));
    }
    situations.look(&world);
    for _ in 0..MAX_STEPS {
        if !world.has_step_before(next) {
            break;
        }
        events.clear();
        world.step(&mut events);
        situations.look(&world);
    }
    situations
}
