//! The command line itself: flags, defaults and exit codes, names, stdin and stdout, JSON output.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

struct Outcome {
    code: i32,
    stdout: String,
    stderr: String,
}

/// Runs a command line in a folder. `@` stands for the repository's root.
fn run_in(folder: &Path, line: &str, stdin: &[u8]) -> Outcome {
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft-sim"))
        .args(line.split_whitespace().map(|word| word.replace('@', ROOT)))
        .current_dir(folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(stdin).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    Outcome { code: output.status.code().unwrap(), stdout: text(output.stdout), stderr: text(output.stderr) }
}

fn pipe(line: &str, stdin: &[u8]) -> Outcome {
    run_in(Path::new(env!("CARGO_TARGET_TMPDIR")), line, stdin)
}

fn run(line: &str) -> Outcome {
    pipe(line, b"")
}

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

fn json(outcome: &Outcome) -> Value {
    serde_json::from_str(&outcome.stdout).unwrap_or_else(|error| panic!("{error}: {}", outcome.stderr))
}

/// Goal: every flag is accepted, and each command line has its documented exit code.
#[test]
fn command_lines_have_their_exit_codes() {
    let folder = empty_folder("exit-codes");
    let table = [
        ("", 0),
        ("-h", 0),
        ("--version", 0),
        ("rnu", 2),
        ("run", 2),
        ("run @/scenarios/first-election.json --transcript --detail --metrics --metrics-csv --metrics", 0),
        ("run --all @/scenarios/first-election.json", 0),
        ("run @/scenarios/first-election.json --all --detail", 2),
        ("run @/scenarios/lease-and-clock.json --variant=none --variant beyond --without-rule", 0),
        ("run @/scenarios/first-election.json @/scenarios/first-election.json", 2),
        (
            "explore --servers 2 --spares 1 --timeouts 1 --heartbeats 1 --proposals 1 --reads 1 --crashes 1 --drops 1 \
             --duplicates 1 --snapshots 1 --changes 1 --transfers 1 --terms 3 --entries 3 --messages 9 --depth 2 \
             --without no-op --without pre-vote --invariant I1 --invariant I4 --slow-disks --leases --no-symmetry \
             --keep-stale --jobs 1 --max-states 1000 --out found.json",
            3,
        ),
        ("explore --jobs 65", 2),
        (
            "sweep --seeds 0..1 --style calm --shard 0/1 --jobs 2 --without fast-backup --fault-rate crash=off --fault-rate drop=5 \
             --shrink --out lines --summary sums --coverage --outsiders --fail-fast",
            0,
        ),
        ("sweep --seeds 0..0 --style all --guided", 0),
        ("sweep --seeds 0..1 --jobs 1025", 2),
        ("sweep --seeds 0..1 --dial crash=off", 2),
        (
            "shrink --style calm --seed 0 --without fast-backup --fault-rate crash=off --guided --budget 1 --out small",
            2,
        ),
        ("shrink --seed 0", 2),
        ("export --seed 1 --servers 5 --until-ms 300.5 --format trace-json --out -trace", 0),
        ("replay -- -trace", 0),
        ("replay", 2),
        ("export @/scenarios/lease-and-clock.json --variant beyond --without-rule --format history-jsonl --out ops", 0),
        ("export @/scenarios/first-election.json --servers 3 --format edn", 2),
        ("export @/scenarios/first-election.json --seed 1 --format edn", 2),
        ("export --seed 1 --without-rule --format edn", 2),
        ("export --seed 1 --servers 26 --format edn", 2),
        ("export --seed 1 --until-ms -1 --format edn", 2),
        ("export --seed 1", 2),
        ("export --format edn", 2),
        ("check @/raft-sim/tests/histories/stale-read.jsonl --level all --budget 1000 --witness --json", 1),
        ("bugs --from 5 --schedules 0 --guided --only no:majority --only no:no-op --jobs 2 --budget 1 --out table", 1),
        ("bench --growth --help", 0),
    ];
    for (line, code) in table {
        let outcome = run_in(&folder, line, b"");
        assert_eq!(outcome.code, code, "{line}: {}", outcome.stderr);
        // The one valid line that ends with 2 must have got past the parser.
        assert!(!line.starts_with("shrink --style") || outcome.stderr.contains("nothing fails"), "{}", outcome.stderr);
    }
    assert_eq!(run("--version").stdout, format!("raft-sim {}\n", env!("CARGO_PKG_VERSION")));
}

/// Goal: the documented defaults hold.
#[test]
fn defaults_hold() {
    for (short, spelled_out) in [
        ("export --seed 1 --format shiviz", "--servers 3 --until-ms 1000"),
        ("sweep --seeds 0..1", "--style swarm --shard 0/1"),
        ("explore --depth 3 --json", "--servers 3 --spares 0 --timeouts 2 --proposals 1 --crashes 0"),
        ("check @/raft-sim/tests/histories/stale-read.jsonl", "--level linearizable"),
    ] {
        let output = run(short).stdout;
        assert!(!output.is_empty() && output == run(&format!("{short} {spelled_out}")).stdout, "{short}");
    }
    for (command, option, default) in [
        ("check", "--budget", 10_000_000),
        ("shrink", "--budget", 20_000),
        ("bugs", "--budget", 4_000),
        ("bugs", "--schedules", 100_000),
        ("bugs", "--from", 0),
        ("bugs", "--jobs", 1),
        ("sweep", "--jobs", 1),
    ] {
        let help = run(&format!("{command} -h")).stdout;
        let (_, after) = help.split_once(&format!("{option} <")).unwrap();
        assert!(after.split_once("[default: ").unwrap().1.starts_with(&format!("{default}]")), "{command} {option}");
    }
}

#[test]
fn typos_get_a_suggestion() {
    for (line, suggestion) in [
        ("explroe", "'explore'"),
        ("run x --transcipt", "'--transcript'"),
        ("explore --without persistVot", "did you mean persist-vote?"),
        ("sweep --seeds 0..1 --style swram", "did you mean swarm?"),
        ("export --seed 1 --format mermiad", "did you mean mermaid?"),
        ("check x --level linearisable", "did you mean linearizable?"),
        ("bugs --only no:majorty", "did you mean no:majority?"),
        ("explore --without x", "choose from persist-vote, "),
    ] {
        let outcome = run(line);
        assert!(outcome.code == 2 && outcome.stderr.contains(suggestion), "{line}: {}", outcome.stderr);
    }
}

/// Goal: `-` is stdin or stdout and never a file, so commands can be piped into each other.
#[test]
fn a_hyphen_is_stdin_or_stdout() {
    let folder = empty_folder("hyphen");
    let explore = "explore --servers 4 --proposals 0 --without majority --invariant I1 --out -";
    let found = run_in(&folder, explore, b"");
    assert!(found.code == 1 && found.stderr.contains("I1"), "{}", found.stderr);
    let report = json(&pipe("run - --json", found.stdout.as_bytes()));
    assert!(report["violations"].as_array().unwrap().iter().any(|violation| violation["id"] == "I1"));

    let trace = run_in(&folder, "export - --format trace-json --out -", found.stdout.as_bytes()).stdout;
    assert_eq!(json(&pipe("replay - --json", trace.as_bytes()))["same"], true);
    let history = run("export @/scenarios/normal-operation.json --format history-jsonl").stdout;
    assert_eq!(pipe("check -", history.as_bytes()).code, 0);
    assert_eq!(json(&pipe("explore - --json --depth 1", br#"{"servers":2}"#))["verdict"], "depthReached");
    assert!(run_in(&folder, "sweep --seeds 0..1 --out -", b"").stdout.contains("\"seed\":0"));
    assert!(run_in(&folder, "bugs --schedules 0 --out -", b"").stdout.starts_with("| bug |"));
    assert_eq!(run_in(&folder, "sweep --seeds 0..1 --summary -", b"").code, 2);
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
    assert!(pipe("run -", b"{").stderr.starts_with("raft-sim: stdin: "));
}

#[test]
fn rules_have_two_spellings() {
    let explore = |rule| json(&run(&format!("explore --depth 3 --json --without {rule}")));
    assert_eq!(explore("pre-vote"), explore("preVote"));
    for &rule in raft_sim::RuleName::ALL {
        let camel_case = serde_json::to_value(rule).unwrap();
        let line = format!("sweep --seeds 0..0 --without {} --without {}", rule.name(), camel_case.as_str().unwrap());
        assert_eq!(run(&line).code, 0, "{line}");
    }
}

#[test]
fn json_reports_agree_with_the_text() {
    let line = "run @/scenarios/figure-8.json --without-rule";
    let (text, report) = (run(line).stdout, json(&run(&format!("{line} --json --transcript --metrics"))));
    assert!(text.contains(&format!("{} steps, {} events", report["steps"], report["events"])));
    assert!(text.contains(report["traceHash"].as_str().unwrap()));
    assert!(text.contains(report["violations"][0]["message"].as_str().unwrap()));
    assert!(report["asExpected"] == true && report["modified"] == true);
    assert!(report["transcript"][0].is_string() && report["metrics"][0]["name"].is_string());
    let all = run("run @/scenarios/figure-8.json --all --json").stdout;
    assert!(all.lines().count() > 1);
    assert!(all.lines().all(|line| serde_json::from_str::<Value>(line).unwrap()["run"].is_string()));

    let trace = run("export --seed 1 --format trace-json").stdout;
    let replayed = pipe(
        "replay - --json",
        trace.replace("\"seed\": 1", "\"seed\": 2").replace("\"seed\":1", "\"seed\":2").as_bytes(),
    );
    assert_eq!((replayed.code, &json(&replayed)["same"]), (1, &Value::Bool(false)));
    assert!(json(&replayed)["divergence"]["expected"].is_string());
}

/// Goal: files saved by Windows tools are read.
#[test]
fn utf_16_is_read() {
    let scenario =
        "\u{feff}".to_owned() + &std::fs::read_to_string(format!("{ROOT}/scenarios/first-election.json")).unwrap();
    let expected = pipe("run -", scenario.as_bytes());
    assert_eq!(expected.code, 0);
    for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let bytes: Vec<_> = scenario.encode_utf16().flat_map(to_bytes).collect();
        assert_eq!(pipe("run -", &bytes).stdout, expected.stdout);
    }
}

/// Goal: every command says how to save a file in another encoding, or a compressed one, and does not blame its contents.
#[test]
fn what_is_not_text_is_refused_with_the_remedy() {
    let files: [&[u8]; 8] = [
        b"A elei\xe7\xe3o",
        b"\xef\xbb\xbfS1: 1\n\n\n\xff",
        b"\xff\xfe\n\0\0\xd8",
        b"\xff\xfe{",
        b"{\0}\0",
        b"\x1f\x8b\x08\0\0\0\0\0\0\x03",
        b"PK\x03\x04\x14\0",
        b"BZh91AY&SY\xc1",
    ];
    for bytes in files {
        for line in ["check -", "run -", "replay -", "logs -"] {
            let outcome = pipe(line, bytes);
            assert!(outcome.stderr.contains("save it as UTF-8, or decompress it"), "{line}: {}", outcome.stderr);
            assert_eq!(outcome.code, 2, "{line}");
        }
    }
}

#[test]
fn a_markdown_fence_around_a_scenario_is_named() {
    let scenario = std::fs::read_to_string(format!("{ROOT}/scenarios/first-election.json")).unwrap();
    for (text, line) in [
        (format!("```json\n{scenario}```\n"), 1),
        (format!("Try this:\n\n~~~\n{scenario}~~~\n"), 3),
        (format!("{scenario}```\n"), scenario.lines().count() + 1),
    ] {
        let error = pipe("run -", text.as_bytes()).stderr;
        assert!(error.contains(&format!("remove the Markdown code fence at line {line} ")), "{error}");
    }
}

#[test]
fn completions_know_commands_and_names() {
    let script = run("completions bash").stdout;
    assert!(["explore", "--without-rule", "persist-vote", "chrome-trace"].iter().all(|word| script.contains(word)));
}

/// Goal: the program contains every file of `scenarios/` and runs it from any folder; a file of the same name wins.
#[test]
fn built_in_scenarios_run_by_name() {
    let files = std::fs::read_dir(format!("{ROOT}/scenarios")).unwrap();
    let files = files.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<_> = files.filter_map(|file| Some(file.strip_suffix(".json")?.to_owned())).collect();
    names.sort();
    let list = run("list").stdout;
    assert_eq!(list.lines().map(|line| line.split(' ').next().unwrap()).collect::<Vec<_>>(), names);
    let described = run("list --json").stdout;
    let mut described = described.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    assert_eq!(described.find(|line| line["name"] == "figure-8").unwrap()["rule"], "commit-current-term-only");

    let folder = empty_folder("built-in");
    std::fs::create_dir(folder.join("figure-8")).unwrap();
    let by_name = run_in(&folder, "run figure-8", b"");
    assert_eq!((by_name.code, by_name.stdout), (0, run("run @/scenarios/figure-8.json").stdout));
    std::fs::copy(format!("{ROOT}/scenarios/first-election.json"), folder.join("split-brain")).unwrap();
    assert!(run_in(&folder, "run split-brain", b"").stdout.starts_with("first-election"));
    for line in ["run figur-8", "run scenarios/figure-8.json", "export figure8 --format edn"] {
        let outcome = run_in(&folder, line, b"");
        assert!(outcome.code == 2 && outcome.stderr.contains("did you mean figure-8?"), "{line}: {}", outcome.stderr);
    }
}

/// Goal: a trace converts to what its scenario gives directly, unless it was changed.
#[test]
fn traces_are_converted() {
    let trace = run("export split-brain --format trace-json").stdout;
    for options in ["trace-json", "edn", "mermaid --no-heartbeats --until-ms 400"] {
        let converted = pipe(&format!("export - --format {options}"), trace.as_bytes());
        assert_eq!(converted.code, 0, "{}", converted.stderr);
        assert!(converted.stdout == run(&format!("export split-brain --format {options}")).stdout, "{options}");
    }
    let changed = pipe("export - --format edn", trace.replace("\"seed\":", "\"seed\":1").as_bytes());
    assert!(changed.code == 2 && changed.stderr.contains("does not replay"), "{}", changed.stderr);
    assert_eq!(pipe("export - --format edn --without-rule", trace.as_bytes()).code, 2);
}

#[test]
fn export_warns_on_stderr() {
    let long = "export --seed 3 --servers 5 --until-ms 10000 --format mermaid";
    let cut = run(long);
    assert!(cut.code == 0 && cut.stderr.contains("the diagram is cut at") && cut.stderr.contains("--no-heartbeats"));
    assert_eq!(run(&format!("{long} --no-heartbeats")).stderr, "");
    let misnamed = run_in(&empty_folder("misnamed"), "export --seed 1 --format chrome-trace --out a.chrome.json", b"");
    assert!(misnamed.code == 0 && misnamed.stderr.contains("speedscope"));
    assert_eq!(run("export --seed 1 --format edn --no-heartbeats").code, 2);
}

/// Goal: 50 MB of JSON are refused within 1 GB of address space, whichever kind of input they claim to be.
#[cfg(target_os = "linux")]
#[test]
fn large_input_is_refused_within_a_memory_limit() {
    let file = empty_folder("large").join("large.json");
    let items = format!(r#"{{"a":"{}"}},"#, "x".repeat(11)).repeat(2_500_000);
    let trace = run("export --seed 1 --until-ms 0 --format trace-json").stdout;
    let trace = trace.split_once("\"end\":").unwrap().0.to_owned() + "\"end\":";
    for start in [r#"{"version":1,"script":"#, r#"{"version":1,"branches":"#, &trace] {
        std::fs::write(&file, format!("{start}[{items}0]}}")).unwrap();
        let output = Command::new("sh")
            .args(["-c", r#"ulimit -v 1000000 && exec "$0" export "$1" --format edn"#, env!("CARGO_BIN_EXE_raft-sim")])
            .arg(&file)
            .output()
            .unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(2) && stderr.contains("at most"), "{stderr}");
    }
    std::fs::remove_file(file).unwrap();
}

#[test]
fn the_text_form_is_refused_with_a_remedy() {
    for line in ["run -", "export - --format edn", "check -", "replay -", "explore -", "logs -"] {
        let outcome = pipe(line, b"# a post\nservers 3\nelect S1\n> S1 leads.\nwrite x = 1\n");
        assert_eq!(outcome.code, 2, "{line}");
        assert!(outcome.stderr.contains("line 2: this is a scenario in the text form"), "{line}: {}", outcome.stderr);
        assert!(outcome.stderr.contains("`npx raft-playground compile FILE > scenario.json`"), "{line}");
    }
}

#[test]
fn check_names_the_option_for_knossos() {
    let history = b"0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil\n";
    let strict = pipe("check -", history);
    assert!(strict.code == 1 && strict.stdout.contains("--nil-matches-any"), "{}{}", strict.stdout, strict.stderr);
    assert_eq!(pipe("check - --nil-matches-any", history).code, 0);
}
