//! Every rule that can be switched off is missed: something that holds with it fails without it.

use crate::experiments;
use crate::parallel;
use raft_core::{Rule, Rules};
use raft_sim::chaos::{DirectedTest, Style, Trial};
use raft_sim::{Action, ClusterConfig, RuleName, Time, Timeline};

/// Goal: what a rule has held back comes at once when it is switched off, and not only with the next write.
#[test]
fn a_leader_commits_what_no_rule_holds_back_any_more() {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 1)).unwrap();
    timeline.advance_to(Time::of_ticks(1_000), usize::MAX);
    let leader = timeline.world().servers().iter().find(|at| at.node().is_some_and(|node| node.role().is_leader()));
    let leader = leader.unwrap().id().0;
    for server in (1..=3).filter(|&server| server != leader) {
        timeline.act(&Action::Crash { server, lose_unsynced: true }).unwrap();
    }
    timeline.act(&Action::Propose { server: leader, command: "x".into() }).unwrap();
    timeline.advance_to(Time::of_ticks(1_100), usize::MAX);
    let logs = |timeline: &Timeline| {
        let node = timeline.world().server_with_id(leader).unwrap().node().unwrap();
        (node.commit_index(), node.log().last_index())
    };
    let (committed, last) = logs(&timeline);
    assert!(committed < last);
    timeline.act(&Action::SetRule { rule: RuleName::Majority, on: false }).unwrap();
    assert_eq!(logs(&timeline), (last, last));
}

/// Seeds of each style and drill that must be blameless with all rules on.
const BLAMELESS_SEEDS: u64 = 300;

/// A rule, what shows that it is missing, and how many seeds that may take.
struct Missed {
    rule: RuleName,
    by: Trouble,
    seeds: u64,
}

/// What shows that a rule is missing.
#[derive(Clone, Copy)]
enum Trouble {
    /// The checker, under the trouble that needs the rule most: a promise is broken.
    Chaos(Style),
    /// The drill that [`DirectedTest::of`] names: a habit is broken.
    DirectedTest,
    /// A schedule made for it, which says what it saw.
    Experiment(&'static str, fn(u64, RuleName, bool) -> Option<String>),
}

use Trouble::{Chaos, DirectedTest as Directed, Experiment};

const ALL: &[Missed] = &[
    Missed { rule: RuleName::PersistVote, by: Chaos(Style::PowerLoss), seeds: 10 },
    Missed { rule: RuleName::PersistTerm, by: Chaos(Style::PowerLoss), seeds: 10 },
    Missed { rule: RuleName::PersistLog, by: Chaos(Style::PowerLoss), seeds: 20 },
    Missed { rule: RuleName::Majority, by: Chaos(Style::Swarm), seeds: 5 },
    Missed { rule: RuleName::RandomisedTimeout, by: Directed, seeds: 5 },
    Missed { rule: RuleName::RedrawTimeout, by: Directed, seeds: 200 },
    Missed { rule: RuleName::StepDownOnHigherTerm, by: Chaos(Style::PowerLoss), seeds: 50 },
    Missed { rule: RuleName::PreVote, by: Directed, seeds: 20 },
    Missed { rule: RuleName::CheckQuorum, by: Directed, seeds: 5 },
    Missed { rule: RuleName::VoteStickiness, by: Directed, seeds: 20 },
    Missed { rule: RuleName::ElectionRestriction, by: Chaos(Style::LeaderCrashes), seeds: 20 },
    Missed { rule: RuleName::ConsistencyCheck, by: Chaos(Style::PowerLoss), seeds: 50 },
    Missed { rule: RuleName::FastBackup, by: Directed, seeds: 5 },
    Missed { rule: RuleName::TruncateOnConflict, by: Chaos(Style::LateMessages), seeds: 10 },
    Missed { rule: RuleName::CommitCurrentTermOnly, by: Chaos(Style::LeaderCrashes), seeds: 20 },
    Missed { rule: RuleName::NoOp, by: Directed, seeds: 20 },
    Missed { rule: RuleName::FlowControl, by: Directed, seeds: 5 },
    Missed { rule: RuleName::ReadIndex, by: Chaos(Style::Reads), seeds: 200 },
    Missed { rule: RuleName::RetainSuffix, by: Chaos(Style::LateSnapshots), seeds: 50 },
    Missed { rule: RuleName::JointConsensus, by: Chaos(Style::Reconfiguration), seeds: 200 },
    Missed {
        rule: RuleName::NoOpBeforeConfig,
        by: Experiment("two leaders change the membership in turn", experiments::two_changes),
        seeds: 10,
    },
    Missed {
        rule: RuleName::CatchUpBeforeVote,
        by: Experiment("a new server takes part while a voter is down", experiments::growth),
        seeds: 5,
    },
    Missed { rule: RuleName::HonestNodes, by: Chaos(Style::PowerLoss), seeds: 10 },
    Missed {
        rule: RuleName::CopyOnWrite,
        by: Experiment("a leader takes a slow snapshot", experiments::slow_snapshot),
        seeds: 5,
    },
    Missed {
        rule: RuleName::GroupCommit,
        by: Experiment("many writes meet a slow disk", experiments::slow_disk),
        seeds: 5,
    },
    Missed {
        rule: RuleName::ClientSessions,
        by: Experiment("a client sends a write again", experiments::retry),
        seeds: 50,
    },
    Missed {
        rule: RuleName::SessionGuarantee,
        by: Experiment("a client asks a follower that is cut off", experiments::backwards),
        seeds: 5,
    },
];

/// Goal: each rule has its place in the table, and its absence is noticed within that many seeds. Prints what was noticed.
#[test]
fn every_rule_is_missed() {
    assert!(ALL.iter().map(|missed| missed.rule).eq(RuleName::ALL.iter().copied()), "a rule is missing in the table");
    let results = parallel::over(0..ALL.len() as u64, |position| Some(search(&ALL[position as usize])));
    println!("| rule | trouble | first failing property | seeds needed | bound |\n|---|---|---|---|---|");
    let mut unnoticed = Vec::new();
    for (missed, (trouble, found)) in ALL.iter().zip(&results) {
        let (property, needed) =
            found.as_ref().map_or(("none".into(), "-".into()), |(seed, what)| (what.clone(), (seed + 1).to_string()));
        println!("| {} | {trouble} | {property} | {needed} | {} |", missed.rule.name(), missed.seeds);
        if found.is_none() {
            unnoticed.push(missed.rule.name());
        }
    }
    assert!(unnoticed.is_empty(), "nobody misses {unnoticed:?}");
}

fn search(missed: &Missed) -> (String, Option<(u64, String)>) {
    match missed.by {
        Chaos(style) => {
            let rule = missed.rule.rule().expect("the checker judges rules of Raft");
            let first = (0..missed.seeds).find_map(|seed| {
                let mut trial = Trial::with_rules(style, seed, Rules::SAFE.without(rule));
                trial.run_faults().err()?;
                let found = trial.world().violations().get(0).expect("the trial ended at a violation");
                let invariant = found.violation.invariant;
                Some((seed, format!("{} {}", invariant.id(), invariant.name())))
            });
            (format!("{style:?}"), first)
        }
        Directed => {
            let rule = missed.rule.rule().expect("drills are about rules of Raft");
            search_directed(rule, missed.seeds)
        }
        Experiment(name, run) => {
            let first = (0..missed.seeds).find_map(|seed| Some((seed, run(seed, missed.rule, false)?)));
            (name.into(), first)
        }
    }
}

fn search_directed(rule: Rule, seeds: u64) -> (String, Option<(u64, String)>) {
    let rules = Rules::SAFE.without(rule);
    let (test, property) = DirectedTest::of(rule).expect("a rule that protects no promise protects a habit");
    let first = (0..seeds).find_map(|seed| {
        let violations = test.run(seed, rules);
        violations
            .iter()
            .any(|violation| violation.property == property)
            .then(|| (seed, format!("{} {}", property.id(), property.name())))
    });
    (format!("{test:?}"), first)
}

/// Goal: with all rules on, the same experiments see nothing wrong.
#[test]
fn with_all_rules_on_the_experiments_see_nothing() {
    for missed in ALL {
        if let Experiment(name, run) = missed.by {
            let wrong = parallel::over(0..BLAMELESS_SEEDS, |seed| {
                run(seed, missed.rule, true).map(|what| format!("{name}, seed {seed}: {what}"))
            });
            assert!(wrong.is_empty(), "{} seeds:\n{}", wrong.len(), wrong.join("\n"));
        }
    }
}

/// Goal: with all rules on, the same seeds of the same drills show no lapse of any habit.
#[test]
fn with_all_rules_on_every_habit_is_kept() {
    for &test in DirectedTest::ALL {
        let violations = parallel::over(0..BLAMELESS_SEEDS, |seed| {
            let violations = test.run(seed, Rules::SAFE);
            violations
                .first()
                .map(|violation| format!("{test:?} seed {seed}, {}: {}", violation.property.id(), violation.fact))
        });
        assert!(violations.is_empty(), "{} lapses:\n{}", violations.len(), violations.join("\n"));
    }
}
