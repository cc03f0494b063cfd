//! Any moment of a run can be visited again, and nothing that is done later changes it.

use raft_core::Rules;
use raft_sim::chaos::{Chaos, Style, Trial};
use raft_sim::{
    Action, Branch, BranchId, ClusterConfig, Condition, ErrorCode, Event, EventId, MessagePattern, MessageSelector,
    Recording, Replay, Scenario, ScenarioRunner, Time, Timeline, World,
};

const FIGURE_8: &str = include_str!("../../../scenarios/figure-8.json");
const SPLIT_BRAIN: &str = include_str!("../../../scenarios/split-brain.json");

fn scenario(json: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::parse(json).unwrap()).unwrap();
    assert!(timeline.run_script(100_000));
    timeline
}

/// A run with trouble of all kinds, done by hand so to say.
fn troubled(seed: u64) -> Timeline {
    let mut chaos = Chaos::new(Style::Swarm, seed);
    let mut timeline = Timeline::of_cluster(chaos.cluster().clone()).unwrap();
    while chaos.next_time() < Time::of_ticks(1_500) {
        timeline.advance_to(chaos.next_time(), usize::MAX);
        for action in chaos.next_fault(timeline.world()) {
            let _ = timeline.act(&action);
        }
    }
    timeline.advance_to(Time::of_ticks(1_500), usize::MAX);
    timeline
}

fn seek_agrees_with_a_straight_run(timeline: &mut Timeline) {
    let head = timeline.branch().head_step();
    timeline.seek(0).unwrap();
    let mut straight = vec![timeline.world().state_hash()];
    while timeline.world().steps() < head {
        assert!(timeline.step());
        straight.push(timeline.world().state_hash());
    }
    for i in 0..=head.min(300) {
        let step = i.wrapping_mul(2_654_435_761) % (head + 1);
        timeline.seek(step).unwrap();
        assert_eq!(timeline.world().steps(), step);
        assert_eq!(timeline.world().state_hash(), straight[step as usize], "step {step} of {head}");
    }
    timeline.seek(head).unwrap();
    assert_eq!(timeline.world().state_hash(), straight[head as usize]);
}

/// Goal: the same seed gives the same run, another seed another one; a world that runs alone agrees with a timeline.
#[test]
fn a_run_is_a_function_of_its_seed() {
    for seed in 0..30 {
        let (one, other) = (troubled(seed), troubled(seed));
        assert_eq!(one.world().trace_hash(), other.world().trace_hash());
        assert_eq!(one.world().state_hash(), other.world().state_hash());
        assert_ne!(one.world().trace_hash(), troubled(seed + 1_000).world().trace_hash());
    }
    let (mut one, mut other) = (Trial::new(Style::Swarm, 7), Trial::with_rules(Style::Swarm, 7, Rules::SAFE));
    assert_eq!(one.run(), other.run());
    assert_eq!(one.world().trace_hash(), other.world().trace_hash());
}

/// Goal: every moment that is sought equals the moment of the straight run, with faults and across scripts.
#[test]
fn any_moment_can_be_visited_again() {
    for json in [FIGURE_8, SPLIT_BRAIN] {
        seek_agrees_with_a_straight_run(&mut scenario(json));
    }
    for seed in 0..12 {
        seek_agrees_with_a_straight_run(&mut troubled(seed));
    }
}

/// Goal: going to a time shows that time and the steps that are due, also if the script ends by waiting, which has no events.
#[test]
fn going_to_a_time_does_not_pass_it() {
    let mut timeline = scenario(
        r#"{"version": 5, "id": "quiet", "title": "Quiet", "cluster": {"servers": 3, "seed": 1}, "script": [
            {"afterMs": 1}, {"afterMs": 1, "do": {"type": "crash", "server": 1}}, {"afterMs": 1}, {"afterMs": 1}]}"#,
    );
    let mut times = Vec::new();
    timeline.for_each_step(|world, events| times.push((world.now(), events.is_empty())));
    assert!(times.last().unwrap().1, "the last step has events");
    for time in times.iter().flat_map(|&(time, _)| [Time(time.0.saturating_sub(1)), time]) {
        let due = times.partition_point(|&(other, _)| other <= time) as u32;
        assert!(timeline.step_at(time) <= due, "{time}");
        timeline.seek_time(time).unwrap();
        assert_eq!((timeline.world().steps(), timeline.shown()), (due, time));
    }
}

/// Goal: acting in the past opens a branch; the old one keeps its events, its hashes and its head; the new one can be
/// sought like any other.
#[test]
fn a_fork_leaves_the_old_branch_untouched() {
    let mut timeline = troubled(3);
    let head = timeline.branch().head_step();
    let hash = (timeline.world().trace_hash(), timeline.world().state_hash());
    let events: Vec<_> = timeline.events(EventId(0), usize::MAX).map(|(_, event)| event).collect();
    timeline.seek(head / 2).unwrap();
    let middle = timeline.world().state_hash();
    timeline.act(&Action::Heal).unwrap();
    assert_eq!((timeline.current(), timeline.branches().len()), (BranchId(1), 2));
    assert_eq!(timeline.branch().origin, Some((BranchId(0), head / 2)));
    timeline.advance_to(Time::of_ticks(3_000), usize::MAX);
    seek_agrees_with_a_straight_run(&mut timeline);
    timeline.seek(head / 2).unwrap();
    assert_eq!(timeline.world().state_hash(), middle);

    timeline.switch_branch(BranchId(0), None).unwrap();
    assert_eq!(timeline.branch().head_step(), head);
    assert_eq!((timeline.world().trace_hash(), timeline.world().state_hash()), hash);
    assert!(timeline.events(EventId(0), usize::MAX).map(|(_, event)| event).eq(events));
}

/// Goal: acting at the head goes on with the same branch, and forking without acting opens one.
#[test]
fn only_the_past_forks() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 1)).unwrap();
    timeline.advance_to(Time::of_ticks(400), usize::MAX);
    timeline.act(&Action::Crash { server: 1, lose_unsynced: true }).unwrap();
    assert_eq!(timeline.branches().len(), 1);
    assert_eq!(timeline.world().now(), Time::of_ticks(400));
    assert_eq!(timeline.fork().unwrap(), BranchId(1));
    timeline.act(&Action::Restart { server: 1 }).unwrap();
    assert_eq!(timeline.branches().len(), 2);
}

/// Goal: who goes back over a quiet stretch and acts there is at the end of the run: later moments that were shown once are no
/// part of it, or what follows from the action would come too late.
#[test]
fn an_action_ends_the_run_where_it_is_done() {
    let mut timeline =
        Timeline::of_cluster(ClusterConfig { servers: 3, seed: Some(1), ..ClusterConfig::default() }).unwrap();
    while timeline.next_time().is_some_and(|next| next < timeline.world().now().after(Time::of_ticks(20))) {
        timeline.step();
    }
    let (step, quiet) = (timeline.world().steps(), timeline.world().now().after(Time::of_ticks(19)));
    timeline.advance_to(quiet, usize::MAX);
    assert_eq!((timeline.world().steps(), timeline.branch().end_time()), (step, quiet));
    timeline.seek(step).unwrap();
    timeline.act(&Action::Timeout { server: 1 }).unwrap();
    assert_eq!(timeline.branches().len(), 1);
    assert!(timeline.branch().end_time() < quiet);
    assert!(timeline.next_time().unwrap() >= timeline.branch().end_time());
}

/// Goal: a recording of a run with branches, loaded again, has the same branches, hashes and moment.
#[test]
fn recordings_replay_to_the_same_run() {
    for seed in 0..10 {
        let mut timeline = troubled(seed);
        let third = timeline.branch().head_step() / 3;
        timeline.seek(third).unwrap();
        timeline.act(&Action::Note { text: "elsewhere".into() }).unwrap();
        timeline.advance_to(Time::of_ticks(1_000), usize::MAX);
        timeline.switch_branch(BranchId(0), Some(third)).unwrap();

        let json = serde_json::to_string(&timeline.record()).unwrap();
        let mut copy = Timeline::replay(&Recording::parse(&json).unwrap()).unwrap();
        assert_eq!(copy.record(), timeline.record());
        assert_eq!(copy.world().state_hash(), timeline.world().state_hash());
        for branch in 0..2 {
            copy.switch_branch(BranchId(branch), None).unwrap();
            timeline.switch_branch(BranchId(branch), None).unwrap();
            assert_eq!(copy.world().trace_hash(), timeline.world().trace_hash(), "seed {seed} branch {branch}");
            assert_eq!(copy.world().state_hash(), timeline.world().state_hash());
        }
    }
}

/// Goal: what is written of a run is its recording, also what was written before and what came in since.
#[test]
fn a_run_is_written_as_it_is_recorded() {
    let mut timeline = troubled(4);
    let written = |timeline: &Timeline| serde_json::to_string(&timeline.document()).unwrap();
    for turn in 0..3 {
        assert_eq!(written(&timeline), serde_json::to_string(&timeline.record()).unwrap());
        timeline.seek(timeline.branch().head_step() - turn).unwrap();
        timeline.act(&Action::Note { text: format!("note {turn}") }).unwrap();
    }
    let counts: Vec<_> = timeline.branches().iter().map(Branch::action_count).collect();
    assert_eq!(counts[1..], [1, 1], "the first note continued the branch, the others left one");
}

/// Goal: a recording that is read and run again in slices, of whatever length, becomes the same run as one that is run at once.
#[test]
fn a_recording_replays_in_slices() {
    let mut timeline = troubled(3);
    timeline.seek(timeline.branch().head_step() / 2).unwrap();
    timeline.act(&Action::Note { text: "elsewhere".into() }).unwrap();
    timeline.advance_to(Time::of_ticks(1_000), usize::MAX);
    let json = serde_json::to_string(&timeline.document()).unwrap();
    for steps in [1, 7, 100_000] {
        let mut replay = Replay::<World>::new(Recording::parse(&json).unwrap()).unwrap();
        let mut slices = 1;
        while !replay.advance(steps).unwrap() {
            slices += 1;
        }
        let copy = replay.finish().unwrap();
        assert_eq!(copy.record(), timeline.record());
        assert_eq!(copy.world().state_hash(), timeline.world().state_hash());
        assert_eq!(slices == 1, steps == 100_000, "{slices} slices of {steps}");
    }
}

/// Goal: actions count as steps of a slice, so that many in a row do not make it long.
#[test]
fn actions_in_a_row_are_replayed_in_slices() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(1, 1)).unwrap();
    for _ in 0..100 {
        timeline.act(&Action::Note { text: "again".into() }).unwrap();
    }
    let mut replay = Replay::<World>::new(timeline.record()).unwrap();
    assert!(!replay.advance(99).unwrap());
    assert!(replay.advance(1).unwrap());
    assert_eq!(replay.finish().unwrap().record(), timeline.record());
}

/// Goal: a branch that left where its parent stood still goes on from its own time when it is loaded again.
#[test]
fn a_recorded_branch_starts_at_its_own_time() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(1, 1)).unwrap();
    timeline.act(&Action::Crash { server: 1, lose_unsynced: true }).unwrap();
    timeline.advance_to(Time::of_ticks(1_000), usize::MAX);
    timeline.fork().unwrap();
    timeline.act(&Action::Restart { server: 1 }).unwrap();
    timeline.switch_branch(BranchId(0), None).unwrap();
    timeline.advance_to(Time::of_ticks(2_000), usize::MAX);
    let copy = Timeline::replay(&timeline.record()).unwrap();
    assert_eq!(copy.record(), timeline.record());
}

/// Goal: whatever is refused changes nothing and has the code that programs match on.
#[test]
fn refused_actions_change_nothing() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 4)).unwrap();
    assert!(timeline.run_until(&Condition::Leader { server: None, term: None }, 10_000));
    let leader = timeline.world().leader().unwrap().id().0;
    let (crashed, paused) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    timeline.act(&Action::Crash { server: crashed, lose_unsynced: true }).unwrap();
    timeline.act(&Action::Pause { server: paused }).unwrap();
    let long = "x".repeat(10_000);
    let write =
        |key: &str| Action::ClientWrite { client: "c".into(), key: key.into(), value: "1".into(), server: None };
    let missing = MessagePattern { from: Some(crashed), to: Some(crashed), ..MessagePattern::default() };
    let latency = |a, b, min: u64, max: u64| Action::SetLatency {
        a,
        b,
        min_ms: Time::of_ticks(min),
        max_ms: Time::of_ticks(max),
        one_way: false,
    };
    let table = [
        (Action::Crash { server: 4, lose_unsynced: true }, ErrorCode::UnknownServer),
        (Action::Restart { server: 0 }, ErrorCode::UnknownServer),
        (Action::SetDiskLatency { server: 9, ms: Time(0), max_ms: None }, ErrorCode::UnknownServer),
        (Action::Cut { a: 1, b: 7, one_way: false }, ErrorCode::UnknownServer),
        (Action::Partition { groups: vec![vec![1], vec![8]] }, ErrorCode::UnknownServer),
        (Action::Drop { message: MessageSelector::Id(999_999) }, ErrorCode::UnknownMessage),
        (Action::Deliver { message: MessageSelector::Fits(missing) }, ErrorCode::UnknownMessage),
        (Action::Crash { server: crashed, lose_unsynced: true }, ErrorCode::ServerCrashed),
        (Action::Timeout { server: crashed }, ErrorCode::ServerCrashed),
        (Action::Pause { server: crashed }, ErrorCode::ServerCrashed),
        (Action::Restart { server: leader }, ErrorCode::ServerRunning),
        (Action::Resume { server: leader }, ErrorCode::ServerRunning),
        (Action::Propose { server: paused, command: "x=1".into() }, ErrorCode::Refused),
        (Action::Timeout { server: paused }, ErrorCode::Refused),
        (Action::SetClockRate { server: 1, permille: 0 }, ErrorCode::OutOfRange),
        (Action::SetLoss { a: None, b: None, permille: 1_001, one_way: false }, ErrorCode::OutOfRange),
        (latency(None, None, 5, 4), ErrorCode::OutOfRange),
        (write(""), ErrorCode::OutOfRange),
        (write("a=b"), ErrorCode::OutOfRange),
        (Action::Propose { server: leader, command: long.clone() }, ErrorCode::TooLarge),
        (Action::Note { text: long }, ErrorCode::TooLarge),
        (Action::Cut { a: 2, b: 2, one_way: true }, ErrorCode::InvalidLink),
        (Action::Partition { groups: vec![vec![1, 2], vec![2, 3]] }, ErrorCode::InvalidLink),
        (latency(Some(1), None, 1, 2), ErrorCode::InvalidLink),
        (Action::SetLoss { a: None, b: None, permille: 1, one_way: true }, ErrorCode::InvalidLink),
        (Action::SetDuplication { a: Some(1), b: None, permille: 1, one_way: false }, ErrorCode::InvalidLink),
        (Action::SetDuplication { a: None, b: None, permille: 1_001, one_way: false }, ErrorCode::OutOfRange),
        (Action::HoldLink { a: 2, b: 2, one_way: false }, ErrorCode::InvalidLink),
        (Action::ReleaseLink { a: 1, b: 9, one_way: false }, ErrorCode::UnknownServer),
        (Action::Flap { a: 1, b: 2, up_ms: Time(0), down_ms: Time(9_000), one_way: true }, ErrorCode::OutOfRange),
        (Action::Tear { server: crashed, entries: 1 }, ErrorCode::ServerCrashed),
        (Action::JumpClock { server: crashed, ms: 1 }, ErrorCode::ServerCrashed),
        (Action::JumpClock { server: leader, ms: i64::MIN }, ErrorCode::OutOfRange),
        (Action::SetDiskLies { server: 9, on: true }, ErrorCode::UnknownServer),
        (Action::SetApplyLatency { server: 9, ms: Time(0) }, ErrorCode::UnknownServer),
        (Action::SetDiskLatency { server: 1, ms: Time(2), max_ms: Some(Time(1)) }, ErrorCode::OutOfRange),
    ];
    for (action, code) in table {
        let before = (timeline.world().state_hash(), timeline.world().trace_hash(), timeline.record());
        let error = timeline.act(&action).expect_err(&action.to_string());
        assert_eq!(error.code, code, "{action}: {error}");
        assert_eq!(
            (timeline.world().state_hash(), timeline.world().trace_hash(), timeline.record()),
            before,
            "{action}"
        );
    }
    let before = (timeline.world().state_hash(), timeline.record());
    assert_eq!(timeline.seek(9_999).unwrap_err().code, ErrorCode::UnknownMoment);
    assert_eq!(timeline.switch_branch(BranchId(5), None).unwrap_err().code, ErrorCode::UnknownMoment);
    assert_eq!(timeline.switch_branch(BranchId(0), Some(9_999)).unwrap_err().code, ErrorCode::UnknownMoment);
    assert_eq!(timeline.explain(EventId(9_999)).unwrap_err().code, ErrorCode::UnknownMoment);
    assert_eq!((timeline.world().state_hash(), timeline.record()), before);
    while timeline.branches().len() < raft_sim::limits::MAX_BRANCHES {
        timeline.fork().unwrap();
    }
    assert_eq!(timeline.fork().unwrap_err().code, ErrorCode::TooManyBranches);
    assert_eq!(timeline.branches().len(), raft_sim::limits::MAX_BRANCHES);
}

/// Goal: what happens at the same moment happens in the order in which it was planned, every time.
#[test]
fn ties_are_broken_the_same_way_every_time() {
    let run = || {
        let mut config = ClusterConfig::of(5, 9);
        config.network.latency_ms = (Time::of_ticks(10), Time::of_ticks(10));
        let mut timeline = Timeline::of_cluster(config).unwrap();
        for server in 1..=5 {
            timeline.act(&Action::Timeout { server }).unwrap();
        }
        timeline.advance_to(Time::of_ticks(10), usize::MAX);
        timeline
    };
    let timeline = run();
    let ids = timeline.events(EventId(0), usize::MAX).filter(|(_, event)| event.name() == "delivered");
    let ids: Vec<_> = ids.filter_map(|(_, event)| event.envelope().map(|envelope| envelope.message)).collect();
    assert!(ids.len() >= 20 && ids.is_sorted(), "{ids:?}");
    assert_eq!(timeline.world().trace_hash(), run().world().trace_hash());
}

/// Goal: causes come before their effects, and each follows from what it should: an arrival from a sending or a copy, a
/// loss from either or from a crash, a write that is durable from one that was started.
#[test]
fn every_event_knows_its_cause() {
    for seed in 0..40 {
        let timeline = troubled(seed);
        for (id, event) in timeline.events(EventId(0), usize::MAX) {
            let cause = event.cause().and_then(|cause| timeline.event(cause));
            assert!(event.cause().is_none_or(|cause| cause < id), "event {} comes before its cause", id.0);
            let cause_name = cause.as_ref().map_or("none", Event::name);
            let expected: &[&str] = match event.name() {
                "delivered" | "duplicated" => &["sent", "duplicated"],
                "lost" => &["sent", "duplicated", "acted"],
                "writeDurable" => &["writeStarted"],
                "crashed" | "restarted" => &["acted"],
                _ => continue,
            };
            assert!(expected.contains(&cause_name), "{} follows from {cause_name}", event.name());
            let same_message = cause.as_ref().and_then(Event::envelope).zip(event.envelope());
            if let Some((of_cause, of_event)) = same_message.filter(|_| event.name() != "duplicated") {
                assert_eq!(of_cause.message, of_event.message);
            }
        }
    }
}

/// Goal: a timer that runs out in the very moment in which a message arrives does so before, and not because of it; what the
/// server does then follows from the timer.
#[test]
fn timers_do_not_follow_from_what_arrives() {
    let mut ties = 0;
    for seed in 0..20 {
        let mut config = ClusterConfig::of(5, seed);
        config.network.latency_ms = (Time::of_ticks(10), Time::of_ticks(10));
        let mut timeline = Timeline::of_cluster(config).unwrap();
        for round in 1..=10 {
            timeline.advance_to(Time::of_ticks(500 * round), usize::MAX);
            let leader = timeline.world().leader().map_or(1, |node| node.id().0);
            _ = timeline.act(&Action::Crash { server: leader, lose_unsynced: true });
            timeline.advance_to(Time::of_ticks(500 * round + 250), usize::MAX);
            _ = timeline.act(&Action::Restart { server: leader });
        }
        let events: Vec<_> = timeline.events(EventId(0), usize::MAX).map(|(_, event)| event).collect();
        for event in events.iter().filter(|event| event.name() == "becomePreCandidate") {
            let cause = event.cause().map(|id| events[id.0 as usize].name());
            assert_eq!(cause, Some("electionTimeout"), "seed {seed}: {}", event.sentence(timeline.world()));
        }
        for (at, event) in events.iter().enumerate().filter(|(_, event)| event.name() == "electionTimeout") {
            assert_eq!(event.cause(), None, "seed {seed}: {}", event.sentence(timeline.world()));
            let next = events[at..].iter().find(|next| next.server() != event.server() || next.name() == "delivered");
            ties += usize::from(next.is_some_and(|next| next.name() == "delivered" && next.time == event.time));
        }
    }
    assert!(ties > 0, "no message arrived as a timer ran out");
}

/// Goal: a branch that opens where two others are still the same has left the one that was there first.
#[test]
fn a_branch_leaves_the_one_that_its_beginning_belongs_to() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 1)).unwrap();
    timeline.advance_to(Time::of_ticks(1000), usize::MAX);
    for (step, server, parent) in [(60, 1, 0), (30, 1, 0), (30, 1, 0), (31, 2, 3)] {
        timeline.seek(step).unwrap();
        timeline.act(&Action::Crash { server, lose_unsynced: true }).unwrap();
        timeline.advance_to(Time::of_ticks(1000), usize::MAX);
        assert_eq!(timeline.branch().origin, Some((BranchId(parent), step)));
    }
}

/// Goal: a recording that asks for more steps than a run may have is refused before any is taken.
#[test]
fn recordings_without_end_are_refused() {
    let mut run = serde_json::to_value(Timeline::of_cluster(ClusterConfig::of(3, 1)).unwrap().record()).unwrap();
    run["branches"][0]["headStep"] = 4_000_000_000_u32.into();
    let recording = Recording::parse(&run.to_string()).unwrap();
    let refusal = Timeline::replay(&recording).err().unwrap();
    assert_eq!((refusal.code, refusal.path.as_deref()), (ErrorCode::OutOfRange, Some("branches")));
}

/// Goal: the hashes of the built-in scenarios are pinned, so that every build of the engine can be compared with this one.
/// To pin them anew after a change of behaviour: `UPDATE_HASHES=1 cargo test -p raft-sim --test all pinned`.
#[test]
fn hashes_of_the_scenarios_are_pinned() {
    let folder = std::path::Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios"));
    let pinned = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/all/expected-hashes.json");
    let mut files: Vec<_> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "json"));
    files.sort();
    let mut found = serde_json::Map::new();
    for file in files {
        let scenario = Scenario::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
        for run in scenario.runs() {
            let mut lab = ScenarioRunner::new(run.scenario).unwrap();
            assert!(lab.run_script(1_000_000));
            let hashes = serde_json::json!({
                "steps": lab.steps(),
                "events": lab.events(),
                "traceHash": format!("{:016x}", lab.trace_hash()),
                "stateHash": format!("{:016x}", lab.state_hash()),
            });
            found.insert(run.name, hashes);
        }
    }
    let found = serde_json::Value::Object(found);
    if std::env::var_os("UPDATE_HASHES").is_some() {
        return std::fs::write(pinned, format!("{found:#}\n")).unwrap();
    }
    let expected: serde_json::Value = serde_json::from_str(&std::fs::read_to_string(pinned).unwrap()).unwrap();
    assert_eq!(found, expected, "if the behaviour was meant to change, pin the hashes anew");
}

/// Goal: a moment that was left stands in for no moment of another branch, and for no earlier one.
/// Method: jump about between three branches, and compare with one walk along each.
#[test]
fn jumps_between_branches_find_the_moments_of_each() {
    let mut timeline = troubled(3);
    let head = timeline.branch().head_step();
    for step in [head / 2, head / 4] {
        timeline.seek(step).unwrap();
        timeline.act(&Action::Note { text: "elsewhere".into() }).unwrap();
        timeline.advance_to(Time::of_ticks(1_500), usize::MAX);
    }
    let walks = [0, 1, 2].map(|branch| {
        timeline.switch_branch(BranchId(branch), None).unwrap();
        let mut hashes = Vec::new();
        timeline.for_each_step(|world, _| hashes.push(world.trace_hash()));
        hashes
    });
    for i in 0..300_usize {
        let branch = i / 2 % 3;
        let at = i.wrapping_mul(2_654_435_761) % walks[branch].len();
        timeline.switch_branch(BranchId(branch), Some(at as u32 + 1)).unwrap();
        assert_eq!(timeline.world().trace_hash(), walks[branch][at], "step {} of branch {branch}", at + 1);
    }
}

/// Goal: what a timeline says of commitments without going through them is what its events say, also on a fork.
#[test]
fn commitments_are_found_without_reading_the_events() {
    for seed in 0..10 {
        let mut timeline = troubled(seed);
        for _ in 0..3 {
            let commits: Vec<_> = timeline
                .events(EventId(0), usize::MAX)
                .filter(|(_, event)| event.name() == "commitAdvanced")
                .map(|(id, event)| (id, event.time, event.term_and_index().1))
                .collect();
            let highest = commits.iter().map(|&(.., index)| index).max();
            let decision = commits.iter().find(|&&(.., index)| Some(index) == highest).map(|&(id, ..)| id);
            assert_eq!(timeline.last_decision(), decision, "seed {seed}");

            timeline.fork().unwrap();
            let window = Time::of_ticks(40);
            let mut times: Vec<_> = commits.iter().map(|&(_, time, _)| time).collect();
            times.dedup_by_key(|time| time.0 / window.0);
            assert_eq!(timeline.commit_times(window).collect::<Vec<_>>(), times, "seed {seed}");
            timeline.seek(timeline.world().steps() / 2).unwrap();
        }
    }
}
