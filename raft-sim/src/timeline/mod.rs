//! Seeking and branching in a run.
//!
//! A run is stored as its actions, its event stream and a few checkpoints. Seeking replays from the nearest earlier
//! checkpoint. An action in the past creates a new branch and leaves the old one unchanged.

mod checkpoints;
pub(crate) mod incremental_parser;
mod markers;
mod metrics;
mod recording;
mod replay;
mod skim;
mod trace;
mod verdict;

use std::mem;
use std::sync::{Arc, OnceLock};

use serde_json::value::RawValue;

use crate::base::error::SimError;
use crate::base::limits::MAX_BRANCHES;
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::action::{ActOutcome, Action};
use crate::model::config::ClusterConfig;
use crate::model::event::{Event, EventId};
use crate::scenario::Scenario;
use crate::scenario::condition::Condition;
use crate::world::raft::World;
use crate::world::simulation::Simulation;
use checkpoints::Checkpoints;
use markers::Markers;
pub use recording::Recording;
pub(crate) use recording::Route;
pub use replay::Replay;
use trace::Trace;

/// Number of recently visited worlds to cache: enough to visit the start and end of two branches and return.
const MAX_RECENT: usize = 8;

/// A run with all its branches, and a current moment.
pub struct Timeline<W: Simulation = World> {
    scenario: Arc<Scenario>,
    /// The scenario as JSON, cached on first use.
    written: OnceLock<Box<RawValue>>,
    branches: Vec<Branch<W>>,
    current: BranchId,
    world: W,
    /// Recently visited worlds, the latest first. Users often return to them.
    recent: Vec<(BranchId, W)>,
    /// The moment that is shown: at or after the last step, before the next.
    shown: Time,
    /// The branch, world and time of the cursor that is not in use. See [`Timeline::swap_cursors`].
    other_cursor: Option<(BranchId, W, Time)>,
    scratch: Vec<Event<W::Kind>>,
}

/// The number of a branch, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub usize);

/// One sequence of events from the start of the run.
#[derive(Clone)]
pub struct Branch<W: Simulation = World> {
    /// Its parent branch, and the step at which it forked.
    pub origin: Option<(BranchId, u32)>,
    /// Its display name.
    pub name: String,
    interventions: Vec<Intervention>,
    events: Trace<W::Kind>,
    markers: Markers,
    checkpoints: Checkpoints<W>,
    head_step: u32,
    /// The time of the last step, which may have no event.
    head_time: Time,
    end_time: Time,
}

/// An action from outside, and where in the run it happened.
#[derive(Clone, Debug)]
struct Intervention {
    /// The number of steps before it.
    step: u32,
    time: Time,
    action: Action,
    /// The action as JSON, cached because the UI saves a long run every few seconds.
    written: Arc<RawValue>,
}

impl Timeline {
    /// Starts a run of a scenario, with the rules that the scenario sets.
    pub fn new(scenario: Scenario) -> Result<Self, SimError> {
        Self::begin(scenario)
    }

    /// A run without a script.
    pub fn of_cluster(cluster: ClusterConfig) -> Result<Self, SimError> {
        Self::new(Scenario::of_cluster(cluster))
    }
}

impl<W: Simulation> Timeline<W> {
    /// Starts a run of a scenario in the simulation that its design requires.
    pub fn begin(scenario: Scenario) -> Result<Self, SimError> {
        scenario.validate()?;
        let scenario = Arc::new(scenario);
        let world = W::begin(&scenario)?;
        let trunk = Branch {
            origin: None,
            name: "main".into(),
            interventions: Vec::new(),
            events: Trace::default(),
            markers: Markers::default(),
            checkpoints: Checkpoints::new(world.clone()),
            head_step: 0,
            head_time: Time(0),
            end_time: Time(0),
        };
        let branches = vec![trunk];
        Ok(Self {
            scenario,
            written: OnceLock::new(),
            branches,
            current: BranchId(0),
            world,
            recent: Vec::new(),
            shown: Time(0),
            other_cursor: None,
            scratch: Vec::new(),
        })
    }

    /// The scenario of the run.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The world at the current moment.
    pub const fn world(&self) -> &W {
        &self.world
    }

    /// The simulated time that is shown.
    pub const fn shown(&self) -> Time {
        self.shown
    }

    /// The current branch.
    pub fn branch(&self) -> &Branch<W> {
        &self.branches[self.current.0]
    }

    /// The id of the current branch.
    pub const fn current(&self) -> BranchId {
        self.current
    }

    /// All branches, the first one first.
    pub fn branches(&self) -> &[Branch<W>] {
        &self.branches
    }

    /// The events up to the current moment.
    pub fn events(&self, from: EventId, limit: usize) -> impl Iterator<Item = (EventId, Event<W::Kind>)> {
        let end = (from.0 as usize).saturating_add(limit).min(self.world.events() as usize);
        self.branch().events.range(from.0 as usize..end)
    }

    /// An event of the branch, even one after the current step.
    pub fn event(&self, id: EventId) -> Option<Event<W::Kind>> {
        self.branch().events.get(id)
    }

    /// The chain of causes of an event, the first cause first and the event itself last.
    pub fn explain(&self, id: EventId) -> Result<Vec<EventId>, SimError> {
        let unknown = || reasons::no_such_event(id.0);
        let mut chain = vec![id];
        let mut event = self.event(id).ok_or_else(unknown)?;
        // Causes come before their effects, so this ends.
        while let Some(cause) = event.cause().filter(|cause| *cause < chain[chain.len() - 1]) {
            chain.push(cause);
            event = self.event(cause).ok_or_else(unknown)?;
        }
        chain.reverse();
        Ok(chain)
    }

    /// The branch's markers from an event on, each with the highest term started by then. Commits are numerous and
    /// included only if `commits` is set.
    pub fn markers(&self, since: EventId, commits: bool) -> impl Iterator<Item = (EventId, u64, Event<W::Kind>)> {
        let branch = self.branch();
        let events = branch.events.pick(branch.markers.since(since, commits));
        events.map(|(id, event)| (id, branch.markers.term_at(id), event))
    }

    /// The event that first committed the highest committed entry, up to the current moment.
    pub fn last_decision(&self) -> Option<EventId> {
        self.branch().markers.last_decision(EventId(self.world.events()))
    }

    /// The time of the first commit in each window of this length, over the whole branch. Windows are counted from the
    /// start of the run. The cost depends on the number of windows, not of commits.
    pub fn commit_times(&self, window: Time) -> impl Iterator<Item = Time> {
        self.branch().markers.commit_times(window)
    }

    /// Executes the next step, or replays it if it is already recorded. Returns `false` if nothing is left to happen.
    pub fn step(&mut self) -> bool {
        self.step_until(Time(u64::MAX))
    }

    fn step_until(&mut self, limit: Time) -> bool {
        let branch = &mut self.branches[self.current.0];
        self.scratch.clear();
        let is_replay = self.world.steps() < branch.head_step;
        let intervention = if is_replay { branch.intervention_at(self.world.steps()) } else { None };
        let did = match intervention {
            Some(Intervention { time, .. }) if *time > limit => false,
            Some(intervention) => self.world.act(&intervention.action, intervention.time, &mut self.scratch).is_ok(),
            None => self.world.step_until(limit, &mut self.scratch),
        };
        if did && !is_replay {
            branch.record(&self.scratch, &self.world);
        }
        self.shown = self.shown.max(self.world.now());
        did
    }

    /// Executes every step that is due up to `time`, at most `max_steps`, and then shows that time. Returns the number of
    /// steps.
    pub fn advance_to(&mut self, time: Time, max_steps: usize) -> usize {
        for steps in 0..max_steps {
            if !self.step_until(time) {
                self.show(time);
                return steps;
            }
        }
        max_steps
    }

    /// Executes steps until the condition holds, at most `max_steps`. Returns whether it holds.
    pub fn run_until(&mut self, condition: &Condition, max_steps: usize) -> bool {
        for _ in 0..max_steps {
            if self.world.holds(condition) {
                return true;
            }
            if !self.step() {
                break;
            }
        }
        self.world.holds(condition)
    }

    /// Executes steps until the script is over, at most `max_steps`. Returns whether it is over.
    pub fn run_script(&mut self, max_steps: usize) -> bool {
        for _ in 0..max_steps {
            if self.world.script().is_over() || !self.step() {
                break;
            }
        }
        self.world.script().is_over()
    }

    /// When the next step happens.
    pub fn next_time(&self) -> Option<Time> {
        let branch = self.branch();
        let is_replay = self.world.steps() < branch.head_step;
        let intervention = branch.intervention_at(self.world.steps()).filter(|_| is_replay);
        intervention.map(|intervention| intervention.time).or_else(|| self.world.next_time())
    }

    /// Replays the current branch from its start to the current moment, and calls `visit` with the world and the events
    /// of every step.
    pub fn for_each_step(&self, mut visit: impl FnMut(&W, &[Event<W::Kind>])) {
        let branch = self.branch();
        let mut world = branch.checkpoints.before(0).clone();
        let mut events = Vec::new();
        while world.steps() < self.world.steps() {
            events.clear();
            let did = match branch.intervention_at(world.steps()) {
                Some(Intervention { time, action, .. }) => world.act(action, *time, &mut events).is_ok(),
                None => world.step_until(Time(u64::MAX), &mut events),
            };
            if !did {
                break;
            }
            visit(&world, &events);
        }
    }

    /// Moves to the moment after `step` steps of the current branch.
    pub fn seek(&mut self, step: u32) -> Result<(), SimError> {
        self.go(self.current, step)
    }

    /// Moves to a step of a branch by replaying from the nearest available world: the current one, a recent one, or a
    /// checkpoint.
    fn go(&mut self, id: BranchId, step: u32) -> Result<(), SimError> {
        let branch = &self.branches[id.0];
        if step > branch.head_step {
            return Err(branch.lacks(step));
        }
        let recent =
            self.recent.iter().filter(|(on, world)| *on == id && world.steps() <= step).map(|(_, world)| world);
        let nearest = recent.fold(branch.checkpoints.before(step), |a, b| if b.steps() > a.steps() { b } else { a });
        if id != self.current || !(nearest.steps()..=step).contains(&self.world.steps()) {
            let start = nearest.clone();
            let (on, world) = (mem::replace(&mut self.current, id), mem::replace(&mut self.world, start));
            self.recent.retain(|(other, known)| (*other, known.steps()) != (on, world.steps()));
            self.recent.truncate(MAX_RECENT - 1);
            self.recent.insert(0, (on, world));
        }
        while self.world.steps() < step && self.step() {}
        self.shown = self.world.now();
        Ok(())
    }

    /// Moves to a time on the current branch, or to its end if that is earlier.
    pub fn seek_time(&mut self, time: Time) -> Result<(), SimError> {
        self.seek(self.step_at(time))?;
        // Steps without events must be replayed too.
        while self.world.steps() < self.branch().head_step && self.step_until(time) {}
        self.show(time.min(self.branch().end_time));
        Ok(())
    }

    /// The last recorded step of the current branch at or before a time. Before the head, steps without events do not count.
    pub fn step_at(&self, time: Time) -> u32 {
        let branch = self.branch();
        if time >= branch.head_time { branch.head_step } else { branch.events.last_step_at(time) }
    }

    /// Applies an action now. At a past step, this starts a new branch.
    pub fn act(&mut self, action: &Action) -> Result<ActOutcome, SimError> {
        self.world.check(action)?;
        if self.world.steps() < self.branch().head_step {
            self.fork()?;
        }
        let intervention = Intervention::new(self.world.steps(), self.shown, action.clone());
        let branch = &mut self.branches[self.current.0];
        // The branch may have been shown at a later time without a step. The action's effects can come before that
        // time.
        branch.end_time = self.shown;
        branch.interventions.push(intervention);
        self.scratch.clear();
        let outcome = self.world.act(action, self.shown, &mut self.scratch)?;
        self.branches[self.current.0].record(&self.scratch, &self.world);
        Ok(outcome)
    }

    /// Forks a branch at the current moment and switches to it.
    pub fn fork(&mut self) -> Result<BranchId, SimError> {
        if self.branches.len() >= MAX_BRANCHES {
            return Err(reasons::too_many_branches(MAX_BRANCHES));
        }
        let id = BranchId(self.branches.len());
        let branch = self.branch().forked(self.owner(), &self.world, self.shown, format!("branch {}", id.0));
        self.branches.push(branch);
        self.current = id;
        Ok(id)
    }

    /// The branch that owns the current moment. Steps shared with a parent belong to the parent.
    fn owner(&self) -> BranchId {
        let mut id = self.current;
        while let Some((parent, fork_step)) = self.branches[id.0].origin
            && self.world.steps() <= fork_step
        {
            id = parent;
        }
        id
    }

    /// Switches to another branch, at its end or after `step` steps.
    pub fn switch_branch(&mut self, id: BranchId, step: Option<u32>) -> Result<(), SimError> {
        let unknown = || reasons::no_such_branch(id.0);
        let branch = self.branches.get(id.0).ok_or_else(unknown)?;
        let step = step.unwrap_or(branch.head_step);
        let end_time = branch.end_time;
        self.go(id, step)?;
        if step == self.branch().head_step {
            self.show(end_time);
        }
        Ok(())
    }

    /// Exchanges the current moment with a second one, which starts as a copy of it. Use the second cursor to read
    /// another step or branch: swapping again returns to the first one exactly, without a replay.
    pub fn swap_cursors(&mut self) {
        let (branch, world, shown) =
            self.other_cursor.get_or_insert_with(|| (self.current, self.world.clone(), self.shown));
        mem::swap(&mut self.current, branch);
        mem::swap(&mut self.world, world);
        mem::swap(&mut self.shown, shown);
    }

    fn show(&mut self, time: Time) {
        self.shown = self.shown.max(time);
        let branch = &mut self.branches[self.current.0];
        if self.world.steps() == branch.head_step {
            branch.end_time = branch.end_time.max(self.shown);
        }
    }
}

impl<W: Simulation> Branch<W> {
    /// Number of steps.
    pub const fn head_step(&self) -> u32 {
        self.head_step
    }

    /// The latest time that was shown.
    pub const fn end_time(&self) -> Time {
        self.end_time
    }

    /// Number of events.
    pub const fn event_count(&self) -> usize {
        self.events.len()
    }

    /// Number of external actions since the fork.
    pub fn action_count(&self) -> usize {
        self.own_interventions().len()
    }

    /// The step at which it forked; 0 for the first branch.
    pub fn fork_step(&self) -> u32 {
        self.origin.map_or(0, |(_, step)| step)
    }

    fn lacks(&self, step: u32) -> SimError {
        reasons::no_such_step(self.head_step, step)
    }

    fn own_interventions(&self) -> &[Intervention] {
        let first = self.interventions.partition_point(|intervention| intervention.step < self.fork_step());
        &self.interventions[first..]
    }

    fn record(&mut self, events: &[Event<W::Kind>], world: &W) {
        for event in events {
            if let Some(marker) = W::marker(event) {
                self.markers.push(EventId(self.events.len() as u32), event.time, marker);
            }
            self.events.push(event);
        }
        self.head_step = world.steps();
        self.head_time = world.now();
        self.end_time = self.end_time.max(world.now());
        self.checkpoints.note(world, events.iter().map(W::entries_in).sum());
    }

    fn intervention_at(&self, step: u32) -> Option<&Intervention> {
        let at = self.interventions.binary_search_by_key(&step, |intervention| intervention.step).ok()?;
        self.interventions.get(at)
    }

    fn forked(&self, parent: BranchId, world: &W, shown: Time, name: String) -> Self {
        let step = world.steps();
        let mut events = self.events.clone();
        events.truncate(world.events() as usize);
        Self {
            origin: Some((parent, step)),
            name,
            interventions: self.interventions.iter().take_while(|done| done.step < step).cloned().collect(),
            events,
            markers: self.markers.before(EventId(world.events())),
            checkpoints: self.checkpoints.up_to(step),
            head_step: step,
            head_time: world.now(),
            end_time: shown,
        }
    }
}
