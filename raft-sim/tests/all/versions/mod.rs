//! Compares the scenario versions under the same faults: a rule that cures one fault must not cause another.
//!
//! Each number draws an [`Environment`], which has 3 or 5 servers, disks with a constant or varying latency of up to
//! 500 ms, and up to three faults: a stalled or hung disk, a slow state machine, a slow or cut link, or a restart.
//! Clients make 100 writes in 20 s and wait 5 s for each. On slow disks, crashes and cuts spare the leader.
//!
//! The test fails if, with two of an environment's three seeds, the newest version acknowledges fewer than half of the
//! writes that an earlier one does. An earlier version counts only if it acknowledges half of the load. Version 2
//! answers before the leader has persisted an entry, so it counts only where another earlier version reaches 80% of its
//! result.
//!
//! A second set of 400 environments forces an election among unequal disks of up to 450 ms, half of them with Paper
//! Raft. The leader crashes, stalls or leaves a follower behind, or all servers are cut off from each other for 5 s.
//! These are compared with versions 3 and 4 only. With version 5, under 40% of the writes succeed in 4 of them. One is
//! a known exception to the comparison: its disks are too slow for Paper Raft (`docs/reference/node.md`), and versions 4 and 5
//! both serve less than half of what version 3 does.
//!
//! ```sh
//! cargo test -p raft-sim --test all versions::                 # 20 environments of each set
//! cargo test -p raft-sim --test all versions:: -- --ignored    # all 900
//! ```
//!
//! A failure prints the writes of each version and the environment as a scenario. Other tests assert that versions 3
//! and 4 fail the comparison.

mod elections;
mod queued_requests;

use std::ops::{Range, RangeInclusive};

use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::parallel;
use raft_sim::{Action, ClusterConfig, Outcome, RuleName, Scenario, ScriptStep, Time, World};

const SEEDS: u64 = 3;
/// Times are in milliseconds. S1 leads by the start of the load.
const LOAD: RangeInclusive<u64> = 300..=20_300;
const WRITES_PER_SECOND: u64 = 5;
const WRITES: u64 = (*LOAD.end() - *LOAD.start()) * WRITES_PER_SECOND / 1_000;
const CLIENT_TIMEOUT: u64 = 5_000;

#[test]
fn the_newest_version_serves_what_earlier_ones_do() {
    assert_no_regression(0..20, Environment::draw);
}

#[test]
#[ignore = "nightly tier"]
fn nightly_the_newest_version_serves_what_earlier_ones_do_in_500_environments() {
    assert_no_regression(0..500, Environment::draw);
}

/// Goal: the comparison detects that version 3 loses its leader on slow disks.
#[test]
fn version_3_fails_the_comparison() {
    assert!((0..20).any(|number| Environment::draw(number).regression(3).is_some()));
}

#[test]
fn a_later_version_is_refused_with_the_number_of_the_newest() {
    let error = Environment::draw(0).scenario(7, 0).validate().unwrap_err();
    assert!(error.to_string().contains("6, not 7"), "{error}");
}

fn newest_version() -> u32 {
    Scenario::of_cluster(ClusterConfig::of(3, 0)).version
}

fn assert_no_regression(environments: Range<u64>, draw: fn(u64) -> Environment) {
    let newest = newest_version();
    let failures = parallel::over(environments, |number| {
        let environment = draw(number);
        let writes = environment.regression(newest)?;
        let scenario = serde_json::to_string(&environment.scenario(newest, 0)).unwrap();
        Some(format!("environment {number}: writes by seed and version: {writes:?}\n{scenario}"))
    });
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

/// A cluster's disks and faults.
struct Environment {
    servers: u64,
    /// Whether pre-vote and check-quorum are off.
    is_paper_raft: bool,
    /// The oldest version that a later one is compared with.
    first_version: u32,
    /// Each action with its time.
    actions: Vec<(u64, Action)>,
}

impl Environment {
    /// A cluster without faults. Its disks become slow after S1 is elected.
    fn with_disks(disks: &[(u64, u64)]) -> Self {
        let actions = vec![(0, Action::Timeout { server: 1 })];
        let mut environment = Self { servers: disks.len() as u64, is_paper_raft: false, first_version: 1, actions };
        for (server, &latency) in (1..).zip(disks) {
            environment.set_disk(200, server, latency);
        }
        environment
    }

    fn draw(number: u64) -> Self {
        let mut random = Random(Pcg32::new(number, 0));
        let servers = random.pick(&[3, 5]);
        let disks: Vec<_> = match random.within(0..=3) {
            0 => vec![(0, random.within(0..=5)); servers],
            1 => (0..servers).map(|_| random.disk()).collect(),
            _ => vec![random.disk(); servers],
        };
        let mut environment = Self::with_disks(&disks);
        for _ in 0..random.within(0..=3) {
            environment.add_fault(&mut random, &disks);
        }
        environment
    }

    fn add_fault(&mut self, random: &mut Random, disks: &[(u64, u64)]) {
        let start = random.within(1_000..=10_000);
        let duration = random.pick(&[300, 1_000, 2_000, 4_000, 8_000]);
        let any = if random.pick(&[true, false]) { 1 } else { random.within(1..=self.servers) };
        let other = (any + random.within(0..=self.servers - 2)) % self.servers + 1;
        // Whether an election succeeds on slow disks is luck in earlier versions, so crashes and cuts spare the leader there.
        let is_slow = disks.iter().any(|&(_, longest)| longest > 50);
        let (a, b) = if is_slow { (self.servers, self.servers - 1) } else { (any, other) };
        match random.within(0..=7) {
            0..=2 => {
                for server in [any, other].into_iter().take(random.pick(&[1, 1, 2])) {
                    self.stall(start, duration, server, disks[server as usize - 1]);
                }
            }
            3 => self.set_disk(start, any, (60_000, 60_000)),
            4 => {
                // The state machine keeps up with the load.
                let ms = Time::of_ticks(random.within(1..=500 / WRITES_PER_SECOND));
                self.actions.push((start, Action::SetApplyLatency { server: any, ms }));
            }
            5 => {
                let longest = random.within(10..=60);
                let (min_ms, max_ms) = (Time::of_ticks(longest / 2), Time::of_ticks(longest));
                let slow = Action::SetLatency { a: Some(any), b: Some(other), min_ms, max_ms, one_way: false };
                self.actions.push((start, slow));
            }
            6 => self.actions.extend([
                (start, Action::Cut { a, b, one_way: false }),
                (start + duration, Action::Reconnect { a, b, one_way: false }),
            ]),
            _ if self.actions.iter().any(|(_, action)| matches!(action, Action::Crash { .. })) => {}
            _ => self.actions.extend([
                (start, Action::Crash { server: a, lose_unsynced: true }),
                (start + duration, Action::Restart { server: a }),
            ]),
        }
    }

    /// Makes one sync take `duration`, after which the disk has its usual `latency`.
    fn stall(&mut self, start: u64, duration: u64, server: u64, latency: (u64, u64)) {
        self.set_disk(start, server, (duration, duration));
        // By then the long sync has begun.
        self.set_disk(start + latency.1 + 1_000 / WRITES_PER_SECOND, server, latency);
    }

    fn set_disk(&mut self, time: u64, server: u64, (shortest, longest): (u64, u64)) {
        let (ms, max_ms) = (Time::of_ticks(shortest), Some(Time::of_ticks(longest)));
        self.actions.push((time, Action::SetDiskLatency { server, ms, max_ms }));
    }

    /// If `version` regresses: the acknowledged writes of each version up to it, for each seed that shows it.
    fn regression(&self, version: u32) -> Option<Vec<Vec<u64>>> {
        let compare = |seed| {
            let writes = self.writes(version, seed);
            if 2 * writes >= WRITES {
                // No version can acknowledge more than twice as many.
                return None;
            }
            let earlier: Vec<_> = (self.first_version..version).map(|version| self.writes(version, seed)).collect();
            let best = if self.first_version == 1 { benchmark(&earlier) } else { *earlier.iter().max()? };
            (2 * writes < best).then(|| [earlier, vec![writes]].concat())
        };
        let worse: Vec<_> = (0..SEEDS).filter_map(compare).collect();
        (2 * worse.len() as u64 > SEEDS).then_some(worse)
    }

    fn run(&self, version: u32, seed: u64) -> World {
        let mut world = World::new(&self.scenario(version, seed)).unwrap();
        let mut events = Vec::new();
        while world.now() < Time::of_ticks(LOAD.end() + CLIENT_TIMEOUT) && world.step(&mut events) {
            events.clear();
        }
        assert!(world.violations().is_empty(), "version {version}, seed {seed}: {:?}", self.actions);
        world
    }

    /// The number of writes that a run acknowledges.
    fn writes(&self, version: u32, seed: u64) -> u64 {
        let world = self.run(version, seed);
        let operations = world.operations().range(0..world.operations().len());
        operations.filter(|operation| matches!(operation.returned, Some((_, Outcome::Ok)))).count() as u64
    }

    fn scenario(&self, version: u32, seed: u64) -> Scenario {
        let mut cluster = ClusterConfig::of(self.servers as usize, seed);
        cluster.network.latency_ms = (Time::of_ticks(3), Time::of_ticks(8));
        cluster.clients.timeout_ms = Time::of_ticks(CLIENT_TIMEOUT);
        cluster.load.requests_per_second = WRITES_PER_SECOND as f64;
        cluster.load.start_ms = Time::of_ticks(*LOAD.start());
        cluster.load.end_ms = Some(Time::of_ticks(*LOAD.end()));
        if self.is_paper_raft {
            cluster.rules.insert(RuleName::PreVote, false);
            cluster.rules.insert(RuleName::CheckQuorum, false);
        }
        let step = |(time, action): &(u64, Action)| ScriptStep {
            at_ms: Some(Time::of_ticks(*time)),
            action: Some(action.clone()),
            ..ScriptStep::default()
        };
        let mut script: Vec<_> = self.actions.iter().map(step).collect();
        script.sort_by_key(|step| step.at_ms);
        Scenario { version, script, ..Scenario::of_cluster(cluster) }
    }
}

/// The best result that counts, given the writes of each version from 1 on; 0 if none does.
fn benchmark(writes: &[u64]) -> u64 {
    let others = (1..).zip(writes).filter(|(version, _)| *version != 2).map(|(_, count)| *count).max().unwrap_or(0);
    // Version 2 answers ahead of the leader's disk, so it counts only where another version comes within a fifth of it.
    let best = if 5 * others >= 4 * writes[1] { others.max(writes[1]) } else { others };
    if 2 * best >= WRITES { best } else { 0 }
}

struct Random(Pcg32);

impl Random {
    /// The shortest and the longest sync of a disk, which are equal for half of the disks.
    fn disk(&mut self) -> (u64, u64) {
        let longest = self.within(0..=500);
        (if self.pick(&[true, false]) { longest } else { self.within(0..=longest / 2) }, longest)
    }

    fn within(&mut self, range: RangeInclusive<u64>) -> u64 {
        range.start() + u64::from(self.0.next_u32()) % (range.end() - range.start() + 1)
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.next_u32() as usize % choices.len()]
    }
}
