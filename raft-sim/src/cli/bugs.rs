//! `raft-sim bugs`: which property detects each injected bug, and after how many schedules.

use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use raft_sim::chaos::{Bug, Chaos, Failure, Style, schedule_of};
use raft_sim::limits::MAX_SEED;
use raft_sim::shrink::Shrinker;

use super::names::Names;
use super::{CliResult, output};

#[derive(clap::Args)]
#[command(after_help = "Exit codes: 0 all bugs were found, 1 some were missed, 2 bad input.")]
pub(super) struct Args {
    /// The first schedule
    #[arg(long, value_name = "N", default_value_t = 0)]
    from: u64,
    /// Random schedules to try for each bug, across all styles
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    schedules: u64,
    /// Choose faults by coverage, as in a guided sweep
    #[arg(long)]
    guided: bool,
    /// Inject only this bug, such as no:persist-vote (repeatable)
    #[arg(long, value_name = "BUG", hide_possible_values = true)]
    #[arg(value_parser = Names::new("bug", Bug::all().map(|bug| (bug.name(), bug))))]
    only: Vec<Bug>,
    /// Number of threads
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=1_024))]
    jobs: u16,
    /// Runs to spend on shrinking each failure
    #[arg(long, value_name = "RUNS", default_value_t = 4_000)]
    budget: u64,
    /// Write the table to a file instead of stdout
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

pub(super) fn run(args: &Args) -> CliResult {
    output::check(args.out.as_deref())?;
    let end = args.schedules.checked_add(args.from).filter(|&end| end <= MAX_SEED);
    let end = end.ok_or_else(|| format!("schedules go up to {MAX_SEED}"))?;
    let search = Search { schedules: args.from..end, guided: args.guided, budget: args.budget };
    let bugs = if args.only.is_empty() { Bug::all().collect() } else { args.only.clone() };
    let rows = search.all(&bugs, args.jobs.into());
    let missed: Vec<_> = bugs.iter().zip(&rows).filter(|(_, row)| row.is_none()).map(|(bug, _)| bug.name()).collect();
    output::write(args.out.as_deref(), &table(&bugs, &rows))?;
    let found = bugs.len() - missed.len();
    eprintln!("{found} of {} bugs found within {} schedules; missed: {missed:?}", bugs.len(), args.schedules);
    Ok(if missed.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// How a bug was detected.
struct Found {
    /// How many schedules it took.
    schedules: u64,
    style: Style,
    property: &'static str,
    actions: usize,
    shrunk: usize,
}

/// The search for a schedule that exposes a bug.
struct Search {
    schedules: Range<u64>,
    /// Whether coverage guides the choice of faults.
    guided: bool,
    /// Runs to spend on shrinking a failure.
    budget: u64,
}

impl Search {
    fn all(&self, bugs: &[Bug], jobs: usize) -> Vec<Option<Found>> {
        let next = AtomicUsize::new(0);
        let rows = Mutex::new(bugs.iter().map(|_| None).collect::<Vec<_>>());
        std::thread::scope(|scope| {
            let work = || {
                loop {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    let Some(&bug) = bugs.get(at) else { break };
                    let start = Instant::now();
                    let found = self.one(bug);
                    let what = found.as_ref().map_or_else(
                        || "not found".into(),
                        |found| format!("{} after {} schedules", found.property, found.schedules),
                    );
                    eprintln!("{}: {what}, {:.1} s", bug.name(), start.elapsed().as_secs_f64());
                    rows.lock().unwrap_or_else(std::sync::PoisonError::into_inner)[at] = found;
                }
            };
            (1..jobs).for_each(|_| drop(scope.spawn(work)));
            work();
        });
        rows.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    fn one(&self, bug: Bug) -> Option<Found> {
        let (schedule, failure) =
            self.schedules.clone().find_map(|schedule| Some((schedule, self.find(bug, schedule)?)))?;
        let (property, actions) = (failure.problem().property(), failure.len());
        let mut shrinker = Shrinker::new(failure);
        shrinker.advance(self.budget);
        let (schedules, (style, _)) = (schedule - self.schedules.start + 1, schedule_of(schedule));
        Some(Found { schedules, style, property, actions, shrunk: shrinker.best().len() })
    }

    fn find(&self, bug: Bug, schedule: u64) -> Option<Failure> {
        let (style, seed) = schedule_of(schedule);
        bug.found_by(Chaos::new(style, seed).guided(self.guided))
    }
}

fn table(bugs: &[Bug], rows: &[Option<Found>]) -> String {
    let head = "| bug | found by | schedules | style | actions | shrunk |\n|---|---|---|---|---|---|\n";
    let lines = bugs.iter().zip(rows).map(|(bug, row)| {
        let cells = row.as_ref().map_or_else(
            || "– | – | – | – | –".into(),
            |Found { schedules, style, property, actions, shrunk }| {
                format!("{property} | {schedules} | {} | {actions} | {shrunk}", style.name())
            },
        );
        format!("| `{}` | {cells} |\n", bug.name())
    });
    std::iter::once(head.to_owned()).chain(lines).collect()
}
