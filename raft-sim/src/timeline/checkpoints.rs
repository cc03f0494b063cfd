//! Copies of the world along a branch, from which any of its moments is a short run away.

use std::sync::Arc;

use crate::course::Course;

/// Steps between checkpoints of a short run.
const FIRST_SPACING: u32 = 1_024;
/// Most checkpoints of a branch. In a million steps, which is all that a page records, none is more than 2,048 from the next.
const MAX_CHECKPOINTS: usize = 512;

/// In the order of their steps, the start of the run first. Invariant: no two are further apart than twice the spacing.
#[derive(Clone)]
pub(super) struct Checkpoints<W> {
    worlds: Vec<Arc<W>>,
    spacing: u32,
}

impl<W: Course> Checkpoints<W> {
    pub(super) fn new(start: W) -> Self {
        Self { worlds: vec![Arc::new(start)], spacing: FIRST_SPACING }
    }

    /// Takes a copy of the world after a new step, if one is due.
    pub(super) fn note(&mut self, world: &W) {
        if !world.steps().is_multiple_of(self.spacing) {
            return;
        }
        self.worlds.push(Arc::new(world.clone()));
        if self.worlds.len() > MAX_CHECKPOINTS {
            self.thin_out();
        }
    }

    /// The latest one at or before a step.
    pub(super) fn before(&self, step: u32) -> &W {
        &self.worlds[self.count_up_to(step) - 1]
    }

    /// Those up to a step, which the copy shares with these.
    pub(super) fn up_to(&self, step: u32) -> Self {
        Self { worlds: self.worlds[..self.count_up_to(step)].to_vec(), spacing: self.spacing }
    }

    /// Gives up the oldest that twice the spacing has no use for. Only one: to free hundreds of large worlds would make a
    /// single step take as long as thousands.
    fn thin_out(&mut self) {
        loop {
            let wider = 2 * self.spacing;
            if let Some(at) = self.worlds.iter().position(|world| !world.steps().is_multiple_of(wider)) {
                self.worlds.remove(at);
                return;
            }
            self.spacing = wider;
        }
    }

    fn count_up_to(&self, step: u32) -> usize {
        self.worlds.partition_point(|world| world.steps() <= step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ClusterConfig;
    use crate::scenario::Scenario;
    use crate::time::Time;
    use crate::world::World;

    /// Goal: however long a run gets, its checkpoints stay few and near to every step, and go one at a time.
    #[test]
    fn a_long_run_is_thinned_out_evenly() {
        let mut world = World::begin(&Scenario::of_cluster(ClusterConfig::of(3, 1))).unwrap();
        let mut checkpoints = Checkpoints { spacing: 1, ..Checkpoints::new(world.clone()) };
        for _ in 0..5 * MAX_CHECKPOINTS {
            let before = checkpoints.worlds.len();
            assert!(Course::step_until(&mut world, Time(u64::MAX), &mut Vec::new()));
            checkpoints.note(&world);
            assert!((before..=MAX_CHECKPOINTS).contains(&checkpoints.worlds.len()));
        }
        assert!((0..=world.steps()).all(|step| step - checkpoints.before(step).steps() < 8));
    }
}
