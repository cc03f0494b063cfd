//! What one command writes, another reads. `command_line.rs` has the flags and defaults.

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
fn export_replay_and_check() {
    assert_session(
        "pipeline-export",
        &[
            ("raft-sim export split-brain --format trace-json --out run.trace.json", 0, ""),
            ("raft-sim replay run.trace.json --json", 0, "\"same\":true"),
            ("raft-sim replay www/fixtures/4b4f5f8/trace.json", 0, "matches the trace"),
            ("raft-sim export run.trace.json --format shiviz", 0, "(?<host>"),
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
            ("raft-sim export split-brain --format edn --out history.edn && raft-sim check history.edn", 0, "holds"),
        ],
    );
}

#[test]
fn logs() {
    assert_session(
        "pipeline-logs",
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
        "pipeline-explore",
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
fn shrink() {
    assert_session(
        "pipeline-shrink",
        &[
            (
                "raft-sim shrink --style leader-crashes --seed 6 --without commit-current-term-only --out smaller.json",
                0,
                "",
            ),
            ("raft-sim run smaller.json --transcript", 0, "as expected"),
        ],
    );
}
