//! `raft-sim export`: writes a run in the format of another tool.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raft_sim::export::{ExportError, Format};
use raft_sim::judge::History;
use raft_sim::limits::{MAX_SERVERS, MAX_TRACE_BYTES};
use raft_sim::{ClusterConfig, ErrorCode, Lab, Recording, Scenario, SimError, Time, Timeline};

use super::limited_run::{run_script, run_until};
use super::names::Names;
use super::output::{self, Partial};
use super::run::VariantArgs;
use super::{CliResult, input};

/// How long a cluster without a script runs by default.
const DEFAULT_DURATION: Time = Time(1_000_000);

#[derive(clap::Args)]
#[command(
    after_help = "A scenario runs to the end of its script, a recording to its saved position, and --seed for one \
    second.\nExit codes: 0 written, 2 bad input."
)]
pub(super) struct Args {
    /// A scenario or recording, or - for stdin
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
    /// Write to a file instead of stdout
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

pub(super) fn run(args: &Args) -> CliResult {
    let run = match (&args.input, args.seed) {
        (Some(file), _) => run_file(file, args).map_err(|error| format!("{}: {error}", input::name(file)))?,
        (None, seed) => run_seed(seed.expect("clap requires an input or a seed"), args)?,
    };
    let warning = if let Some(path) = output::file(args.out.as_deref()) {
        write_file(path, &run, args).map_err(|error| format!("{}: {error}", path.display()))?
    } else {
        // Buffered, so that an error halfway prints nothing.
        let mut bytes = Vec::new();
        let warning = write(&run, args, &mut bytes)?;
        output::print(&String::from_utf8(bytes)?);
        warning
    };
    if let Some(warning) = warning {
        eprintln!("raft-sim: {warning}");
    }
    Ok(ExitCode::SUCCESS)
}

fn time(text: &str) -> Result<Time, &'static str> {
    text.parse().ok().and_then(Time::from_ms).ok_or("expected a number of milliseconds from 0 to 1e9")
}

fn run_seed(seed: u64, args: &Args) -> CliResult<Lab> {
    if args.servers > MAX_SERVERS {
        return Err(format!("a cluster has at most {MAX_SERVERS} servers").into());
    }
    run_scenario(Scenario::of_cluster(ClusterConfig::of(args.servers, seed)), args)
}

/// The run that a file describes, at the moment to export.
fn run_file(file: &Path, args: &Args) -> CliResult<Lab> {
    let json = input::read(file, MAX_TRACE_BYTES)?;
    if !is_recording(&json) {
        return run_scenario(args.variant.select(Scenario::parse(&json)?)?, args);
    }
    if args.variant.is_given() {
        return Err("a recording is one run already; --variant and --without-rule are for scenarios".into());
    }
    let mut timeline = Timeline::replay(&Recording::parse(&json)?)?;
    if let Some(until) = args.until_ms {
        timeline.seek_time(until)?;
    }
    Ok(Lab::Raft(Box::new(timeline)))
}

fn run_scenario(scenario: Scenario, args: &Args) -> CliResult<Lab> {
    let mut run = Lab::new(scenario)?;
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

fn is_recording(json: &str) -> bool {
    let fields: Result<serde_json::Map<String, serde_json::Value>, _> = serde_json::from_str(json);
    fields.is_ok_and(|fields| fields.contains_key("branches"))
}

/// Returns a warning for the user, if any. A design other than Raft has only its client history to export.
fn write(run: &Lab, args: &Args, out: &mut dyn Write) -> Result<Option<String>, ExportError> {
    let format = args.format;
    let timeline = match run {
        Lab::Raft(timeline) => return timeline.export(format, out),
        Lab::Contrast(timeline) => timeline,
    };
    let history = History { name: timeline.scenario().id.clone(), ..timeline.world().history() };
    let text = match format {
        Format::HistoryJsonl => history.to_jsonl(),
        Format::Edn => history.to_edn(),
        _ => {
            let design = timeline.world().config().design.name();
            let message = format!("the design {design} can only be exported as history-jsonl or edn");
            return Err(SimError::new(ErrorCode::Refused, message).into());
        }
    };
    out.write_all(text.as_bytes())?;
    Ok(None)
}

fn write_file(path: &Path, run: &Lab, args: &Args) -> Result<Option<String>, ExportError> {
    let partial = Partial::beside(path);
    let mut file = BufWriter::new(partial.create()?);
    let warning = write(run, args, &mut file)?;
    file.flush()?;
    partial.finish()?;
    Ok(warning)
}
