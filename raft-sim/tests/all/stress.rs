//! Progress while a fault lasts.
//!
//! Each campaign (`raft_sim::chaos::Stress`) draws a cluster of 3 to 5 servers and one fault that Raft should tolerate,
//! and demands progress while it lasts. The invariants are checked after every event. At the end everything is healed
//! and checked as in a trial.
//!
//! | campaign | fault | demanded while it lasts |
//! |---|---|---|
//! | `slow-election` | network and disks make an election take about 1 to 1.5 minimum election timeouts | a write within 200 maximum election timeouts, and another after the leader crashes |
//! | `hanging-disk` | a minority's syncs take 0.1 to 60 s, in 70% of the seeds including the leader's | a write and a read in every 300 ms, after at most five maximum election timeouts for a change of leader |
//! | `compaction` | every server compacts every 2 to 20 entries under load | no follower needs a snapshot |
//! | `slow-snapshot` | a restarted follower's snapshot takes longer to send than the leader takes to compact again | the follower returns to log replication within 5 s and stays there |
//! | `transfer-during-change` | a leadership transfer during a joint or single-server change | the target leads the next term, and the change completes |
//!
//! ```sh
//! cargo test -p raft-sim --test all stress                 # 60 seeds
//! cargo test -p raft-sim --test all stress -- --ignored    # 10,000 seeds, 2,000 per campaign
//! ```
//!
//! A failure names its campaign and seed; `Stress::run(seed)` returns the run as a scenario. The tests also check that
//! each campaign can detect a stall: the servers of version 1 scenarios (`docs/reference/compatibility.md`) must fail some of its
//! seeds (`Stress::run_version_1`).

use crate::parallel;
use raft_sim::chaos::Stress;
use raft_sim::{Action, ClusterConfig, EventId, Membership, Scenario, Time, Timeline};

/// Runs each seed in one campaign, the campaigns in turn.
fn assert_progress(seeds: u64) {
    let failures = parallel::over(0..seeds, |seed| {
        Stress::ALL[seed as usize % Stress::ALL.len()].run(seed).err().map(|failure| failure.to_string())
    });
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn clusters_make_progress_under_stress() {
    assert_progress(60);
}

#[test]
#[ignore = "nightly tier"]
fn nightly_clusters_make_progress_under_stress_with_10_000_seeds() {
    assert_progress(10_000);
}

/// Goal: each campaign catches the stall that it is made for in the servers of version 1, with a seed that passes today,
/// and gives a scenario that can be opened.
#[test]
fn every_campaign_catches_version_1() {
    for (stress, problem) in [
        (Stress::SlowElection, "no write was acknowledged within"),
        (Stress::HangingDisk, "no write was acknowledged for"),
        (Stress::Compaction, "a healthy follower needs a snapshot"),
        (Stress::SlowSnapshot, "one snapshot after another"),
        (Stress::TransferDuringChange, "does not lead the next term"),
    ] {
        let mut failures = (0..40).filter_map(|seed| Some((seed, stress.run_version_1(seed).err()?)));
        let found = failures.find(|(_, failure)| failure.problem.contains(problem));
        let (seed, failure) = found.unwrap_or_else(|| panic!("{} finds nothing", stress.name()));
        stress.run(seed).unwrap();
        let scenario = Scenario::parse(&serde_json::to_string(&failure.scenario).unwrap()).unwrap();
        assert!(Timeline::new(scenario).unwrap().run_script(1_000_000));
    }
}

/// Goal: a leader of version 2 serves clients while its disk hangs, and what it applied ahead of the disk survives its crash.
#[test]
fn version_2_applies_ahead_of_a_hanging_disk() {
    (0..12).for_each(|seed| Stress::HangingDisk.run_version_2(seed).unwrap());
}

/// Goal: each campaign detects the stalls of version 1, in a known number of seeds.
#[test]
#[ignore = "full tier"]
fn a_known_share_of_seeds_catches_version_1() {
    let caught = |stress: &Stress| parallel::over(0..100, |seed| stress.run_version_1(seed).err().map(drop)).len();
    assert_eq!(Stress::ALL.iter().map(caught).collect::<Vec<_>>(), [15, 60, 26, 95, 22]);
}

/// Goal: with 50 ms of latency and 60 ms disks, an election takes most of a timeout, and every cluster still commits.
#[test]
fn slow_disks_and_pre_vote_do_not_prevent_a_commit() {
    let commits = |&seed: &u64| {
        let mut cluster = ClusterConfig::of(3, seed);
        cluster.network.latency_ms = (Time::of_ticks(50), Time::of_ticks(50));
        cluster.disk.latency_ms = Time::of_ticks(60);
        let mut run = Timeline::of_cluster(cluster).unwrap();
        run.advance_to(Time::of_ticks(20_000), usize::MAX);
        run.world().committed_by_majority().0 > 0
    };
    assert_eq!((1..=20).filter(commits).count(), 20);
}

/// Goal: the leader says that a follower with an emptied disk has lost acknowledged entries, and its advice works.
#[test]
fn a_follower_that_lost_its_disk_is_explained() {
    let mut run = Timeline::of_cluster(ClusterConfig { spares: 1, ..ClusterConfig::of(3, 1) }).unwrap();
    let change = |change| Action::ChangeMembership { server: None, change };
    let actions = [
        (0, Action::SetDiskLies { server: 3, on: true }),
        (0, Action::Timeout { server: 1 }),
        (200, Action::Propose { server: 1, command: "x=1".into() }),
        (400, Action::Crash { server: 3, lose_unsynced: true }),
        (400, Action::Restart { server: 3 }),
        (800, change(Membership::Remove { remove: 3 })),
        (1_000, change(Membership::AddLearner { add_learner: 4 })),
    ];
    for (ms, action) in actions {
        run.advance_to(Time::of_ticks(ms), usize::MAX);
        run.act(&action).unwrap();
    }
    run.advance_to(Time::of_ticks(1_400), usize::MAX);
    let explanation = "S1 refuses: S3 has lost entries that it had acknowledged (up to 2); to recover, remove it (this \
                       needs a majority) and add an empty server with a new id as a learner";
    assert!(run.events(EventId(0), usize::MAX).any(|(_, event)| event.sentence(run.world()) == explanation));
    assert!(run.world().servers()[3].state().eq([("x", "1")]));
}
