//! Sweeps: shards and threads change nothing about the results, and nothing is written half.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use raft_sim::RuleName;
use raft_sim::chaos::{FaultRates, Style};
use raft_sim::sweep::{Shard, Sweep, SweepConfig, SweepResult, SweepSummary, TrialOutcome};

fn sweep(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_raft-sim")).arg("sweep").args(arguments).output().unwrap()
}

/// Shrinks a failure of the style swarm, in a few runs.
fn shrink(seed: u64, arguments: &[&str]) -> Output {
    let seed = seed.to_string();
    let failure = ["shrink", "--style", "swarm", "--seed", &seed, "--budget", "50"];
    Command::new(env!("CARGO_BIN_EXE_raft-sim")).args(failure).args(arguments).output().unwrap()
}

/// An empty directory for one test.
fn directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = std::fs::remove_dir_all(&directory);
    std::fs::create_dir_all(&directory).unwrap();
    directory
}

fn files_in(directory: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(directory).unwrap();
    entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
}

/// Goal: the lines of all shards, whatever their number and their threads, are the lines of one process.
#[test]
fn shards_concatenate_to_the_whole() {
    let common = ["--seeds", "5..16", "--style", "all"];
    let whole = sweep(&common);
    assert!(whole.status.success());
    assert_eq!(String::from_utf8_lossy(&whole.stdout).lines().count(), 11 * Style::ALL.len());
    for count in [2, 3] {
        let shard = |index| sweep(&[&common[..], &["--jobs", "3", "--shard", &format!("{index}/{count}")]].concat());
        let parts: Vec<_> = (0..count).flat_map(|index| shard(index).stdout).collect();
        assert!(parts == whole.stdout, "{count} shards are not the whole");
    }
}

/// Goal: the library gives the same lines as the program, in pieces of any size, and knows how far it is.
#[test]
fn the_library_is_the_program() {
    let config = SweepConfig { seeds: 0..9, styles: vec![Style::Reads], ..SweepConfig::default() };
    let mut library = Sweep::new(config).unwrap();
    let mut lines = String::new();
    for piece in [1, 5, 100] {
        library.advance(piece).iter().for_each(|result| lines += &(result.to_json() + "\n"));
        assert_eq!(library.is_over(), library.done() == library.len());
    }
    assert!(library.is_over() && library.next().is_none());
    assert_eq!(lines, String::from_utf8(sweep(&["--seeds", "0..9", "--style", "reads"]).stdout).unwrap());
}

/// Goal: a file appears when the sweep is over, failures are counted in the exit code, and each line of a failure names
/// the property.
#[test]
fn failures_are_lines_and_an_exit_code() {
    let directory = directory("failures");
    let file = directory.join("results.jsonl");
    let out = file.to_str().unwrap();
    let broken = sweep(&["--seeds", "0..8", "--style", "swarm", "--without", "majority", "--out", out]);
    assert_eq!(broken.status.code(), Some(1));
    assert!(broken.stdout.is_empty());
    assert_eq!(files_in(&directory), ["results.jsonl"]);
    let lines = std::fs::read_to_string(&file).unwrap();
    let failures: Vec<serde_json::Value> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(failures.len(), 8);
    let failure = failures.iter().find(|line| line["outcome"] == "violation").unwrap();
    assert!(failure["property"].as_str().unwrap().starts_with('I') && failure["problem"].is_string());

    let first = failures.iter().position(|line| line["outcome"] != "ok").unwrap();
    let fast = sweep(&["--seeds", "0..8", "--without", "majority", "--fail-fast", "--jobs", "2"]);
    assert_eq!(fast.status.code(), Some(1));
    assert_eq!(String::from_utf8(fast.stdout).unwrap().lines().count(), first + 1);
}

/// Goal: what cannot be a sweep is refused with exit code 2 and a sentence, and no file appears.
#[test]
fn bad_input_is_refused() {
    let directory = directory("refused");
    let out = directory.join("results.jsonl");
    let out = out.to_str().unwrap();
    let table: &[(&[&str], &str)] = &[
        (&[], "--seeds"),
        (&["--seeds", "9..3"], "an ascending range"),
        (&["--seeds", "0..99999999999999999999"], "expected a range of seeds"),
        (&["--seeds", "0..9007199254740993"], "an ascending range"),
        (&["--seeds", "0..9007199254740992"], "more shards"),
        (&["--seeds", "nine"], "expected a range of seeds"),
        (&["--seeds", "0..3", "--shard", "3/3"], "no shard"),
        (&["--seeds", "0..3", "--shard", "0/0"], "no shard"),
        (&["--seeds", "0..3", "--shard", "-1/3"], "no shard"),
        (&["--seeds", "0..3", "--style", "polite"], "no style polite"),
        (&["--seeds", "0..3", "--without", "gravity"], "no rule gravity"),
        (&["--seeds", "0..3", "--jobs", "0"], "--jobs"),
        (&["--seeds", "0..3", "--surprise"], "--surprise"),
    ];
    for (arguments, complaint) in table {
        let refused = sweep(&[arguments, &["--out", out][..]].concat());
        let said = String::from_utf8(refused.stderr).unwrap();
        assert_eq!(refused.status.code(), Some(2), "{arguments:?}: {said}");
        assert!(said.contains(complaint), "{arguments:?}: {said}");
    }
    let nowhere = directory.join("no-such-place").join("results.jsonl");
    assert_eq!(sweep(&["--seeds", "0..1", "--out", nowhere.to_str().unwrap()]).status.code(), Some(2));
    assert!(files_in(&directory).is_empty());
}

/// Goal: a sweep that is interrupted leaves no file, whole or half, and does not take the old one away.
#[cfg(unix)]
#[test]
fn an_interrupted_sweep_leaves_what_was_there() {
    let directory = directory("interrupted");
    let file = directory.join("results.jsonl");
    std::fs::write(&file, "old\n").unwrap();
    let mut running = Command::new(env!("CARGO_BIN_EXE_raft-sim"))
        .args(["sweep", "--seeds", "0..1000000", "--out", file.to_str().unwrap()])
        .stderr(std::process::Stdio::null())
        .spawn()
        .unwrap();
    while files_in(&directory).len() < 2 {
        assert!(running.try_wait().unwrap().is_none(), "it ended too early");
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    assert!(Command::new("kill").args(["-INT", &running.id().to_string()]).status().unwrap().success());
    assert_eq!(running.wait().unwrap().code(), Some(2));
    assert_eq!(files_in(&directory), ["results.jsonl"]);
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "old\n");
}

/// Goal: a failure that is no safety violation is told apart.
#[test]
fn a_result_says_how_a_trial_ended() {
    let config = SweepConfig {
        seeds: 0..60,
        without: vec![RuleName::Majority],
        shard: Shard { index: 1, count: 2 },
        ..SweepConfig::default()
    };
    let results: Vec<_> = Sweep::new(config).unwrap().collect();
    assert_eq!(results.iter().map(|result| result.seed).collect::<Vec<_>>(), (30..60).collect::<Vec<_>>());
    for result in results {
        assert_eq!(result.is_ok(), result.property.is_none());
        let letter = result.property.and_then(|property| property.chars().next());
        assert_eq!(result.outcome == TrialOutcome::Liveness, letter == Some('L'), "{result}");
    }
}

/// Goal: the lines of a sweep with dials carry them, and together with style and seed they are the same trial again, as a sweep and
/// for shrinking; a dial that makes no sense is refused before anything runs.
#[test]
fn fault_rates_are_part_of_a_trial() {
    let fault_rates = ["--fault-rate", "crash=off", "--fault-rate", "partition=300", "--without", "majority"];
    let output = sweep(&[&["--seeds", "0..12"], &fault_rates[..]].concat());
    let lines = String::from_utf8(output.stdout).unwrap();
    let results: Vec<serde_json::Value> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(results.iter().all(|result| result["dials"] == serde_json::json!({ "crash": 0, "partition": 300 })));
    assert!(results.iter().all(|result| result["faults"].get("crash").is_none()));
    let failed = results.iter().find(|result| result["outcome"] != "ok").expect("without majorities something breaks");

    let config = SweepConfig {
        seeds: 0..12,
        without: vec![RuleName::Majority],
        fault_rates: FaultRates::parse(&failed["dials"].to_string()).unwrap(),
        ..SweepConfig::default()
    };
    let again: String = Sweep::new(config).unwrap().map(|result| result.to_json() + "\n").collect();
    assert_eq!(again, lines);

    let shrunk = shrink(failed["seed"].as_u64().unwrap(), &fault_rates);
    assert!(shrunk.status.success());
    let said = String::from_utf8(shrunk.stderr).unwrap();
    assert!(said.starts_with(failed["property"].as_str().unwrap()), "{said}");

    for wrong in ["crush=1", "crash=6001", "crash"] {
        let refused = sweep(&["--seeds", "0..2", "--fault-rate", wrong]);
        assert_eq!((refused.status.code(), refused.stdout.len()), (Some(2), 0), "{wrong}");
    }
}

/// Goal: the situations of the protocol are counted if one asks for it, in each trial and in all together, and counting changes
/// nothing about a trial. Different trials come through different ones.
#[test]
fn situations_are_counted() {
    let sweep = |covers| -> Vec<_> {
        let config = SweepConfig { seeds: 0..10, styles: vec![Style::Schemes], covers, ..SweepConfig::default() };
        Sweep::new(config).unwrap().collect()
    };
    let (plain, counted) = (sweep(false), sweep(true));
    assert!(plain.iter().map(|result| &result.trace).eq(counted.iter().map(|result| &result.trace)));
    assert!(plain.iter().all(|result| result.situations.is_none()));
    let mut summary = SweepSummary::default();
    for result in &counted {
        summary.add(result);
    }
    let (all, most) = (summary.situations.unwrap().situations().count() as u64, counted[0].situations.unwrap());
    assert!(most > 1 && all > most, "{all} in all, {most} in the first");
    assert!(all < counted.iter().filter_map(|result| result.situations).sum(), "some situations are common");
}

/// Goal: where coverage leads, the same seeds come through a quarter more situations, nothing breaks all the same, and a trial is
/// reproducible: the line of a failure says that it was led, and shrinking it finds it again.
#[test]
fn coverage_leads_the_trouble() {
    let sweep = |guided, without: &[RuleName]| -> Vec<_> {
        let without = without.to_vec();
        Sweep::new(SweepConfig { seeds: 0..30, covers: true, guided, without, ..SweepConfig::default() })
            .unwrap()
            .collect()
    };
    let situations = |results: &[SweepResult]| results.iter().filter_map(|result| result.situations).sum::<u64>();
    let (drawn, led) = (sweep(false, &[]), sweep(true, &[]));
    assert!(led.iter().all(SweepResult::is_ok));
    assert!(situations(&led) * 4 > situations(&drawn) * 5, "{} and {}", situations(&led), situations(&drawn));
    let failures = sweep(true, &[RuleName::PersistVote]);
    let failure = failures.iter().find(|result| !result.is_ok()).expect("thirty seeds find a forgotten vote");
    assert!(failure.to_json().contains(r#""guided":true"#), "{}", failure.to_json());
    let shrunk = shrink(failure.seed, &["--guided", "--without", "persist-vote"]);
    let said = String::from_utf8(shrunk.stderr).unwrap();
    assert!(shrunk.status.success() && said.starts_with(failure.property.unwrap()), "{said}");
}

/// Goal: `shrink` repeats a trial that fails only with `--outsiders`. Method: some seed of a small sweep is such a trial.
#[test]
fn a_failure_that_needs_outsiders_is_shrunk() {
    let failures = |outsiders| {
        let without = vec![RuleName::CheckQuorum];
        let mut sweep = Sweep::new(SweepConfig { seeds: 0..40, without, outsiders, ..SweepConfig::default() }).unwrap();
        let failed = sweep.advance(40).into_iter().filter(|result| result.outcome != TrialOutcome::Ok);
        failed.map(|result| result.seed).collect::<Vec<_>>()
    };
    let anyway = failures(false);
    let seed = failures(true).into_iter().find(|seed| !anyway.contains(seed)).expect("a seed that needs outsiders");
    assert_eq!(shrink(seed, &["--without", "check-quorum"]).status.code(), Some(2));
    assert!(shrink(seed, &["--without", "check-quorum", "--outsiders"]).status.success());
}
