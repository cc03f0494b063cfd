//! raft-sim for JavaScript: coarse classes, typed boundary structs, one error shape.
//!
//! Three modules are built from it, so that a page loads only what it needs at once. Feature `engine`: [`Simulation`],
//! a live cluster. Feature `workshop`: long-running and rarely used tools for a worker, such as exports, consistency
//! checkers, sweeps and the explorer. Feature `debug`: the engine with a few exports for stepping through `raft-core`
//! in a debugger.
//!
//! JavaScript polls: nothing here calls back into it. The data for each frame is returned as one flat array of numbers
//! ([`Simulation::frame`]), and everything else as plain objects. Numeric arguments cannot be checked here, because
//! wasm coerces any value to a number, so the TypeScript caller checks them first.

mod act;
mod boundary;
#[cfg(feature = "engine")]
mod engine;
#[cfg(target_arch = "wasm32")]
mod memory;
mod operation;
#[cfg(feature = "workshop")]
mod workshop;

use wasm_bindgen::prelude::wasm_bindgen;

#[cfg(feature = "engine")]
pub use engine::{RecordingReplayer, Simulation};
#[cfg(feature = "debug")]
pub use engine::{
    debug_advance, debug_borrow, debug_calls, debug_hashes, debug_memory, debug_node, debug_select, debug_step,
};
#[cfg(feature = "workshop")]
pub use workshop::{
    ContrastSimulation, FailureShrinker, HistoryChecker, ScenarioPlayer, StateExplorer, SweepRunner, analyze_logs,
    check_answers, export_recording, read_history, replay_trace, scenario_runs,
};

/// Panics, as a bug would. For tests of how a page handles that.
#[wasm_bindgen(js_name = panicForTest)]
pub fn panic_for_test() {
    panic!("a panic was asked for");
}

/// Logs panics to the console with their location, because a wasm trap carries no message.
#[wasm_bindgen(start)]
pub fn start() {
    std::panic::set_hook(Box::new(|info| web_sys::console::error_1(&format!("raft-playground: {info}").into())));
}
