//! Diagnosed trials: they go on after a violation, and say which rule allows their failure.

use raft_sim::RuleName;
use raft_sim::chaos::{Absence, Diagnosis, Failure, Severity, Style, Trial};
use raft_sim::shrink::Shrinker;
use raft_sim::sweep::{Sweep, SweepConfig};

const PAPER: [RuleName; 2] = [RuleName::PreVote, RuleName::CheckQuorum];

fn failures(style: Style, seeds: u64, off: &[RuleName]) -> impl Iterator<Item = Failure> {
    (0..seeds).filter_map(move |seed| Trial::without(style, seed, off).diagnosed().failure())
}

fn diagnosis(failure: &Failure) -> &Diagnosis {
    failure.diagnosis().unwrap()
}

fn shrunk(failure: Failure) -> Failure {
    let mut shrinker = Shrinker::new(failure);
    shrinker.advance(1_000);
    shrinker.best().clone()
}

#[test]
fn a_passing_trial_is_the_same_with_a_diagnosis() {
    let config = SweepConfig { seeds: 0..3, styles: Style::ALL.to_vec(), ..SweepConfig::default() };
    let mut diagnosed = Sweep::new(config.clone()).unwrap();
    for plain in Sweep::new(config).unwrap() {
        assert_eq!(diagnosed.next_diagnosed(), Some((plain, None)));
    }
}

#[test]
fn the_raft_of_the_paper_only_fails_as_its_missing_rules_allow() {
    let all: Vec<_> = Style::ALL.iter().flat_map(|&style| failures(style, 20, &PAPER)).collect();
    assert!(!all.is_empty());
    for failure in &all {
        assert_eq!(diagnosis(failure).severity, Severity::Progress, "{}", failure.problem());
        assert!(!diagnosis(failure).allowed_by.is_empty(), "{}", failure.problem());
    }
}

#[test]
fn a_stall_names_the_lasting_fault_that_it_needs() {
    let small = shrunk(failures(Style::LateMessages, 500, &PAPER).next().unwrap());
    let Diagnosis { symptom, allowed_by, recovery, .. } = diagnosis(&small);
    assert_eq!((symptom.property, &allowed_by[..]), ("L1", &[RuleName::CheckQuorum][..]));
    let recovery = recovery.as_ref().unwrap();
    assert!(recovery.unreachable.iter().any(|server| server.how == Absence::CannotReceive));
    assert_eq!((recovery.blackout, recovery.reconnected), (false, None));
}

#[test]
fn a_trial_goes_on_to_the_harm_and_still_shows_it_when_shrunk() {
    let off = [RuleName::TruncateOnConflict];
    let is_lost_write = |failure: &Failure| diagnosis(failure).symptom.property == "I28";
    let failure = failures(Style::LateMessages, 200, &off)
        .filter(is_lost_write)
        .find(|failure| diagnosis(failure).first_violation.is_some())
        .unwrap();
    let plain = Trial::without(Style::LateMessages, failure.scenario().cluster.seed.unwrap(), &off).failure().unwrap();
    let Diagnosis { severity, first_violation, allowed_by, .. } = diagnosis(&failure);
    assert_eq!((*severity, &allowed_by[..]), (Severity::Harm, &off[..]));
    assert_eq!(first_violation.as_ref().unwrap().property, plain.problem().property());
    assert_eq!(plain.diagnosis(), None);

    let small = shrunk(failure.clone());
    assert!(is_lost_write(&small) && small.len() < failure.len());
}

#[test]
fn a_violation_without_harm_is_reported_as_a_plain_trial_reports_it() {
    let off = [RuleName::CommitCurrentTermOnly];
    let is_harmless = |failure: &Failure| diagnosis(failure).severity == Severity::Violation;
    let failure = failures(Style::LeaderCrashes, 200, &off).find(is_harmless).unwrap();
    let plain = Trial::without(Style::LeaderCrashes, failure.scenario().cluster.seed.unwrap(), &off).failure().unwrap();
    assert_eq!(failure.scenario(), plain.scenario());
    assert_eq!(diagnosis(&failure).first_violation, None);
}

/// Goal: a run that goes on after a violation never panics, and no failure of a modified Raft is taken for a bug.
#[test]
#[ignore = "full tier"]
fn every_failure_without_a_rule_is_explained() {
    let mut unexplained = Vec::new();
    for &rule in RuleName::ALL {
        let mut counts = std::collections::BTreeMap::new();
        for &style in Style::ALL {
            for failure in failures(style, 20, &[rule]) {
                let found = diagnosis(&failure);
                *counts.entry((found.severity, found.symptom.property)).or_insert(0) += 1;
                if found.allowed_by != [rule] {
                    unexplained.push(format!("{rule:?} {style:?}: {}", failure.problem()));
                }
            }
        }
        println!("{rule:?}: {counts:?}");
    }
    assert_eq!(unexplained, [""; 0]);
}
