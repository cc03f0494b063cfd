//! `raft-sim export`: writes a run in the format of another tool.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raft_sim::export::{ExportError, ExportOptions, Format, Trace};
use raft_sim::limits::{MAX_SERVERS, MAX_TRACE_BYTES};
use raft_sim::{ClusterConfig, Recording, Scenario, ScenarioRunner, Time, Timeline};
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::limited_run::{run_script, run_until};
use super::names::Names;
use super::output::{self, Partial};
use super::run::VariantArgs;
use super::{CliResult, input, scenarios};

/// How long a cluster without a script runs by default.
const DEFAULT_DURATION: Time = Time(1_000_000);

#[derive(clap::Args)]
#[command(after_help = "A scenario runs to the end of its script, a recording or trace to its saved position, \
    and --seed for one second.\nExit codes: 0 written, 2 bad input.")]
pub(super) struct Args {
    /// A scenario, recording or trace file, the name of a built-in scenario, or - for stdin
    #[arg(required_unless_present = "seed")]
    input: Option<PathBuf>,
    /// The output format
    ///
    /// trace-json is for raft-sim replay, chrome-trace for Perfetto and speedscope, tla for etcd's trace validation with
    /// TLC, history-jsonl for raft-sim check, and edn for Jepsen's checkers.
    #[arg(long, value_parser = Names::new("format", Format::ALL.map(|format| (format.name(), format))))]
    format: Format,
    #[command(flatten)]
    variant: VariantArgs,
    /// Export a cluster without a script, started from this seed
    #[arg(long, value_name = "N", conflicts_with_all = ["input", "variant", "without_rule"])]
    seed: Option<u64>,
    /// The size of the cluster for --seed
    #[arg(long, value_name = "N", default_value_t = 3, conflicts_with = "input")]
    servers: usize,
    /// Export up to this simulated time
    #[arg(long, value_name = "MS", value_parser = time)]
    until_ms: Option<Time>,
    /// Leave heartbeats and their replies out of a Mermaid diagram, unless they are rejected
    #[arg(long)]
    no_heartbeats: bool,
    /// Write to a file instead of stdout
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

pub(super) fn run(args: &Args) -> CliResult {
    if args.no_heartbeats && args.format != Format::Mermaid {
        return Err("--no-heartbeats applies only to --format mermaid".into());
    }
    let mut options = ExportOptions::default();
    options.heartbeats = !args.no_heartbeats;
    output::check_with_input(args.out.as_deref(), args.input.as_deref())?;
    let run = match (&args.input, args.seed) {
        (Some(file), _) => run_file(file, args).map_err(|error| format!("{}: {error}", input::name(file)))?,
        (None, seed) => run_seed(seed.expect("clap requires an input or a seed"), args)?,
    };
    let warning = if let Some(path) = output::file(args.out.as_deref()) {
        write_file(path, &run, args.format, options).map_err(|error| format!("{}: {error}", path.display()))?
    } else {
        // Buffered, so that an error halfway prints nothing.
        let mut bytes = Vec::new();
        let warning = run.export(args.format, options, &mut bytes)?;
        output::print(&String::from_utf8(bytes)?);
        warning
    };
    if let Some(warning) = warning {
        let hint = match args.format {
            Format::Mermaid if args.no_heartbeats => "; try --until-ms",
            Format::Mermaid => "; try --no-heartbeats or --until-ms",
            _ => "",
        };
        eprintln!("raft-sim: {warning}{hint}");
    }
    let is_misnamed = args.out.as_ref().is_some_and(|out| out.to_string_lossy().ends_with(".chrome.json"));
    if is_misnamed && args.format == Format::ChromeTrace {
        eprintln!("raft-sim: speedscope rejects a file named *.chrome.json; name it *.{}", args.format.extension());
    }
    Ok(ExitCode::SUCCESS)
}

fn time(text: &str) -> Result<Time, &'static str> {
    text.parse().ok().and_then(Time::from_ms).ok_or("expected a number of milliseconds from 0 to 1e9")
}

fn run_seed(seed: u64, args: &Args) -> CliResult<ScenarioRunner> {
    if args.servers > MAX_SERVERS {
        return Err(format!("a cluster has at most {MAX_SERVERS} servers").into());
    }
    run_scenario(Scenario::of_cluster(ClusterConfig::of(args.servers, seed)), args)
}

/// The top-level fields that identify a trace and a recording. Reading them allocates nothing, however large the file is.
#[derive(Default, Deserialize)]
struct Signature {
    format: Option<IgnoredAny>,
    branches: Option<IgnoredAny>,
}

/// The run that a file describes, at the moment to export.
fn run_file(file: &Path, args: &Args) -> CliResult<ScenarioRunner> {
    let json = scenarios::read(file, MAX_TRACE_BYTES)?;
    // Whatever is neither a trace nor a recording gets the errors of a scenario.
    let Signature { format, branches } = serde_json::from_str(&json).unwrap_or_default();
    if format.is_none() && branches.is_none() {
        return run_scenario(args.variant.select(Scenario::parse(&json)?)?, args);
    }
    if args.variant.is_given() {
        return Err("a recording or trace is a single run; --variant and --without-rule are for scenarios".into());
    }
    let mut timeline = if format.is_some() {
        let trace = Trace::parse(&json)?;
        // The export is made from the trace's recording, so the two must agree.
        if let Some(divergence) = trace.replay()?.divergence {
            return Err(format!("the trace does not replay: {divergence}").into());
        }
        Timeline::replay(trace.recording())?
    } else {
        Timeline::replay(&Recording::parse(&json)?)?
    };
    if let Some(until) = args.until_ms {
        timeline.seek_time(until)?;
    }
    Ok(ScenarioRunner::Raft(Box::new(timeline)))
}

fn run_scenario(scenario: Scenario, args: &Args) -> CliResult<ScenarioRunner> {
    let mut run = ScenarioRunner::new(scenario)?;
    if args.until_ms.is_some() || run.scenario().script.is_empty() {
        run_until(&mut run, args.until_ms.unwrap_or(DEFAULT_DURATION))?;
        return Ok(run);
    }
    run_script(&mut run)?;
    // A refused action would be missing from the export. A failed expectation may be the very reason to export.
    let is_refused = run.script().results().iter().any(|result| result.problem.is_some());
    if is_refused || !run.script().is_over() {
        let problems = run.problems().join("; ");
        return Err(format!("the script did not finish: {problems} (use --until-ms to export part of the run)").into());
    }
    Ok(run)
}

fn write_file(
    path: &Path,
    run: &ScenarioRunner,
    format: Format,
    options: ExportOptions,
) -> Result<Option<String>, ExportError> {
    let partial = Partial::beside(path);
    let mut file = BufWriter::new(partial.create()?);
    let warning = run.export(format, options, &mut file)?;
    file.flush()?;
    partial.finish()?;
    Ok(warning)
}
