//! Entries, configurations, snapshots and writes as plain objects.

use std::borrow::Cow;
use std::sync::Arc;

use raft_core::{
    Append, Configuration, Entries, Entry, EntryKind, HardState, LogIndex, Node, NodeId, Payload, Snapshot, Term,
    Write, WriteNumber,
};
use serde::{Deserialize, Serialize};

use crate::error::{Error, Result};

#[derive(Serialize, Deserialize)]
pub(crate) struct JsEntry {
    /// Left out in messages and writes, where the position gives the index.
    #[serde(skip_serializing_if = "Option::is_none", skip_deserializing)]
    index: Option<f64>,
    term: f64,
    r#type: Cow<'static, str>,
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

    pub(crate) fn parse_list(list: &[Self]) -> Result<Entries> {
        let mut entries = Vec::with_capacity(list.len());
        for entry in list {
            let kind = match (&entry.command, &entry.configuration) {
                (Some(command), _) => EntryKind::Command(command.clone()),
                (_, Some(configuration)) => EntryKind::Configuration(configuration.parse()?),
                _ => EntryKind::NoOp,
            };
            entries.push(Entry { term: Term(entry.term as u64), kind });
        }
        Ok(entries.into_iter().collect())
    }
}

impl From<&Entry> for JsEntry {
    fn from(entry: &Entry) -> Self {
        let (name, command, configuration) = match &entry.kind {
            EntryKind::NoOp => ("noOp", None, None),
            EntryKind::Command(command) => ("command", Some(command.clone()), None),
            EntryKind::Configuration(configuration) => ("configuration", None, Some(configuration.into())),
        };
        Self { index: None, term: entry.term.0 as f64, r#type: name.into(), command, configuration }
    }
}

#[derive(Serialize, Deserialize, PartialEq)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsConfiguration {
    voters: Vec<f64>,
    learners: Vec<f64>,
    voters_outgoing: Vec<f64>,
    learners_next: Vec<f64>,
}

impl JsConfiguration {
    /// raft-core builds only valid configurations, so an invalid one comes back changed.
    pub(crate) fn parse(&self) -> Result<Arc<Configuration>> {
        let learners = [self.learners.as_slice(), &self.learners_next].concat();
        let new = Configuration::new(ids(&self.voters), ids(&learners));
        let parsed = Arc::new(Configuration::of_voters(ids(&self.voters_outgoing)).enter_joint(&new));
        if Self::from(&parsed) != *self {
            return Err(Error::invalid("a configuration must list ids in ascending order, each as voter or learner"));
        }
        Ok(parsed)
    }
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

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsSnapshot {
    last_included_index: f64,
    last_included_term: f64,
    configuration: JsConfiguration,
    data: Payload,
}

impl JsSnapshot {
    fn parse(&self) -> Result<Snapshot> {
        Ok(Snapshot {
            last_included_index: LogIndex(self.last_included_index as u64),
            last_included_term: Term(self.last_included_term as u64),
            configuration: self.configuration.parse()?,
            data: self.data.as_bytes().into(),
        })
    }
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
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsWrite {
    /// 0 if the caller has not stored it.
    #[serde(default)]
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

    pub(crate) fn parse(&self) -> Result<Write> {
        let voted_for = self.voted_for.map(|id| NodeId(id as u64));
        let entries = JsEntry::parse_list(&self.entries)?;
        Ok(Write {
            number: WriteNumber(self.number as u64),
            hard_state: Some(HardState { current_term: Term(self.current_term as u64), voted_for }),
            snapshot: self.snapshot.as_ref().map(JsSnapshot::parse).transpose()?,
            append: Some(Append { first_index: LogIndex(self.first_index as u64), entries }),
        })
    }
}

pub(crate) fn ids(numbers: &[f64]) -> Vec<NodeId> {
    numbers.iter().map(|&id| NodeId(id as u64)).collect()
}
