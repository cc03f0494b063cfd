//! Runs of other designs.

use std::collections::BTreeMap;

use raft_sim::baseline::{BaselineEventKind, BaselineServer, NodeEvent};
use raft_sim::{
    BaselineWorld, BranchId, Event, EventId, Metrics, Recording, Scenario, Status, Time, Timeline, arguments,
};
use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use super::quorums::quorums;
use crate::act;
use crate::boundary::{JsResult, json_of, json_text, thrown, thrown_for_argument, time, to_js};
use crate::operation::history;

/// A cluster of a baseline design and its timeline. It has the methods of `Simulation` that apply to it.
#[wasm_bindgen]
pub struct ContrastSimulation {
    timeline: Timeline<BaselineWorld>,
}

#[wasm_bindgen]
impl ContrastSimulation {
    /// A scenario, as JSON text.
    #[wasm_bindgen(js_name = fromScenario)]
    pub fn from_scenario(json: &str) -> JsResult<Self> {
        let timeline = Scenario::parse(json).and_then(Timeline::begin).map_err(thrown)?;
        Ok(Self { timeline })
    }

    /// Opens a recording from [`ContrastSimulation::save`].
    pub fn load(json: &str) -> JsResult<Self> {
        let timeline = Recording::parse(json).and_then(|recording| Timeline::repeat(&recording)).map_err(thrown)?;
        Ok(Self { timeline })
    }

    /// The run with all its branches, as JSON text.
    pub fn save(&self) -> JsResult<String> {
        json_text(&self.timeline.document())
    }

    /// Executes the next step, or replays it if it is already recorded. Returns `false` if nothing is scheduled.
    pub fn step(&mut self) -> bool {
        self.timeline.step()
    }

    /// Executes every step due up to a time, at most `max_steps`, and shows that time. Returns the number of steps.
    #[wasm_bindgen(js_name = advanceTo)]
    pub fn advance_to(&mut self, time_ms: f64, max_steps: u32) -> JsResult<u32> {
        Ok(self.timeline.advance_to(time(time_ms)?, max_steps as usize) as u32)
    }

    /// Goes to the state after `step` steps of the current branch.
    pub fn seek(&mut self, step: u32) -> JsResult<()> {
        self.timeline.seek(step).map_err(thrown)
    }

    /// Goes to a time on the current branch.
    #[wasm_bindgen(js_name = seekTime)]
    pub fn seek_time(&mut self, time_ms: f64) -> JsResult<()> {
        self.timeline.seek_time(time(time_ms)?).map_err(thrown)
    }

    /// Exchanges the current moment with a second one, so that another step can be read without moving the run.
    #[wasm_bindgen(js_name = swapCursors)]
    pub fn swap_cursors(&mut self) {
        self.timeline.swap_cursors();
    }

    /// The last recorded step of the current branch at or before a time.
    #[wasm_bindgen(js_name = stepAt)]
    pub fn step_at(&self, time_ms: f64) -> JsResult<u32> {
        Ok(self.timeline.step_at(time(time_ms)?))
    }

    /// Applies an action now. At a past step, this starts a new branch and keeps the old one.
    #[wasm_bindgen(unchecked_return_type = "ActOutcome")]
    pub fn act(&mut self, #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue) -> JsResult<JsValue> {
        act::apply(&mut self.timeline, action, |_, _| None)
    }

    /// Whether a condition holds at the current step.
    pub fn holds(&mut self, #[wasm_bindgen(unchecked_param_type = "Condition")] condition: &JsValue) -> JsResult<bool> {
        let condition = arguments::condition(&json_of(condition)?).map_err(thrown_for_argument)?;
        Ok(self.timeline.run_until(&condition, 0))
    }

    /// Goes to another branch: to its end, or to `step`.
    #[wasm_bindgen(js_name = switchBranch)]
    pub fn switch_branch(&mut self, id: u32, step: Option<u32>) -> JsResult<()> {
        self.timeline.switch_branch(BranchId(id as usize), step).map_err(thrown)
    }

    /// The current state.
    #[wasm_bindgen(unchecked_return_type = "ContrastView")]
    pub fn view(&self) -> JsResult<JsValue> {
        to_js(&view(&self.timeline))
    }

    /// The versions of the servers' copies, and the read and write sets of the latest requests.
    #[wasm_bindgen(unchecked_return_type = "QuorumsView")]
    pub fn quorums(&self) -> JsResult<JsValue> {
        to_js(&quorums(self.timeline.world()))
    }

    /// At most `limit` events from an id on, up to the current step.
    #[wasm_bindgen(unchecked_return_type = "ContrastEventView[]")]
    pub fn events(&self, first_id: u32, limit: u32) -> JsResult<JsValue> {
        let events = self.timeline.events(EventId(first_id), limit as usize);
        let events: Vec<_> = events.map(|(id, event)| event_view(self.timeline.world(), id, &event)).collect();
        to_js(&events)
    }

    /// At most `limit` client operations from an id on, in the order of their calls, as of the current step.
    #[wasm_bindgen(unchecked_return_type = "OperationView[]")]
    pub fn history(&self, first_id: u32, limit: u32) -> JsResult<JsValue> {
        to_js(&history(self.timeline.world().operations(), first_id, limit))
    }

    /// The metrics of the run so far, in windows of this length. Computing them replays the run.
    #[wasm_bindgen(unchecked_return_type = "MetricsReport")]
    pub fn metrics(&self, window_ms: f64) -> JsResult<JsValue> {
        to_js(&Metrics::of_other_design(&self.timeline, time(window_ms)?))
    }

    /// The scenario of the run.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn scenario(&self) -> JsResult<JsValue> {
        to_js(self.timeline.scenario())
    }

    /// A hash of all state that can affect the future, as 16 hex digits; equal on every machine.
    #[wasm_bindgen(js_name = stateHash)]
    pub fn state_hash(&self) -> String {
        format!("{:016x}", self.timeline.world().state_hash())
    }

    /// A hash of everything that happened, as 16 hex digits; equal on every machine.
    #[wasm_bindgen(js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        format!("{:016x}", self.timeline.world().trace_hash())
    }
}

/// The state of a baseline cluster at one step.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContrastView {
    time_ms: f64,
    /// The time of the next step; `null` if nothing is scheduled.
    #[tsify(type = "number | null")]
    next_ms: Option<f64>,
    /// The latest time of this branch that was shown.
    end_ms: f64,
    step: u32,
    head_step: u32,
    branch: usize,
    events: u32,
    servers: Vec<ContrastServerView>,
    /// In flight, oldest first.
    messages: Vec<ContrastMessageView>,
    /// The links that are cut, each as sender and receiver.
    #[tsify(type = "[from: number, to: number][]")]
    cut: Vec<(f64, f64)>,
    /// How many operations clients have called.
    operations: usize,
    /// How many lines of the script are done.
    lines_carried_out: usize,
    stale_reads: u32,
    conflicts: u32,
}

/// One server of another design.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContrastServerView {
    id: f64,
    #[tsify(type = "'up' | 'crashed' | 'paused'")]
    status: &'static str,
    is_primary: bool,
    /// The epoch of the primary that it follows; `null` in a design without a primary.
    #[tsify(type = "number | null")]
    epoch: Option<f64>,
    /// Its keys and values.
    #[tsify(type = "Record<string, string>")]
    state: BTreeMap<String, String>,
}

/// A message between servers of a baseline design.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContrastMessageView {
    id: u32,
    #[tsify(type = "'Store' | 'Stored' | 'Fetch' | 'Fetched' | 'Mirror'")]
    kind: &'static str,
    from: f64,
    to: f64,
    about: String,
    sent_ms: f64,
    /// `null` while it is held.
    #[tsify(type = "number | null")]
    arrives_ms: Option<f64>,
}

/// An event of a baseline design.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ContrastEventView {
    id: u32,
    time_ms: f64,
    step: u32,
    name: &'static str,
    #[tsify(type = "number | null")]
    cause: Option<u32>,
    #[tsify(type = "number | null")]
    server: Option<f64>,
    /// In English.
    sentence: String,
    /// The data of an event that is shown to users, from which its text is formatted.
    #[tsify(type = "ContrastFact | null")]
    fact: Option<ContrastFact>,
}

/// What an event is about.
#[derive(Serialize, Tsify)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum ContrastFact {
    /// The server keeps a value from now on; `null`: the key is deleted.
    Keeps {
        key: String,
        #[tsify(type = "string | null")]
        value: Option<String>,
    },
    /// It came upon two versions of which neither had seen the other; one write is lost.
    Conflict {
        key: String,
    },
    /// It took over everything that the primary of this epoch has.
    Mirrored {
        primary: f64,
        epoch: f64,
    },
    /// It is primary from now on.
    TookOver {
        epoch: f64,
    },
    /// It heard of a later primary and is none any more; so many of its values are overwritten.
    SteppedDown {
        primary: f64,
        epoch: f64,
        lost: u32,
    },
    /// A read does not show a write that was answered before it was asked; both by their places among the operations.
    StaleRead {
        read: u32,
        missed: u32,
    },
    /// Nobody does what a client asks.
    Refused {
        #[tsify(type = "'backup' | 'notPrimary' | 'nobody' | 'crashed' | 'paused'")]
        why: &'static str,
    },
    Crashed,
    Restarted,
}

fn view(timeline: &Timeline<BaselineWorld>) -> ContrastView {
    let world = timeline.world();
    let servers = world.servers().iter().map(|server| ContrastServerView {
        id: server.id().0 as f64,
        status: match server.status() {
            Status::Up => "up",
            Status::Crashed => "crashed",
            Status::Paused => "paused",
        },
        is_primary: server.is_primary(),
        epoch: server.epoch().map(|epoch| epoch.number as f64),
        state: server.state().map(|(key, value)| (key.to_string(), value.to_string())).collect(),
    });
    let messages = world.messages().into_iter().map(|in_flight| ContrastMessageView {
        id: in_flight.id.0,
        kind: in_flight.message.name().name(),
        from: in_flight.message.from.0 as f64,
        to: in_flight.message.to.0 as f64,
        about: in_flight.message.about(),
        sent_ms: in_flight.sent_at.ms(),
        arrives_ms: in_flight.arrives_at.map(Time::ms),
    });
    let ids = || world.servers().iter().map(BaselineServer::id);
    let links = ids().flat_map(|from| ids().map(move |to| (from, to))).filter(|(from, to)| from != to);
    let cut = links.filter(|(from, to)| world.link(*from, *to).is_cut);
    let tally = world.tally();
    ContrastView {
        time_ms: timeline.shown().ms(),
        next_ms: timeline.next_time().map(Time::ms),
        end_ms: timeline.branch().end_time().ms(),
        step: world.steps(),
        head_step: timeline.branch().head_step(),
        branch: timeline.current().0,
        events: world.events(),
        servers: servers.collect(),
        messages: messages.collect(),
        cut: cut.map(|(from, to)| (from.0 as f64, to.0 as f64)).collect(),
        operations: world.operations().len(),
        lines_carried_out: world.script().carried_out(),
        stale_reads: tally.stale_reads,
        conflicts: tally.conflicts,
    }
}

fn event_view(world: &BaselineWorld, id: EventId, event: &Event<BaselineEventKind>) -> ContrastEventView {
    ContrastEventView {
        id: id.0,
        time_ms: event.time.ms(),
        step: event.step,
        name: event.kind.name(),
        cause: event.cause().map(|cause| cause.0),
        server: event.server().map(|server| server.0 as f64),
        sentence: world.sentence(event),
        fact: fact(&event.kind),
    }
}

fn fact(kind: &BaselineEventKind) -> Option<ContrastFact> {
    let fact = match kind {
        BaselineEventKind::Happened(node_event) => match node_event {
            NodeEvent::Keeps { key, value, .. } => {
                ContrastFact::Keeps { key: key.to_string(), value: value.as_deref().map(Into::into) }
            }
            NodeEvent::Conflict { key, .. } => ContrastFact::Conflict { key: key.to_string() },
            NodeEvent::Mirrored { epoch, .. } => {
                ContrastFact::Mirrored { primary: epoch.primary.0 as f64, epoch: epoch.number as f64 }
            }
            NodeEvent::TookOver { epoch } => ContrastFact::TookOver { epoch: epoch.number as f64 },
            NodeEvent::SteppedDown { epoch, lost } => {
                let (primary, epoch) = (epoch.primary.0 as f64, epoch.number as f64);
                ContrastFact::SteppedDown { primary, epoch, lost: *lost }
            }
        },
        BaselineEventKind::StaleRead(read, missed) => ContrastFact::StaleRead { read: read.0, missed: missed.0 },
        BaselineEventKind::Refused(why) => ContrastFact::Refused { why: why.name() },
        BaselineEventKind::Crashed => ContrastFact::Crashed,
        BaselineEventKind::Restarted => ContrastFact::Restarted,
        _ => return None,
    };
    Some(fact)
}
