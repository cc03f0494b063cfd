//! The workshop: long-running and rarely used tools.
//!
//! A class with the method `advance` is a task in progress. Each call does one batch of work, so that the caller
//! can report progress or stop; `free` cancels it.

mod answers;
mod checker;
mod contrast;
mod explorer;
mod export;
mod logs;
mod played;
mod quorums;
mod shrink;
mod sweep;

use raft_sim::chaos::Style;
use raft_sim::reasons;
use raft_sim::{RuleName, SimError};

pub use answers::check_answers;
pub use checker::{HistoryChecker, read_history};
pub use contrast::ContrastSimulation;
pub use explorer::StateExplorer;
pub use export::{export_recording, replay_trace};
pub use logs::analyze_logs;
pub use played::{ScenarioPlayer, scenario_runs};
pub use shrink::FailureShrinker;
pub use sweep::SweepRunner;

/// The style of chaos with this name.
fn style(name: &str) -> Result<Style, SimError> {
    Style::named(name).ok_or_else(|| {
        let known: Vec<_> = Style::ALL.iter().map(|style| style.name()).collect();
        reasons::no_such_style(name, known.join(", "))
    })
}

/// The rules that are switched off, by the names that documents give them.
fn rules(names: &[String]) -> Result<Vec<RuleName>, SimError> {
    names.iter().map(|name| RuleName::named(name).map_err(|error| error.at("without"))).collect()
}
