//! `raft-sim check`: checks client histories against consistency levels.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raft_sim::judge::{DEFAULT_BUDGET, Expected, History, Level, Verdict};
use raft_sim::{ErrorCode, SimError, limits};
use serde_json::json;

use super::{BAD_INPUT, input, names};

/// Exit code of a history that violates a level.
const VIOLATED: u8 = 1;
/// Exit code of a search that used up its budget.
const EXHAUSTED: u8 = 3;

/// An alias, so that clap takes the list for one value and not for a repeated option.
type Levels = Vec<Level>;

#[derive(clap::Args)]
#[command(after_help = "Exit codes: 0 every level holds for every file, 1 a level is violated, 2 bad input, \
    3 a search gave up.\nWith several results, 2 takes precedence, then 1, then 3. The verdict that a file's header expects \
    is compared\nand reported, but does not change the exit code.")]
pub(super) struct Args {
    /// Histories as JSON lines or Jepsen's EDN, or - for stdin
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The consistency level to check
    #[arg(long = "level", value_name = "LEVEL", default_value = "linearizable")]
    #[arg(value_parser = names::one_or_all("level", &Level::ALL, Level::name))]
    levels: Levels,
    /// Give up after this many search steps; a step places one operation
    #[arg(long, value_name = "STEPS", default_value_t = DEFAULT_BUDGET)]
    budget: u64,
    /// Print a legal order of the operations, or the longest legal prefix
    #[arg(long)]
    witness: bool,
    /// Print one line of JSON for each file
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &Args) -> ExitCode {
    let codes: Vec<_> = args.files.iter().map(|file| check(file, args)).collect();
    let worst = [BAD_INPUT, VIOLATED, EXHAUSTED].into_iter().find(|code| codes.contains(code));
    ExitCode::from(worst.unwrap_or_default())
}

/// Checks a file, prints its verdicts and returns its exit code.
fn check(file: &Path, options: &Args) -> u8 {
    let name = input::name(file);
    let history = match read(file) {
        Ok(history) => history,
        Err(error) if options.json => {
            println!("{}", json!({ "file": name, "error": error }));
            return BAD_INPUT;
        }
        Err(error) => {
            eprintln!("{name}: {error}");
            return BAD_INPUT;
        }
    };
    let (mut code, mut reports, mut as_expected) = (0, Vec::new(), true);
    let mut decided = Vec::new();
    for level in &options.levels {
        let verdict = level.judge_after(&decided, &history, options.budget);
        code = match (&verdict, code) {
            (Verdict::Violated(_), _) | (_, VIOLATED) => VIOLATED,
            (Verdict::Exhausted { .. }, _) | (_, EXHAUSTED) => EXHAUSTED,
            _ => 0,
        };
        if options.json {
            reports.push(as_json(*level, &verdict, options));
        } else {
            println!("{name}: {}", sentence(*level, &verdict, options));
        }
        if let Some(surprise) = surprise(&history, *level, &verdict) {
            as_expected = false;
            if !options.json {
                println!("{name}: {surprise}");
            }
        }
        decided.push((*level, verdict));
    }
    if options.json {
        let expected = history.expected.map(|expected| if expected == Expected::Ok { "ok" } else { "illegal" });
        println!(
            "{}",
            json!({
                "file": name,
                "name": history.name,
                "operations": history.operations.len(),
                "expected": expected,
                "asExpected": as_expected,
                "levels": reports,
            })
        );
    }
    code
}

fn read(file: &Path) -> Result<History, SimError> {
    let text = input::read(file, limits::MAX_HISTORY_BYTES).map_err(|error| {
        let is_too_large = error.kind() == ErrorKind::FileTooLarge;
        SimError::new(if is_too_large { ErrorCode::TooLarge } else { ErrorCode::InvalidHistory }, error.to_string())
    })?;
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("jsonl" | "json") => History::from_jsonl(&text),
        Some("edn") => History::from_edn(&text),
        _ => History::parse(&text),
    }
}

fn sentence(level: Level, verdict: &Verdict, options: &Args) -> String {
    let name = level.name();
    match verdict {
        Verdict::Holds { witness } => {
            let mut lines = vec![format!("{name}: holds")];
            lines.extend(witness.iter().filter(|_| options.witness).map(|order| {
                let key = order.key.as_deref().unwrap_or("all keys");
                format!("order of {key}: {}", list(&order.operations))
            }));
            lines.join("\n  ")
        }
        Verdict::Violated(conflict) => {
            let mut lines = vec![format!("{name}: VIOLATED: {}", conflict.words)];
            lines.push(format!("operations: {}", list(&conflict.operations)));
            if options.witness && !conflict.prefix.is_empty() {
                lines.push(format!("longest legal order: {}", list(&conflict.prefix)));
            }
            lines.join("\n  ")
        }
        Verdict::Exhausted { steps, .. } => format!("{name}: undecided after {steps} steps; try a larger --budget"),
    }
}

/// Whether the author of a history said something else.
fn surprise(history: &History, level: Level, verdict: &Verdict) -> Option<&'static str> {
    match (history.expected?, verdict) {
        _ if level != Level::Linearizable => None,
        (Expected::Ok, Verdict::Violated(_)) => Some("NOT AS EXPECTED: the header says that it is linearizable"),
        (Expected::Illegal, Verdict::Holds { .. }) => {
            Some("NOT AS EXPECTED: the header says that it is not linearizable")
        }
        _ => None,
    }
}

fn as_json(level: Level, verdict: &Verdict, options: &Args) -> serde_json::Value {
    let level = level.name();
    match verdict {
        Verdict::Holds { witness } if options.witness => {
            let orders: Vec<_> = witness
                .iter()
                .map(|order| json!({ "key": order.key.as_deref(), "operations": order.operations }))
                .collect();
            json!({ "level": level, "verdict": "holds", "witness": orders })
        }
        Verdict::Holds { .. } => json!({ "level": level, "verdict": "holds" }),
        Verdict::Violated(conflict) => json!({
            "level": level,
            "verdict": "violated",
            "key": conflict.key.as_deref(),
            "operations": conflict.operations,
            "prefix": conflict.prefix,
            "words": conflict.words,
        }),
        Verdict::Exhausted { steps, key } => {
            json!({ "level": level, "verdict": "exhausted", "steps": steps, "key": key.as_deref() })
        }
    }
}

fn list(ids: &[u64]) -> String {
    ids.iter().map(u64::to_string).collect::<Vec<_>>().join(" ")
}
