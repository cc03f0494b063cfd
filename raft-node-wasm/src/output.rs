//! What a node reports: its pending output and its state.

use raft_core::{Event, IgnoreReason, Node, Progress, Read, ReadOutcome, Ready, Role};
use serde::Serialize;

use crate::log::{JsConfiguration, JsEntry, JsSnapshot, JsWrite};
use crate::message::JsMessage;
use crate::names::event_type;

#[derive(Serialize)]
pub(crate) struct JsReady {
    messages: Vec<JsMessage>,
    write: Option<JsWrite>,
    restore: Option<JsSnapshot>,
    committed: Vec<JsEntry>,
    reads: Vec<JsRead>,
    events: Vec<JsEvent>,
}

impl JsReady {
    pub(crate) fn new(ready: &Ready, node: &Node) -> Self {
        Self {
            messages: ready.messages.iter().map(JsMessage::from).collect(),
            write: ready.write.as_ref().map(|write| JsWrite::new(write, node)),
            restore: ready.restore.as_ref().map(JsSnapshot::from),
            committed: ready.committed.iter().map(|committed| JsEntry::at(committed.index, &committed.entry)).collect(),
            reads: ready.reads.iter().map(JsRead::from).collect(),
            events: ready.events.iter().map(JsEvent::from).collect(),
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsRead {
    id: f64,
    ok: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    read_index: Option<f64>,
}

impl From<&Read> for JsRead {
    fn from(read: &Read) -> Self {
        let read_index = match read.outcome {
            ReadOutcome::Servable { read_index } => Some(read_index.0 as f64),
            ReadOutcome::Aborted(_) => None,
        };
        Self { id: read.id.0 as f64, ok: read_index.is_some(), read_index }
    }
}

#[derive(Serialize)]
struct JsEvent {
    r#type: &'static str,
    text: String,
}

impl From<&Event> for JsEvent {
    fn from(event: &Event) -> Self {
        let advice = match event {
            Event::MessageIgnored { reason: IgnoreReason::SnapshotTooLarge { .. }, .. } => "; raise maxSnapshotBytes",
            _ => "",
        };
        Self { r#type: event_type(event), text: format!("{event}{advice}") }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsStatus {
    id: f64,
    role: &'static str,
    leader: Option<f64>,
    current_term: f64,
    voted_for: Option<f64>,
    commit_index: f64,
    last_applied: f64,
    first_log_index: f64,
    first_retained_index: f64,
    last_log_index: f64,
    ticks_until_timeout: f64,
    configuration: JsConfiguration,
    progress: Vec<JsProgress>,
}

impl From<&Node> for JsStatus {
    fn from(node: &Node) -> Self {
        Self {
            id: node.id().0 as f64,
            role: match node.role() {
                Role::Follower => "follower",
                Role::PreCandidate => "preCandidate",
                Role::Candidate => "candidate",
                Role::Leader => "leader",
            },
            leader: node.leader().map(|id| id.0 as f64),
            current_term: node.current_term().0 as f64,
            voted_for: node.voted_for().map(|id| id.0 as f64),
            commit_index: node.commit_index().0 as f64,
            last_applied: node.last_applied().0 as f64,
            first_log_index: node.log().first_index().0 as f64,
            first_retained_index: node.first_retained_index().0 as f64,
            last_log_index: node.log().last_index().0 as f64,
            ticks_until_timeout: node.ticks_until_deadline().0 as f64,
            configuration: node.configuration().into(),
            progress: node.progress().iter().map(JsProgress::from).collect(),
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsProgress {
    id: f64,
    match_index: f64,
    next_index: f64,
    has_lost_entries: bool,
}

impl From<&Progress> for JsProgress {
    fn from(progress: &Progress) -> Self {
        Self {
            id: progress.id().0 as f64,
            match_index: progress.match_index().0 as f64,
            next_index: progress.next_index().0 as f64,
            has_lost_entries: progress.has_lost_entries(),
        }
    }
}
