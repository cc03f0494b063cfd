//! The analysis of given logs.

use raft_sim::logs::{DEFAULT_BUDGET, Logs, ParseError};
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::boundary::{JsResult, to_js};

/// The common error shape, with the line and the reason code as details.
#[derive(Serialize)]
struct Thrown {
    code: &'static str,
    message: String,
    details: ParseError,
}

/// Who can win with the logs in `text`, what survives, and how they can arise. The search visits at most `budget` states.
#[wasm_bindgen(js_name = analyzeLogs, unchecked_return_type = "LogsAnalysis")]
pub fn analyze_logs(text: &str, budget: Option<f64>) -> JsResult<JsValue> {
    match Logs::parse(text) {
        Ok(logs) => to_js(&logs.analyze(budget.map_or(DEFAULT_BUDGET, |budget| budget as u64))),
        Err(error) => Err(to_js(&Thrown { code: "invalidArgument", message: error.to_string(), details: error })?),
    }
}
