//! The judges on what clients of simulated clusters saw: nothing to object to while all rules are on, and the right objection
//! to the right operations when the rule is off that promises what is judged.

use raft_sim::consistency::{DEFAULT_BUDGET, Level, Verdict, clients_of};
use raft_sim::{
    Action, ClientsConfig, ClusterConfig, Condition, LoadConfig, OperationMix, ReadName, RuleName, Scenario, Time,
    Timeline,
};

const ALL: OperationMix = OperationMix { get: 4, put: 2, append: 2, cas: 2, delete: 1 };

fn led(config: ClusterConfig) -> (Timeline, u64) {
    let mut timeline = Timeline::of_cluster(config).unwrap();
    assert!(timeline.run_until(&Condition::parse(r#"{"type":"committed","index":1}"#).unwrap(), 10_000));
    let leader = timeline.world().leader().unwrap().id().0;
    (timeline, leader)
}

fn wait(timeline: &mut Timeline, ms: u64) {
    let time = timeline.shown().after(Time::of_ticks(ms));
    timeline.advance_to(time, usize::MAX);
}

/// Three or five servers in all kinds of trouble, and six clients that travel, retry and turn to other servers.
fn troubled(seed: u64, read_mode: ReadName) -> Timeline {
    let mut dice = seed;
    let mut roll = |sides: u64| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (dice >> 33) % sides
    };
    let servers = 3 + 2 * (seed % 2);
    let clients = ClientsConfig {
        latency_ms: (Time::of_ticks(1), Time::of_ticks(8)),
        timeout_ms: Time::of_ticks(300),
        retries: 2,
        ..ClientsConfig::default()
    };
    let load = LoadConfig { read_mode, keys: Some(2), think_ms: Time::of_ticks(10), ..LoadConfig::closed(6, ALL) };
    let (mut timeline, _) = led(ClusterConfig { clients, load, ..ClusterConfig::of(servers as usize, seed) });
    for _ in 0..12 {
        wait(&mut timeline, 50 + roll(250));
        let leader = timeline.world().leader().map_or(1, |node| node.id().0);
        let other = (leader + roll(servers)) % servers + 1;
        let action = match roll(8) {
            0 => format!(r#"{{"type":"crash","server":{leader}}}"#),
            1 => format!(r#"{{"type":"crash","server":{other}}}"#),
            2 => format!(r#"{{"type":"partition","groups":[{:?}]}}"#, others(servers, leader)),
            3 => format!(r#"{{"type":"cut","a":{leader},"b":{other},"oneWay":true}}"#),
            4 => format!(r#"{{"type":"pause","server":{leader}}}"#),
            5 => format!(r#"{{"type":"transferLeadership","target":{other}}}"#),
            6 => r#"{"type":"setLoss","permille":100}"#.into(),
            _ => format!(r#"{{"type":"setClockRate","server":{other},"permille":500}}"#),
        };
        // What makes no sense now is refused.
        let _ = timeline.act(&Action::parse(&action).unwrap());
        if roll(3) == 0 {
            wait(&mut timeline, 300);
            timeline.act(&Action::Heal).unwrap();
            for server in 1..=servers {
                let _ = timeline.act(&Action::Restart { server });
                let _ = timeline.act(&Action::Resume { server });
            }
        }
    }
    assert!(timeline.world().violations().is_empty(), "seed {seed}");
    timeline
}

/// All servers but one.
fn others(servers: u64, but: u64) -> Vec<u64> {
    (1..=servers).filter(|id| *id != but).collect()
}

/// How a run is judged at a level.
fn judged(timeline: &Timeline, level: Level) -> Verdict {
    level.check(&timeline.world().history(), DEFAULT_BUDGET)
}

/// The operations that contradict each other at a level, and the names of their clients; empty if it holds.
fn culprits(timeline: &Timeline, level: Level) -> Vec<(u64, String)> {
    let verdict = judged(timeline, level);
    let Some(conflict) = verdict.conflict() else {
        assert!(verdict.holds(), "{}: {verdict:?}", level.name());
        return Vec::new();
    };
    let operations = timeline.world().operations();
    let named = |id: &u64| (*id, operations.get(*id as usize).unwrap().client.to_string());
    let mut named: Vec<_> = conflict.operations.iter().map(named).collect();
    named.sort_unstable();
    named
}

fn by(clients: &[(u64, &str)]) -> Vec<(u64, String)> {
    clients.iter().map(|(id, client)| (*id, (*client).to_owned())).collect()
}

fn write(timeline: &mut Timeline, client: &str, value: &str) {
    let (client, key, value) = (client.into(), "x".into(), value.into());
    let server = timeline.world().leader().map(|node| node.id().0);
    timeline.act(&Action::ClientWrite { client, key, value, server }).unwrap();
    wait(timeline, 200);
}

/// Reads, and says what was read.
fn read(timeline: &mut Timeline, client: &str, server: Option<u64>, mode: ReadName) -> Option<String> {
    let (client, key) = (client.into(), "x".into());
    timeline.act(&Action::ClientRead { client, key, server, mode }).unwrap();
    wait(timeline, 100);
    timeline.world().operations().last().unwrap().answer().and_then(|(_, value)| value.map(str::to_owned))
}

/// Goal: what clients of a whole cluster see is linearizable with reads by `ReadIndex`, whatever happens to servers and
/// links: fifty seeds with crashes, partitions, pauses, transfers, losses and slow clocks.
#[test]
fn with_all_rules_histories_are_linearizable() {
    let mut answered = 0;
    for seed in 0..50 {
        let timeline = troubled(seed, ReadName::ReadIndex);
        assert_eq!(culprits(&timeline, Level::Linearizable), [], "seed {seed}");
        let operations = timeline.world().operations();
        answered += operations.iter().filter(|operation| operation.answer().is_some()).count();
    }
    assert!(answered > 2_000, "only {answered} reads were answered");
}

/// Goal: session reads, at servers that may be behind, never go back for one client, nor behind its own writes; but they are
/// not linearizable: some of twenty seeds show it.
#[test]
fn session_reads_keep_the_guarantees_of_a_session() {
    let mut stale = 0;
    for seed in 0..20 {
        let timeline = troubled(seed, ReadName::Session);
        for level in [Level::MonotonicReads, Level::ReadYourWrites] {
            assert_eq!(culprits(&timeline, level), [], "seed {seed}, {}", level.name());
        }
        stale += usize::from(judged(&timeline, Level::Linearizable).conflict().is_some());
    }
    assert!(stale > 0, "no session read was stale");
}

/// Goal (dissertation §6.4): a leader that was deposed, and reads without asking the others, answers with the past: not
/// linearizable, because of that read and the write that it missed, though an order exists. With the rule it is silent.
#[test]
fn without_read_index_a_read_misses_a_write() {
    for on in [false, true] {
        let mut config = ClusterConfig::of(3, 1).without(RuleName::CheckQuorum);
        config.rules.insert(RuleName::ReadIndex, on);
        let (mut timeline, old) = led(config);
        write(&mut timeline, "w", "1");
        timeline.act(&Action::Partition { groups: vec![others(3, old)] }).unwrap();
        wait(&mut timeline, 1_500);
        assert_ne!(timeline.world().leader().unwrap().id().0, old);
        write(&mut timeline, "w", "2");
        let answer = read(&mut timeline, "r", Some(old), ReadName::ReadIndex);
        assert_eq!(answer.as_deref(), (!on).then_some("1"));
        let expected = if on { by(&[]) } else { by(&[(0, "w"), (1, "w"), (2, "r")]) };
        assert_eq!(culprits(&timeline, Level::Linearizable), expected);
        for level in [Level::Sequential, Level::MonotonicReads, Level::ReadYourWrites] {
            assert_eq!(culprits(&timeline, level), [], "{}", level.name());
        }
    }
}

/// Goal (dissertation §6.3): without sessions a write that is sent again is carried out again, over a later one: no order
/// explains that a value comes back which was written once. With the rule the copy is recognised.
#[test]
fn without_client_sessions_a_value_comes_back() {
    for on in [false, true] {
        let mut config = ClusterConfig::of(3, 1);
        config.rules.insert(RuleName::ClientSessions, on);
        let (mut timeline, leader) = led(config);
        let (client, key, value) = ("a".into(), "x".into(), "1".into());
        timeline.act(&Action::ClientWrite { client, key, value, server: None }).unwrap();
        // The others store the entry, and their acknowledgements are lost with the leader.
        wait(&mut timeline, 21);
        timeline.act(&Action::Crash { server: leader, lose_unsynced: false }).unwrap();
        wait(&mut timeline, 1_500);
        assert_eq!(read(&mut timeline, "b", None, ReadName::ReadIndex).as_deref(), Some("1"));
        write(&mut timeline, "b", "2");
        assert_eq!(read(&mut timeline, "b", None, ReadName::ReadIndex).as_deref(), Some("2"));
        timeline.act(&Action::ClientRetry { client: "a".into(), server: None }).unwrap();
        wait(&mut timeline, 300);
        let last = read(&mut timeline, "b", None, ReadName::ReadIndex);
        assert_eq!(last.as_deref(), Some(if on { "2" } else { "1" }));
        for level in [Level::Linearizable, Level::MonotonicReads] {
            let found = culprits(&timeline, level);
            assert_eq!(found.is_empty(), on, "{}", level.name());
            assert!(on || found.contains(&(4, "b".into())), "{}: the last read is named: {found:?}", level.name());
        }
        assert_eq!(culprits(&timeline, Level::Sequential).is_empty(), on);
    }
}

/// Goal (dissertation §6.4): without the guarantee of a session a client reads at a follower that is behind what it wrote and
/// read itself: its reads go back, and show its writes in another order.
#[test]
fn without_session_guarantee_reads_go_back() {
    for on in [false, true] {
        let mut config = ClusterConfig::of(3, 1);
        config.rules.insert(RuleName::SessionGuarantee, on);
        let (mut timeline, leader) = led(config);
        let behind = leader % 3 + 1;
        write(&mut timeline, "w", "1");
        timeline.act(&Action::Cut { a: leader, b: behind, one_way: false }).unwrap();
        write(&mut timeline, "w", "2");
        assert_eq!(read(&mut timeline, "w", Some(leader), ReadName::Session).as_deref(), Some("2"));
        let answer = read(&mut timeline, "w", Some(behind), ReadName::Session);
        assert_eq!(answer.as_deref(), (!on).then_some("1"));
        let table = [
            (Level::MonotonicReads, vec![(0, "w"), (1, "w"), (2, "w"), (3, "w")]),
            (Level::ReadYourWrites, vec![(0, "w"), (1, "w"), (3, "w")]),
            (Level::MonotonicWrites, vec![(0, "w"), (1, "w"), (2, "w"), (3, "w")]),
        ];
        for (level, expected) in table {
            let expected = if on { by(&[]) } else { by(&expected) };
            assert_eq!(culprits(&timeline, level), expected, "{}", level.name());
        }
    }
}

/// Goal: clients have numbers in the order in which they first call, and a `sync` is no operation of a history.
#[test]
fn clients_are_numbered_as_they_come() {
    let (mut timeline, _) = led(ClusterConfig::of(3, 1));
    for client in ["z", "a", "z", "m"] {
        timeline.act(&Action::ClientSync { client: client.into(), server: None }).unwrap();
        write(&mut timeline, client, client);
    }
    assert_eq!(clients_of(timeline.world().operations().iter()), ["z".into(), "a".into(), "m".into()]);
    let numbers: Vec<_> = timeline.world().history().operations.iter().map(|one| (one.id, one.client)).collect();
    assert_eq!(numbers, [(1, 0), (3, 1), (5, 0), (7, 2)]);
}

/// Goal: a scenario can wait for a verdict, expect one, and name a level of consistency as what breaks without its rule.
#[test]
fn scenarios_name_levels() {
    let json = r#"{"version":1,"id":"back","title":{"en":"Reads go back"},"rule":"sessionGuarantee","breaks":"monotonic-reads",
        "cluster":{"servers":3,"seed":1}}"#;
    let scenario = Scenario::parse(json).unwrap();
    for (scenario, on) in [(scenario.clone(), true), (scenario.clone().without_rule(), false)] {
        let mut timeline = Timeline::new(scenario.clone()).unwrap();
        assert!(timeline.run_until(&Condition::parse(r#"{"type":"committed","index":1}"#).unwrap(), 10_000));
        let leader = timeline.world().leader().unwrap().id().0;
        write(&mut timeline, "w", "1");
        timeline.act(&Action::Cut { a: leader, b: leader % 3 + 1, one_way: false }).unwrap();
        write(&mut timeline, "w", "2");
        read(&mut timeline, "w", Some(leader), ReadName::Session);
        assert_eq!(scenario.problems(timeline.world()).is_empty(), on, "nothing went back yet");
        read(&mut timeline, "w", Some(leader % 3 + 1), ReadName::Session);
        assert_eq!(scenario.problems(timeline.world()), [""; 0], "{on}");
        for (level, holds) in [("monotonic-reads", on), ("read-your-writes", on), ("monotonic-writes", on)] {
            for said in [true, false] {
                let json = format!(r#"{{"type":"history","level":"{level}","holds":{said}}}"#);
                assert_eq!(Condition::parse(&json).unwrap().holds(timeline.world()), said == holds, "{json}");
            }
        }
    }
    let error = Scenario::parse(&json.replace("monotonic-reads", "monotonic")).unwrap_err();
    assert_eq!(error.path.as_deref(), Some("breaks"));
    let error = Condition::parse(r#"{"type":"history","level":"perfect"}"#).unwrap_err();
    assert_eq!(error.path.as_deref(), Some("level"));
}
