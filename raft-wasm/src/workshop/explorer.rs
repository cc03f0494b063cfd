//! The explorer: every state that a small cluster can reach.

use raft_sim::{Counterexample, Explorer, ExplorerConfig, Invariant, Scenario};
use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::boundary::{JsResult, thrown, to_js};

/// A running state-space search.
#[wasm_bindgen]
pub struct StateExplorer {
    explorer: Explorer,
}

/// The shortest path to an invariant violation.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct CounterexampleView {
    /// The violated invariants.
    invariants: Vec<InvariantView>,
    /// The number of steps, not counting the configuration's `start`.
    steps: usize,
    /// The path, as a scenario that reproduces the violation.
    scenario: Scenario,
}

/// An invariant.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct InvariantView {
    /// Its id, such as `I4`.
    id: &'static str,
    name: &'static str,
    statement: &'static str,
}

#[wasm_bindgen]
impl StateExplorer {
    /// Starts a search of at most `max_states` states. `json` is its configuration.
    pub fn create(json: &str, max_states: u32) -> JsResult<Self> {
        let mut config = ExplorerConfig::parse(json).map_err(thrown)?;
        config.bounds.states = config.bounds.states.min(max_states);
        Ok(Self { explorer: Explorer::new(config).map_err(thrown)? })
    }

    /// Expands up to `states` more states.
    #[wasm_bindgen(unchecked_return_type = "ExplorerProgress")]
    pub fn advance(&mut self, states: u32) -> JsResult<JsValue> {
        to_js(&self.explorer.advance(states as usize))
    }

    /// The shortest path to a violation; `null` if none was found.
    #[wasm_bindgen(unchecked_return_type = "CounterexampleView | null")]
    pub fn counterexample(&mut self) -> JsResult<JsValue> {
        to_js(&self.explorer.counterexample().map(CounterexampleView::of))
    }
}

impl CounterexampleView {
    fn of(found: Counterexample) -> Self {
        let Counterexample { invariants, steps, scenario } = found;
        let view = |invariant: Invariant| InvariantView {
            id: invariant.id(),
            name: invariant.name(),
            statement: invariant.statement(),
        };
        Self { invariants: invariants.into_iter().map(view).collect(), steps, scenario }
    }
}
