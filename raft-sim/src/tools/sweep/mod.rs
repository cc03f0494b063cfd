//! Sweeps: many trials, run in sequence or in shards, with one result line each.
//!
//! ```
//! use raft_sim::sweep::{Sweep, SweepConfig};
//!
//! let config = SweepConfig { seeds: 0..4, ..SweepConfig::default() };
//! let mut sweep = Sweep::new(config)?;
//! while !sweep.is_over() {
//!     for result in sweep.advance(2) {
//!         println!("{}", result.to_json());
//!     }
//!     eprintln!("{} of {}", sweep.done(), sweep.len());
//! }
//! # Ok::<(), raft_sim::SimError>(())
//! ```

mod summary;

use std::collections::BTreeMap;
use std::ops::Range;
use std::str::FromStr;

use serde::Serialize;

pub use summary::SweepSummary;

use crate::base::error::SimError;
use crate::base::limits::{MAX_SEED, MAX_SWEEP_TRIALS};
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::rules::RuleName;
use crate::scenario::Scenario;
use crate::tools::chaos::{Chaos, Coverage, Diagnosis, Failure, FaultKind, FaultRates, Style, Trial, TrialError};
use crate::tools::shrink::Shrinker;

/// The configuration of a sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SweepConfig {
    /// The seeds, up to 2^53.
    pub seeds: Range<u64>,
    /// The styles of chaos. Each seed runs in each of them.
    pub styles: Vec<Style>,
    /// The rules that are switched off.
    pub without: Vec<RuleName>,
    /// Explicit fault rates.
    pub fault_rates: FaultRates,
    /// The shard to run.
    pub shard: Shard,
    /// How many runs may be tried to shrink a failure. 0 disables shrinking.
    pub shrink_runs: u64,
    /// Whether every trial leaves some servers unreachable for a long time after the faults.
    pub outsiders: bool,
    /// Whether to count the protocol situations that each trial reaches.
    pub covers: bool,
    /// Whether coverage guides the faults ([`Chaos::guided`]).
    pub guided: bool,
}

impl Default for SweepConfig {
    fn default() -> Self {
        let (styles, shard) = (vec![Style::Swarm], Shard::default());
        Self {
            seeds: 0..0,
            styles,
            without: Vec::new(),
            fault_rates: FaultRates::default(),
            shard,
            shrink_runs: 0,
            outsiders: false,
            covers: false,
            guided: false,
        }
    }
}

/// One of several equal parts of a sweep: `0/4` to `3/4`. The results of all parts, one after the other, are those of the
/// whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    /// The number of the part, from 0.
    pub index: u64,
    /// How many parts there are; at least 1.
    pub count: u64,
}

impl Default for Shard {
    fn default() -> Self {
        Self { index: 0, count: 1 }
    }
}

impl FromStr for Shard {
    type Err = SimError;

    fn from_str(text: &str) -> Result<Self, SimError> {
        let numbers = text.split_once('/').and_then(|(index, count)| Some((index.parse().ok()?, count.parse().ok()?)));
        let shard = numbers.map(|(index, count)| Self { index, count }).filter(|shard| shard.index < shard.count);
        shard.ok_or_else(|| reasons::bad_shard(text))
    }
}

/// The result of one trial. Its JSON is one line of a sweep's output.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct SweepResult {
    /// The seed.
    pub seed: u64,
    /// The style of chaos.
    pub style: Style,
    /// The explicit fault rates.
    #[serde(rename = "dials", skip_serializing_if = "FaultRates::is_empty")]
    #[cfg_attr(feature = "ts", tsify(optional, type = "Partial<Record<Exclude<FaultKind, 'reorder'>, number>>"))]
    pub fault_rates: FaultRates,
    /// Whether coverage guided the faults.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub guided: bool,
    /// How it ended.
    pub outcome: TrialOutcome,
    /// The property that failed: an invariant (`I4`), a liveness property (`L1`), a health property (`C4`) or a
    /// consistency level (`linearizable`).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub property: Option<&'static str>,
    /// The failure, as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub problem: Option<String>,
    /// Number of servers, spares included.
    pub servers: u64,
    /// Number of actions that were applied to the cluster.
    pub actions: u64,
    /// Number of faults caused by actions rather than by chance.
    #[serde(rename = "harms")]
    pub injected_faults: u32,
    /// How often each kind of fault occurred before all was healed.
    #[cfg_attr(feature = "ts", tsify(type = "Partial<Record<FaultKind, number>>"))]
    pub faults: BTreeMap<FaultKind, u32>,
    /// How often a server became a leader.
    pub elections: u32,
    /// The number of distinct situations reached, if coverage was measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub situations: Option<u64>,
    /// Those situations.
    #[serde(skip)]
    pub coverage: Option<Coverage>,
    /// Whether a leader stayed stable while some servers were unreachable.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub stayed: bool,
    /// Whether a consistency checker ran out of budget.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub undecided: bool,
    /// Number of events.
    pub events: u32,
    /// Number of steps.
    pub steps: u32,
    /// Simulated time, in milliseconds.
    #[serde(rename = "simMs")]
    #[cfg_attr(feature = "ts", tsify(type = "number"))]
    pub sim_time: Time,
    /// The shrunk failure, as a scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub shrunk: Option<Scenario>,
    /// The hash of everything that happened, in hexadecimal digits; equal on every machine.
    pub trace: String,
}

/// How a trial ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub enum TrialOutcome {
    /// The trial passed.
    Ok,
    /// An invariant, a health property, a consistency level or the audit failed.
    Violation,
    /// A liveness property failed.
    Liveness,
}

impl SweepResult {
    /// Runs one trial of a sweep.
    pub fn of(style: Style, seed: u64, config: &SweepConfig) -> Self {
        Self::run(style, seed, config, false).0
    }

    fn run(style: Style, seed: u64, config: &SweepConfig, is_diagnosed: bool) -> (Self, Option<Diagnosis>) {
        let chaos = Chaos::new(style, seed).with_fault_rates(&config.fault_rates).guided(config.guided);
        let chaos = if config.outsiders { chaos.with_permanent_outsiders() } else { chaos };
        let trial = Trial::of(chaos, &config.without);
        let mut trial = if is_diagnosed { trial.diagnosed() } else { trial };
        if config.covers {
            trial.cover();
        }
        let failure = trial.failure();
        let problem = failure.as_ref().map(|failure| failure.problem().clone());
        let diagnosis = failure.as_ref().and_then(Failure::diagnosis).cloned();
        let shrunk = failure.filter(|_| config.shrink_runs > 0).map(|failure| {
            let mut shrinker = Shrinker::new(failure);
            shrinker.advance(config.shrink_runs);
            shrinker.best().scenario()
        });
        let world = trial.world();
        let outcome = match &problem {
            None => TrialOutcome::Ok,
            Some(problem) if problem.liveness().is_some() => TrialOutcome::Liveness,
            Some(_) => TrialOutcome::Violation,
        };
        let result = Self {
            seed,
            style,
            fault_rates: config.fault_rates.clone(),
            guided: config.guided,
            outcome,
            property: problem.as_ref().map(TrialError::property),
            problem: problem.as_ref().map(ToString::to_string),
            servers: world.config().total() as u64,
            actions: trial.actions().len() as u64,
            injected_faults: trial.injected_faults(),
            faults: trial.faults().clone(),
            elections: trial.elections(),
            situations: trial.coverage().map(|coverage| coverage.situations().count() as u64),
            coverage: trial.coverage().cloned(),
            stayed: trial.stable_leader_checks() > 0,
            undecided: trial.is_undecided(),
            events: world.events(),
            steps: world.steps(),
            sim_time: world.now(),
            shrunk,
            trace: format!("{:016x}", world.trace_hash()),
        };
        (result, diagnosis)
    }

    /// Whether the trial passed.
    pub fn is_ok(&self) -> bool {
        self.outcome == TrialOutcome::Ok
    }

    /// One line of JSON, without the newline.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts and numbers are JSON")
    }
}

impl std::fmt::Display for SweepResult {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} seed {}", self.style.name(), self.seed)?;
        match (&self.property, &self.problem) {
            (Some(property), Some(problem)) => write!(f, " at {}: {property}: {problem}", self.sim_time),
            _ => f.write_str(": ok"),
        }
    }
}

/// A sweep in progress. Drop it to cancel it.
#[derive(Clone, Debug)]
pub struct Sweep {
    config: SweepConfig,
    first: u64,
    next: u64,
    end: u64,
}

impl Sweep {
    /// Prepares a sweep; nothing has run yet.
    pub fn new(config: SweepConfig) -> Result<Self, SimError> {
        let SweepConfig { seeds, styles, shard, .. } = &config;
        if seeds.start > seeds.end || seeds.end > MAX_SEED + 1 {
            return Err(reasons::bad_seeds(MAX_SEED, seeds.start, seeds.end).at("seeds"));
        }
        if styles.is_empty() {
            return Err(reasons::needs_style().at("styles"));
        }
        if shard.index >= shard.count {
            return Err(reasons::bad_shard(format_args!("{}/{}", shard.index, shard.count)).at("shard"));
        }
        let trials = u128::from(seeds.end - seeds.start) * styles.len() as u128;
        let bound = |part: u64| (trials * u128::from(part) / u128::from(shard.count)) as u64;
        let (first, end) = (bound(shard.index), bound(shard.index + 1));
        if trials > u128::from(u64::MAX) || end - first > MAX_SWEEP_TRIALS {
            return Err(reasons::too_many_trials(MAX_SWEEP_TRIALS).at("seeds"));
        }
        Ok(Self { config, first, next: first, end })
    }

    /// The configuration.
    pub const fn config(&self) -> &SweepConfig {
        &self.config
    }

    /// Number of trials.
    pub const fn len(&self) -> u64 {
        self.end - self.first
    }

    /// Whether there is nothing to try.
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Number of trials that are done.
    pub const fn done(&self) -> u64 {
        self.next - self.first
    }

    /// Whether all trials are done.
    pub const fn is_over(&self) -> bool {
        self.next == self.end
    }

    /// The style and the seed of a trial, by its number from 0. Sweeps on several threads share out the numbers.
    pub fn trial(&self, number: u64) -> (Style, u64) {
        let (number, styles) = (self.first + number, self.config.styles.len() as u64);
        (self.config.styles[(number % styles) as usize], self.config.seeds.start + number / styles)
    }

    /// Runs the next trials, at most `count`.
    pub fn advance(&mut self, count: u64) -> Vec<SweepResult> {
        self.take(usize::try_from(count).unwrap_or(usize::MAX)).collect()
    }

    /// Runs the next trial as a [diagnosed](Trial::diagnosed) one. A failure comes with its diagnosis.
    pub fn next_diagnosed(&mut self) -> Option<(SweepResult, Option<Diagnosis>)> {
        self.run_next(true)
    }

    fn run_next(&mut self, is_diagnosed: bool) -> Option<(SweepResult, Option<Diagnosis>)> {
        if self.is_over() {
            return None;
        }
        let (style, seed) = self.trial(self.done());
        self.next += 1;
        Some(SweepResult::run(style, seed, &self.config, is_diagnosed))
    }
}

impl Iterator for Sweep {
    type Item = SweepResult;

    fn next(&mut self) -> Option<SweepResult> {
        self.run_next(false).map(|(result, _)| result)
    }
}
