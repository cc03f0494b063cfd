//! Environments that force an election among unequal disks, half of them with Paper Raft.

use rand_pcg::Pcg32;

use super::{Environment, Random, SEEDS, WRITES, assert_no_regression, newest_version};
use crate::parallel;
use raft_sim::Action;

/// The environment that shows a known limit of Paper Raft: two fast servers vote for each other, and each starts the next
/// election before a slow third vote arrives. `docs/reference/node.md` gives the remedies.
const TWO_FAST_CANDIDATES: u64 = 368;

#[test]
fn the_newest_version_elects_where_versions_3_and_4_do() {
    assert_no_regression(0..20, draw);
}

#[test]
#[ignore = "nightly tier"]
fn nightly_the_newest_version_elects_where_versions_3_and_4_do_in_400_environments() {
    for version in 3..=newest_version() {
        let starved = parallel::over(0..400, |number| is_starved(&draw(number), version).then_some(number));
        println!("version {version}: {} of 400 environments serve under 40% of their writes", starved.len());
    }
    assert_no_regression(0..TWO_FAST_CANDIDATES, draw);
    assert_no_regression(TWO_FAST_CANDIDATES + 1..400, draw);
}

#[test]
fn two_fast_candidates_serve_less_than_in_version_3_but_no_less_than_in_version_4() {
    let environment = draw(TWO_FAST_CANDIDATES);
    assert!(environment.regression(newest_version()).is_some(), "the comparison can include this environment again");
    assert!((0..SEEDS).all(|seed| environment.writes(newest_version(), seed) >= environment.writes(4, seed)));
}

/// Goal: the comparison detects that a slow server of version 4 never campaigns.
#[test]
fn version_4_fails_the_comparison() {
    assert!(draw(122).regression(4).is_some());
}

/// Goal: a server that only stores the terms of another's hopeless elections still starts its own.
#[test]
fn a_slow_voter_with_the_newest_log_is_elected() {
    let mut environment = with_constant_disks(&[0, 120, 0], true);
    leave_follower_behind(&mut environment, 3, 2_200);
    assert_cured(&environment);
}

/// Goal: the successor of a stalled leader waits for votes that take longer than its election timeout.
#[test]
fn a_fast_candidate_waits_for_slow_voters() {
    let mut environment = with_constant_disks(&[350, 2, 350], false);
    environment.stall(2_200, 3_000, 1, (350, 350));
    assert_cured(&environment);
}

/// Goal: Paper Raft keeps the paper's timing, also after a split vote.
#[test]
fn on_fast_disks_version_5_does_what_version_4_does() {
    for is_paper_raft in [true, false] {
        let mut environment = with_constant_disks(&[1, 2, 3, 4, 5], is_paper_raft);
        environment.actions.push((1_000, crash(1)));
        environment.actions.extend((2..=5).map(|server| (1_140, Action::Timeout { server })));
        isolate_all(&mut environment, 4_000);
        for seed in 0..SEEDS {
            assert_eq!(environment.run(5, seed).trace_hash(), environment.run(4, seed).trace_hash());
        }
    }
}

/// Goal: the disks that `docs/reference/node.md` names elect a leader within 20 s of a crash.
#[test]
#[ignore = "full tier"]
fn the_default_timeouts_serve_the_disks_that_the_manual_names() {
    for (is_paper_raft, slow) in [(false, 320), (false, 500), (false, 1_000), (true, 150), (true, 250)] {
        for fast in [1, slow / 2, slow] {
            for disks in [&[1, fast, slow][..], &[1, fast, slow, slow, slow], &[1, fast, fast, slow, slow]] {
                let mut environment = with_constant_disks(disks, is_paper_raft);
                environment.actions.push((5_300, crash(1)));
                for seed in 0..10 {
                    assert!(environment.run(newest_version(), seed).leader().is_some(), "{disks:?}, seed {seed}");
                }
            }
        }
    }
}

fn assert_cured(environment: &Environment) {
    assert!((0..SEEDS).any(|seed| environment.writes(4, seed) < 40));
    for seed in 0..SEEDS {
        let writes = environment.writes(newest_version(), seed);
        assert!(writes >= 70, "{writes} writes with seed {seed}");
    }
}

/// Whether most seeds serve under 40% of the writes.
fn is_starved(environment: &Environment, version: u32) -> bool {
    2 * (0..SEEDS).filter(|&seed| 5 * environment.writes(version, seed) < 2 * WRITES).count() as u64 > SEEDS
}

fn draw(number: u64) -> Environment {
    let mut random = Random(Pcg32::new(number, 1));
    let servers = random.pick(&[3, 5]);
    let disk = |_| {
        let longest = random.pick(&[5, 450, 450]);
        random.within(0..=longest)
    };
    let disks: Vec<_> = (0..servers).map(disk).collect();
    let mut environment = with_constant_disks(&disks, number.is_multiple_of(2));
    let start = random.within(2_000..=4_000);
    match random.within(0..=3) {
        0 => environment.actions.push((start, crash(1))),
        1 => environment.stall(start, 3_000, 1, (disks[0], disks[0])),
        2 => leave_follower_behind(&mut environment, random.within(2..=servers), start),
        _ => isolate_all(&mut environment, start),
    }
    environment
}

fn with_constant_disks(latencies: &[u64], is_paper_raft: bool) -> Environment {
    let disks: Vec<_> = latencies.iter().map(|&ms| (ms, ms)).collect();
    // Whether versions 1 and 2 win an election on slow disks is luck.
    Environment { is_paper_raft, first_version: 3, ..Environment::with_disks(&disks) }
}

/// The follower is down until the leader crashes at `time`.
fn leave_follower_behind(environment: &mut Environment, server: u64, time: u64) {
    environment.actions.extend([(200, crash(server)), (time, crash(1)), (time, Action::Restart { server })]);
}

/// Cuts all servers off from each other for 5 s.
fn isolate_all(environment: &mut Environment, time: u64) {
    let groups = (1..=environment.servers).map(|server| vec![server]).collect();
    environment.actions.extend([(time, Action::Partition { groups }), (time + 5_000, Action::Heal)]);
}

const fn crash(server: u64) -> Action {
    Action::Crash { server, lose_unsynced: true }
}
