//! Connects the baseline world to timelines and scripts.

use super::{BaselineEventKind, BaselineWorld};
use crate::base::error::SimError;
use crate::base::time::Time;
use crate::model::action::{ActOutcome, Action};
use crate::model::event::{Event, Level};
use crate::model::rules::RuleSet;
use crate::scenario::Scenario;
use crate::scenario::condition::Condition;
use crate::scenario::expected_violation::ExpectedViolation;
use crate::world::script_runner::Cursor;
use crate::world::simulation::{Marker, Simulation};

impl Simulation for BaselineWorld {
    type Kind = BaselineEventKind;

    fn begin(scenario: &Scenario) -> Result<Self, SimError> {
        Self::new(scenario)
    }

    fn now(&self) -> Time {
        self.now
    }

    fn steps(&self) -> u32 {
        self.step
    }

    fn events(&self) -> u32 {
        self.next_event
    }

    fn next_time(&self) -> Option<Time> {
        self.next().map(|(time, _)| time.max(self.now))
    }

    fn step_until(&mut self, limit: Time, out: &mut Vec<Event<BaselineEventKind>>) -> bool {
        let Some((time, next)) = self.next() else { return false };
        if time.max(self.now) > limit {
            return false;
        }
        self.begin_step(time);
        self.take_step(&next);
        self.finish_step(out);
        true
    }

    fn check(&self, action: &Action) -> Result<(), SimError> {
        self.check_action(action)
    }

    fn act(
        &mut self,
        action: &Action,
        time: Time,
        out: &mut Vec<Event<BaselineEventKind>>,
    ) -> Result<ActOutcome, SimError> {
        self.check_action(action)?;
        self.begin_step(time);
        let outcome = self.carry_out_action(action);
        self.finish_step(out);
        Ok(outcome)
    }

    fn carry_out(&mut self, action: &Action) {
        self.carry_out_action(action);
    }

    fn contradictions(&self) -> Vec<String> {
        Vec::new()
    }

    fn is_broken(&self, breaks: ExpectedViolation) -> bool {
        // Rules and invariants belong to Raft. Here only a consistency level or an expectation can be violated.
        match breaks {
            ExpectedViolation::Level(level) => self.history().satisfies(level) == Some(false),
            other => other == ExpectedViolation::Expectation,
        }
    }

    fn holds(&self, condition: &Condition) -> bool {
        super::conditions::holds(condition, self)
    }

    fn rules(&self) -> RuleSet {
        RuleSet::default()
    }

    fn script(&self) -> &Cursor {
        &self.script
    }

    fn script_mut(&mut self) -> &mut Cursor {
        &mut self.script
    }

    fn note_expected(&mut self, number: u32, held: bool) {
        self.event(None, None, BaselineEventKind::Expected(number, held));
    }

    fn marker(event: &Event<BaselineEventKind>) -> Option<Marker> {
        let is_one = event.kind.level() >= Level::Important || matches!(event.kind, BaselineEventKind::Expected(..));
        is_one.then(Marker::default)
    }
}
