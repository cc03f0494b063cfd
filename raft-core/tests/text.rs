//! Events and messages as text, and text as a payload.

use raft_core::{
    AppendEntries, AppendOutcome, CommitBlock, Configuration, Entry, EntryKind, Event, FollowerReason, IgnoreReason,
    InstallSnapshot, LogIndex, Message, MessageKind, NodeId, Payload, ReadBlock, RequestVote, Round, Rpc, Term,
    VoteDenial,
};

#[test]
fn an_event_is_one_line_with_its_reason() {
    let (peer, term, first, last) = (NodeId(2), Term(3), LogIndex(4), LogIndex(6));
    let reason = VoteDenial::AlreadyVoted { voted_for: NodeId(5) };
    for (event, text) in [
        (Event::BecameLeader { term }, "became leader in term 3"),
        (
            Event::BecameFollower { term, leader: Some(peer), reason: FollowerReason::LeaderHeard },
            "follows S2 in term 3",
        ),
        (
            Event::BecameFollower { term, leader: None, reason: FollowerReason::HigherTerm { from: peer } },
            "became follower in term 3: S2 has a higher term",
        ),
        (Event::VoteGranted { candidate: peer, term, pre_vote: true }, "granted S2 a pre-vote for term 3"),
        (
            Event::VoteDenied { candidate: peer, term, pre_vote: false, reason },
            "denied S2 a vote for term 3: already voted for S5 in this term",
        ),
        (Event::EntriesAppended { first, last: first, term }, "appended entry 4 (term 3)"),
        (Event::CommitAdvanced { from: first, to: last }, "committed entries 5 to 6"),
        (
            Event::CommitBlocked(CommitBlock::OlderTerm { index: first, entry_term: term }),
            "cannot commit: entry 4 is from the earlier term 3",
        ),
        (Event::ReadWaiting(ReadBlock::NoAnswer { leader: peer }), "a read waits: leader S2 has not replied"),
        (
            Event::MessageIgnored { from: peer, kind: MessageKind::TimeoutNow, reason: IgnoreReason::StaleTerm },
            "ignored TimeoutNow from S2: its term is stale",
        ),
    ] {
        assert_eq!(event.to_string(), text);
    }
}

#[test]
fn a_message_is_one_line_with_the_field_names_of_the_paper() {
    let (index, term, round) = (LogIndex(7), Term(2), Round(9));
    let request =
        RequestVote { last_log_index: index, last_log_term: term, pre_vote: true, leadership_transfer: false };
    let entries = Entry { term, kind: EntryKind::Command("secret".into()) }.into();
    let append =
        AppendEntries { prev_log_index: index, prev_log_term: term, leader_commit: LogIndex(5), entries, round };
    let outcome =
        AppendOutcome::Conflict { prev_log_index: index, conflict_index: LogIndex(4), conflict_term: Some(Term(1)) };
    let install = InstallSnapshot {
        last_included_index: index,
        last_included_term: term,
        configuration: Configuration::of_voters([NodeId(1)]).into(),
        offset: 0,
        data: "secret".into(),
        done: true,
        round,
    };
    for (rpc, text) in [
        (Rpc::RequestVote(request), "PreVote term=3 lastLogIndex=7 lastLogTerm=2"),
        (Rpc::RequestVoteReply { granted: true, pre_vote: false }, "RequestVoteReply term=3 voteGranted=true"),
        (Rpc::AppendEntries(append), "AppendEntries term=3 prevLogIndex=7 prevLogTerm=2 entries=1 leaderCommit=5"),
        (
            Rpc::AppendEntriesReply { outcome, round },
            "AppendEntriesReply term=3 success=false prevLogIndex=7 conflictIndex=4 conflictTerm=1",
        ),
        (
            Rpc::InstallSnapshot(install),
            "InstallSnapshot term=3 lastIncludedIndex=7 lastIncludedTerm=2 offset=0 bytes=6 done=true",
        ),
        (Rpc::TimeoutNow, "TimeoutNow term=3"),
    ] {
        let message = Message { from: NodeId(1), to: NodeId(2), term: Term(3), rpc };
        assert_eq!(message.to_string(), format!("S1 -> S2 {text}"));
    }
}

#[test]
fn owned_and_borrowed_commands_give_equal_payloads() {
    for text in ["", "x=1", "a command too long to be stored inline"] {
        let borrowed: Payload = text.into();
        assert_eq!(borrowed, text.to_owned().into());
        assert_eq!(borrowed, text.as_bytes().to_vec().into());
    }
}
