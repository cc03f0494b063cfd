//! What the releases stored opens with the hashes that they gave it. Never regenerate these.

use raft_sim::export::Trace;
use raft_sim::{Recording, Scenario, Time, Timeline};
use serde_json::Value;

fn fixture(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../www/fixtures/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Goal: stored recordings replay to their hashes, and keep their version when they are continued and saved again.
#[test]
fn stored_recordings_replay_and_can_be_continued() {
    for (release, version) in [
        ("172bb09", 1),
        ("4b4f5f8", 2),
        ("3c1017a", 3),
        ("e11a81e3", 4),
        ("d11af528", 5),
        ("d829e1a7", 5),
        ("e370c1df", 5),
        ("a66137fe", 5),
        ("53a2d8c0", 5),
        ("1a5f9a50", 5),
        ("d17e570c", 5),
        ("1a76faa2", 5),
        ("0d83b5f3", 5),
        ("130fff52", 5),
        ("e4ed7c4e", 5),
        ("1d923e43", 5),
        ("091d067e", 5),
        ("5e88aa8a", 5),
        ("2397d1a1", 5),
        ("ba33e847", 5),
    ] {
        for line in fixture(&format!("{release}/runs.jsonl")).lines() {
            let stored: Value = serde_json::from_str(line).unwrap();
            let open = |json: &str| Timeline::replay(&Recording::parse(json).unwrap()).unwrap();
            let mut run = open(stored["recording"].as_str().unwrap());
            assert_eq!(
                format!("{:016x}", run.world().trace_hash()),
                stored["traceHash"],
                "{release} {}",
                stored["name"]
            );

            run.advance_to(run.world().now().after(Time::of_ticks(300)), usize::MAX);
            let reopened = open(&serde_json::to_string(&run.record()).unwrap());
            assert_eq!(
                (reopened.scenario().version, reopened.world().trace_hash()),
                (version, run.world().trace_hash())
            );
        }
    }
}

#[test]
fn a_stored_trace_replays_event_by_event() {
    for release in [
        "4b4f5f8", "3c1017a", "e11a81e3", "d11af528", "d829e1a7", "e370c1df", "a66137fe", "53a2d8c0", "1a5f9a50",
        "d17e570c", "9632b105", "1a76faa2", "0d83b5f3", "130fff52", "e4ed7c4e", "1d923e43", "091d067e", "5e88aa8a",
        "2397d1a1", "ba33e847",
    ] {
        let json = fixture(&format!("{release}/trace.json"));
        let trace = Trace::parse(&json).unwrap();
        let report = trace.replay().unwrap();
        assert!(report.divergence.is_none() && report.events > 0, "{release}: {:?}", report.divergence);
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
