//! The checker's result for each answer that the clients of a recording got.

use raft_sim::consistency::AnswerCheck;
use raft_sim::{BaselineWorld, Recording, Simulation, Timeline};
use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::boundary::{JsResult, thrown, to_js};

/// The verdict on a run's history, and on each of its answers. It stays true when the run goes on.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct HistoryCheck {
    /// The last step at which the history is known to be linearizable.
    linearizable_until: u32,
    /// For each key, the ids of its operations in an order that explains the history at that step.
    orders: Vec<Vec<u64>>,
    /// The reads that succeeded and break nothing. A read that is neither here nor in `breaks` was not checked.
    accepted_reads: Vec<u64>,
    /// The answers that break the history, in their order.
    breaks: Vec<HistoryBreak>,
}

/// An answer without which the history is linearizable, and with which it is not.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct HistoryBreak {
    operation: u64,
    /// `allowed` is a stale session read that keeps its guarantees.
    #[tsify(type = "'stale' | 'allowed' | 'noOrder'")]
    kind: &'static str,
    /// The latest write that a stale read missed.
    #[serde(skip_serializing_if = "Option::is_none")]
    missed: Option<u64>,
}

/// Checks the answers in a recording of any design, up to its current step.
#[wasm_bindgen(js_name = checkAnswers, unchecked_return_type = "HistoryCheck")]
pub fn check_answers(json: &str) -> JsResult<JsValue> {
    let recording = Recording::parse(json).map_err(thrown)?;
    to_js(&if recording.scenario().cluster.design.is_raft() {
        let timeline = Timeline::replay(&recording).map_err(thrown)?;
        HistoryCheck::of(AnswerCheck::of(timeline.world().operations().iter()), &timeline)
    } else {
        let timeline = Timeline::<BaselineWorld>::repeat(&recording).map_err(thrown)?;
        HistoryCheck::of(AnswerCheck::of(timeline.world().operations().iter()), &timeline)
    })
}

impl HistoryCheck {
    fn of(check: AnswerCheck, timeline: &Timeline<impl Simulation>) -> Self {
        let step_before = |id| timeline.event(id).map_or(0, |event| event.step.saturating_sub(1));
        let breaks = check.breaks.iter().map(|one| HistoryBreak {
            operation: one.operation,
            kind: match one.missed {
                None => "noOrder",
                Some(_) if one.is_allowed => "allowed",
                Some(_) => "stale",
            },
            missed: one.missed,
        });
        Self {
            linearizable_until: check.linearizable_before.map_or(timeline.world().steps(), step_before),
            breaks: breaks.collect(),
            orders: check.orders.into_iter().map(|order| order.operations).collect(),
            accepted_reads: check.accepted_reads,
        }
    }
}
