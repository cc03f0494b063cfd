//! What the cluster must do. Every bound comes from the options and the plan, and none grows with the length of the run.

use std::collections::BTreeMap;

use raft_core::{LogIndex, Options, Term};

use crate::network::Network;
use crate::plan::{BATCH, FAULT_START, Fault, Plan};
use crate::server::Server;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Demand {
    /// All servers apply the same entries.
    Agreement,
    /// A server applies only what its own disk holds.
    StoredBeforeApplied,
    /// Entries are applied while the fault lasts, without a long pause.
    Progress,
    /// In the last second of the fault, at least half of the load is served.
    Throughput,
    /// A leader with a working disk and working links stays.
    StableLeader,
    /// Every read is answered or refused.
    ReadsEnd,
    /// After the fault, all servers catch up in about the time that the links need.
    CatchUp,
    /// A link repeats at most a tenth of its bytes, and a window for each loss.
    SendOnce,
    /// About one window waits in a link.
    ShortQueues,
    /// A server that cannot be reached is sent about one window, and after that only empty messages.
    SmallProbes,
    /// No snapshot is sent if the missing entries are few, and otherwise one or two suffice.
    FewSnapshots,
    /// The entries that wait for a disk are bounded.
    BoundedWrites,
    /// The entries that wait for a state machine are bounded.
    BoundedLog,
    /// The compacted entries that a server retains are bounded.
    BoundedRetention,
}

/// The first violation of each demand.
pub(crate) type Findings = BTreeMap<Demand, String>;

pub(crate) struct Checker<'a> {
    plan: &'a Plan,
    options: Options,
    /// How long the slowest link takes for a window, which may be queued ahead of any message.
    window_time: u64,
    longest_pause: u64,
    findings: Findings,
    /// The term of each entry that some server has applied.
    applied: Vec<Term>,
    last_progress: u64,
    applied_before_last_second: usize,
    restores_before_healing: Vec<usize>,
}

/// Records a violation unless the condition holds.
macro_rules! demand {
    ($checker:ident, $demand:ident, $now:expr, $holds:expr, $($finding:tt)+) => {
        let holds: bool = $holds;
        if !holds {
            $checker.findings.entry(Demand::$demand).or_insert_with(|| format!("at {}: {}", $now, format_args!($($finding)+)));
        }
    };
}

impl<'a> Checker<'a> {
    pub(crate) fn new(plan: &'a Plan) -> Self {
        let options = plan.options();
        let (min_timeout, max_timeout) = (options.election_timeout_min.0, options.election_timeout_max.0);
        let window_time = plan.link_time(plan.window_bytes + BATCH);
        let pause = match &plan.fault {
            Fault::HungDisks { cuts, .. } if !cuts.is_empty() => 12 * min_timeout + 8 * max_timeout,
            Fault::HungDisks { .. } | Fault::Loss { .. } => 5 * max_timeout,
            Fault::SlowDisks { latency } => max_timeout + 2 * latency,
            Fault::SlowStateMachines { .. } => 3 * max_timeout,
            Fault::None | Fault::Outage { .. } => max_timeout,
        };
        Self {
            plan,
            options,
            window_time,
            longest_pause: pause + window_time + plan.write_interval,
            findings: Findings::new(),
            applied: Vec::new(),
            last_progress: FAULT_START,
            applied_before_last_second: 0,
            restores_before_healing: Vec::new(),
        }
    }

    /// Called for each running server in each millisecond, with what it has just applied.
    pub(crate) fn check_server(&mut self, server: &Server, applied: &[(LogIndex, Term)], now: u64) {
        let (node, id) = (&server.node, server.node.id());
        for &(index, term) in applied {
            if index.0 as usize > self.applied.len() {
                self.applied.push(term);
                self.last_progress = self.last_progress.max(now);
            }
            let agrees = self.applied.get(index.0 as usize - 1) == Some(&term);
            demand!(self, Agreement, now, agrees, "S{id} applies entry {index} of term {term}");
            let is_stored = index <= server.disk.log.last_index();
            demand!(self, StoredBeforeApplied, now, is_stored, "S{id} applies entry {index}");
        }
        // Bounds that are broken stay broken for longer than this.
        if !now.is_multiple_of(10) {
            return;
        }
        let bytes = |from: LogIndex, to: LogIndex| to.0.saturating_sub(from.0) as usize * self.plan.entry_bytes;
        let limit = 2 * (self.options.max_uncommitted_bytes + self.options.max_inflight_bytes);
        let unstored = server.unstored_bytes;
        demand!(self, BoundedWrites, now, unstored <= limit, "{unstored} bytes wait for the disk of S{id}");
        let unapplied = bytes(node.last_applied().max(node.log().last_included_index()), node.log().last_index());
        demand!(self, BoundedLog, now, unapplied <= limit, "S{id} has {unapplied} bytes to apply");
        let retained = bytes(node.first_retained_index(), node.log().first_index());
        // A few of them are no-ops, which are smaller.
        let limit = self.options.max_snapshot_bytes + self.plan.entry_bytes * node.current_term().0 as usize;
        demand!(self, BoundedRetention, now, retained <= limit, "S{id} retains {retained} bytes");
        if let Some((_, &start)) = server.reads.first_key_value() {
            // A server that has fallen behind will serve the read, as long as it keeps applying entries.
            let may_lag = !matches!(self.plan.fault, Fault::None | Fault::SlowDisks { .. });
            let since = if may_lag { start.max(server.applied_at) } else { start };
            let limit = self.longest_pause + 3 * self.options.election_timeout_max.0 + self.plan.restore_time;
            demand!(self, ReadsEnd, now, now - since <= limit.min(3_000), "the read of {start} is open at S{id}");
        }
    }

    /// Called in each millisecond under load.
    pub(crate) fn check_progress(&mut self, now: u64) {
        let since = self.last_progress;
        demand!(self, Progress, now, now <= since + self.longest_pause, "nothing is applied since {since}");
        if now + 1_000 == self.plan.fault_end {
            self.applied_before_last_second = self.applied.len();
        }
    }

    pub(crate) fn note_healed(&mut self, servers: &[Server], now: u64) {
        self.restores_before_healing = servers.iter().map(|server| server.restores).collect();
        let keeps_up = match &self.plan.fault {
            Fault::SlowDisks { .. } => false,
            Fault::SlowStateMachines { servers, .. } => !servers.contains(&0),
            _ => now >= 3_000,
        };
        if keeps_up {
            let served = (self.applied.len() - self.applied_before_last_second) as u64;
            let offered = 1_000 / self.plan.write_interval;
            demand!(self, Throughput, now, served >= offered / 2, "{served} of {offered} writes in the last second");
        }
    }

    /// How long the servers may take to catch up when the load ends.
    pub(crate) fn time_to_catch_up(&self, servers: &[Server]) -> u64 {
        let last_indexes = || servers.iter().map(|server| server.node.log().last_index().0);
        let lag = last_indexes().max().unwrap_or(0) - last_indexes().min().unwrap_or(0);
        let transfer = self.plan.link_time(lag as usize * self.plan.entry_bytes + self.plan.snapshot_bytes);
        transfer * 6 / 5 + self.window_time + 2 * self.plan.restore_time + 3 * self.options.election_timeout_max.0
    }

    /// Whether all servers have applied the same, whole log, and no read is open.
    pub(crate) fn is_settled(servers: &[Server]) -> bool {
        let last_index = servers[0].node.log().last_index();
        servers.iter().all(|Server { node, reads, .. }| {
            node.last_applied() == last_index && node.log().last_index() == last_index && reads.is_empty()
        })
    }

    pub(crate) fn finish(mut self, servers: &[Server], network: &Network, now: u64) -> Findings {
        let applied: Vec<_> = servers.iter().map(|server| server.node.last_applied().0).collect();
        demand!(self, CatchUp, now, Self::is_settled(servers), "the servers have applied {applied:?}");
        let terms = servers.iter().map(|server| server.node.current_term().0).max().unwrap_or(0) as usize;
        let may_change = match &self.plan.fault {
            Fault::HungDisks { servers, cuts } => servers.contains(&0) || !cuts.is_empty(),
            fault => matches!(fault, Fault::Loss { .. }),
        };
        demand!(self, StableLeader, now, terms == 1 || may_change, "the term is {terms}");
        self.check_snapshots(servers, now);
        self.check_links(network, terms, now);
        self.findings
    }

    fn check_snapshots(&mut self, servers: &[Server], now: u64) {
        let is_short = self.plan.fault_end - FAULT_START <= self.options.election_timeout_max.0;
        let needs_none = is_short || matches!(self.plan.fault, Fault::None | Fault::SlowDisks { .. });
        for (id, server) in servers.iter().enumerate() {
            let after_healing = server.restores - self.restores_before_healing[id];
            let are_few = if needs_none { server.restores == 0 } else { after_healing <= 2 };
            demand!(
                self,
                FewSnapshots,
                now,
                are_few,
                "S{id} gets {}, {after_healing} after the fault",
                server.restores
            );
        }
    }

    fn check_links(&mut self, network: &Network, terms: usize, now: u64) {
        // The last message of a window may exceed it, and a probe may come on top.
        let window = self.plan.window_bytes + 2 * BATCH;
        for (a, b) in (0..self.plan.size()).flat_map(|a| (0..self.plan.size()).map(move |b| (a, b))) {
            let link = &network.links[a][b];
            let (new, repeated, queue) = (link.new_bytes, link.repeated_bytes, link.longest_queue_bytes);
            let undeliverable = link.undeliverable_bytes;
            let was_down = matches!(self.plan.fault, Fault::Outage { server } if server == b);
            let losses = link.losses + usize::from(was_down || undeliverable > 0);
            let limit = new / 10 + losses * window;
            demand!(self, SendOnce, now, repeated <= limit, "S{a} sends S{b} {new} bytes, and {repeated} again");
            let limit = window * (terms + losses).min(3);
            demand!(self, ShortQueues, now, queue <= limit, "{queue} bytes wait between S{a} and S{b}");
            let limit = window * terms;
            demand!(self, SmallProbes, now, undeliverable <= limit, "S{a} sends the absent S{b} {undeliverable} bytes");
        }
    }
}
