//! The answers for the paper's figures and for logs that cannot arise.

use raft_sim::logs::{Impossibility, Logs, LogsAnalysis, Reachability, UndecidedReason, VoteReason};
use raft_sim::{Action, Condition, Time};

use super::{analyze, history, replay, terms};

const FIGURE_7: &str = "
    leader: 1 1 1 4 4 5 5 6 6 6
    (a) 1 1 1 4 4 5 5 6 6
    (b) 1 1 1 4
    (c) 1 1 1 4 4 5 5 6 6 6 6
    (d) 1 1 1 4 4 5 5 6 6 6 7 7
    (e) 1 1 1 4 4 4 4
    (f) 1 1 1 2 2 2 3 3 3 3 3";
const FIGURE_8_C: &str = "1 2 4; 1 2; 1 2; 1; 1 3";

fn winners(analysis: &LogsAnalysis) -> Vec<u64> {
    analysis.elections.iter().filter(|election| election.can_win).map(|election| election.candidate).collect()
}

#[test]
fn figure_7_has_four_possible_leaders_and_a_history() {
    use VoteReason::{HigherLastTerm, LowerLastTerm, OwnVote, ShorterLog};
    let analysis = analyze(FIGURE_7);
    assert_eq!(winners(&analysis), [1, 2, 4, 5]);
    assert_eq!(analysis.safe_prefix, [1, 1, 1, 4, 4, 5, 5, 6, 6]);
    let a = &analysis.elections[1];
    let (refused, granted) = ((false, ShorterLog), (true, HigherLastTerm));
    let votes: Vec<_> = a.votes.iter().map(|vote| (vote.granted, vote.reason)).collect();
    assert_eq!(votes, [refused, (true, OwnVote), granted, refused, (false, LowerLastTerm), granted, granted]);
    let lost: Vec<_> = a.overwrites.iter().map(|lost| (lost.server, lost.from_index, lost.terms.len())).collect();
    assert_eq!(lost, [(1, 10, 1), (4, 10, 2), (5, 10, 3), (6, 6, 2), (7, 4, 8)]);
    assert!(!history(&analysis).without_no_op);
    replay(&analysis);
}

#[test]
fn every_stage_of_figure_8_has_a_history() {
    let stages: [(&str, &[u64], &[u64]); 6] = [
        ("1 2; 1 2; 1; 1; 1", &[1, 2, 3, 4, 5], &[1]),
        ("1 2; 1 2; 1; 1; 1 3", &[1, 2, 5], &[1]),
        (FIGURE_8_C, &[1, 2, 3, 5], &[1]),
        ("1 3; 1 3; 1 3; 1 3; 1 3", &[1, 2, 3, 4, 5], &[1, 3]),
        ("1 2 4; 1 2 4; 1 2 4; 1; 1 3", &[1, 2, 3], &[1, 2, 4]),
        // Stage (c) before S1 appends an entry in term 4.
        ("1 2; 1 2; 1 2; 1; 1 3", &[1, 2, 3, 5], &[1]),
    ];
    for (stage, (text, can_win, safe)) in stages.into_iter().enumerate() {
        let analysis = analyze(text);
        assert_eq!((&winners(&analysis)[..], &analysis.safe_prefix[..]), (can_win, safe), "{text}");
        assert_eq!(history(&analysis).without_no_op, stage == 5, "{text}");
        replay(&analysis);
    }
}

/// Goal: the history can be continued, and each candidate then does what the analysis says.
#[test]
fn continuing_the_history_confirms_the_elections() {
    let analysis = analyze(FIGURE_8_C);
    for election in &analysis.elections {
        let mut timeline = replay(&analysis);
        let server = election.candidate;
        // No other timer fires before the election is decided.
        for server in 1..=5 {
            timeline.act(&Action::SetClockRate { server, permille: 1 }).unwrap();
        }
        timeline.act(&Action::Timeout { server }).unwrap();
        timeline.advance_to(Time(timeline.world().now().0 + 1_000_000), 10_000);
        let has_won = Condition::Leader { server: Some(server), term: Some(5) }.holds(timeline.world());
        assert_eq!(has_won, election.can_win, "S{server}");
        for (given, node) in analysis.logs.iter().zip(timeline.world().nodes()) {
            let kept = given.terms.iter().zip(terms(node.log())).take_while(|(a, b)| *a == b).count();
            let lost = election.overwrites.iter().find(|lost| lost.server == given.server);
            assert_eq!(lost.map_or(&[][..], |lost| &lost.terms), &given.terms[kept..], "S{server}");
        }
    }
}

/// S1 can truncate S2 to `1 2`. S4 then wins with the votes of S2 and S5, and overwrites entry 1.
#[test]
fn an_entry_that_every_possible_winner_has_is_not_always_safe() {
    let analysis = analyze("1 2 4; 1 5; 1 5; 3; -");
    assert_eq!(winners(&analysis), [1, 2, 3]);
    assert_eq!(analysis.safe_prefix, [0; 0]);
    replay(&analysis);
    assert!(winners(&analyze("1 2 4; 1 2; 1 5; 3; -")).contains(&4));
}

#[test]
fn impossible_logs_name_the_property() {
    let restriction = |term, candidate_log: &[u64], newer: [&[u64]; 2]| Impossibility::ElectionRestriction {
        term,
        candidate_log: candidate_log.to_vec(),
        newer_logs: newer.map(<[u64]>::to_vec).to_vec(),
    };
    for (text, contradiction) in [
        ("1; 1 2 1", Impossibility::MonotoneLog { server: 2, index: 3 }),
        ("1 3; 2 3", Impossibility::LogMatching { servers: [1, 2], index: 2, term: 3, differs_at: 1 }),
        ("1 2; 1 1 2; 1", Impossibility::ElectionSafety { servers: [1, 2], term: 2, first_indexes: [2, 3] }),
        ("1; 2; 3", restriction(3, &[], [&[2], &[1]])),
        ("1 1 1; 1 1 3; 1 2", restriction(3, &[1, 1], [&[1, 2], &[1, 1, 1]])),
    ] {
        assert_eq!(analyze(text).reachability, Reachability::Impossible { contradiction }, "{text}");
    }
    assert_eq!(analyze("1; 1 2 1").elections, []);
    assert_eq!(winners(&analyze("1; 2; 3")), [2, 3]);
}

#[test]
fn a_search_without_an_answer_is_undecided() {
    let reachability = Logs::parse(FIGURE_7).unwrap().analyze(3).reachability;
    assert_eq!(reachability, Reachability::Undecided { reason: UndecidedReason::BudgetExhausted, budget: 3 });
}

#[test]
fn the_smallest_clusters_have_histories() {
    for text in ["-", "-; -; -", "1 1", "2 5", "1 3; 1", "4; -; -; -"] {
        replay(&analyze(text));
    }
}

#[test]
#[ignore = "full tier"]
fn the_largest_inputs_have_histories() {
    let log = "1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 999;";
    replay(&analyze(&log.repeat(7)));
    replay(&analyze(log));
}
