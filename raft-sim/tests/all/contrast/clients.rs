//! The clients of other designs are those of Raft: the same operations, patience, loads and links.

use raft_sim::baseline::{Design, missed_writes};
use raft_sim::{
    Action, Amount, BaselineWorld, ClientsConfig, ClusterConfig, Condition, LoadConfig, MessageSelector, MetricName,
    Metrics, Operation, OperationMix, Outcome, ReadName, Scenario, ScenarioRunner, Time, Timeline,
};

use super::register::{is_linearizable, verdict};

const ASYNC: Design = Design::AsyncPrimary { failover_ms: None, copy_ms: Time(50_000) };

const fn quorum(r: u64, w: u64) -> Design {
    Design::Quorum { n: 5, r, w, write_back: true }
}

fn of(design: Design, servers: usize, seed: u64) -> ClusterConfig {
    ClusterConfig { design, ..ClusterConfig::of(servers, seed) }
}

fn begin(config: ClusterConfig) -> Timeline<BaselineWorld> {
    Timeline::begin(Scenario::of_cluster(config)).unwrap()
}

/// Everything that a client can do with a key, one after the other, with what it is told each time.
fn told(lab: &mut ScenarioRunner) -> Vec<String> {
    let (client, key) = (|| "c".to_owned(), || "x".to_owned());
    let put = |value: &str| Action::ClientWrite { client: client(), key: key(), value: value.into(), server: None };
    let append = |value: &str| Action::ClientAppend { client: client(), key: key(), value: value.into(), server: None };
    let cas = |expected: Option<&str>, value: &str| Action::ClientCas {
        client: client(),
        key: key(),
        expected: expected.map(Into::into),
        value: value.into(),
        server: None,
    };
    let delete = || Action::ClientDelete { client: client(), key: key(), server: None };
    let read = || Action::ClientRead { client: client(), key: key(), server: None, mode: ReadName::ReadIndex };
    let long = "y".repeat(raft_sim::limits::MAX_TEXT_BYTES);
    let actions = [
        read(),
        cas(Some("1"), "2"),
        cas(None, "1"),
        append("2"),
        read(),
        append(&long),
        cas(Some("1"), "3"),
        cas(Some("12"), "3"),
        read(),
        delete(),
        delete(),
        read(),
        append("4"),
        put("5"),
        read(),
    ];
    for action in actions {
        lab.act(&action).unwrap();
        lab.advance_to(lab.now().after(Time::of_ticks(500)), usize::MAX);
    }
    lab.operations()
        .iter()
        .map(|Operation { kind, returned, .. }| format!("{kind:?} {:?}", returned.unwrap().1))
        .collect()
}

/// Goal: what an operation does to a key, and what its client is told, is the same with every design as with Raft.
#[test]
fn operations_mean_the_same_everywhere() {
    let run = |design: Design| {
        let mut lab = ScenarioRunner::new(Scenario::of_cluster(of(design, 5, 1))).unwrap();
        lab.advance_to(Time::of_ticks(2_000), usize::MAX);
        told(&mut lab)
    };
    let raft = run(Design::Raft);
    assert_eq!(raft.iter().filter(|line| line.ends_with("Fail")).count(), 1, "one append is too long: {raft:?}");
    for design in [Design::WriteAll, ASYNC, quorum(3, 3)] {
        assert_eq!(run(design.clone()), raft, "{design:?}");
    }
}

/// Half a minute of ten clients that ask by themselves, over a network that loses one message out of twenty.
fn loaded(design: Design, seed: u64, operations: OperationMix) -> Timeline<BaselineWorld> {
    let mut config = of(design, 5, seed);
    config.network.loss_permille = 50;
    config.clients = ClientsConfig { latency_ms: (Time(500), Time(4_000)), ..ClientsConfig::default() };
    config.load = LoadConfig { think_ms: Time(50_000), ..LoadConfig::closed(10, operations) };
    let mut timeline = begin(config);
    timeline.advance_to(Time::of_ticks(30_000), usize::MAX);
    timeline
}

/// Goal: clients that ask by themselves find a server of any design, also where only one takes writes, and what they see is
/// judged. A single primary is linearizable whatever they ask for; quorums with write-back are for puts and gets, but their
/// compare-and-set lets two clients win at once (Herlihy 1991).
#[test]
fn a_load_asks_any_design() {
    let everything = OperationMix { get: 3, put: 1, append: 1, cas: 3, delete: 1 };
    let registers = OperationMix { get: 1, put: 1, ..OperationMix::NONE };
    let swaps = OperationMix { get: 1, cas: 1, ..OperationMix::NONE };
    for (design, operations, is_good) in [
        (Design::WriteAll, everything, true),
        (ASYNC, everything, true),
        (quorum(3, 3), registers, true),
        (quorum(3, 3), swaps, false),
    ] {
        let timeline = loaded(design.clone(), 3, operations);
        let world = timeline.world();
        let ended = world.operations().iter().filter(|operation| operation.outcome() == Some(Outcome::Ok)).count();
        assert!(ended > 500, "{design:?}: only {ended} operations were answered");
        assert_eq!(is_linearizable(world.operations().iter()), is_good, "{design:?}, {operations:?}");
    }
    let redirects = loaded(Design::WriteAll, 3, everything).world().client_tally().redirects;
    assert!(redirects > 0, "clients that guess wrongly are shown the primary");
}

/// Goal: a read that is counted as stale misses a write in the judge's eyes, too, under a load and at whichever servers.
#[test]
fn stale_reads_are_never_good() {
    let puts_and_deletes = OperationMix { get: 3, put: 3, delete: 1, ..OperationMix::NONE };
    let design = Design::Quorum { n: 5, r: 1, w: 1, write_back: false };
    let timeline = loaded(design, 5, puts_and_deletes);
    let operations = timeline.world().operations();
    let stale = timeline.world().tally().stale_reads as usize;
    assert!(stale > 10, "only {stale} stale reads");
    assert_eq!(missed_writes(operations).len(), stale, "the same whether counted on the way or afterwards");
    assert!(verdict(operations.iter()).conflict().is_some());
}

/// Goal: a write that is sent again is carried out again, because nobody remembers it: what Raft's client sessions are for
/// (dissertation §6.3).
#[test]
fn a_copy_is_another_write() {
    let mut timeline = begin(of(Design::WriteAll, 3, 1));
    let append = Action::ClientAppend { client: "a".into(), key: "x".into(), value: "1".into(), server: None };
    timeline.act(&Action::Pause { server: 3 }).unwrap();
    timeline.act(&append).unwrap();
    // The write is on two disks, and its client is told nothing.
    timeline.advance_to(Time::of_ticks(3_000), usize::MAX);
    timeline.act(&Action::Resume { server: 3 }).unwrap();
    timeline.act(&Action::ClientRetry { client: "a".into(), server: None }).unwrap();
    timeline.advance_to(Time::of_ticks(4_000), usize::MAX);
    assert_eq!(timeline.world().operations().get(0).unwrap().outcome(), Some(Outcome::Ok));
    assert_eq!(timeline.world().servers()[2].value("x").as_deref(), Some("11"));
}

/// Goal: links flap, and keep what goes over them, as they do in the world of Raft.
#[test]
fn links_flap_and_hold() {
    let mut timeline = begin(of(Design::WriteAll, 3, 1));
    let write =
        |value: &str| Action::ClientWrite { client: "a".into(), key: "x".into(), value: value.into(), server: None };
    let value = |timeline: &Timeline<BaselineWorld>| timeline.world().servers()[1].value("x");
    timeline.act(&Action::HoldLink { a: 1, b: 2, one_way: true }).unwrap();
    timeline.act(&write("1")).unwrap();
    timeline.advance_to(Time::of_ticks(90), usize::MAX);
    assert_eq!(value(&timeline), None);
    timeline.act(&Action::ReleaseLink { a: 1, b: 2, one_way: true }).unwrap();
    timeline.advance_to(Time::of_ticks(91), usize::MAX);
    assert_eq!(value(&timeline).as_deref(), Some("1"));
    timeline.act(&Action::HoldLink { a: 1, b: 2, one_way: true }).unwrap();
    timeline.act(&write("one by one")).unwrap();
    timeline.advance_to(Time::of_ticks(180), usize::MAX);
    let kept = timeline.world().messages()[0].id;
    let message = || MessageSelector::Id(kept.0.into());
    timeline.act(&Action::Duplicate { message: message() }).unwrap();
    timeline.act(&Action::Release { message: message() }).unwrap();
    timeline.advance_to(Time::of_ticks(181), usize::MAX);
    assert_eq!(value(&timeline).as_deref(), Some("one by one"), "the link lets one message go");
    timeline.act(&Action::ReleaseLink { a: 1, b: 2, one_way: true }).unwrap();
    timeline.advance_to(Time::of_ticks(200), usize::MAX);
    let is_new = |sent_at: Time| sent_at > Time::of_ticks(180);
    assert!(timeline.world().messages().iter().all(|message| is_new(message.sent_at)), "its copy goes with the rest");
    let (up_ms, down_ms) = (Time::of_ticks(1_000), Time::of_ticks(1_000));
    timeline.act(&Action::Flap { a: 1, b: 2, up_ms, down_ms, one_way: false }).unwrap();
    timeline.advance_to(Time::of_ticks(1_500), usize::MAX);
    timeline.act(&write("2")).unwrap();
    timeline.advance_to(Time::of_ticks(2_000), usize::MAX);
    assert_eq!(value(&timeline).as_deref(), Some("one by one"), "the link is cut");
    timeline.advance_to(Time::of_ticks(2_500), usize::MAX);
    assert_eq!(value(&timeline).as_deref(), Some("2"), "it works again, and the primary tries again");
}

/// Goal: what a design costs is measured as it is of Raft: with five servers a write to all takes eight messages in one round, one
/// to a primary that copies later none before its answer.
#[test]
fn the_cost_of_a_design_is_measured() {
    let measured = |design: Design, name: MetricName| {
        let mut lab = ScenarioRunner::new(Scenario::of_cluster(of(design, 5, 1))).unwrap();
        let write = Action::ClientWrite { client: "a".into(), key: "x".into(), value: "1".into(), server: None };
        lab.act(&write).unwrap();
        lab.advance_to(Time::of_ticks(95), usize::MAX);
        let totals = lab.metrics(Metrics::WINDOW).totals;
        totals.into_iter().find(|total| total.name == name).map(|total| total.value.to_string())
    };
    assert_eq!(measured(Design::WriteAll, MetricName::Messages).as_deref(), Some("8"));
    assert_eq!(measured(Design::WriteAll, MetricName::MaxHops).as_deref(), Some("2"));
    assert_eq!(measured(quorum(3, 3), MetricName::MaxHops).as_deref(), Some("4"));
    assert_eq!(measured(ASYNC, MetricName::MaxHops).as_deref(), Some("0"));
    assert_eq!(measured(Design::WriteAll, MetricName::LogEntries), None, "it has no log");
    let of_metric =
        |name: MetricName| Condition::Metric { name, server: None, at_least: Some(Amount::of(1)), at_most: None };
    let mut scenario = Scenario::of_cluster(of(Design::WriteAll, 3, 1));
    for (name, is_known) in [(MetricName::Messages, true), (MetricName::Elections, false)] {
        scenario.script =
            vec![raft_sim::ScriptStep { expect: Some(of_metric(name)), ..raft_sim::ScriptStep::default() }];
        assert_eq!(scenario.validate().is_ok(), is_known, "{name:?}");
    }
}
