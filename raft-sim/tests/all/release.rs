//! Runs of version 1 keep the hashes that release 172bb09 gave them. Never regenerate these.

use raft_sim::{Recording, Scenario, Time, Timeline};
use serde_json::Value;

/// Goal: stored recordings replay to their hashes, and stay version 1 when they are continued and saved again.
#[test]
fn stored_recordings_replay_and_can_be_continued() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/fixtures/172bb09/runs.jsonl");
    for line in std::fs::read_to_string(path).unwrap().lines() {
        let stored: Value = serde_json::from_str(line).unwrap();
        let open = |json: &str| Timeline::replay(&Recording::parse(json).unwrap()).unwrap();
        let mut run = open(stored["recording"].as_str().unwrap());
        assert_eq!(format!("{:016x}", run.world().trace_hash()), stored["traceHash"], "{}", stored["name"]);

        run.advance_to(run.world().now().after(Time::of_ticks(300)), usize::MAX);
        let reopened = open(&serde_json::to_string(&run.record()).unwrap());
        assert_eq!((reopened.scenario().version, reopened.world().trace_hash()), (1, run.world().trace_hash()));
    }
}

/// Goal: a run that meets every difference between the versions keeps its trace hash, and the state hash that traces end with.
#[test]
fn version_1_keeps_its_trace_and_state_hashes() {
    let hashes = |version| {
        let scenario = Scenario::parse(include_str!("../version-1.json")).unwrap();
        let mut run = Timeline::new(Scenario { version, ..scenario }).unwrap();
        assert!(run.run_script(100_000));
        format!("{:016x} {:016x}", run.world().trace_hash(), run.world().state_hash())
    };
    assert_eq!(hashes(1), "bbdf1b65b56fffcf 75af9ec3b27b8f55");
    assert_ne!(hashes(2), hashes(1));
}
