//! Compiles a plan to a scenario and checks it in the simulator.
//!
//! Partitions decide who hears whom, and each line waits for a condition, not for a time. The clocks run so slowly during the
//! script that no timer fires unless the script fires it. The script ends with normal clocks and a healed network.

use raft_core::{LogIndex, Rule};
use serde::Serialize;

use super::{Leadership, UndecidedReason, id};
use crate::base::limits::CLOCK_RATE_PERMILLE;
use crate::base::time::Time;
use crate::model::action::Action;
use crate::model::config::ClusterConfig;
use crate::scenario::Scenario;
use crate::scenario::condition::Condition;
use crate::scenario::script::{ScriptStep, Text};
use crate::world::raft::World;

const LATENCY: Time = Time(15_000);
/// How long a leader stays down, so that a viewer sees the crash.
const DOWNTIME: Time = Time(30_000);
/// True when no message is in flight.
const QUIET: Condition = Condition::Message { kind: None, from: None, to: None, at_least: Some(0), at_most: Some(0) };

/// A run that ends in the given logs.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LogsHistory {
    /// The terms that have a leader, in order. The elections of all other terms fail.
    pub leaders: Vec<Leadership>,
    /// Whether the scenario switches off the no-op entry of new leaders (§8) and follows Figure 2 of the paper. It does if
    /// the history needs a leader that appends nothing.
    pub without_no_op: bool,
    /// The run. At the end of its script all servers are up, connected and in the same term, and none is leader.
    pub scenario: Scenario,
}

/// The history of a plan, if the simulator confirms it.
pub(super) fn build(logs: &[&[u64]], leaders: Vec<Leadership>) -> Result<LogsHistory, UndecidedReason> {
    let without_no_op = leaders.iter().any(|leadership| leadership.appended == 0);
    let mut cluster = ClusterConfig::of(logs.len(), 1);
    // One entry per message lets a follower stop at any index.
    cluster.options.max_append_entries = Some(1);
    // A constant latency keeps messages in order, so that none has to be repeated after a heartbeat interval.
    cluster.network.latency_ms = (LATENCY, LATENCY);
    if without_no_op {
        cluster = cluster.without(Rule::NoOp);
    }
    let mut script = Script {
        logs,
        without_no_op,
        election_timeout_ms: cluster.options().election_timeout_min.0 as i64,
        terms: vec![0; logs.len()],
        lengths: vec![0; logs.len()],
        lines: Vec::new(),
    };
    script.set_clock_rates(*CLOCK_RATE_PERMILLE.start());
    script.caption(
        "The clocks are slowed down, so that only the script starts elections.".into(),
        "先调慢各节点的时钟，让选举只由脚本触发。".into(),
    );
    for leadership in &leaders {
        script.elect(leadership);
        script.append(leadership);
        let followers = script.replicate(leadership);
        script.end_term(leadership.leader, &followers);
    }
    script.finish();
    let scenario = Scenario {
        id: "given-logs".into(),
        title: Text {
            en: "A history that leads to the given logs".into(), zh: Some("产生给定日志的一段历史".into())
        },
        script: script.lines,
        ..Scenario::of_cluster(cluster)
    };
    if !ends_in(&scenario, logs) {
        return Err(UndecidedReason::NotReproduced);
    }
    Ok(LogsHistory { leaders, without_no_op, scenario })
}

/// Runs a scenario: whether it meets its expectations, violates no invariant and ends in the logs.
fn ends_in(scenario: &Scenario, logs: &[&[u64]]) -> bool {
    let Ok(mut world) = scenario.validate().and_then(|()| World::new(scenario)) else { return false };
    let mut events = Vec::new();
    // A line that waits in vain ends the script at its deadline.
    while !world.script().is_over() && world.step(&mut events) {
        events.clear();
    }
    let terms = |node: &raft_core::Node| node.log().iter_from(LogIndex(1)).map(|(_, entry)| entry.term.0).collect();
    world.script().results().iter().all(|result| result.held)
        && world.violations().is_empty()
        && world.nodes().map(terms).collect::<Vec<Vec<u64>>>() == logs
}

/// A script being written, and the state of the servers after its last line.
struct Script<'a> {
    logs: &'a [&'a [u64]],
    without_no_op: bool,
    election_timeout_ms: i64,
    terms: Vec<u64>,
    lengths: Vec<usize>,
    lines: Vec<ScriptStep>,
}

impl Script<'_> {
    fn elect(&mut self, leadership: &Leadership) {
        let &Leadership { term, leader: server, ref voters, .. } = leadership;
        self.when(QUIET, Action::Heal);
        self.act(Action::Partition { groups: vec![voters.clone()] });
        let known = self.latest_term();
        if self.terms[server as usize - 1] < known {
            self.act(Action::Timeout { server });
            self.caption(
                format!("S{server} times out and learns of term {known}."),
                format!("S{server} 选举超时，得知当前任期已是 {known}。"),
            );
        }
        self.when(QUIET, Action::Timeout { server });
        for failed in known + 1..term {
            self.when(Condition::Term { server, term: failed }, Action::Timeout { server });
            self.caption(
                format!("S{server} times out before the votes of term {failed} arrive."),
                format!("S{server} 还没收到任期 {failed} 的选票就再次超时。"),
            );
        }
        self.when(Condition::Leader { server: Some(server), term: Some(term) }, isolate(server));
        let names: Vec<_> = voters.iter().map(|voter| format!("S{voter}")).collect();
        self.caption(
            format!("S{server} becomes leader of term {term} with the votes of {}.", names.join(", ")),
            format!("S{server} 获得 {} 的选票，成为任期 {term} 的 Leader。", names.join("、")),
        );
        for &voter in voters {
            self.terms[voter as usize - 1] = term;
        }
    }

    fn append(&mut self, leadership: &Leadership) {
        let server = leadership.leader;
        let length = &mut self.lengths[server as usize - 1];
        let first = *length + 1 + usize::from(!self.without_no_op);
        *length += leadership.appended;
        for index in first..=*length {
            self.act(Action::Propose { server, command: format!("x={}.{index}", leadership.term) });
        }
    }

    /// Connects one follower at a time, until it has its entries. Returns the followers that heard from the leader.
    fn replicate(&mut self, leadership: &Leadership) -> Vec<u64> {
        let leader = leadership.leader;
        let mut followers = Vec::new();
        for (at, &length) in leadership.lengths.iter().enumerate() {
            if self.lengths[at] == length {
                continue;
            }
            let server = id(at);
            self.when(QUIET, Action::Reconnect { a: leader, b: server, one_way: false });
            self.act(Action::Heartbeat { server: leader });
            let has_entries = Condition::Log { server, terms: self.logs[at][..length].to_vec() };
            self.when(has_entries, Action::Cut { a: leader, b: server, one_way: true });
            self.caption(
                format!("S{leader} replicates its log to S{server} up to index {length}."),
                format!("S{leader} 把日志复制给 S{server}，直到索引 {length}。"),
            );
            (self.terms[at], self.lengths[at]) = (leadership.term, length);
            followers.push(server);
        }
        followers
    }

    fn end_term(&mut self, leader: u64, followers: &[u64]) {
        self.when(QUIET, isolate(leader));
        self.act(Action::Crash { server: leader, lose_unsynced: false });
        self.caption(format!("S{leader} crashes and restarts."), format!("S{leader} 宕机后重启。"));
        // A server that recently heard from a leader does not vote (dissertation §4.2.3).
        for &server in followers {
            self.act(Action::JumpClock { server, ms: self.election_timeout_ms });
        }
        let action = Some(Action::Restart { server: leader });
        self.lines.push(ScriptStep { after_ms: Some(DOWNTIME), action, ..ScriptStep::default() });
    }

    fn finish(&mut self) {
        self.when(QUIET, Action::Heal);
        // A majority is in the latest term. It refuses these pre-votes, and its replies carry the term.
        for at in 0..self.logs.len() {
            if self.terms[at] < self.latest_term() {
                self.act(Action::Timeout { server: id(at) });
            }
        }
        self.lines.push(ScriptStep { when: Some(QUIET), ..ScriptStep::default() });
        self.set_clock_rates(1_000);
        let logs = self.logs.iter().enumerate();
        let conditions = logs.map(|(at, log)| Condition::Log { server: id(at), terms: log.to_vec() }).collect();
        self.lines.push(ScriptStep { expect: Some(Condition::All { conditions }), ..ScriptStep::default() });
        self.caption(
            "The servers have the given logs. The next election decides which entries survive.".into(),
            "各节点的日志已与给定的一致。哪些条目能保留，取决于下一次选举。".into(),
        );
    }

    fn latest_term(&self) -> u64 {
        self.terms.iter().copied().max().unwrap_or(0)
    }

    fn set_clock_rates(&mut self, permille: u32) {
        for at in 0..self.logs.len() {
            self.act(Action::SetClockRate { server: id(at), permille });
        }
    }

    fn act(&mut self, action: Action) {
        self.lines.push(ScriptStep { action: Some(action), ..ScriptStep::default() });
    }

    fn when(&mut self, condition: Condition, action: Action) {
        self.lines.push(ScriptStep { when: Some(condition), action: Some(action), ..ScriptStep::default() });
    }

    /// Captions the last line.
    fn caption(&mut self, en: String, zh: String) {
        if let Some(line) = self.lines.last_mut() {
            line.caption = Some(Text { en, zh: Some(zh) });
        }
    }
}

/// Cuts every link: servers in no group stand alone, too.
fn isolate(server: u64) -> Action {
    Action::Partition { groups: vec![vec![server]] }
}
