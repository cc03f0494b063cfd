//! Messages as plain objects, with the field names of the paper's Figures 2 and 13.

use raft_core::{
    AppendEntries, AppendOutcome, InstallSnapshot, LogIndex, Message, NodeId, Payload, ReadPosition, RequestVote,
    Round, Rpc, SnapshotOutcome, Term,
};
use serde::Serialize;

use crate::error::{Error, Result};
use crate::fields::Fields;
use crate::log::{JsConfiguration, JsEntry, parse_entries, parse_snapshot};

macro_rules! message {
    ($($field:ident: $type:ty,)*) => {
        /// The fields of all types of message in one struct, which compiles to much less code than a tagged enum.
        #[derive(Default, Serialize)]
        #[serde(rename_all = "camelCase")]
        pub(crate) struct JsMessage {
            r#type: &'static str,
            from: f64,
            to: f64,
            term: f64,
            $(#[serde(skip_serializing_if = "Option::is_none")] $field: Option<$type>,)*
        }
    };
}

message! {
    last_log_index: f64,
    last_log_term: f64,
    leadership_transfer: bool,
    vote_granted: bool,
    success: bool,
    prev_log_index: f64,
    prev_log_term: f64,
    entries: Vec<JsEntry>,
    leader_commit: f64,
    match_index: f64,
    conflict_index: f64,
    conflict_term: f64,
    last_included_index: f64,
    last_included_term: f64,
    configuration: JsConfiguration,
    offset: f64,
    data: Payload,
    done: bool,
    next_offset: f64,
    round: f64,
    // A read position has 63 bits, more than a JavaScript number holds.
    context: String,
    read_index: f64,
}

pub(crate) fn parse_message(fields: &Fields) -> Result<Message> {
    let (from, to) = (NodeId(fields.integer("from")), NodeId(fields.integer("to")));
    let message = Message { from, to, term: Term(fields.integer("term")), rpc: parse_rpc(fields)? };
    if !message.is_possible() {
        let reason = "check its sender, the order of its terms and its configurations";
        return Err(Error::invalid(format_args!("no correct node sends this {}: {reason}", message.kind().name())));
    }
    Ok(message)
}

fn parse_rpc(fields: &Fields) -> Result<Rpc> {
    let index = |name| LogIndex(fields.integer(name));
    let term = |name| Term(fields.integer(name));
    let round = Round(fields.integer("round"));
    let upto = || {
        let position = fields.text("context").parse().map(ReadPosition);
        position.map_err(|_| Error::invalid("message.context must be a decimal integer"))
    };
    Ok(match fields.text("type").as_str() {
        name @ ("RequestVote" | "PreVote") => Rpc::RequestVote(RequestVote {
            last_log_index: index("lastLogIndex"),
            last_log_term: term("lastLogTerm"),
            pre_vote: name == "PreVote",
            leadership_transfer: fields.flag("leadershipTransfer"),
        }),
        name @ ("RequestVoteReply" | "PreVoteReply") => {
            Rpc::RequestVoteReply { granted: fields.flag("voteGranted"), pre_vote: name == "PreVoteReply" }
        }
        "AppendEntries" => Rpc::AppendEntries(AppendEntries {
            prev_log_index: index("prevLogIndex"),
            prev_log_term: term("prevLogTerm"),
            leader_commit: index("leaderCommit"),
            entries: parse_entries(fields)?,
            round,
        }),
        "AppendEntriesReply" => {
            let outcome = match (fields.optional("matchIndex"), fields.optional("conflictIndex")) {
                (Some(match_index), _) => AppendOutcome::Accepted { match_index: LogIndex(match_index) },
                (_, Some(conflict_index)) => AppendOutcome::Conflict {
                    prev_log_index: index("prevLogIndex"),
                    conflict_index: LogIndex(conflict_index),
                    conflict_term: fields.optional("conflictTerm").map(Term),
                },
                _ => AppendOutcome::StaleTerm,
            };
            Rpc::AppendEntriesReply { outcome, round }
        }
        "InstallSnapshot" => {
            let chunk = parse_snapshot(fields)?;
            Rpc::InstallSnapshot(InstallSnapshot {
                last_included_index: chunk.last_included_index,
                last_included_term: chunk.last_included_term,
                configuration: chunk.configuration,
                offset: fields.integer("offset"),
                data: (*chunk.data).into(),
                done: fields.flag("done"),
                round,
            })
        }
        "InstallSnapshotReply" => {
            let outcome = match (fields.optional("matchIndex"), fields.optional("nextOffset")) {
                (Some(match_index), _) => SnapshotOutcome::Installed { match_index: LogIndex(match_index) },
                (_, Some(next_offset)) => {
                    SnapshotOutcome::Received { last_included_index: index("lastIncludedIndex"), next_offset }
                }
                _ => SnapshotOutcome::StaleTerm,
            };
            Rpc::InstallSnapshotReply { outcome, round }
        }
        "TimeoutNow" => Rpc::TimeoutNow,
        "ReadIndex" => Rpc::ReadIndex { upto: upto()? },
        "ReadIndexReply" => Rpc::ReadIndexReply { upto: upto()?, read_index: index("readIndex") },
        _ => return Err(Error::invalid("unknown type of message")),
    })
}

impl From<&Message> for JsMessage {
    fn from(message: &Message) -> Self {
        let number = |value: u64| Some(value as f64);
        let mut js = Self {
            r#type: message.kind().name(),
            from: message.from.0 as f64,
            to: message.to.0 as f64,
            term: message.term.0 as f64,
            ..Self::default()
        };
        match &message.rpc {
            Rpc::RequestVote(request) => {
                js.last_log_index = number(request.last_log_index.0);
                js.last_log_term = number(request.last_log_term.0);
                js.leadership_transfer = Some(request.leadership_transfer);
            }
            Rpc::RequestVoteReply { granted, .. } => js.vote_granted = Some(*granted),
            Rpc::AppendEntries(append) => {
                js.prev_log_index = number(append.prev_log_index.0);
                js.prev_log_term = number(append.prev_log_term.0);
                js.entries = Some(JsEntry::list(&append.entries));
                js.leader_commit = number(append.leader_commit.0);
                js.round = number(append.round.0);
            }
            Rpc::AppendEntriesReply { outcome, round } => {
                js.round = number(round.0);
                js.success = Some(matches!(outcome, AppendOutcome::Accepted { .. }));
                match outcome {
                    AppendOutcome::Accepted { match_index } => js.match_index = number(match_index.0),
                    AppendOutcome::Conflict { prev_log_index, conflict_index, conflict_term } => {
                        js.prev_log_index = number(prev_log_index.0);
                        js.conflict_index = number(conflict_index.0);
                        js.conflict_term = conflict_term.map(|term| term.0 as f64);
                    }
                    AppendOutcome::StaleTerm => {}
                }
            }
            Rpc::InstallSnapshot(install) => {
                js.last_included_index = number(install.last_included_index.0);
                js.last_included_term = number(install.last_included_term.0);
                js.configuration = Some((&install.configuration).into());
                js.offset = number(install.offset);
                js.data = Some(install.data.clone());
                js.done = Some(install.done);
                js.round = number(install.round.0);
            }
            Rpc::InstallSnapshotReply { outcome, round } => {
                js.round = number(round.0);
                match outcome {
                    SnapshotOutcome::Received { last_included_index, next_offset } => {
                        js.last_included_index = number(last_included_index.0);
                        js.next_offset = number(*next_offset);
                    }
                    SnapshotOutcome::Installed { match_index } => js.match_index = number(match_index.0),
                    SnapshotOutcome::StaleTerm => {}
                }
            }
            Rpc::TimeoutNow => {}
            Rpc::ReadIndex { upto } => js.context = Some(upto.to_string()),
            Rpc::ReadIndexReply { upto, read_index } => {
                js.context = Some(upto.to_string());
                js.read_index = number(read_index.0);
            }
        }
        js
    }
}
