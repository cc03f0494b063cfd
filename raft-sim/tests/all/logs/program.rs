//! `raft-sim logs`.

use std::io::Write;
use std::process::{Command, Stdio};

/// The exit code, stdout and stderr.
fn raft_sim(arguments: &[&str], stdin: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-sim"));
    command.args(arguments).current_dir(env!("CARGO_TARGET_TMPDIR"));
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(stdin.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_file_stdin_and_inline_text_give_the_same_report() {
    let text = "S1: 1 2\nS2: 1 2\nS3: 1 3";
    std::fs::write(concat!(env!("CARGO_TARGET_TMPDIR"), "/given logs.txt"), text).unwrap();
    let inline = raft_sim(&["logs", text], "");
    assert_eq!(raft_sim(&["logs", "given logs.txt"], ""), inline);
    assert_eq!(raft_sim(&["logs", "-"], text), inline);
    assert_eq!(inline.0, 0);
    for part in ["S3 can win", "overwrites [2] on S1 from index 2", "up to index 1 [1]", "no-op entry is switched off"]
    {
        assert!(inline.1.contains(part), "{part} in {}", inline.1);
    }
}

#[test]
fn the_history_runs_as_a_scenario() {
    let (_, scenario, report) = raft_sim(&["logs", "1 2; 1; 1", "--out", "-", "--json"], "");
    assert_eq!(raft_sim(&["run", "-"], &scenario).0, 0);
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    let scenario: serde_json::Value = serde_json::from_str(&scenario).unwrap();
    assert_eq!(report["reachability"]["history"]["scenario"], scenario);
}

#[test]
fn the_exit_code_tells_the_verdict() {
    for (arguments, code, message) in [
        (&["logs", "1 3; 2 3"][..], 1, "contradict Log Matching"),
        (&["logs", "S1: 1\nS2: x"], 2, "line 2: \"x\" is not a term"),
        (
            &["logs", "S1: 112\nS2: 11\nS3: 1"],
            2,
            "line 1: 112 may be several terms or one; write \"1 1 2\" or \"[112]\"",
        ),
        (&["logs", "// S1: 5 6 7\n// S2: 5 8"], 2, "every line is a comment"),
        (&["logs", "missing1"], 2, "missing1: "),
        (&["logs", "1 2; 1", "--budget", "0"], 3, "within 0 states"),
    ] {
        let (actual, stdout, stderr) = raft_sim(arguments, "");
        assert_eq!(actual, code, "{arguments:?}");
        assert!(stdout.contains(message) || stderr.contains(message), "{stdout}{stderr}");
    }
}

#[test]
fn skipped_text_is_named() {
    let text = "Logs:\nindex: 1 2\nS1: 1 1 (leader)\nS2: 1";
    let (_, report, _) = raft_sim(&["logs", text], "");
    for part in
        ["title on line 1: Logs:", "header on line 2: index: 1 2", "note on line 3: (leader)", "majority: 2 of 2"]
    {
        assert!(report.contains(part), "{part} in {report}");
    }
    let report: serde_json::Value = serde_json::from_str(&raft_sim(&["logs", text, "--json"], "").1).unwrap();
    assert_eq!(report["skipped"][0], serde_json::json!({ "line": 1, "kind": "title", "text": "Logs:" }));
}
