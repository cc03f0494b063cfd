//! From version 6 on, a server that is not listening answers no client, whether or not clients have latency.

use raft_sim::baseline::Design;
use raft_sim::{Action, BaselineWorld, ClusterConfig, Outcome, RuleName, Scenario, Time, Timeline};

const PAUSE: &str = r#"{"type":"pause","server":1}"#;
const RESUME: &str = r#"{"type":"resume","server":1}"#;
const WRITE: &str = r#"{"type":"clientWrite","client":"a","key":"x","value":"1","server":1}"#;

/// Applies actions at one instant, and then lets 100 ms pass.
macro_rules! play {
    ($run:expr, $actions:expr) => {{
        for action in $actions {
            $run.act(&Action::parse(action).unwrap()).unwrap();
        }
        $run.advance_to($run.shown().after(Time::of_ticks(100)), usize::MAX);
    }};
}

fn led_by_1(version: u32, mut cluster: ClusterConfig) -> Timeline {
    cluster.network.latency_ms = (Time::of_ticks(1), Time::of_ticks(2));
    // No follower times out while S1 is not listening.
    cluster.options.election_timeout_ms = Some((2_000, 3_000));
    let mut run = Timeline::new(Scenario { version, ..Scenario::of_cluster(cluster) }).unwrap();
    play!(run, [r#"{"type":"timeout","server":1}"#]);
    run
}

fn outcomes(run: &Timeline) -> Vec<Option<Outcome>> {
    run.world().operations().iter().map(raft_sim::Operation::outcome).collect()
}

#[test]
fn a_paused_server_takes_each_kind_of_request_when_it_resumes() {
    let read = |mode| format!(r#"{{"type":"clientRead","client":"a","key":"x","mode":"{mode}","server":1}}"#);
    let sync = r#"{"type":"clientSync","client":"a","server":1}"#;
    let requests = ["readIndex", "lease", "local", "session"].map(read).into_iter().chain([WRITE.into(), sync.into()]);
    for request in requests {
        for (version, while_paused, at_last) in [(5, Some(Outcome::Fail), Outcome::Fail), (6, None, Outcome::Ok)] {
            let mut run = led_by_1(version, ClusterConfig::of(3, 1));
            play!(run, [PAUSE, &request]);
            assert_eq!(outcomes(&run), [while_paused], "version {version}: {request}");
            play!(run, [RESUME]);
            assert_eq!(outcomes(&run), [Some(at_last)], "version {version}: {request}");
        }
    }
}

#[test]
fn a_leader_that_a_snapshot_blocks_takes_a_write_afterwards() {
    for (version, outcome) in [(5, Outcome::Fail), (6, Outcome::Ok)] {
        let mut cluster = ClusterConfig::of(3, 1);
        cluster.options.snapshot_ms = Time::of_ticks(50);
        cluster.rules.insert(RuleName::CopyOnWrite, false);
        let mut run = led_by_1(version, cluster);
        play!(
            run,
            [r#"{"type":"snapshot","server":1}"#, r#"{"type":"clientWrite","client":"a","key":"x","value":"1"}"#]
        );
        assert_eq!(outcomes(&run), [Some(outcome)], "version {version}");
    }
}

#[test]
fn a_request_right_after_the_resume_does_not_overtake_a_queued_one() {
    let mut run = led_by_1(6, ClusterConfig::of(3, 1));
    play!(run, [PAUSE, WRITE, RESUME, r#"{"type":"clientAppend","client":"a","key":"x","value":"2","server":1}"#]);
    assert_eq!(outcomes(&run), [Some(Outcome::Ok); 2]);
    assert!(run.world().servers()[0].state().eq([("x", "12")]));
}

#[test]
fn a_crash_loses_a_queued_write_and_refuses_the_next() {
    let mut run = led_by_1(6, ClusterConfig::of(3, 1));
    play!(run, [PAUSE, WRITE, r#"{"type":"crash","server":1}"#, WRITE]);
    assert_eq!(outcomes(&run), [Some(Outcome::Unknown), Some(Outcome::Fail)]);
}

#[test]
fn a_paused_server_of_another_design_queues_requests_too() {
    for (version, outcome) in [(5, Outcome::Fail), (6, Outcome::Ok)] {
        let design = Design::AsyncPrimary { failover_ms: None, copy_ms: Time::of_ticks(50) };
        let scenario = Scenario::of_cluster(ClusterConfig { design, ..ClusterConfig::of(3, 1) });
        let mut run: Timeline<BaselineWorld> = Timeline::begin(Scenario { version, ..scenario }).unwrap();
        play!(run, [PAUSE, WRITE]);
        play!(run, [RESUME]);
        assert_eq!(run.world().operations().last().unwrap().outcome(), Some(outcome), "version {version}");
    }
}
