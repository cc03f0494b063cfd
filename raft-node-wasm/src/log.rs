//! Entries, configurations, snapshots and writes as plain objects.

use std::sync::Arc;

use raft_core::{
    Append, Configuration, Entries, Entry, EntryKind, HardState, LogIndex, Node, NodeId, Payload, Snapshot, Term,
    Write, WriteNumber,
};
use serde::Serialize;

use crate::error::{Error, Result};
use crate::fields::Fields;

#[derive(Serialize)]
pub(crate) struct JsEntry {
    /// Left out in messages and writes, where the position gives the index.
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<f64>,
    term: f64,
    r#type: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<Payload>,
    #[serde(skip_serializing_if = "Option::is_none")]
    configuration: Option<JsConfiguration>,
}

impl JsEntry {
    pub(crate) fn at(index: LogIndex, entry: &Entry) -> Self {
        Self { index: Some(index.0 as f64), ..entry.into() }
    }

    pub(crate) fn list(entries: &Entries) -> Vec<Self> {
        entries.as_slice().iter().map(Self::from).collect()
    }
}

impl From<&Entry> for JsEntry {
    fn from(entry: &Entry) -> Self {
        let (name, command, configuration) = match &entry.kind {
            EntryKind::NoOp => ("noOp", None, None),
            EntryKind::Command(command) => ("command", Some(command.clone()), None),
            EntryKind::Configuration(configuration) => ("configuration", None, Some(configuration.into())),
        };
        Self { index: None, term: entry.term.0 as f64, r#type: name, command, configuration }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsConfiguration {
    voters: Vec<f64>,
    learners: Vec<f64>,
    voters_outgoing: Vec<f64>,
    learners_next: Vec<f64>,
}

impl From<&Arc<Configuration>> for JsConfiguration {
    fn from(configuration: &Arc<Configuration>) -> Self {
        let numbers = |ids: &[NodeId]| ids.iter().map(|id| id.0 as f64).collect();
        Self {
            voters: numbers(configuration.voters()),
            learners: numbers(configuration.learners()),
            voters_outgoing: numbers(configuration.voters_outgoing()),
            learners_next: numbers(configuration.learners_next()),
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsSnapshot {
    last_included_index: f64,
    last_included_term: f64,
    configuration: JsConfiguration,
    data: Payload,
}

impl From<&Snapshot> for JsSnapshot {
    fn from(snapshot: &Snapshot) -> Self {
        Self {
            last_included_index: snapshot.last_included_index.0 as f64,
            last_included_term: snapshot.last_included_term.0 as f64,
            configuration: (&snapshot.configuration).into(),
            data: (*snapshot.data).into(),
        }
    }
}

/// One record of a node's storage. It always carries the term and the vote, and a record with a snapshot also carries the
/// whole log after it. A driver therefore needs no rule of Raft: it appends records, and a snapshot replaces all earlier ones.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsWrite {
    number: f64,
    current_term: f64,
    voted_for: Option<f64>,
    snapshot: Option<JsSnapshot>,
    first_index: f64,
    entries: Vec<JsEntry>,
}

impl JsWrite {
    /// `node` has just handed out `write`, so its state is what the storage holds after that write.
    pub(crate) fn new(write: &Write, node: &Node) -> Self {
        let log = node.log();
        let first_index = match (&write.snapshot, &write.append) {
            (Some(snapshot), _) => snapshot.last_included_index.next(),
            (None, Some(append)) => append.first_index,
            (None, None) => log.last_index().next(),
        };
        Self {
            number: write.number.0 as f64,
            current_term: node.current_term().0 as f64,
            voted_for: node.voted_for().map(|id| id.0 as f64),
            snapshot: write.snapshot.as_ref().map(JsSnapshot::from),
            first_index: first_index.0 as f64,
            entries: log.iter_from(first_index).map(|(_, entry)| entry.into()).collect(),
        }
    }
}

/// A write without a number gets 0.
pub(crate) fn parse_write(write: &Fields) -> Result<Write> {
    let (current_term, voted_for) = (Term(write.integer("currentTerm")), write.optional("votedFor").map(NodeId));
    Ok(Write {
        number: WriteNumber(write.integer("number")),
        hard_state: Some(HardState { current_term, voted_for }),
        snapshot: write.object("snapshot").as_ref().map(parse_snapshot).transpose()?,
        append: Some(Append { first_index: LogIndex(write.integer("firstIndex")), entries: parse_entries(write)? }),
    })
}

/// The field `entries` of a write or a message.
pub(crate) fn parse_entries(owner: &Fields) -> Result<Entries> {
    let mut entries = Vec::new();
    for entry in owner.objects("entries") {
        let kind = match entry.bytes("command") {
            Some(command) => EntryKind::Command(command.into()),
            None => parse_configuration(&entry)?.map_or(EntryKind::NoOp, EntryKind::Configuration),
        };
        entries.push(Entry { term: Term(entry.integer("term")), kind });
    }
    Ok(entries.into_iter().collect())
}

/// A snapshot, or the chunk of one in an InstallSnapshot.
pub(crate) fn parse_snapshot(snapshot: &Fields) -> Result<Snapshot> {
    Ok(Snapshot {
        last_included_index: LogIndex(snapshot.integer("lastIncludedIndex")),
        last_included_term: Term(snapshot.integer("lastIncludedTerm")),
        configuration: parse_configuration(snapshot)?.unwrap_or_default(),
        data: snapshot.bytes("data").unwrap_or_default().into(),
    })
}

/// The field `configuration` of an entry or a snapshot.
fn parse_configuration(owner: &Fields) -> Result<Option<Arc<Configuration>>> {
    let Some(fields) = owner.object("configuration") else { return Ok(None) };
    let given = ["voters", "votersOutgoing", "learners", "learnersNext"].map(|name| fields.ids(name));
    let [voters, outgoing, learners, learners_next] = given.clone();
    let new = Configuration::new(voters, learners.into_iter().chain(learners_next));
    let parsed = Configuration::of_voters(outgoing).enter_joint(&new);
    // raft-core builds only valid configurations, so an invalid one comes back changed.
    if given != [parsed.voters(), parsed.voters_outgoing(), parsed.learners(), parsed.learners_next()] {
        return Err(Error::invalid("a configuration must list ids in ascending order, each as voter or learner"));
    }
    Ok(Some(Arc::new(parsed)))
}
