//! Runs a recording again step by step, so that an export can inspect every intermediate state.

use crate::base::error::SimError;
use crate::base::limits::MAX_TRACE_STEPS;
use crate::base::reasons;
use crate::model::event::{Event, EventId};
use crate::timeline::Route;
use crate::world::raft::World;

/// A recording being run again.
pub(super) struct Rerun<'a> {
    route: Route<'a>,
    /// The number of actions applied so far.
    actions_applied: usize,
    world: World,
    events: Vec<Event>,
}

impl<'a> Rerun<'a> {
    pub(super) fn new(route: Route<'a>) -> Result<Self, SimError> {
        if route.steps > MAX_TRACE_STEPS {
            return Err(reasons::run_too_long(route.steps, MAX_TRACE_STEPS).at("branches[0].headStep"));
        }
        route.scenario.validate().map_err(|error| error.at("scenario"))?;
        let world = World::new(route.scenario).map_err(|error| error.at("scenario"))?;
        Ok(Self { route, actions_applied: 0, world, events: Vec::new() })
    }

    /// Executes the next step, or returns false at the end. Fails if the run cannot continue as recorded.
    pub(super) fn step(&mut self) -> Result<bool, SimError> {
        self.events.clear();
        let step = self.world.steps();
        if step >= self.route.steps {
            return Ok(false);
        }
        match self.route.actions.get(self.actions_applied) {
            Some((at, time, action)) if *at == step => {
                let path = format!("branches[0].actions[{}]", self.actions_applied);
                self.actions_applied += 1;
                self.world.act(action, *time, &mut self.events).map_err(|error| error.at(path))?;
            }
            _ if self.world.step(&mut self.events) => {}
            _ => {
                return Err(reasons::run_ends_early().at("branches[0].headStep"));
            }
        }
        Ok(true)
    }

    /// The state after the last step.
    pub(super) const fn world(&self) -> &World {
        &self.world
    }

    /// What happened in the last step.
    pub(super) fn events(&self) -> impl Iterator<Item = (EventId, &Event)> {
        let first = self.world.events() - self.events.len() as u32;
        (first..).map(EventId).zip(&self.events)
    }
}
