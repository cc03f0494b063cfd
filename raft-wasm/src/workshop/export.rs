//! Runs in the formats of other tools, and traces that come back.

use raft_sim::export::{Divergence, Format, Trace};
use raft_sim::{Recording, Timeline};
use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::boundary::{JsResult, json_text, thrown, to_js};

/// Exports the current branch of a recording, from its start to its current step, in the named format.
#[wasm_bindgen(js_name = exportRecording)]
pub fn export_recording(json: &str, format: &str) -> JsResult<String> {
    let format = Format::parse(format).map_err(thrown)?;
    let timeline = Recording::parse(json).and_then(|recording| Timeline::replay(&recording)).map_err(thrown)?;
    timeline.export_text(format).map_err(thrown)
}

/// Runs a trace again, from its scenario and its actions, and compares everything that happens.
#[wasm_bindgen(js_name = replayTrace, unchecked_return_type = "ReplayReport")]
pub fn replay_trace(json: &str) -> JsResult<JsValue> {
    let trace = Trace::parse(json).map_err(thrown)?;
    let report = trace.replay().map_err(thrown)?;
    to_js(&ReplayReport {
        steps: report.steps,
        events: report.events,
        divergence: report.divergence.map(DivergenceView::of),
        recording: json_text(trace.recording())?,
    })
}

/// The result of replaying a trace.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReplayReport {
    /// Steps that were run.
    steps: u32,
    /// Events that were compared and agree.
    events: u32,
    /// Where the trace and the run first differ; `null` if they are the same.
    #[tsify(type = "DivergenceView | null")]
    divergence: Option<DivergenceView>,
    /// The trace's run, as a recording for `Cluster.load`.
    recording: String,
}

/// The first difference between a trace and its replay.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DivergenceView {
    /// The index of the event, or the number of events if only the final summary differs.
    event: u32,
    /// What the trace says.
    expected: String,
    /// What the replay produced.
    got: String,
}

impl DivergenceView {
    fn of(divergence: Divergence) -> Self {
        let Divergence { event, expected, got } = divergence;
        Self { event, expected, got }
    }
}
