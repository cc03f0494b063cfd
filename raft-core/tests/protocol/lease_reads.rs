//! Lease reads under random faults (dissertation §6.4.1).
//!
//! Each seed draws three or five servers with different election timeouts, then partitions them, restarts them with other
//! timeouts and makes them campaign. At each tick, every leader that has a lease serves a read. That read is stale if any
//! server has applied a later entry.

use raft_core::{LogIndex, Node, ReadMode, ReadOutcome, Rule, Ticks};
use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::harness::Cluster;

const SEEDS: u64 = 40;
const FAULTS: usize = 25;
/// The choices for a server's shortest election timeout. The first is the default length of a lease.
const TIMEOUTS: [u64; 4] = [150, 200, 400, 1_000];
const MAX_TICKS_BETWEEN_FAULTS: u64 = 500;
const TICKS_BETWEEN_WRITES: u64 = 20;

/// A mistake that a trial plants, to show that it can find a stale read.
#[derive(Clone, Copy, PartialEq)]
enum Bug {
    /// Each server's lease lasts as long as its own shortest election timeout.
    OwnTimeoutAsLease,
    /// A server campaigns although a lease may rely on it.
    EarlyCampaign,
}

struct Trial {
    cluster: Cluster,
    random: Pcg32,
    bug: Option<Bug>,
    /// The last entry that any server has applied, and may have acknowledged to a client.
    applied: LogIndex,
    reads: u64,
    stale_reads: u64,
}

impl Trial {
    fn run(seed: u64, bug: Option<Bug>) -> Self {
        let cluster = Cluster::new(if seed.is_multiple_of(2) { 3 } else { 5 });
        let random = Pcg32::new(seed, 0);
        let mut trial = Self { cluster, random, bug, applied: LogIndex(0), reads: 0, stale_reads: 0 };
        for id in trial.cluster.ids() {
            trial.restart(id);
        }
        for _ in 0..FAULTS {
            for tick in 0..trial.below(MAX_TICKS_BETWEEN_FAULTS) {
                trial.cluster.run(1);
                if tick.is_multiple_of(TICKS_BETWEEN_WRITES) {
                    trial.write();
                }
                trial.read();
            }
            trial.inject_fault();
        }
        trial
    }

    fn below(&mut self, bound: u64) -> u64 {
        self.random.next_u64() % bound
    }

    fn inject_fault(&mut self) {
        let id = 1 + self.below(self.cluster.ids().len() as u64);
        let leaders = self.cluster.leaders();
        match self.below(6) {
            0 => self.cluster.heal(),
            1 => self.cluster.isolate(&leaders),
            2 => self.restart(id),
            fault => {
                for leader in leaders {
                    self.cluster.cut(leader, id);
                }
                if fault > 3 {
                    self.campaign(id);
                }
            }
        }
    }

    fn restart(&mut self, id: u64) {
        let timeout = TIMEOUTS[self.below(TIMEOUTS.len() as u64) as usize];
        let setup = &mut self.cluster.server_mut(id).setup;
        setup.seed = self.random.next_u64();
        setup.options.lease_drift_permille = Some(0);
        setup.options.election_timeout_min = Ticks(timeout);
        setup.options.election_timeout_max = Ticks(2 * timeout);
        if self.bug == Some(Bug::OwnTimeoutAsLease) {
            setup.options.lease_ticks = Ticks(timeout);
        }
        self.cluster.restart(id);
    }

    fn campaign(&mut self, id: u64) {
        let is_forced = self.bug == Some(Bug::EarlyCampaign);
        let campaign = |node: &mut Node| {
            let rules = node.rules();
            if is_forced {
                node.set_rules(rules.without(Rule::VoteStickiness));
            }
            _ = node.campaign();
            node.set_rules(rules);
        };
        self.cluster.act(id, |server| server.run(campaign));
    }

    fn write(&mut self) {
        for leader in self.cluster.leaders() {
            self.cluster.propose(leader, "x");
        }
        self.cluster.settle();
    }

    fn read(&mut self) {
        for id in self.cluster.ids() {
            self.applied = self.applied.max(self.cluster.node(id).last_applied());
        }
        for leader in self.cluster.leaders() {
            if !self.cluster.node(leader).has_lease() {
                continue;
            }
            self.cluster.read(leader, self.reads, ReadMode::Lease);
            let read = self.cluster.server_mut(leader).reads.pop().expect("a lease read ends at once");
            let ReadOutcome::Servable { read_index } = read.outcome else { panic!("{read:?}") };
            self.reads += 1;
            self.stale_reads += u64::from(read_index < self.applied);
        }
    }
}

/// Goal: no lease read is stale, whatever each server's timeouts are.
#[test]
fn no_lease_read_is_stale() {
    let mut reads = 0;
    for seed in 0..SEEDS {
        let trial = Trial::run(seed, None);
        assert_eq!(trial.stale_reads, 0, "seed {seed}");
        reads += trial.reads;
    }
    assert!(reads > 1_000 * SEEDS, "only {reads} reads used a lease");
}

/// Goal: the same seeds find a stale read if a leader's lease follows its own timeout.
#[test]
fn a_lease_of_the_leaders_own_timeout_gives_a_stale_read() {
    assert!((0..SEEDS).any(|seed| Trial::run(seed, Some(Bug::OwnTimeoutAsLease)).stale_reads > 0));
}

/// Goal: the same seeds find a stale read if a campaign does not wait for the server's promise.
#[test]
fn an_early_campaign_gives_a_stale_read() {
    assert!((0..SEEDS).any(|seed| Trial::run(seed, Some(Bug::EarlyCampaign)).stale_reads > 0));
}
