//! One seed, from the first fault to the verdict.

use std::collections::BTreeMap;

use raft_core::Rules;

use super::recorded_run::{RecordedRun, Source};
use super::{Case, Chaos, Coverage, Failure, FaultKind, InjectedBug, Style, TrialError};
use crate::base::time::Time;
use crate::check::health::HealthProperty;
use crate::model::action::Action;
use crate::model::rules::RuleName;
use crate::scenario::Scenario;
use crate::scenario::script::{ScriptStep, Text};
use crate::world::raft::World;

/// A chaos trial: one cluster under random faults, followed by recovery.
pub struct Trial {
    run: RecordedRun,
    chaos: Chaos,
    health_properties: Vec<HealthProperty>,
    bug: Option<InjectedBug>,
    without: Vec<RuleName>,
    is_diagnosed: bool,
}

impl Trial {
    /// The trial that `seed` draws.
    pub fn new(style: Style, seed: u64) -> Self {
        Self::without(style, seed, &[])
    }

    /// The same trial for a modified Raft.
    pub fn with_rules(style: Style, seed: u64, rules: Rules) -> Self {
        Self::without(style, seed, &rules.off().map(RuleName::from).collect::<Vec<_>>())
    }

    /// The same trial with some rules switched off.
    pub fn without(style: Style, seed: u64, rules: &[RuleName]) -> Self {
        Self::of(Chaos::new(style, seed), rules)
    }

    /// The trial for this chaos, with some rules switched off.
    pub fn of(chaos: Chaos, rules: &[RuleName]) -> Self {
        let health_properties = chaos.health_properties();
        let chaos = chaos.without(rules);
        let scenario = Scenario::of_cluster(chaos.cluster().clone());
        let world = World::new(&scenario).expect("every mix draws a valid cluster");
        let run = RecordedRun::new(world, health_properties.clone());
        Self { run, chaos, health_properties, bug: None, without: rules.to_vec(), is_diagnosed: false }
    }

    /// The same trial, but [`Self::failure`] goes on after a violation until harm follows or the trial ends. It returns the
    /// worst problem, with a [`Failure::diagnosis`].
    #[must_use]
    pub const fn diagnosed(mut self) -> Self {
        self.is_diagnosed = true;
        self
    }

    /// The trial for this chaos, with a bug injected into the code around the nodes.
    pub fn with_injected_bug(chaos: Chaos, bug: InjectedBug) -> Self {
        let mut trial = Self::of(chaos, &[]);
        trial.run.inject_bug(bug);
        trial.bug = Some(bug);
        trial
    }

    /// The current state of the cluster.
    pub const fn world(&self) -> &World {
        self.run.world()
    }

    /// The fault generator.
    pub const fn chaos(&self) -> &Chaos {
        &self.chaos
    }

    /// The accepted actions and their times. Each ran before anything else that was due at its moment, so the same list
    /// gives the same run.
    pub fn actions(&self) -> &[(Time, Action)] {
        self.run.actions()
    }

    /// Number of faults caused by actions rather than by chance.
    pub const fn injected_faults(&self) -> u32 {
        self.run.tally().injected_faults
    }

    /// Starts recording coverage.
    pub fn cover(&mut self) {
        self.run.cover();
    }

    /// The situations reached since [`Self::cover`].
    pub const fn coverage(&self) -> Option<&Coverage> {
        self.run.coverage()
    }

    /// Whether a consistency checker ran out of budget.
    pub const fn is_undecided(&self) -> bool {
        self.run.is_undecided()
    }

    /// How often a leader stayed stable while other servers were unreachable.
    pub const fn stable_leader_checks(&self) -> u32 {
        self.run.tally().stays
    }

    /// How often each kind of fault occurred before all was healed.
    pub const fn faults(&self) -> &BTreeMap<FaultKind, u32> {
        &self.run.tally().faults
    }

    /// How often a server became a leader.
    pub const fn elections(&self) -> u32 {
        self.run.tally().elections
    }

    /// The trial so far as a scenario, with one script step per action.
    pub fn scenario(&self) -> Scenario {
        let line = |(time, action): &(Time, Action)| ScriptStep {
            at_ms: Some(*time),
            action: Some(action.clone()),
            ..ScriptStep::default()
        };
        Scenario {
            id: format!("seed-{}", self.world().seed()),
            title: Text { en: format!("Seed {}", self.world().seed()), zh: None },
            script: self.actions().iter().map(line).collect(),
            ..Scenario::of_cluster(self.chaos.cluster().clone())
        }
    }

    /// The whole trial: faults, then healing and progress.
    pub fn run(&mut self) -> Result<(), TrialError> {
        self.run_faults()?;
        self.recover()
    }

    /// Runs the whole trial and returns its failure, if any, in a form that can be replayed and shrunk.
    pub fn failure(&mut self) -> Option<Failure> {
        let end = Time::of_ticks(self.chaos.mix().span_ms);
        let (cluster, recovery, health_properties) =
            (self.chaos.cluster().clone(), self.chaos.recovery().clone(), self.health_properties.clone());
        let diagnosed_without = self.is_diagnosed.then(|| self.without.clone());
        let case = Case { cluster, end, recovers: true, recovery, health_properties, bug: self.bug, diagnosed_without };
        case.run(&mut self.run, &mut self.chaos)
    }

    /// Runs the fault phase. It ends at the first violation.
    pub fn run_faults(&mut self) -> Result<(), TrialError> {
        let end = Time::of_ticks(self.chaos.mix().span_ms);
        self.run.endure(&mut self.chaos, end)
    }

    /// Heals everything. The cluster must then elect a leader, accept a write, converge and hold every acknowledged
    /// write, and the client history must be consistent.
    pub fn recover(&mut self) -> Result<(), TrialError> {
        self.run.recover(self.chaos.recovery())?;
        self.run.check_consistency()
    }
}

impl Source for Chaos {
    fn next_time(&self) -> Option<Time> {
        Some(Self::next_time(self))
    }

    fn strike(&mut self, world: &World) -> Vec<Action> {
        Self::next_fault(self, world)
    }
}
