//! The engine: a live cluster that the user controls.

#[cfg(feature = "debug")]
mod debug;
mod frame;
mod look;
mod replayer;
mod views;
mod vocabulary;

use raft_sim::{Action, BranchId, Scenario, Timeline, World, arguments, limits};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::act;
use crate::boundary::{JsResult, RefusalDetails, json_of, json_text, thrown, thrown_for_argument, time, to_js};

#[cfg(feature = "debug")]
pub use debug::{
    debug_advance, debug_borrow, debug_calls, debug_hashes, debug_memory, debug_node, debug_select, debug_step,
};
pub use replayer::RecordingReplayer;

/// A cluster and its timeline.
#[wasm_bindgen]
pub struct Simulation {
    timeline: Timeline,
}

/// Runs from data.
#[wasm_bindgen]
impl Simulation {
    /// A cluster without a script. Draws a seed if none is given.
    pub fn create(#[wasm_bindgen(unchecked_param_type = "ClusterConfig")] config: &JsValue) -> JsResult<Self> {
        let mut config = arguments::cluster(&json_of(config)?).map_err(thrown_for_argument)?;
        if config.seed.is_none() {
            config.seed = Some(draw_seed()?);
        }
        Ok(Self { timeline: Timeline::of_cluster(config).map_err(thrown)? })
    }

    /// Throws if an action is malformed.
    #[wasm_bindgen(js_name = checkAction)]
    pub fn check_action(action: &JsValue) -> JsResult<()> {
        arguments::action(&json_of(action)?).map(drop).map_err(thrown_for_argument)
    }

    /// Throws if a condition is malformed.
    #[wasm_bindgen(js_name = checkCondition)]
    pub fn check_condition(condition: &JsValue) -> JsResult<()> {
        arguments::condition(&json_of(condition)?).map(drop).map_err(thrown_for_argument)
    }

    /// A scenario, as JSON text.
    #[wasm_bindgen(js_name = fromScenario)]
    pub fn from_scenario(json: &str) -> JsResult<Self> {
        let scenario = Scenario::parse(json).map_err(thrown)?;
        Ok(Self { timeline: Timeline::new(scenario).map_err(thrown)? })
    }

    /// The run with all its branches, as JSON text; [`RecordingReplayer`] replays it.
    pub fn save(&self) -> JsResult<String> {
        json_text(&self.timeline.document())
    }

    /// The same without its scenario and its actions.
    pub fn outline(&self) -> JsResult<String> {
        json_text(&self.timeline.outline())
    }

    /// At most `limit` actions of a branch from a position on, as a JSON list. An unknown branch has none.
    pub fn actions(&self, branch: usize, since: usize, limit: usize) -> JsResult<String> {
        let all = self.timeline.branches().get(branch).into_iter().flat_map(raft_sim::Branch::written_actions);
        json_text(&all.skip(since).take(limit).collect::<Vec<_>>())
    }
}

/// Time.
#[wasm_bindgen]
impl Simulation {
    /// Executes the next step, or replays it if it is already recorded. Returns `false` if nothing is scheduled.
    pub fn step(&mut self) -> bool {
        self.timeline.step()
    }

    /// Executes every step due up to a time, at most `max_steps`, and shows that time. Returns the number of steps.
    #[wasm_bindgen(js_name = advanceTo)]
    pub fn advance_to(&mut self, time_ms: f64, max_steps: u32) -> JsResult<u32> {
        Ok(self.timeline.advance_to(time(time_ms)?, max_steps as usize) as u32)
    }

    /// Executes steps until a condition holds, at most `max_steps`.
    #[wasm_bindgen(js_name = runUntil, unchecked_return_type = "RunOutcome")]
    pub fn run_until(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Condition")] condition: &JsValue,
        max_steps: u32,
    ) -> JsResult<JsValue> {
        let condition = arguments::condition(&json_of(condition)?).map_err(thrown_for_argument)?;
        let before = self.timeline.world().steps();
        let held = self.timeline.run_until(&condition, max_steps as usize);
        to_js(&views::RunOutcome { held, steps: self.timeline.world().steps() - before })
    }

    /// Executes steps until the script is over, at most `max_steps`. Returns whether it is over.
    #[wasm_bindgen(js_name = runScript)]
    pub fn run_script(&mut self, max_steps: u32) -> bool {
        self.timeline.run_script(max_steps as usize)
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
}

/// Acting.
#[wasm_bindgen]
impl Simulation {
    /// Applies an action now. At a past step, this starts a new branch and keeps the old one.
    #[wasm_bindgen(unchecked_return_type = "ActOutcome")]
    pub fn act(&mut self, #[wasm_bindgen(unchecked_param_type = "Action")] action: &JsValue) -> JsResult<JsValue> {
        act::apply(&mut self.timeline, action, refusal_details)
    }

    /// Starts a branch at the current step and returns its id.
    pub fn fork(&mut self) -> JsResult<u32> {
        Ok(self.timeline.fork().map_err(thrown)?.0 as u32)
    }

    /// All branches.
    #[wasm_bindgen(unchecked_return_type = "BranchView[]")]
    pub fn branches(&self) -> JsResult<JsValue> {
        to_js(&views::branches(&self.timeline))
    }

    /// Goes to another branch: to its end, or to `step`.
    #[wasm_bindgen(js_name = switchBranch)]
    pub fn switch_branch(&mut self, id: u32, step: Option<u32>) -> JsResult<()> {
        self.timeline.switch_branch(BranchId(id as usize), step).map_err(thrown)
    }
}

fn refusal_details(world: &World, action: &Action) -> Option<RefusalDetails> {
    let (server, refusal) = world.refusal(action)?;
    let leader = world.nodes().find(|node| node.id() == server).and_then(raft_core::Node::leader);
    Some(RefusalDetails { reason: refusal.values(), leader_hint: leader.map(|leader| leader.0) })
}

fn draw_seed() -> JsResult<u64> {
    let seed = getrandom::u64().map_err(|error| JsValue::from_str(&error.to_string()))?;
    Ok(seed & limits::MAX_SEED)
}
