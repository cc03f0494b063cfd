//! A failed trial as data: the cluster, the actions and the property that failed.

use super::diagnosis::{Finding, diagnose};
use super::recorded_run::{RecordedRun, Source};
use super::recovery::Recovery;
use super::{Diagnosis, InjectedBug, TrialError};
use crate::base::time::Time;
use crate::check::health::HealthProperty;
use crate::model::action::{Action, MessageSelector};
use crate::model::config::ClusterConfig;
use crate::model::rules::RuleName;
use crate::scenario::Scenario;
use crate::scenario::condition::Condition;
use crate::scenario::expected_violation::ExpectedViolation;
use crate::scenario::script::{ScriptStep, Text};
use crate::world::raft::World;

/// A reproducible failing run.
#[derive(Clone)]
pub struct Failure {
    pub(crate) case: Case,
    /// What is done in the phase of faults, and when.
    pub(crate) actions: Vec<(Time, Action)>,
    /// What went wrong.
    pub(crate) problem: TrialError,
    /// Everything that was done, healing included.
    all_actions: Vec<(Time, Action)>,
    /// The randomly lost messages, and when they would have arrived.
    pub(crate) lost_by_chance: Vec<(Time, MessageSelector)>,
    /// When it went wrong.
    pub(crate) time: Time,
    diagnosis: Option<Diagnosis>,
}

/// The cluster that a list of actions runs against, and the checks to apply.
#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub(crate) cluster: ClusterConfig,
    /// When the phase of faults ends.
    pub(crate) end: Time,
    /// Whether it is healed afterwards and must make progress.
    pub(crate) recovers: bool,
    /// How it is healed.
    pub(crate) recovery: Recovery,
    /// The health properties to check.
    pub(crate) health_properties: Vec<HealthProperty>,
    /// The injected bug, if any.
    pub(crate) bug: Option<InjectedBug>,
    /// For a diagnosed trial, the rules that the user switched off. The seed may have switched off others.
    pub(crate) diagnosed_without: Option<Vec<RuleName>>,
}

/// Actions from a list.
struct Listed<'a>(&'a [(Time, Action)]);

impl Source for Listed<'_> {
    fn next_time(&self) -> Option<Time> {
        self.0.first().map(|(time, _)| *time)
    }

    fn strike(&mut self, _: &World) -> Vec<Action> {
        let Some((first, _)) = self.0.first() else { return Vec::new() };
        let (now, later) = self.0.split_at(self.0.partition_point(|(time, _)| time <= first));
        self.0 = later;
        now.iter().map(|(_, action)| action.clone()).collect()
    }
}

impl Case {
    /// Does these actions; what went wrong then, if anything. Actions that are refused are left out.
    pub(crate) fn fails(&self, actions: &[(Time, Action)]) -> Option<Failure> {
        let world = World::new(&Scenario::of_cluster(self.cluster.clone())).ok()?;
        let mut run = RecordedRun::new(world, self.health_properties.clone());
        if let Some(bug) = self.bug {
            run.inject_bug(bug);
        }
        self.run(&mut run, &mut Listed(actions))
    }

    /// Runs the faults of a source, the recovery and the checks.
    pub(super) fn run(&self, run: &mut RecordedRun, source: &mut impl Source) -> Option<Failure> {
        if self.diagnosed_without.is_some() {
            run.go_on_until_harm();
        }
        let mut result = run.endure(source, self.end);
        let fault_actions = run.actions().len();
        if result.is_ok() && self.recovers {
            result = run.recover(&self.recovery);
        }
        let last = result.and_then(|()| run.check_consistency()).err().map(|problem| run.finding(problem));
        let (found, diagnosis) = match &self.diagnosed_without {
            None => (last?, None),
            Some(off) => self.diagnose(run, last, off).map(|(found, diagnosis)| (found, Some(diagnosis)))?,
        };
        let all_actions = run.actions()[..found.actions].to_vec();
        Some(Failure {
            case: Self { recovers: found.recovery.is_some(), ..self.clone() },
            actions: all_actions[..fault_actions.min(found.actions)].to_vec(),
            problem: found.problem,
            all_actions,
            lost_by_chance: run.lost_by_chance().to_vec(),
            time: found.time,
            diagnosis,
        })
    }

    /// The worst problem of a run that ended with `last`.
    fn diagnose(&self, run: &mut RecordedRun, last: Option<Finding>, off: &[RuleName]) -> Option<(Finding, Diagnosis)> {
        // A stall ends the run before its history is checked.
        let is_stalled = last.as_ref().is_some_and(|found| found.problem.liveness().is_some());
        let inconsistent = if is_stalled { run.check_consistency().err() } else { None };
        let mut findings = run.tolerated().to_vec();
        findings.extend(last.into_iter().chain(inconsistent.map(|problem| run.finding(problem))));
        // The shrinker switches rules on again.
        let off: Vec<_> = off.iter().copied().filter(|&rule| !self.cluster.rules().has(rule)).collect();
        diagnose(&findings, &off)
    }
}

impl Failure {
    /// What went wrong.
    pub const fn problem(&self) -> &TrialError {
        &self.problem
    }

    /// What the failure means, if it is that of a [diagnosed](super::Trial::diagnosed) trial.
    pub const fn diagnosis(&self) -> Option<&Diagnosis> {
        self.diagnosis.as_ref()
    }

    /// Number of actions in the fault phase. The healing after it is not counted.
    pub const fn len(&self) -> usize {
        self.actions.len()
    }

    /// Whether it fails without any action.
    pub const fn is_empty(&self) -> bool {
        self.actions.is_empty()
    }

    /// The run as a scenario, with one line per action and a final check of the failed property. If exactly one rule is
    /// off, it becomes the scenario's rule.
    pub fn scenario(&self) -> Scenario {
        let mut lines: Vec<_> = self
            .all_actions
            .iter()
            .map(|(time, action)| ScriptStep {
                at_ms: Some(*time),
                action: Some(action.clone()),
                ..ScriptStep::default()
            })
            .collect();
        if let Some(first) = lines.get_mut(self.actions.len()) {
            let en = "From here on nothing is done but to make everything whole again.".into();
            first.caption =
                Some(Text { en, zh: Some("从这里开始，只做一件事：让一切恢复正常。".into()) });
        }
        let property = self.problem.property();
        let mut off = self.case.cluster.rules.iter().filter(|(_, on)| !**on).map(|(rule, _)| *rule);
        let rule = off.next().filter(|_| off.next().is_none());
        let mut last = ScriptStep {
            // Check just after the moment of the failure.
            at_ms: Some(Time(self.time.0 / Time::TICK_US * Time::TICK_US).after(Time(Time::TICK_US))),
            caption: Some(Text { en: self.problem.to_string(), zh: None }),
            ..ScriptStep::default()
        };
        if let TrialError::Violation(found) = &self.problem {
            let seen = Condition::Violation { invariant: Some(found.invariant.id().into()) };
            last.expect = Some(Condition::Not { condition: Box::new(seen.clone()) });
            last.expect_off = Some(seen);
        } else if let TrialError::Unexplained { level, .. } = self.problem {
            last.expect = Some(Condition::History { level, holds: true });
            last.expect_off = Some(Condition::History { level, holds: false });
        } else if let TrialError::Health(violation) = &self.problem {
            let seen = Condition::HealthViolation { property: Some(violation.property.id().into()) };
            last.expect = Some(Condition::Not { condition: Box::new(seen.clone()) });
            last.expect_off = Some(seen);
        } else if let Some(wanted) = self.problem.wanted() {
            last.expect = Some(wanted.clone());
            last.expect_off = Some(Condition::Not { condition: Box::new(wanted) });
        }
        lines.push(last);
        let name = match &self.problem {
            TrialError::Violation(found) => format!("{} ({property})", found.invariant.name()),
            _ => property.into(),
        };
        Scenario {
            id: format!("{}-{}", property.to_lowercase(), self.case.cluster.seed.unwrap_or_default()),
            title: Text { en: format!("{name} fails"), zh: Some(format!("{property} 不成立")) },
            rule,
            breaks: rule.and_then(|_| ExpectedViolation::parse(property).ok()),
            script: lines,
            ..Scenario::of_cluster(self.case.cluster.clone())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::random::Stream;
    use crate::model::action::Membership;
    use crate::model::rules::RuleSet;

    /// The shrinker tries lists that chaos would never draw. They must still respect the assumptions of every trial.
    #[test]
    fn no_list_of_actions_makes_a_lying_disk_lose_power() {
        let mut actions = vec![
            (400, Action::ChangeMembership { server: None, change: Membership::AddLearner { add_learner: 4 } }),
            (700, Action::SetDiskLies { server: 4, on: true }),
        ];
        for number in 0..5 {
            let (client, key) = ("a".into(), "x".into());
            let write = Action::ClientWrite { client, key, value: number.to_string(), server: None };
            actions.push((800 + 50 * number, write));
        }
        actions.push((1_500, Action::Crash { server: 4, lose_unsynced: true }));
        actions.push((1_501, Action::Restart { server: 4 }));
        let actions: Vec<_> = actions.into_iter().map(|(ms, action)| (Time(ms * 1_000), action)).collect();
        let case = Case {
            cluster: ClusterConfig { servers: 3, spares: 1, seed: Some(1), ..ClusterConfig::default() },
            end: Time(3_000_000),
            recovers: false,
            recovery: Recovery::draw(&mut Stream::new(1, 0), RuleSet::default()),
            health_properties: Vec::new(),
            bug: None,
            diagnosed_without: None,
        };
        assert_eq!(case.fails(&actions).map(|failure| failure.problem().to_string()), None);
    }
}
