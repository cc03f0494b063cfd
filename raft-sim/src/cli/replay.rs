//! `raft-sim replay`: runs a trace again and compares every event.

use std::path::PathBuf;
use std::process::ExitCode;

use raft_sim::export::{Divergence, ReplayReport, Trace};
use raft_sim::limits::MAX_TRACE_BYTES;
use serde_json::json;

use super::{CliResult, input};

#[derive(clap::Args)]
#[command(after_help = "Exit codes: 0 the run matches the trace, 1 it differs, 2 bad input.")]
pub(super) struct Args {
    /// A trace written by export --format trace-json, or - for stdin
    trace: PathBuf,
    /// Print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &Args) -> CliResult {
    let in_file = |error: &dyn std::fmt::Display| format!("{}: {error}", input::name(&args.trace));
    let text = input::read(&args.trace, MAX_TRACE_BYTES).map_err(|error| in_file(&error))?;
    let trace = Trace::parse(&text).map_err(|error| in_file(&input::explain(&text, &error)))?;
    let ReplayReport { steps, events, divergence } = trace.replay().map_err(|error| in_file(&error))?;
    let is_same = divergence.is_none();
    if args.json {
        let divergence = divergence
            .map(|Divergence { event, expected, got }| json!({ "event": event, "expected": expected, "got": got }));
        let report = json!({
            "same": is_same,
            "steps": steps,
            "events": trace.len(),
            "matchingEvents": events,
            "divergence": divergence,
        });
        println!("{report}");
    } else {
        println!("{steps} steps, {events} of {} events agree", trace.len());
        match divergence {
            None => println!("the run matches the trace, including its hashes"),
            Some(divergence) => println!("{divergence}"),
        }
    }
    Ok(if is_same { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
