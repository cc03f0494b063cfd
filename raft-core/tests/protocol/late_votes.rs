//! Replies that come too late for their election give the next elections more time, within a bound.

use raft_core::{Message, Revision};

use crate::harness::{Server, append, pre_vote, vote};

/// S1 as a candidate in term 2, after these messages.
fn candidate_after(revision: Revision, messages: impl IntoIterator<Item = Message>) -> Server {
    let mut server = Server::new(1, 3).without(raft_core::Rule::PreVote).revision(revision);
    server.campaign();
    server.campaign();
    for message in messages {
        server.step(message);
    }
    server
}

/// Starts an election, and counts the timeouts until the next one. `meanwhile` arrives before each timeout.
fn timeouts_of_next_election(server: &mut Server, meanwhile: &[Message]) -> Option<usize> {
    server.campaign();
    let term = server.node().current_term();
    (1..100).find(|_| {
        for message in meanwhile {
            server.step(message.clone());
        }
        server.tick(server.node().ticks_until_deadline().0);
        server.node().current_term() > term
    })
}

#[test]
fn each_late_reply_adds_a_timeout_whether_granted_or_not() {
    for (revision, timeouts) in [(Revision::V4, 1), (Revision::LATEST, 3)] {
        let mut server = candidate_after(revision, [vote(2, 1, 1, true), vote(3, 1, 1, false)]);
        assert_eq!(timeouts_of_next_election(&mut server, &[]), Some(timeouts));
    }
}

#[test]
fn endless_late_replies_add_seven_timeouts_and_no_vote() {
    let replies = vec![vote(2, 1, 1, true); 300];
    let mut server = candidate_after(Revision::LATEST, replies.clone());
    assert_eq!(timeouts_of_next_election(&mut server, &replies), Some(8));
    assert_eq!(server.node().votes().len(), 1);
}

#[test]
fn replies_to_a_pre_vote_or_to_the_current_election_add_nothing() {
    let mut server = candidate_after(Revision::LATEST, [pre_vote(2, 1, 1, true), vote(3, 1, 2, false)]);
    assert_eq!(timeouts_of_next_election(&mut server, &[]), Some(1));
}

#[test]
fn a_term_with_a_leader_clears_the_count() {
    let late = vote(2, 1, 1, true);
    let heartbeat = append(3, 1, 2, (0, 0), &[], 0);
    let deciding_vote = vote(3, 1, 2, true);
    for outcome in [heartbeat, deciding_vote] {
        let higher_term = vote(3, 1, 3, false);
        let mut server = candidate_after(Revision::LATEST, [late.clone(), outcome, late.clone(), higher_term]);
        assert_eq!(timeouts_of_next_election(&mut server, &[]), Some(1));
    }
}

#[test]
fn the_canonical_form_has_no_late_replies() {
    let [with, without] = [vec![vote(2, 1, 1, true)], vec![]].map(|replies| {
        let mut server = candidate_after(Revision::LATEST, replies);
        server.campaign();
        let mut node = server.node().clone();
        node.forget_history();
        node
    });
    assert_eq!(with, without);
}
