//! Runs a scenario's script in a simulation and records how its expectations turn out.

use std::sync::Arc;

use super::simulation::Simulation;
use crate::base::error::{ErrorCode, SimError};
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::rules::{RuleName, RuleSet};
use crate::scenario::condition::Condition;
use crate::scenario::script::ScriptStep;

/// The default timeout of a line that waits for a condition.
const DEFAULT_TIMEOUT: Time = Time(10_000_000);

/// A script and its progress.
#[derive(Clone, Debug)]
pub struct Cursor {
    lines: Arc<[ScriptStep]>,
    /// The rule that the script is about.
    rule: Option<RuleName>,
    position: usize,
    /// When the line before was done.
    since: Time,
    due: Option<Time>,
    results: Vec<Expected>,
}

/// The result of an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expected {
    /// The line of the script, from 0.
    pub line: usize,
    /// Whether it held.
    pub held: bool,
    /// In which step it was decided.
    pub step: u32,
    /// Why the line could not run.
    pub problem: Option<SimError>,
    /// Whether the script's rule was off at that point, which selects the expectation.
    pub is_off: bool,
}

impl Cursor {
    pub(crate) const fn new(lines: Arc<[ScriptStep]>, rule: Option<RuleName>) -> Self {
        Self { lines, rule, position: 0, since: Time(0), due: None, results: Vec::new() }
    }

    /// The lines.
    pub fn lines(&self) -> &[ScriptStep] {
        &self.lines
    }

    /// The number of lines that are done.
    pub const fn position(&self) -> usize {
        self.position
    }

    /// The number of lines that ran. A script that fails stops at once and skips its remaining lines.
    pub fn carried_out(&self) -> usize {
        let failed = self.results.iter().find(|result| result.problem.is_some());
        failed.map_or(self.position, |result| result.line)
    }

    /// Whether every line is done.
    pub fn is_over(&self) -> bool {
        self.position == self.lines.len()
    }

    /// How the expectations so far turned out.
    pub fn results(&self) -> &[Expected] {
        &self.results
    }

    /// The condition that a line expects under the current rules.
    pub fn expected<'a>(&self, line: &'a ScriptStep, rules: RuleSet) -> Option<&'a Condition> {
        if self.is_off(rules) { line.expect_off.as_ref() } else { line.expect.as_ref() }
    }

    /// What must be true while a line waits, given the rules that are on.
    pub fn meanwhile<'a>(&self, line: &'a ScriptStep, rules: RuleSet) -> Option<&'a Condition> {
        if self.is_off(rules) { line.meanwhile_off.as_ref() } else { line.meanwhile.as_ref() }
    }

    /// A line's condition: the one that was checked, or the one that will be if the rules do not change.
    pub fn claim<'a>(&self, line: &'a ScriptStep, result: Option<&Expected>, rules: RuleSet) -> Option<&'a Condition> {
        let [(expected, meanwhile), (expected_off, meanwhile_off)] =
            [(&line.expect, &line.meanwhile), (&line.expect_off, &line.meanwhile_off)];
        let is_off = result.map_or_else(|| self.is_off(rules), |result| result.is_off);
        if is_off { expected_off.as_ref().or(meanwhile_off.as_ref()) } else { expected.as_ref().or(meanwhile.as_ref()) }
    }

    /// Whether the rule that the script is about is off.
    fn is_off(&self, rules: RuleSet) -> bool {
        self.rule.is_some_and(|rule| !rules.has(rule))
    }

    pub(crate) const fn due(&self) -> Option<Time> {
        self.due
    }

    pub(crate) fn is_waiting(&self) -> bool {
        !self.is_over()
    }

    fn line(&self) -> Option<&ScriptStep> {
        self.lines.get(self.position)
    }

    fn not_before(&self, line: &ScriptStep) -> Time {
        let after = line.after_ms.map_or(self.since, |span| self.since.after(span));
        line.at_ms.map_or(after, |at| at.max(after))
    }

    fn deadline(&self, line: &ScriptStep) -> Time {
        self.not_before(line).after(line.within_ms.unwrap_or(DEFAULT_TIMEOUT))
    }
}

/// Works out when the next line of the script is due. Called when something changed.
pub(crate) fn update(world: &mut impl Simulation) {
    let cursor = world.script();
    let due = cursor.line().map(|line| {
        let earliest = cursor.not_before(line);
        if is_meanwhile_violated(world, line) {
            return world.now();
        }
        match &line.when {
            None => earliest,
            Some(_) if world.now() < earliest => earliest,
            Some(condition) if world.holds(condition) => world.now(),
            // Only an event can make the condition true, and every event triggers another update.
            Some(_) => cursor.deadline(line),
        }
    });
    world.script_mut().due = due;
}

/// Does the line of the script that is due.
pub(crate) fn run(world: &mut impl Simulation) {
    let cursor = world.script();
    let Some(line) = cursor.line().cloned() else { return };
    if is_meanwhile_violated(world, &line) {
        decide(world, false, Some(reasons::meanwhile_violated()));
        return end(world);
    }
    if let Some(condition) = &line.when
        && !world.holds(condition)
    {
        if world.now() < cursor.deadline(&line) {
            return update(world);
        }
        decide(world, false, Some(reasons::wait_timed_out()));
        return end(world);
    }
    if let Some(action) = &line.action {
        if let Err(error) = world.check(action) {
            decide(world, false, Some(error.with_code(ErrorCode::InvalidScenario)));
            return end(world);
        }
        // The line's expectation sees the effects of its action.
        world.carry_out(action);
    }
    let (cursor, rules) = (world.script(), world.rules());
    let expected = cursor.expected(&line, rules);
    if expected.is_some() || cursor.meanwhile(&line, rules).is_some() {
        let held = expected.is_none_or(|expected| world.holds(expected));
        decide(world, held, None);
    }
    let now = world.now();
    let cursor = world.script_mut();
    cursor.position += 1;
    cursor.since = now;
    update(world);
}

/// Whether a line's `meanwhile` condition is false.
fn is_meanwhile_violated(world: &impl Simulation, line: &ScriptStep) -> bool {
    world.script().meanwhile(line, world.rules()).is_some_and(|condition| !world.holds(condition))
}

fn decide(world: &mut impl Simulation, held: bool, problem: Option<SimError>) {
    let (line, step) = (world.script().position, world.steps());
    let number = world.script().results.len() as u32;
    let is_off = world.script().is_off(world.rules());
    world.note_expected(number, held);
    world.script_mut().results.push(Expected { line, held, step, problem, is_off });
}

fn end(world: &mut impl Simulation) {
    let cursor = world.script_mut();
    cursor.position = cursor.lines.len();
    cursor.due = None;
}
