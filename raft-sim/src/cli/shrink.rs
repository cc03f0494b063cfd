//! `raft-sim shrink`: reduces a failing seed to a minimal scenario.

use std::path::PathBuf;
use std::process::ExitCode;

use raft_sim::chaos::{Chaos, Style, Trial};
use raft_sim::limits::MAX_SEED;
use raft_sim::shrink::Shrinker;

use super::progress::Progress;
use super::sweep::TrialArgs;
use super::{CliResult, names, output};

/// Runs between two progress updates.
const BATCH: u64 = 50;

#[derive(clap::Args)]
#[command(after_help = "Repeat the --without, --fault-rate, --guided and --outsiders options of the sweep.\n\
    Exit codes: 0 shrunk, 2 bad input or the seed does not fail.")]
pub(super) struct Args {
    /// The fault style of the failing trial
    #[arg(long, value_parser = names::styles())]
    style: Style,
    /// The seed of the failing trial
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(..=MAX_SEED))]
    seed: u64,
    #[command(flatten)]
    trial: TrialArgs,
    /// Stop after this many runs
    #[arg(long, value_name = "RUNS", default_value_t = 20_000)]
    budget: u64,
    /// Write the scenario to a file instead of stdout
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

pub(super) fn run(args: &Args) -> CliResult {
    let &Args { style, seed, budget, .. } = args;
    let rates = args.trial.fault_rates()?;
    let chaos = Chaos::new(style, seed).with_fault_rates(&rates).guided(args.trial.guided);
    let chaos = if args.trial.outsiders { chaos.with_permanent_outsiders() } else { chaos };
    output::check(args.out.as_deref())?;
    let mut trial = Trial::of(chaos, &args.trial.without);
    let failure = trial.failure().ok_or_else(|| format!("nothing fails in {} seed {seed}", style.name()))?;
    let before = failure.len();
    let mut shrinker = Shrinker::new(failure);
    let mut progress = Progress::new(None);
    while !shrinker.is_over() && shrinker.attempts() < budget {
        shrinker.advance(BATCH.min(budget - shrinker.attempts()));
        let runs = shrinker.attempts();
        progress.update(runs, || format!("{runs} runs: {} of {before} actions", shrinker.best().len()));
    }
    progress.clear();
    let best = shrinker.best();
    let problem = best.problem();
    output::write(args.out.as_deref(), &(serde_json::to_string_pretty(&best.scenario())? + "\n"))?;
    eprintln!("{}: {problem}", problem.property());
    eprintln!("{} actions of {before} are enough, found in {} runs", best.len(), shrinker.attempts());
    Ok(ExitCode::SUCCESS)
}
