//! Explicit fault rates, which override what the seed draws.
//!
//! Setting a rate removes that kind of fault from the seed's draws. Unless the rate is 0, the faults are then generated
//! from a separate random stream. Changing one rate therefore affects neither the seed's draws nor those of another
//! rate.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::mix::{self, FaultMix};
use super::{Chaos, Fault, FaultKind, spare_liars};
use crate::base::document::{self, FromJson, Object};
use crate::base::error::SimError;
use crate::base::limits::{MAX_FAULTS_PER_MINUTE, MAX_SCENARIO_BYTES};
use crate::base::random::Stream;
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::action::Action;
use crate::model::config::ClusterConfig;
use crate::world::raft::World;

const MINUTE_US: u64 = 60_000_000;
/// The first random stream for explicit rates. Each kind of fault has its own.
const CONCERN: u64 = mix::CONCERN + 16;

/// Explicit fault rates. A kind that is absent is left to the seed, and 0 disables it.
///
/// Loss and duplication are in thousandths of all messages. Every other kind is in faults per simulated minute, and is
/// repaired at the same rate if it has a repair. A fault that does not apply at its moment is skipped, so a rate is an
/// upper bound.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct FaultRates(BTreeMap<FaultKind, u32>);

impl FaultRates {
    /// Reads a JSON object from kinds of fault to rates. Errors name the kind.
    pub fn parse(json: &str) -> Result<Self, SimError> {
        document::parse(json, MAX_SCENARIO_BYTES)
    }

    /// The highest rate of a kind. `None` if it has no rate, because it results from other faults and from chance.
    pub const fn max_rate(kind: FaultKind) -> Option<u32> {
        match kind {
            FaultKind::Reorder => None,
            FaultKind::Drop | FaultKind::Duplicate => Some(1_000),
            _ => Some(MAX_FAULTS_PER_MINUTE),
        }
    }

    /// Sets a rate.
    pub fn set(&mut self, kind: FaultKind, rate: u32) -> Result<(), SimError> {
        let most = Self::max_rate(kind).ok_or_else(|| reasons::fault_has_no_rate().at(kind.name()))?;
        if rate > most {
            return Err(reasons::outside_range(0, most, rate).at(kind.name()));
        }
        self.0.insert(kind, rate);
        Ok(())
    }

    /// Sets a rate from text: `crash=60` or `crash=off`.
    pub fn set_from_str(&mut self, text: &str) -> Result<(), SimError> {
        let (name, rate) = text.split_once('=').unwrap_or((text, ""));
        let kind = FaultKind::ALL.iter().copied().find(|kind| kind.name() == name && Self::max_rate(*kind).is_some());
        let kind = kind.ok_or_else(|| {
            let known: Vec<_> = Self::kinds().map(FaultKind::name).collect();
            reasons::no_such_fault_rate(name, known.join(", "))
        })?;
        let number = if rate == "off" { Some(0) } else { rate.parse().ok() };
        let number = number.ok_or_else(|| reasons::bad_fault_rate().at(kind.name()))?;
        self.set(kind, number)
    }

    /// The rate of a kind, if it is not left to the seed.
    pub fn get(&self, kind: FaultKind) -> Option<u32> {
        self.0.get(&kind).copied()
    }

    /// Whether everything is left to the seed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The kinds that can have a rate.
    pub fn kinds() -> impl Iterator<Item = FaultKind> {
        FaultKind::ALL.iter().copied().filter(|kind| Self::max_rate(*kind).is_some())
    }

    fn generates(&self, kind: FaultKind) -> bool {
        self.get(kind).is_some_and(|rate| rate > 0)
    }

    /// Adjusts an action that the seed drew, and returns whether it is still allowed.
    fn allows(&self, action: &mut Action, world: &World) -> bool {
        self.soften(action);
        let kind = match action {
            Action::Drop { .. } | Action::SetLoss { .. } => Some(FaultKind::Drop),
            Action::Duplicate { .. } | Action::SetDuplication { .. } => Some(FaultKind::Duplicate),
            Action::SetLatency { .. } => Some(FaultKind::Delay),
            // It crashes a server, too.
            Action::Tear { .. } if self.get(FaultKind::Crash).is_some() => Some(FaultKind::Crash),
            _ => FaultKind::of(action, world),
        };
        kind.is_none_or(|kind| self.get(kind).is_none())
    }

    /// If lost writes have an explicit rate, crashes lose none.
    fn soften(&self, action: &mut Action) {
        if let Action::Crash { lose_unsynced, .. } = action {
            *lose_unsynced &= self.get(FaultKind::LostWrite).is_none();
        }
    }
}

impl FromJson for FaultRates {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let mut object = Object::new(value)?;
        let mut fault_rates = Self::default();
        for kind in Self::kinds() {
            if let Some(rate) = object.optional(kind.name())? {
                fault_rates.set(kind, rate)?;
            }
        }
        object.finish()?;
        Ok(fault_rates)
    }
}

/// The generator for one kind of fault with an explicit rate.
#[derive(Clone, Debug)]
pub(super) struct RatedFault {
    faults: &'static [Fault],
    repairs: &'static [Fault],
    /// Shortest and longest time between two of them, in microseconds.
    gap_us: (u64, u64),
    stream: Stream,
    pub(super) next_time: Time,
    is_repair_next: bool,
}

impl RatedFault {
    fn new(kind: FaultKind, rate: u32, seed: u64) -> Option<Self> {
        let (faults, repairs) = faults_and_repairs(kind);
        if rate == 0 || faults.is_empty() {
            return None;
        }
        let times = u64::from(rate) * if repairs.is_empty() { 1 } else { 2 };
        let mut stream = Stream::new(seed, CONCERN + kind as u64);
        let gap_us = (1, (2 * MINUTE_US / times).max(1));
        let next_time = Time(stream.between(gap_us.0, gap_us.1));
        Some(Self { faults, repairs, gap_us, stream, next_time, is_repair_next: false })
    }
}

/// The faults of a kind, and their repairs.
const fn faults_and_repairs(kind: FaultKind) -> (&'static [Fault], &'static [Fault]) {
    match kind {
        // The network does these by itself.
        FaultKind::Drop | FaultKind::Duplicate | FaultKind::Reorder => (&[], &[]),
        FaultKind::Delay => (&[Fault::Delay, Fault::Hold], &[Fault::Release]),
        FaultKind::OneWayCut => (&[Fault::CutOneWay], &[Fault::Heal]),
        FaultKind::Partition => (&[Fault::Partition, Fault::Isolate, Fault::Cut], &[Fault::Heal]),
        FaultKind::Crash => (&[Fault::Crash], &[Fault::Restart]),
        FaultKind::LostWrite => (&[Fault::Tear], &[Fault::Restart]),
        FaultKind::LostFsync => (&[Fault::Lie], &[Fault::Truth]),
        FaultKind::Pause => (&[Fault::Pause], &[Fault::Resume]),
        FaultKind::ClockJump => (&[Fault::ClockJump], &[]),
        FaultKind::ClockRate => (&[Fault::ClockRate], &[]),
        FaultKind::Membership => (&[Fault::Learn, Fault::Promote, Fault::Demote, Fault::Remove, Fault::Replace], &[]),
        FaultKind::Transfer => (&[Fault::Transfer], &[]),
    }
}

impl Chaos {
    /// The same chaos with explicit rates for some kinds of fault.
    #[must_use]
    pub fn with_fault_rates(mut self, fault_rates: &FaultRates) -> Self {
        fault_rates.prepare(&mut self.mix, &mut self.cluster);
        let seed = self.cluster.seed.unwrap_or_default();
        self.rated = fault_rates.0.iter().filter_map(|(&kind, &rate)| RatedFault::new(kind, rate, seed)).collect();
        self.fault_rates = fault_rates.clone();
        self
    }

    /// The generator that is due before the seed's next fault, if any.
    pub(super) fn due_rated(&self) -> Option<usize> {
        let first = (0..self.rated.len()).min_by_key(|&at| self.rated[at].next_time)?;
        (self.rated[first].next_time < self.next_time).then_some(first)
    }

    /// The next actions of a generator.
    pub(super) fn next_rated(&mut self, at: usize, world: &World) -> Vec<Action> {
        std::mem::swap(&mut self.stream, &mut self.rated[at].stream);
        let RatedFault { faults, repairs, gap_us, is_repair_next, .. } = self.rated[at];
        let choices = if is_repair_next { repairs } else { faults };
        let fault = choices[self.below(choices.len())];
        let mut actions = self.actions(fault, world);
        let gap = Time(self.stream.between(gap_us.0, gap_us.1));
        let rated = &mut self.rated[at];
        rated.next_time = rated.next_time.after(gap);
        rated.is_repair_next = !is_repair_next && !repairs.is_empty();
        std::mem::swap(&mut self.stream, &mut self.rated[at].stream);
        for action in &mut actions {
            self.fault_rates.soften(action);
            spare_liars(action, world);
        }
        actions
    }

    /// Removes the actions whose kind has an explicit rate.
    pub(super) fn without_rated_kinds(&self, mut actions: Vec<Action>, world: &World) -> Vec<Action> {
        if !self.fault_rates.is_empty() {
            actions.retain_mut(|action| self.fault_rates.allows(action, world));
        }
        actions
    }
}

impl FaultRates {
    /// Adapts the mix and the cluster to these rates.
    fn prepare(&self, mix: &mut FaultMix, cluster: &mut ClusterConfig) {
        if let Some(permille) = self.get(FaultKind::Drop) {
            cluster.network.loss_permille = permille;
        }
        if let Some(permille) = self.get(FaultKind::Duplicate) {
            cluster.network.duplicate_permille = permille;
        }
        // The health properties need not hold under more faults than the style allows.
        mix.is_calm &= !Self::kinds().any(|kind| self.generates(kind));
        // Leases rely on clocks, so disable them under clock faults.
        if [FaultKind::ClockRate, FaultKind::ClockJump, FaultKind::Pause].into_iter().any(|kind| self.generates(kind)) {
            cluster.options.lease_drift_permille = None;
            mix.clock_rates = mix::CLOCK_RATES.to_vec();
        }
        // Membership changes and lying disks need a spare.
        if self.generates(FaultKind::Membership) || self.generates(FaultKind::LostFsync) {
            cluster.spares = cluster.spares.max(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::chaos::{Style, Trial};

    /// Goal: rates survive a JSON round trip, and an unknown kind or an out-of-range rate is rejected with its path.
    #[test]
    fn fault_rates_are_read_strictly() {
        let text = r#"{"drop":50,"partition":0,"crash":60}"#;
        let fault_rates = FaultRates::parse(text).expect("they are known");
        assert_eq!(serde_json::to_string(&fault_rates).expect("numbers are JSON"), text);
        let mut turned = FaultRates::default();
        for one in ["drop=50", "crash=60", "partition=off"] {
            turned.set_from_str(one).expect("it is known");
        }
        assert_eq!(turned, fault_rates);
        let path = |text: &str| FaultRates::parse(text).expect_err("it is wrong").path;
        assert_eq!(path(r#"{"crash":6001}"#).as_deref(), Some("crash"));
        assert_eq!(path(r#"{"drop":1001}"#).as_deref(), Some("drop"));
        assert_eq!(path(r#"{"pause":1.5}"#).as_deref(), Some("pause"));
        assert_eq!(path(r#"{"reorder":1}"#).as_deref(), Some("reorder"));
        assert_eq!(path("7"), None);
        for text in ["crash", "crash=", "crash=many", "crash=-1", "crush=1", "reorder=1"] {
            assert!(FaultRates::default().set_from_str(text).is_err(), "{text}");
        }
        for kind in FaultKind::ALL {
            assert_eq!(serde_json::to_value(kind).expect("it has a name"), kind.name());
        }
    }

    /// Goal: a rate of 0 allows no fault of its kind in any style, and a positive rate produces about that many.
    /// Method: count the faults of many trials with the trials' own tally.
    #[test]
    fn fault_rates_say_how_often() {
        let count = |kind: FaultKind, rate: u32| -> (u64, u64) {
            let mut fault_rates = FaultRates::default();
            fault_rates.set(kind, rate).expect("it is in range");
            let trials = (0..6).flat_map(|seed| Style::ALL.iter().map(move |&style| (style, seed)));
            let counts = trials.map(|(style, seed)| {
                let chaos = Chaos::new(style, seed).with_fault_rates(&fault_rates);
                let span = chaos.mix().span_ms;
                let mut trial = Trial::of(chaos, &[]);
                trial.run_faults().unwrap_or_else(|problem| panic!("{} {seed}: {problem}", style.name()));
                (u64::from(trial.faults().get(&kind).copied().unwrap_or_default()), span)
            });
            counts.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1))
        };
        for kind in FaultRates::kinds() {
            assert_eq!(count(kind, 0).0, 0, "{}", kind.name());
        }
        // These kinds almost always have a target.
        for kind in [FaultKind::ClockRate, FaultKind::OneWayCut, FaultKind::ClockJump] {
            let (faults, ms) = count(kind, 600);
            let wanted = ms / 100;
            assert!((wanted * 2 / 3..=wanted * 5 / 4).contains(&faults), "{}: {faults} of {wanted}", kind.name());
        }
        for kind in [FaultKind::Crash, FaultKind::Pause, FaultKind::Partition, FaultKind::Delay, FaultKind::Drop] {
            assert!(count(kind, 600).0 > count(kind, 60).0, "{}", kind.name());
        }
    }

    /// Goal: setting no rate changes nothing, and setting one changes only the faults of its own kind. Method: compare
    /// the generated actions without executing them.
    #[test]
    fn fault_rates_do_not_reshuffle() {
        let faults = |seed: u64, fault_rates: &str| -> Vec<(Time, Action)> {
            let fault_rates = FaultRates::parse(fault_rates).expect("they are known");
            let mut chaos = Chaos::new(Style::Swarm, seed).with_fault_rates(&fault_rates);
            let world =
                World::new(&crate::scenario::Scenario::of_cluster(ClusterConfig::of(5, 12))).expect("it is sound");
            let mut all = Vec::new();
            for _ in 0..400 {
                let time = chaos.next_time();
                all.extend(chaos.next_fault(&world).into_iter().map(|action| (time, action)));
            }
            let end = Time::of_ticks(1_000);
            all.retain(|(time, _)| *time < end);
            all
        };
        let is_crash = |action: &Action| matches!(action, Action::Crash { .. } | Action::Tear { .. });
        let is_pause = |action: &Action| matches!(action, Action::Pause { .. } | Action::Resume { .. });
        let without = |all: &[(Time, Action)], is: &dyn Fn(&Action) -> bool| -> Vec<(Time, Action)> {
            all.iter().filter(|(_, action)| !is(action)).cloned().collect()
        };
        let crashes = |seed: &u64| faults(*seed, "{}").iter().any(|(_, action)| is_crash(action));
        let seed = (0..100).find(crashes).expect("some seed crashes servers");
        let plain = faults(seed, "{}");
        assert_eq!(faults(seed, r#"{"crash":0}"#), without(&plain, &is_crash));
        let (one, both) = (faults(seed, r#"{"pause":900}"#), faults(seed, r#"{"pause":900,"crash":0}"#));
        assert!(one.iter().filter(|(_, action)| is_pause(action)).count() > 10);
        assert_eq!(both, without(&one, &is_crash));
    }
}
