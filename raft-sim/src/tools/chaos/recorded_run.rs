//! A run that records every action, so that it can be replayed in full, in part, or as a scenario.

use raft_core::{Entry, EntryKind, LogIndex, Node, NodeSetup};
use std::collections::BTreeSet;

use super::diagnosis::{Finding, HARMS};
use super::tally::Tally;
use super::{Coverage, InjectedBug, RecoveryFaults, TrialError, assumptions, restart_equivalence};
use crate::base::time::Time;
use crate::check::health::HealthProperty;
use crate::model::action::{Action, KindName, MessagePattern, MessageSelector, Pick};
use crate::model::event::{Event, EventKind, Loss};
use crate::world::raft::World;
use crate::world::raft::health_monitor::HealthMonitor;

/// Steps after which a run is given up: a run without end is a bug too.
const MAX_STEPS: u32 = 2_000_000;

/// Where actions come from.
pub(crate) trait Source {
    /// The time of the next actions; `None` if there are no more.
    fn next_time(&self) -> Option<Time>;

    /// The next actions. The world may refuse some, which is harmless.
    fn strike(&mut self, world: &World) -> Vec<Action>;
}

/// A world, its actions, and the data that the final checks need.
///
/// Actions run before anything else that is due at the same moment, as the lines of a script do. A script with the same
/// actions and times therefore gives an identical run.
#[derive(Clone)]
pub(crate) struct RecordedRun {
    world: World,
    actions: Vec<(Time, Action)>,
    /// The entries that were applied, from index 1 on. Servers forget them when they take snapshots.
    applied: Vec<Entry>,
    tally: Tally,
    health_monitor: HealthMonitor,
    /// The randomly lost messages, and when they would have arrived.
    lost_by_chance: Vec<(Time, MessageSelector)>,
    /// Whether a consistency checker ran out of budget.
    is_undecided: bool,
    /// The situations reached, if coverage is enabled.
    coverage: Option<Coverage>,
    /// The faults of the recovery phase, once it has begun.
    recovery: Option<RecoveryFaults>,
    /// Present if the run goes on after a problem that is no harm.
    tolerated: Option<Tolerated>,
    scratch: Vec<Event>,
}

/// The problems that did not end a run.
#[derive(Clone, Default)]
struct Tolerated {
    /// The first violation of an invariant, and the first of each health property.
    findings: Vec<Finding>,
    /// How many of the world's violations have been examined.
    violations: usize,
    /// How many of the health monitor's violations have been examined.
    health_violations: usize,
}

impl RecordedRun {
    pub(crate) fn new(world: World, health_properties: Vec<HealthProperty>) -> Self {
        Self {
            health_monitor: HealthMonitor::of_properties(&world, health_properties),
            world,
            actions: Vec::new(),
            applied: Vec::new(),
            tally: Tally::default(),
            lost_by_chance: Vec::new(),
            is_undecided: false,
            coverage: None,
            recovery: None,
            tolerated: None,
            scratch: Vec::new(),
        }
    }

    /// Injects a bug.
    pub(crate) fn inject_bug(&mut self, bug: InjectedBug) {
        self.world.inject_bug(bug);
    }

    pub(crate) const fn world(&self) -> &World {
        &self.world
    }

    /// What was done and not refused, and when.
    pub(crate) fn actions(&self) -> &[(Time, Action)] {
        &self.actions
    }

    /// What happened so far, counted.
    pub(super) const fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Starts recording coverage.
    pub(super) fn cover(&mut self) {
        self.coverage = Some(Coverage::default());
    }

    pub(super) const fn coverage(&self) -> Option<&Coverage> {
        self.coverage.as_ref()
    }

    /// Whether a consistency checker ran out of budget.
    pub(super) const fn is_undecided(&self) -> bool {
        self.is_undecided
    }

    pub(super) const fn leave_undecided(&mut self) {
        self.is_undecided = true;
    }

    /// Starts the recovery phase, whose faults are not counted.
    pub(super) fn begin_recovery(&mut self, faults: RecoveryFaults) {
        self.tally.is_over = true;
        self.recovery = Some(faults);
    }

    /// Updates the record of the recovery phase's faults.
    pub(super) fn note_recovery(&mut self, update: impl FnOnce(&mut RecoveryFaults)) {
        if let Some(faults) = &mut self.recovery {
            update(faults);
        }
    }

    /// From here on, only harm ends the run early.
    pub(super) fn go_on_until_harm(&mut self) {
        self.tolerated.get_or_insert_default();
    }

    /// The problems that did not end the run, oldest first.
    pub(super) fn tolerated(&self) -> &[Finding] {
        self.tolerated.as_ref().map_or(&[], |tolerated| &tolerated.findings)
    }

    /// A problem that has just been detected.
    pub(super) fn finding(&self, problem: TrialError) -> Finding {
        Finding { problem, time: self.world.now(), actions: self.actions.len(), recovery: self.recovery.clone() }
    }

    /// Records that a leader passed the stability check.
    pub(super) const fn note_stay(&mut self) {
        self.tally.stays += 1;
    }

    /// The randomly lost messages, and when they would have arrived.
    pub(super) fn lost_by_chance(&self) -> &[(Time, MessageSelector)] {
        &self.lost_by_chance
    }

    /// Runs a source's actions and the world until `end`. Stops at the first violation.
    pub(crate) fn endure(&mut self, source: &mut impl Source, end: Time) -> Result<(), TrialError> {
        while let Some(time) = source.next_time().filter(|&time| time <= end) {
            self.run_before(time)?;
            if let Some(coverage) = &mut self.coverage {
                coverage.record(&self.world);
            }
            for action in source.strike(&self.world) {
                self.act(&action, time)?;
            }
        }
        self.run_before(end.after(Time(1)))
    }

    /// Runs the world up to `time` and performs an action. An action that no longer applies is refused and not
    /// recorded.
    pub(crate) fn act(&mut self, action: &Action, time: Time) -> Result<(), TrialError> {
        debug_assert!(time >= self.world.now(), "the past is over");
        // The effects of the previous action may be overdue.
        self.run_before(time)?;
        let Some(action) = assumptions::fair(self.with_pattern(action), &self.world) else { return Ok(()) };
        self.scratch.clear();
        if self.world.act(&action, time, &mut self.scratch).is_err() {
            return Ok(());
        }
        let restarted = if let Action::Restart { server } = action { Some(server) } else { None };
        if !self.scratch.iter().any(|event| matches!(event.kind, EventKind::Refused(_))) {
            self.tally.count_action(&action, &self.world);
        }
        self.actions.push((time, action));
        self.observe_step()?;
        restarted.map_or(Ok(()), |server| self.check_restart(server))
    }

    /// The first moment at which nothing has happened yet.
    pub(crate) const fn fresh_moment(&self) -> Time {
        self.world.now().after(Time(1))
    }

    /// Executes every step that is due before `time`.
    pub(crate) fn run_before(&mut self, time: Time) -> Result<(), TrialError> {
        while self.world.has_step_before(time) {
            self.step()?;
        }
        Ok(())
    }

    /// Runs until a predicate is true or `deadline` is reached. Returns whether it is true.
    pub(crate) fn run_until(&mut self, deadline: Time, is_true: impl Fn(&World) -> bool) -> Result<bool, TrialError> {
        while !is_true(&self.world) {
            if !self.world.has_step_before(deadline) {
                return Ok(false);
            }
            self.step()?;
        }
        Ok(true)
    }

    /// The commands in a node's log, including compacted ones.
    pub(crate) fn commands<'a>(&'a self, node: &'a Node) -> BTreeSet<&'a [u8]> {
        let covered = node.log().last_included_index().0 as usize;
        let present = node.log().iter_from(LogIndex(1)).map(|(_, entry)| entry);
        let entries = self.applied.iter().take(covered).chain(present);
        entries.filter_map(command_of).collect()
    }

    fn step(&mut self) -> Result<(), TrialError> {
        self.scratch.clear();
        self.world.step(&mut self.scratch);
        if self.world.steps() > MAX_STEPS {
            return Err(TrialError::Audit(format!("the run has not ended after {MAX_STEPS} steps")));
        }
        self.observe_step()
    }

    /// Records and checks the latest events.
    fn observe_step(&mut self) -> Result<(), TrialError> {
        self.tally.count_events(&self.scratch);
        self.remember();
        self.health_monitor.observe(&self.world, &self.scratch);
        if let Some(mut tolerated) = self.tolerated.take() {
            let result = self.tolerate(&mut tolerated);
            self.tolerated = Some(tolerated);
            return result;
        }
        if let Some(found) = self.world.violations().get(0) {
            return Err(TrialError::Violation(found.violation.clone()));
        }
        self.health_monitor.violations().first().map_or(Ok(()), |violation| Err(TrialError::Health(violation.clone())))
    }

    /// Records the problems of the latest step, and fails if one is harm.
    fn tolerate(&self, tolerated: &mut Tolerated) -> Result<(), TrialError> {
        let (listed, health_violations) = (self.world.violations(), self.health_monitor.violations());
        let new = listed.range(tolerated.violations..listed.len()).map(|found| &found.violation);
        let new: Vec<_> = new.chain(self.world.unlisted_violations()).collect();
        let first =
            new.first().filter(|_| tolerated.violations == 0).map(|&found| TrialError::Violation(found.clone()));
        let harm = HARMS.iter().find_map(|&harm| new.iter().find(|found| found.invariant == harm));
        // Where the first step with violations has harm, that harm is the whole result.
        let first = first.filter(|_| harm.is_none());
        let new_health_violations =
            health_violations[tolerated.health_violations..].iter().cloned().map(TrialError::Health);
        tolerated.findings.extend(first.into_iter().chain(new_health_violations).map(|problem| self.finding(problem)));
        (tolerated.violations, tolerated.health_violations) = (listed.len(), health_violations.len());
        harm.map_or(Ok(()), |&found| Err(TrialError::Violation(found.clone())))
    }

    /// Remembers what was just applied, and what was lost.
    fn remember(&mut self) {
        for event in &self.scratch {
            if let EventKind::Lost(lost, Loss::Chance) = event.kind {
                self.lost_by_chance.push((event.time, MessageSelector::Id(lost.message.0.into())));
            }
            let EventKind::Applied(last) = event.kind else { continue };
            let node = event.server().and_then(|id| self.world.nodes().find(|node| node.id() == id));
            let next = LogIndex(self.applied.len() as u64 + 1);
            let new_entries = node.into_iter().flat_map(|node| node.log().iter_from(next));
            for (index, entry) in new_entries.take_while(|(index, _)| *index <= last) {
                if index.0 as usize == self.applied.len() + 1 {
                    self.applied.push(entry.clone());
                }
            }
        }
    }

    /// Checks restart equivalence: two copies of a restarted server receive the messages in flight to it.
    fn check_restart(&self, server: u64) -> Result<(), TrialError> {
        let Ok(server) = self.world.server_with_id(server) else { return Ok(()) };
        let Some(node) = server.node() else { return Ok(()) };
        let setup = NodeSetup { id: node.id(), options: *node.options(), rules: node.rules(), seed: self.world.seed() };
        let in_flight = self.world.messages();
        let messages: Vec<_> = in_flight.iter().map(|m| &m.message).filter(|m| m.to == node.id()).collect();
        restart_equivalence::differ(setup, server.durable(), &messages)
            .map_or(Ok(()), |found| Err(TrialError::Violation(found)))
    }

    /// The same action with its message selected by pattern instead of by id, where possible. Ids shift whenever an
    /// earlier message is added or removed.
    fn with_pattern(&self, action: &Action) -> Action {
        let mut action = action.clone();
        if let Action::Deliver { message }
        | Action::Drop { message }
        | Action::Duplicate { message }
        | Action::Delay { message, .. }
        | Action::Hold { message }
        | Action::Release { message } = &mut action
            && let MessageSelector::Id(id) = *message
            && let Some(pattern) = self.pattern_of(id)
        {
            *message = MessageSelector::Fits(pattern);
        }
        action
    }

    fn pattern_of(&self, id: u64) -> Option<MessagePattern> {
        let messages = self.world.messages();
        let wanted = messages.iter().find(|message| u64::from(message.id.0) == id)?;
        let kind = KindName::from(wanted.message.kind());
        let (from, to) = (Some(wanted.message.from.0), Some(wanted.message.to.0));
        let oldest = MessagePattern { kind: Some(kind), from, to, pick: None };
        let mut alike = messages.iter().filter(|message| oldest.fits(&message.message));
        if alike.next()?.id == wanted.id {
            return Some(oldest);
        }
        (alike.next_back()?.id == wanted.id).then_some(MessagePattern { pick: Some(Pick::Newest), ..oldest })
    }
}

fn command_of(entry: &Entry) -> Option<&[u8]> {
    match &entry.kind {
        EntryKind::Command(payload) => Some(payload.as_bytes()),
        _ => None,
    }
}
