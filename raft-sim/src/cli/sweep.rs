//! `raft-sim sweep`: runs many seeds with random faults and writes one line of JSON for each.

use std::collections::BTreeMap;
use std::io::{self, BufWriter, IsTerminal, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use raft_sim::chaos::{FaultRates, Style};
use raft_sim::sweep::{Shard, Sweep, SweepConfig, SweepResult, SweepSummary};
use raft_sim::{RuleName, SimError};

use super::output::{self, Partial};
use super::progress::Progress;
use super::{CliResult, input, names};

/// Results per thread that may wait for an earlier, slower trial.
const MAX_AHEAD: u64 = 64;
/// Runs to spend on shrinking a failure.
const SHRINK_RUNS: u64 = 4_000;
/// Failures that are also reported on stderr.
const MAX_REPORTED: u64 = 20;

/// An alias, so that clap takes the list for one value and not for a repeated option.
type Styles = Vec<Style>;

#[derive(clap::Args)]
#[command(after_help = "Exit codes: 0 all trials passed, 1 a trial failed, 2 bad input or interrupted.")]
pub(super) struct Args {
    /// The seeds from A to B - 1
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Range<u64>,
    /// The mix of faults; all runs each seed in every style
    #[arg(long = "style", value_name = "STYLE", default_value = "swarm")]
    #[arg(value_parser = names::one_or_all("style", Style::ALL, Style::name))]
    styles: Styles,
    /// Run part I of N, counted from 0; the outputs of all parts concatenate to the whole
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    shard: Shard,
    /// Number of threads; the output is in seed order regardless
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=1_024))]
    jobs: u64,
    #[command(flatten)]
    trial: TrialArgs,
    /// Add a minimal scenario to each failure
    #[arg(long)]
    shrink: bool,
    /// Write the results to a file instead of stdout
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the totals over all seeds as JSON
    #[arg(long, value_name = "FILE")]
    summary: Option<PathBuf>,
    /// Count the distinct protocol situations reached, per seed and in total
    #[arg(long)]
    coverage: bool,
    /// Stop at the first failure
    #[arg(long)]
    fail_fast: bool,
}

// What defines a trial besides its style and seed. `shrink` takes the same options.
#[derive(clap::Args)]
pub(super) struct TrialArgs {
    /// Switch off a rule, such as persist-vote (repeatable)
    #[arg(long, value_name = "RULE", value_parser = names::rules(), hide_possible_values = true)]
    pub(super) without: Vec<RuleName>,
    /// Fix a fault rate instead of drawing it from the seed (repeatable)
    ///
    /// Per 1000 messages, up to 1000: drop, duplicate.
    ///
    /// Per simulated minute, up to 6000: delay, oneWayCut, partition, crash, lostWrite, lostFsync, pause, clockJump,
    /// clockRate, membership, transfer.
    ///
    /// The rate off means 0.
    #[arg(long = "fault-rate", value_name = "KIND=RATE")]
    fault_rates: Vec<String>,
    /// Choose the faults that add most coverage; finds more per seed and takes several times as long
    #[arg(long)]
    pub(super) guided: bool,
    /// After the faults, keep a minority unreachable and check that it does not disrupt the leader
    #[arg(long)]
    pub(super) outsiders: bool,
}

impl TrialArgs {
    pub(super) fn fault_rates(&self) -> Result<FaultRates, SimError> {
        let mut rates = FaultRates::default();
        self.fault_rates.iter().try_for_each(|rate| rates.set_from_str(rate))?;
        Ok(rates)
    }
}

pub(super) fn run(args: &Args) -> CliResult {
    let sweep = Sweep::new(SweepConfig {
        seeds: args.seeds.clone(),
        styles: args.styles.clone(),
        without: args.trial.without.clone(),
        fault_rates: args.trial.fault_rates()?,
        shard: args.shard,
        shrink_runs: if args.shrink { SHRINK_RUNS } else { 0 },
        outsiders: args.trial.outsiders,
        covers: args.coverage,
        guided: args.trial.guided,
    })?;
    // The handler must be in place before there is a temporary file to leave behind.
    let is_stopped = stop_on_interrupt();
    let (out, summary_path) = (output::file(args.out.as_deref()), args.summary.as_deref());
    let (out_file, summary_file) = (output::check(out)?, output::check(summary_path)?);
    if out_file.is_some() && out_file == summary_file {
        return Err("--out and --summary name the same file".into());
    }
    if out.is_none() && summary_path.is_some_and(input::is_stdio) {
        return Err("the results and the summary cannot both go to stdout; add --out FILE".into());
    }
    let start = Instant::now();
    let summary = run_trials(&sweep, args.jobs, Output::new(out)?, args.fail_fast, is_stopped)?;
    eprintln!("{} trials in {:.1} s: {summary}", summary.trials, start.elapsed().as_secs_f64());
    if summary_path.is_some() {
        output::write(summary_path, &(serde_json::to_string_pretty(&summary)? + "\n"))?;
    }
    Ok(if summary.failures() > 0 { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}

/// Parses `A..B`, which excludes B.
fn seeds(text: &str) -> Result<Range<u64>, &'static str> {
    let ends = text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    ends.ok_or("expected a range of seeds, such as 0..1000 for the first thousand")
}

fn run_trials(
    sweep: &Sweep,
    jobs: u64,
    output: Output,
    fails_fast: bool,
    is_stopped: &AtomicBool,
) -> io::Result<SweepSummary> {
    let next = AtomicU64::new(0);
    let collector = Mutex::new(Collector::new(sweep.len(), output, fails_fast));
    let lock = || collector.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
    std::thread::scope(|scope| {
        let work = || {
            while !is_stopped.load(Ordering::Relaxed) {
                let number = next.fetch_add(1, Ordering::Relaxed);
                if number >= sweep.len() {
                    return;
                }
                // Bound the number of results that wait to be written.
                while number > lock().written + jobs * MAX_AHEAD && !is_stopped.load(Ordering::Relaxed) {
                    std::thread::sleep(Duration::from_millis(1));
                }
                let (style, seed) = sweep.trial(number);
                let result = SweepResult::of(style, seed, sweep.config());
                if !lock().take(number, result) {
                    is_stopped.store(true, Ordering::Relaxed);
                }
            }
        };
        (1..jobs).for_each(|_| drop(scope.spawn(work)));
        work();
    });
    if INTERRUPTED.load(Ordering::Relaxed) {
        return Err(io::Error::other("interrupted; nothing was written"));
    }
    collector.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner).finish()
}

/// Ctrl-C was pressed, or the system asked the program to end.
static INTERRUPTED: AtomicBool = AtomicBool::new(false);
/// No thread takes another seed.
static STOPPED: AtomicBool = AtomicBool::new(false);

/// Returns the flag that stops the threads, and makes an interrupt set it.
fn stop_on_interrupt() -> &'static AtomicBool {
    drop(ctrlc::set_handler(|| {
        INTERRUPTED.store(true, Ordering::Relaxed);
        STOPPED.store(true, Ordering::Relaxed);
    }));
    &STOPPED
}

/// Writes results in trial order.
struct Collector {
    waiting: BTreeMap<u64, SweepResult>,
    written: u64,
    total: u64,
    fails_fast: bool,
    output: Output,
    problem: Option<io::Error>,
    summary: SweepSummary,
    progress: Progress,
}

impl Collector {
    fn new(total: u64, output: Output, fails_fast: bool) -> Self {
        let summary = SweepSummary::default();
        let progress = Progress::new(Some(total));
        Self { waiting: BTreeMap::new(), written: 0, total, fails_fast, output, problem: None, summary, progress }
    }

    /// Takes a result and returns whether the sweep continues.
    fn take(&mut self, number: u64, result: SweepResult) -> bool {
        self.waiting.insert(number, result);
        while let Some(result) = self.waiting.remove(&self.written) {
            if self.stops() {
                return false;
            }
            self.written += 1;
            self.write(&result);
        }
        let (done, total, failures) = (self.written, self.total, self.summary.failures());
        self.progress.update(done, || format!("{done} of {total}, {failures} failed"));
        !self.stops()
    }

    fn stops(&self) -> bool {
        self.problem.is_some() || (self.fails_fast && self.summary.failures() > 0)
    }

    fn write(&mut self, result: &SweepResult) {
        if self.output.file.is_none() && io::stdout().is_terminal() {
            self.progress.clear();
        }
        self.problem = writeln!(self.output.writer, "{}", result.to_json()).err();
        self.summary.add(result);
        if !result.is_ok() && self.summary.failures() <= MAX_REPORTED {
            self.progress.clear();
            eprintln!("{result}");
        }
    }

    fn finish(self) -> io::Result<SweepSummary> {
        self.problem.map_or(Ok(()), Err)?;
        self.output.finish()?;
        Ok(self.summary)
    }
}

/// Stdout, or a file that is written atomically.
struct Output {
    writer: Box<dyn Write + Send>,
    file: Option<Partial>,
}

impl Output {
    fn new(path: Option<&Path>) -> Result<Self, String> {
        let Some(path) = path else {
            return Ok(Self { writer: Box::new(io::stdout()), file: None });
        };
        let file = Partial::beside(path);
        let created = file.create().map_err(|error| format!("{}: {error}", path.display()))?;
        Ok(Self { writer: Box::new(BufWriter::new(created)), file: Some(file) })
    }

    fn finish(mut self) -> io::Result<()> {
        self.writer.flush()?;
        drop(self.writer);
        self.file.map_or(Ok(()), Partial::finish)
    }
}
