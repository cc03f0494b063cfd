//! The run as a whole: branches, expectations and rules, as plain objects.

use raft_sim::{Condition, RuleName, Timeline, World};
use serde::Serialize;
use tsify::Tsify;

use crate::boundary::EngineFailure;

/// How a run up to a condition ended.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunOutcome {
    /// Whether the condition holds.
    pub(crate) held: bool,
    /// The number of steps.
    pub(crate) steps: u32,
}

/// One branch of the timeline.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct BranchView {
    id: usize,
    #[tsify(type = "number | null")]
    parent: Option<usize>,
    fork_step: u32,
    head_step: u32,
    end_time_ms: f64,
    /// The number of the user's actions on this branch.
    actions: usize,
    current: bool,
    name: String,
}

/// The result of an expectation of the scenario.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ExpectationView {
    /// Why the line could not run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    failure: Option<EngineFailure>,
    /// The expectation in English, or the reason why its script step failed.
    text: String,
    /// The expected condition, or `null` if the script step itself failed.
    #[tsify(type = "Condition | null")]
    condition: Option<Condition>,
    #[tsify(type = "'pending' | 'held' | 'failed'")]
    result: &'static str,
    #[tsify(type = "number | null")]
    step: Option<u32>,
}

/// A rule and whether it is on.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RuleView {
    name: RuleName,
    /// `raft` for a rule of the protocol, `world` for a rule of the code around the node, such as its storage and
    /// client sessions.
    #[tsify(type = "'raft' | 'world'")]
    kind: &'static str,
    on: bool,
    section: &'static str,
    protects: &'static str,
}

pub(crate) fn branches(timeline: &Timeline) -> Vec<BranchView> {
    let views = timeline.branches().iter().enumerate().map(|(id, branch)| BranchView {
        id,
        parent: branch.origin.map(|(parent, _)| parent.0),
        fork_step: branch.fork_step(),
        head_step: branch.head_step(),
        end_time_ms: branch.end_time().ms(),
        actions: branch.action_count(),
        current: timeline.current().0 == id,
        name: branch.name.clone(),
    });
    views.collect()
}

pub(crate) fn expectations(world: &World) -> Vec<ExpectationView> {
    let results = world.script().results();
    let lines = world.script().lines().iter().enumerate().filter_map(|(number, line)| {
        let result =
            results.get(results.partition_point(|result| result.line < number)).filter(|result| result.line == number);
        let expected = world.script().claim(line, result, world.rules());
        let (text, condition) = match (expected, result.and_then(|result| result.problem.as_ref())) {
            (_, Some(problem)) => (problem.to_string(), None),
            (Some(expected), None) => (expected.to_string(), Some(expected.clone())),
            (None, None) => return None,
        };
        Some(ExpectationView {
            text,
            condition,
            failure: result.and_then(|result| result.problem.as_ref()).map(EngineFailure::of),
            result: result.map_or("pending", |result| if result.held { "held" } else { "failed" }),
            step: result.map(|result| result.step),
        })
    });
    lines.collect()
}

pub(crate) fn rules(world: &World) -> Vec<RuleView> {
    let views = RuleName::ALL.iter().map(|&rule| RuleView {
        name: rule,
        kind: if rule.rule().is_ok() { "raft" } else { "world" },
        on: world.rules().has(rule),
        section: rule.section(),
        protects: rule.protects(),
    });
    views.collect()
}
