//! The command lines that the docs of 172bb09 and 4b4f5f8 show, with their exit codes and results. Sweeps have fewer seeds
//! here. `command_line.rs` has the flags and defaults.

#![cfg(unix)]

use std::path::Path;
use std::process::Command;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// Runs shell lines one after another in a folder that looks like a checkout. Each has its exit code and a part of its output.
fn assert_session(name: &str, lines: &[(&str, i32, &str)]) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    for linked in ["scenarios", "raft-sim", "www"] {
        std::os::unix::fs::symlink(Path::new(ROOT).join(linked), folder.join(linked)).unwrap();
    }
    let programs = Path::new(env!("CARGO_BIN_EXE_raft-sim")).parent().unwrap();
    let path = format!("{}:{}", programs.display(), std::env::var("PATH").unwrap());
    for (line, code, part) in lines {
        let output = Command::new("sh").args(["-c", line]).env("PATH", &path).current_dir(&folder).output().unwrap();
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(
            output.status.code() == Some(*code) && printed.contains(part),
            "{line}: {}\n{printed:.2000}",
            output.status
        );
    }
}

#[test]
fn run_and_list() {
    assert_session(
        "released-run",
        &[
            ("raft-sim run scenarios/figure-8.json --transcript", 0, "as expected"),
            ("raft-sim run raft-sim/tests/version-1.json", 1, "bbdf1b65b56fffcf"),
            ("raft-sim run figure-8 --transcript", 0, "it leads term 5"),
            ("raft-sim run figure-8 --without-rule", 0, "I4"),
            ("raft-sim run lease-and-clock --variant beyond", 0, "I29"),
            ("raft-sim run figure-8 --detail", 0, "AppendEntries"),
            ("raft-sim run split-brain --metrics", 0, "elections"),
            ("raft-sim list", 0, "figure-8"),
            ("raft-sim completions zsh", 0, "#compdef raft-sim"),
            ("raft-sim completions fish", 0, "complete -c raft-sim"),
        ],
    );
}

#[test]
fn export_replay_and_check() {
    assert_session(
        "released-export",
        &[
            ("raft-sim export scenarios/figure-8.json --format mermaid", 0, "sequenceDiagram"),
            ("raft-sim export split-brain --format mermaid --out split-brain.mmd && cat split-brain.mmd", 0, "S1->>S"),
            ("raft-sim export split-brain --format trace-json --out run.trace.json", 0, ""),
            ("raft-sim replay run.trace.json --json", 0, "\"same\":true"),
            ("raft-sim replay www/fixtures/4b4f5f8/trace.json", 0, "matches the trace"),
            ("raft-sim export run.trace.json --format shiviz", 0, "(?<host>"),
            ("raft-sim export --seed 1 --servers 3 --until-ms 800 --format shiviz", 0, "S3 {"),
            (
                "raft-sim export --seed 1 --until-ms 500 --format tla --out run.ndjson && cat run.ndjson",
                0,
                "BecomeLeader",
            ),
            ("sed -n 's/^\"run\":\\(.*\\),$/\\1/p' www/fixtures/4b4f5f8/trace.json > recording.json", 0, ""),
            (
                "raft-sim export recording.json --format chrome-trace --out run.chrome.json && cat run.chrome.json",
                0,
                "traceEvents",
            ),
            ("raft-sim export scenarios/split-brain.json --format history-jsonl --out run.jsonl", 0, ""),
            ("raft-sim check run.jsonl --level all", 0, "writes-follow-reads: holds"),
            (
                "raft-sim export split-brain --format history-jsonl | raft-sim check - --level all",
                0,
                "linearizable: holds",
            ),
            ("raft-sim export --seed 1 --format history-jsonl | raft-sim check -", 0, "no client operations"),
            ("raft-sim export split-brain --format edn --out history.edn && raft-sim check history.edn", 0, "holds"),
            ("raft-sim check raft-sim/tests/histories/stale-read.jsonl --level all", 1, "sequential: holds"),
            ("raft-sim check raft-sim/tests/histories/named-processes.edn", 1, "line 7, :index 25"),
        ],
    );
}

#[test]
fn logs() {
    assert_session(
        "released-logs",
        &[
            ("raft-sim logs 'S1: 1 2 4; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3'", 0, "S5 can win; votes: S2 S3 S4 S5"),
            ("echo '1 2; 1 2; 1' > logs.txt; raft-sim logs logs.txt --json", 0, "\"safePrefix\":[1,2]"),
            ("raft-sim logs logs.txt --out history.json && raft-sim run history.json --transcript", 0, "as expected"),
        ],
    );
}

#[test]
fn explore() {
    assert_session(
        "released-explore",
        &[
            ("raft-sim explore --without persist-vote --crashes 1 --invariant I1 --out two-leaders.json", 1, "I1"),
            ("raft-sim run two-leaders.json --transcript", 0, "I1"),
            (
                "raft-sim explore --servers 4 --without majority --invariant I1 --out - | raft-sim run - --transcript",
                0,
                "I1",
            ),
        ],
    );
}

#[test]
fn sweep_and_shrink() {
    let rates = |option: &str| {
        format!("raft-sim sweep --seeds 0..2 {option} crash=off {option} partition=120 {option} drop=50")
    };
    assert_session(
        "released-sweep",
        &[
            ("raft-sim sweep --seeds 0..2 --jobs 2", 0, "\"seed\":1"),
            ("raft-sim sweep --seeds 4711..4712 --style reads", 0, "\"seed\":4711"),
            (&rates("--dial"), 0, "\"partition\":120"),
            (&rates("--fault-rate"), 0, "\"partition\":120"),
            ("raft-sim shrink --style swarm --seed 1 --without majority", 0, "\"script\""),
        ],
    );
}

#[test]
fn long_commands() {
    assert_session(
        "released-long",
        &[
            ("raft-sim explore --json", 0, "\"verdict\":\"exhausted\""),
            ("raft-sim run scenarios/fsync-ceiling.json --all", 0, "without-rule"),
            (
                "raft-sim sweep --seeds 0..10 --style all --jobs 2 --out results.jsonl && cat results.jsonl",
                0,
                "\"seed\":9",
            ),
            (
                "raft-sim shrink --style leader-crashes --seed 6 --without commit-current-term-only --out smaller.json",
                0,
                "",
            ),
            ("raft-sim run smaller.json --transcript", 0, "as expected"),
        ],
    );
}
