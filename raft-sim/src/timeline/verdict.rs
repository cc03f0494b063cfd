//! Whether a run went as its scenario says.

use crate::base::error::{ErrorCode, SimError};
use crate::base::reasons;
use crate::scenario::Scenario;
use crate::scenario::expected_violation::ExpectedViolation;
use crate::world::simulation::Simulation;

impl Scenario {
    /// The ways in which a run deviated from its scenario, as text. Empty if it went as expected.
    ///
    /// Every expectation must hold. With the scenario's rule on, no invariant may be violated, and the property in
    /// `breaks` must hold. With the rule off, that property must be violated. A scenario with `breaks` but no rule
    /// leaves Raft's fault model, and must violate the property.
    pub fn problems(&self, world: &impl Simulation) -> Vec<String> {
        let mut problems = self.problems_without_violations(world);
        if !self.is_rule_off(world) {
            problems.extend(world.contradictions());
        }
        problems
    }

    /// Whether the rule that the scenario demonstrates is off, so that invariants may be violated.
    pub fn is_rule_off(&self, world: &impl Simulation) -> bool {
        self.rule.map_or(self.breaks.is_some(), |rule| !world.rules().has(rule))
    }

    /// The problems without the invariant violations, for callers that have those as data.
    pub fn problems_without_violations(&self, world: &impl Simulation) -> Vec<String> {
        self.failures(world).iter().map(ToString::to_string).collect()
    }

    /// The same as errors, which have a [reason](SimError::reason). The path of a failed line is `line 3`.
    pub fn failures(&self, world: &impl Simulation) -> Vec<SimError> {
        let mut problems = Vec::new();
        let script = world.script();
        if !script.is_over() {
            problems.push(reasons::script_not_over(script.position()));
        }
        for result in script.results().iter().filter(|result| !result.held) {
            let line = script.lines().get(result.line);
            let expected = line.and_then(|line| script.claim(line, Some(result), world.rules()));
            let expected = expected.map_or_else(String::new, ToString::to_string);
            let error = match &result.problem {
                // A path inside the action moves into the message, so that the error's own path is only the line.
                Some(problem) => SimError { message: problem.to_string(), path: None, ..problem.clone() },
                None => SimError::new(ErrorCode::InvalidScenario, expected),
            };
            problems.push(error.at(format!("line {}", result.line + 1)));
        }
        let is_off = self.is_rule_off(world);
        match self.breaks {
            None if is_off => problems.push(reasons::breaks_missing()),
            Some(breaks) if is_off && !world.is_broken(breaks) => {
                problems.push(reasons::not_violated(breaks.id()));
            }
            Some(
                breaks @ (ExpectedViolation::Liveness(_) | ExpectedViolation::Health(_) | ExpectedViolation::Level(_)),
            ) if !is_off && world.is_broken(breaks) => {
                problems.push(reasons::still_violated(breaks.id()));
            }
            _ => {}
        }
        problems
    }
}
