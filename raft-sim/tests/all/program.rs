//! `raft-sim` among other programs: pipes, devices, links and large files.

use std::io::Read;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

const SCENARIO: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios/split-brain.json");

fn program(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_raft-sim")).args(arguments).output().unwrap()
}

/// An empty folder.
fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

/// Goal: every command explains itself.
#[test]
fn help_is_given_everywhere() {
    for command in ["run", "explore", "sweep", "shrink", "export", "replay", "check", "bugs", "bench"] {
        let output = program(&[command, "--help"]);
        assert!(output.status.success(), "{command}");
        assert!(String::from_utf8(output.stdout).unwrap().contains(&format!("raft-sim {command}")));
    }
}

/// Goal: a program that reads only the first line is no error that anybody hears of.
#[cfg(unix)]
#[test]
fn who_reads_no_further_hears_nothing() {
    let mut running = Command::new(env!("CARGO_BIN_EXE_raft-sim"))
        .args(["run", SCENARIO, "--detail"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    running.stdout.take().unwrap().read_exact(&mut [0]).unwrap();
    let output = running.wait_with_output().unwrap();
    assert_eq!(String::from_utf8(output.stderr).unwrap(), "");
}

/// Goal: what `--out` names is written to where a link leads, and what is no file stays what it is.
#[cfg(unix)]
#[test]
fn links_and_pipes_stay_what_they_are() {
    let folder = folder("out");
    let (file, link, pipe) = (folder.join("file"), folder.join("link"), folder.join("pipe"));
    std::fs::write(&file, "old").unwrap();
    std::os::unix::fs::symlink("file", &link).unwrap();
    let export = |out: &PathBuf| program(&["export", SCENARIO, "--format", "shiviz", "--out", out.to_str().unwrap()]);
    assert!(export(&link).status.success());
    assert!(link.is_symlink());
    let written = std::fs::read_to_string(&file).unwrap();
    assert!(written.len() > 1_000);

    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let read = std::thread::spawn({
        let pipe = pipe.clone();
        move || std::fs::read_to_string(pipe).unwrap()
    });
    assert!(export(&pipe).status.success());
    assert_eq!(read.join().unwrap(), written);
    assert!(!pipe.is_file() && pipe.exists());
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 3, "nothing half written is left");
}

/// Goal: what clients saw of other designs goes to the same judge as what they saw of Raft.
#[test]
fn other_designs_are_judged_from_files() {
    let folder = folder("designs");
    let scenario = |name: &str| format!("{}/../scenarios/{name}.json", env!("CARGO_MANIFEST_DIR"));
    for (name, verdict) in [("write-all", 0), ("async-primary", 1), ("read-write-quorums", 0)] {
        for format in ["history-jsonl", "edn"] {
            let file = folder.join(format!("{name}.{}", if format == "edn" { format } else { "jsonl" }));
            let file = file.to_str().unwrap();
            let exported = program(&["export", &scenario(name), "--format", format, "--out", file]);
            assert!(exported.status.success(), "{name}: {exported:?}");
            assert_eq!(program(&["check", file]).status.code(), Some(verdict), "{name} as {format}");
        }
    }
    assert_eq!(program(&["export", &scenario("write-all"), "--format", "shiviz"]).status.code(), Some(2));
}

/// Goal: a file that never ends is refused when it is longer than allowed.
#[cfg(unix)]
#[test]
fn endless_files_are_refused() {
    for arguments in [&["run", "/dev/zero"][..], &["explore", "/dev/zero"], &["check", "/dev/zero"]] {
        let output = program(arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(String::from_utf8(output.stderr).unwrap().contains("more than"), "{arguments:?}");
    }
}

/// Goal: an output that takes no more is told of as an error, and nothing panics.
#[cfg(target_os = "linux")]
#[test]
fn a_full_device_is_an_error() {
    for arguments in [&["run", SCENARIO][..], &["--help"], &["explore", "--depth", "2"]] {
        let full = std::fs::File::options().write(true).open("/dev/full").unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_raft-sim")).args(arguments).stdout(full).output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        assert_eq!((output.status.code(), said.lines().count()), (Some(2), 1), "{said}");
    }
}

/// Goal: no command replaces its input, however the two paths are spelled.
#[test]
fn an_output_that_is_the_input_is_refused() {
    let folder = folder("input");
    let scenario = std::fs::read_to_string(SCENARIO).unwrap();
    let (input, link) = (folder.join("mine"), folder.join("link"));
    let mut outs = vec![input.clone(), folder.join("../input/./mine")];
    #[cfg(unix)]
    std::os::unix::fs::symlink("mine", &link).unwrap();
    outs.extend(link.is_symlink().then_some(link));
    for (command, text) in [
        (&["export", "--format", "mermaid"][..], scenario.as_str()),
        (&["logs"], "S1: 1 1\nS2: 1\nS3: 1\n"),
        (&["explore", "--without", "majority"], r#"{"servers": 2}"#),
    ] {
        std::fs::write(&input, text).unwrap();
        for out in &outs {
            let output = program(&[command, &[input.to_str().unwrap(), "--out", out.to_str().unwrap()]].concat());
            let said = String::from_utf8(output.stderr).unwrap();
            assert_eq!(output.status.code(), Some(2), "{command:?}: {said}");
            assert!(said.contains("this file is the input; give --out another name"), "{said}");
            assert_eq!(std::fs::read_to_string(&input).unwrap(), text);
        }
    }
}

/// Goal: a file that cannot be written, or would replace another one of the same run, is refused before the work.
#[test]
fn outputs_are_checked_first() {
    let folder = folder("outputs");
    let (same, nowhere) = (folder.join("same"), folder.join("nowhere/file"));
    let (same, nowhere) = (same.to_str().unwrap(), nowhere.to_str().unwrap());
    for arguments in [
        &["sweep", "--seeds", "0..2", "--out", same, "--summary", same][..],
        &["sweep", "--seeds", "0..2", "--summary", nowhere],
        &["shrink", "--style", "swarm", "--seed", "1", "--without", "majority", "--out", nowhere],
        &["explore", "--out", nowhere],
    ] {
        let output = program(arguments);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
    }
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
}

/// Goal: a sweep that the system ends leaves nothing half written, as one that is interrupted by a key.
#[cfg(unix)]
#[test]
fn a_sweep_that_is_ended_leaves_nothing() {
    let folder = folder("ended");
    let out = folder.join("out");
    let mut running = Command::new(env!("CARGO_BIN_EXE_raft-sim"))
        .args(["sweep", "--seeds", "0..1000000", "--out", out.to_str().unwrap()])
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    while std::fs::read_dir(&folder).unwrap().count() == 0 {
        std::thread::yield_now();
    }
    assert!(Command::new("kill").args(["-TERM", &running.id().to_string()]).status().unwrap().success());
    assert_eq!(running.wait().unwrap().code(), Some(2));
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
}

/// Goal: what a client calls after it was answered comes after that, though simulated time has not gone on.
#[test]
fn histories_keep_the_order_of_events() {
    let folder = folder("order");
    // Without this pause, the read is called at the instant at which the other client's write returns.
    let (lesson, pause) = (include_str!("../../../scenarios/zookeeper-sessions.json"), "\"afterMs\": 60,");
    assert!(lesson.contains(pause));
    let scenario = folder.join("at-once.json");
    std::fs::write(&scenario, lesson.replace(pause, "")).unwrap();
    let scenario = scenario.to_str().unwrap();
    let out = folder.join("run.jsonl");
    let out = out.to_str().unwrap();
    let levels = |arguments: &[&str]| {
        let export = [&["export", scenario, "--format", "history-jsonl", "--out", out], arguments].concat();
        assert!(program(&export).status.success());
        String::from_utf8(program(&["check", out, "--level", "all"]).stdout).unwrap()
    };
    assert!(levels(&["--without-rule"]).contains("read-your-writes: VIOLATED"));
    let with_rule = levels(&[]);
    assert!(
        with_rule.contains("read-your-writes: holds") && with_rule.contains("linearizable: VIOLATED"),
        "{with_rule}"
    );
}

/// Goal: a variant of an experiment can be exported by itself.
#[test]
fn variants_are_exported() {
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios/lease-and-clock.json");
    let export = |variant: &str| program(&["export", scenario, "--variant", variant, "--format", "edn"]);
    assert!(export("beyond").status.success());
    assert_eq!(export("no-such").status.code(), Some(2));
}

/// Goal: what is linearizable is told to hold at every level at once, also where a search for one order of all keys would take long.
#[test]
fn what_is_linearizable_holds_at_every_level() {
    let folder = folder("levels");
    let (scenario, history) = (folder.join("busy.json"), folder.join("busy.jsonl"));
    let load = r#"{"clients":20,"thinkMs":1,"keys":5,"operations":{"get":1,"put":1}}"#;
    let text = format!(
        r#"{{"version":1,"id":"busy","title":{{"en":"busy"}},"cluster":{{"servers":3,"seed":1,"load":{load}}},
        "script":[{{"atMs":3000,"do":{{"type":"note","text":"enough"}}}}]}}"#
    );
    std::fs::write(&scenario, text).unwrap();
    let (scenario, history) = (scenario.to_str().unwrap(), history.to_str().unwrap());
    let exported = program(&["export", scenario, "--format", "history-jsonl", "--out", history]);
    assert!(exported.status.success(), "{exported:?}");
    for level in ["all", "sequential"] {
        let checked = program(&["check", history, "--level", level, "--budget", "100000"]);
        assert_eq!(checked.status.code(), Some(0), "{checked:?}");
    }
}

/// Goal: a script that comes to no end is not exported as if it had.
#[test]
fn half_a_run_is_not_exported() {
    let file = folder("stuck").join("stuck.json");
    let script = r#"[{"do":{"type":"restart","server":1}},{"do":{"type":"note","text":"never"}}]"#;
    let text =
        format!(r#"{{"version":1,"id":"stuck","title":{{"en":"stuck"}},"cluster":{{"servers":3}},"script":{script}}}"#);
    std::fs::write(&file, text).unwrap();
    let output = program(&["export", file.to_str().unwrap(), "--format", "history-jsonl"]);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
    let said = String::from_utf8(output.stderr).unwrap();
    assert!(said.contains("S1 is not crashed") && said.contains("--until-ms"), "{said}");
}

/// Goal: who asks for numbers gets nothing else.
#[test]
fn measured_series_are_a_table_and_no_more() {
    let output = program(&["run", SCENARIO, "--metrics-csv"]);
    let table = String::from_utf8(output.stdout).unwrap();
    let columns = |line: &str| line.split(',').count();
    assert!(table.lines().count() > 10);
    assert!(table.lines().all(|line| columns(line) == columns(table.lines().next().unwrap())));
    assert!(String::from_utf8(output.stderr).unwrap().contains("as expected"));
}
