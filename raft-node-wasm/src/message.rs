//! Messages as plain objects, with the field names of the paper's Figures 2 and 13.

use std::borrow::Cow;

use raft_core::{
    AppendEntries, AppendOutcome, InstallSnapshot, LogIndex, Message, NodeId, Payload, ReadPosition, RequestVote,
    Round, Rpc, SnapshotOutcome, Term,
};
use serde::{Deserialize, Serialize};

use crate::error::{Error, Result};
use crate::log::{JsConfiguration, JsEntry};

macro_rules! message {
    ($($field:ident: $type:ty,)*) => {
        /// The fields of all types of message in one struct, which compiles to much less code than a tagged enum.
        #[derive(Default, Serialize, Deserialize)]
        #[serde(rename_all = "camelCase")]
        pub(crate) struct JsMessage {
            r#type: Cow<'static, str>,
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

impl JsMessage {
    pub(crate) fn parse(&self) -> Result<Message> {
        let (from, to, term) = (NodeId(self.from as u64), NodeId(self.to as u64), Term(self.term as u64));
        let message = Message { from, to, term, rpc: self.rpc()? };
        if !message.is_possible() {
            let reason = "check its sender, the order of its terms and its configurations";
            return Err(Error::invalid(format_args!("no correct node sends this {}: {reason}", self.r#type)));
        }
        Ok(message)
    }

    fn rpc(&self) -> Result<Rpc> {
        let number = |field: Option<f64>| field.unwrap_or_default() as u64;
        let index = |field| LogIndex(number(field));
        let round = Round(number(self.round));
        let upto = || {
            let position = self.context.as_ref().and_then(|context| context.parse().ok());
            position.map(ReadPosition).ok_or_else(|| Error::invalid("message.context must be a decimal integer"))
        };
        Ok(match (&*self.r#type, &self.configuration, &self.data) {
            (name @ ("RequestVote" | "PreVote"), ..) => Rpc::RequestVote(RequestVote {
                last_log_index: index(self.last_log_index),
                last_log_term: Term(number(self.last_log_term)),
                pre_vote: name == "PreVote",
                leadership_transfer: self.leadership_transfer == Some(true),
            }),
            (name @ ("RequestVoteReply" | "PreVoteReply"), ..) => {
                Rpc::RequestVoteReply { granted: self.vote_granted == Some(true), pre_vote: name == "PreVoteReply" }
            }
            ("AppendEntries", ..) => Rpc::AppendEntries(AppendEntries {
                prev_log_index: index(self.prev_log_index),
                prev_log_term: Term(number(self.prev_log_term)),
                leader_commit: index(self.leader_commit),
                entries: JsEntry::parse_list(self.entries.as_deref().unwrap_or_default())?,
                round,
            }),
            ("AppendEntriesReply", ..) => {
                let outcome = match (self.success, self.conflict_index) {
                    (Some(true), _) => AppendOutcome::Accepted { match_index: index(self.match_index) },
                    (_, Some(_)) => AppendOutcome::Conflict {
                        prev_log_index: index(self.prev_log_index),
                        conflict_index: index(self.conflict_index),
                        conflict_term: self.conflict_term.map(|term| Term(term as u64)),
                    },
                    _ => AppendOutcome::StaleTerm,
                };
                Rpc::AppendEntriesReply { outcome, round }
            }
            ("InstallSnapshot", Some(configuration), Some(data)) => Rpc::InstallSnapshot(InstallSnapshot {
                last_included_index: index(self.last_included_index),
                last_included_term: Term(number(self.last_included_term)),
                configuration: configuration.parse()?,
                offset: number(self.offset),
                data: data.clone(),
                done: self.done == Some(true),
                round,
            }),
            ("InstallSnapshotReply", ..) => {
                let outcome = match (self.match_index, self.next_offset) {
                    (Some(_), _) => SnapshotOutcome::Installed { match_index: index(self.match_index) },
                    (_, Some(_)) => SnapshotOutcome::Received {
                        last_included_index: index(self.last_included_index),
                        next_offset: number(self.next_offset),
                    },
                    _ => SnapshotOutcome::StaleTerm,
                };
                Rpc::InstallSnapshotReply { outcome, round }
            }
            ("TimeoutNow", ..) => Rpc::TimeoutNow,
            ("ReadIndex", ..) => Rpc::ReadIndex { upto: upto()? },
            ("ReadIndexReply", ..) => Rpc::ReadIndexReply { upto: upto()?, read_index: index(self.read_index) },
            _ => return Err(Error::invalid("unknown type of message")),
        })
    }
}

impl From<&Message> for JsMessage {
    fn from(message: &Message) -> Self {
        let number = |value: u64| Some(value as f64);
        let mut js = Self {
            r#type: message.kind().name().into(),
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
