//! The client history: operations with their invocations and results.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use super::file::{FileFormat, HistoryFile, ReadOptions};
use super::value::Value;
use super::{jepsen, jsonl};
use crate::base::error::{ErrorCode, SimError};
use crate::base::limits::{MAX_HISTORY_OPERATIONS, MAX_HISTORY_VALUE_BYTES};
use crate::base::reasons;

/// The operations of the clients of a store.
///
/// Two operations of one client may overlap. At every level they are then unordered, like those of two clients: a
/// client's order is only that one operation returned before it called the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    /// Its name in reports.
    pub name: String,
    /// The data type of the keys.
    pub model: Model,
    /// The initial value of every key.
    pub initial: Value,
    /// The verdict that the author of the file expects.
    pub expected: Option<Expected>,
    /// The operations, in any order.
    pub operations: Vec<Operation>,
}

/// The data type of a key, which determines its operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// A register: read, write, cas. Several keys are several registers.
    CasRegister,
    /// A string: get, put, append. An unset key counts as the empty string.
    KvAppend,
    /// A key of a store: get, put, append, cas, delete. A key that was deleted, or never set, reads as null.
    Kv,
}

/// The expected verdict of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// It is linearizable.
    Ok,
    /// It is not.
    Illegal,
}

/// One operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its id, unique in the history.
    pub id: u64,
    /// The client that invoked it.
    pub client: u64,
    /// The key.
    pub key: Arc<str>,
    /// The request and its result.
    pub act: Act,
    /// The time of the invocation, on any clock that all clients share. Equal times imply no order.
    pub call: u64,
    /// The time of the completion, not before the invocation. Required if the status is [`Status::Ok`].
    pub returned: Option<u64>,
    /// How it ended.
    pub status: Status,
}

/// A request with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// Reads the key: `read` or `get`. The result is valid only if the operation succeeded.
    Read(Value),
    /// Sets the key: `write` or `put`.
    Write(Value),
    /// Sets the key to the new value if it holds the expected one.
    Cas {
        /// The expected value.
        expected: Value,
        /// The new value.
        new: Value,
        /// Whether the key was set. `false` means that the store found another value.
        swapped: bool,
    },
    /// Appends to the string.
    Append(Arc<str>),
    /// Removes the key.
    Delete,
}

/// How a call ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It took effect between its call and its return.
    Ok,
    /// It did not take effect and never will.
    Fail,
    /// The outcome is unknown: it takes effect at any time after its call, or never.
    Unknown,
}

/// The size of a history, which every verdict reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Counts {
    /// All operations.
    pub operations: usize,
    /// Distinct keys.
    pub keys: usize,
    /// Operations that failed.
    pub failed: usize,
    /// Operations whose outcome is unknown.
    pub unknown: usize,
}

/// `5 operations on 2 keys, 1 failed, 2 with unknown outcome`.
impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plural = |count: usize| if count == 1 { "" } else { "s" };
        write!(
            f,
            "{} operation{} on {} key{}",
            self.operations,
            plural(self.operations),
            self.keys,
            plural(self.keys)
        )?;
        let outcomes = [(self.failed, "failed"), (self.unknown, "with unknown outcome")];
        outcomes
            .iter()
            .filter(|(count, _)| *count > 0)
            .try_for_each(|(count, outcome)| write!(f, ", {count} {outcome}"))
    }
}

impl Model {
    pub(super) const NAMES: [(&'static str, Self); 3] =
        [("cas-register", Self::CasRegister), ("kv-append", Self::KvAppend), ("kv", Self::Kv)];

    /// The model with this name. Knossos's `register` is read as `cas-register`.
    pub fn named(name: &str) -> Result<Self, SimError> {
        let name = if name == "register" { "cas-register" } else { name };
        Self::NAMES.iter().find(|(known, _)| *known == name).map(|(_, model)| *model).ok_or_else(|| {
            let names = Self::NAMES.map(|(known, _)| known);
            reasons::none_of(name, names.join(", ")).suggesting(name, &names).with_code(ErrorCode::InvalidHistory)
        })
    }

    /// Its name in files.
    pub fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(_, model)| *model == self).map_or("", |(name, _)| name)
    }

    /// Whether the model has this operation.
    fn supports(self, act: &Act) -> bool {
        match act {
            Act::Read(_) | Act::Write(_) => true,
            Act::Cas { .. } => self != Self::KvAppend,
            Act::Append(_) => self != Self::CasRegister,
            Act::Delete => self == Self::Kv,
        }
    }
}

impl Act {
    /// The name of the operation in files: `read` and `write` for a register, `get` and `put` for a key.
    pub fn name(&self, model: Model) -> &'static str {
        match (self, model) {
            (Self::Read(_), Model::CasRegister) => "read",
            (Self::Read(_), _) => "get",
            (Self::Write(_), Model::CasRegister) => "write",
            (Self::Write(_), _) => "put",
            (Self::Cas { .. }, _) => "cas",
            (Self::Append(_), _) => "append",
            (Self::Delete, _) => "delete",
        }
    }

    /// Whether it can change the key.
    pub fn is_mutation(&self) -> bool {
        !matches!(self, Self::Read(_) | Self::Cas { swapped: false, .. })
    }
}

impl Operation {
    /// Describes the operation, with its id: `3 (client 1 writes 5 to r)`.
    pub fn description(&self) -> String {
        format!("{} ({})", self.id, self.describe(&self.client.to_string()))
    }

    /// The operation in words, without its number.
    pub(super) fn describe(&self, client: &str) -> String {
        let key = &self.key;
        let end = match self.status {
            Status::Ok => "",
            Status::Fail => ", which failed",
            Status::Unknown => ", outcome unknown",
        };
        let what = match &self.act {
            Act::Read(value) if self.status == Status::Ok => format!("reads {value} from {key}"),
            Act::Read(_) => format!("reads {key}"),
            Act::Write(value) => format!("writes {value} to {key}"),
            Act::Cas { expected, new, swapped: true } => format!("swaps {expected} for {new} in {key}"),
            Act::Cas { expected, new, swapped: false } => format!("finds no {expected} to swap for {new} in {key}"),
            Act::Append(piece) => format!("appends {} to {key}", Value::Text(piece.clone())),
            Act::Delete => format!("deletes {key}"),
        };
        format!("client {client} {what}{end}")
    }
}

impl History {
    /// An empty history in which every key is unset.
    pub fn new(name: impl Into<String>, model: Model) -> Self {
        Self { name: name.into(), model, initial: Value::Null, expected: None, operations: Vec::new() }
    }

    /// Reads a history in any [`FileFormat`]. [`HistoryFile::parse`] also keeps the lines, and takes options.
    pub fn parse(text: &str) -> Result<Self, SimError> {
        Self::read(text, None)
    }

    /// Reads JSON lines: a header, then one operation per line. Errors name the line and the path in it.
    pub fn from_jsonl(text: &str) -> Result<Self, SimError> {
        Self::read(text, Some(FileFormat::Jsonl))
    }

    /// Reads the history of a Jepsen test: one map per line, or a vector of maps. An event's time is its position in
    /// the file.
    pub fn from_edn(text: &str) -> Result<Self, SimError> {
        Self::read(text, Some(FileFormat::Edn))
    }

    fn read(text: &str, format: Option<FileFormat>) -> Result<Self, SimError> {
        HistoryFile::read(text, format, &ReadOptions::default())?.into_history()
    }

    /// Counts its operations and keys.
    pub fn counts(&self) -> Counts {
        let with = |status| self.operations.iter().filter(|operation| operation.status == status).count();
        let mut keys = BTreeSet::new();
        keys.extend(self.operations.iter().map(|operation| &*operation.key));
        let (failed, unknown) = (with(Status::Fail), with(Status::Unknown));
        Counts { operations: self.operations.len(), keys: keys.len(), failed, unknown }
    }

    /// The history as JSON lines, which [`History::from_jsonl`] reads back.
    pub fn to_jsonl(&self) -> String {
        jsonl::write(self)
    }

    /// The history in Jepsen's format: one map per line for each call and return. Times become positions in the file.
    pub fn to_edn(&self) -> String {
        jepsen::write(self)
    }

    /// Applies the readers' validation to a history that was built in code.
    pub fn validate(&self) -> Result<(), SimError> {
        let mut ids = Ids::default();
        check_value(&self.initial, self.model).map_err(|error| error.at("initial"))?;
        for (at, operation) in self.operations.iter().enumerate() {
            let checked = check(operation, self.model).and_then(|()| ids.add(operation.id));
            checked.map_err(|error| error.at(format!("operations[{at}]")))?;
        }
        Ok(())
    }
}

/// Validates one operation.
pub(super) fn check(operation: &Operation, model: Model) -> Result<(), SimError> {
    let Operation { act, call, returned, status, .. } = operation;
    if !model.supports(act) {
        return Err(reasons::operation_not_in_model(model.name(), act.name(model)).at("op"));
    }
    match (returned, status) {
        (None, Status::Ok) => {
            return Err(reasons::needs_return_time().at("return"));
        }
        (Some(returned), _) if returned < call => {
            return Err(reasons::returns_before_call(returned, call).at("return"));
        }
        _ => {}
    }
    match act {
        Act::Read(value) => check_value(value, model).map_err(|error| error.at("result")),
        Act::Write(value) => check_value(value, model).map_err(|error| error.at("value")),
        Act::Cas { expected, new, .. } => {
            [expected, new].iter().try_for_each(|value| check_value(value, model)).map_err(|error| error.at("value"))
        }
        Act::Append(piece) => check_length(piece).map_err(|error| error.at("value")),
        Act::Delete => Ok(()),
    }
}

/// Whether a value is one that the model can hold.
fn check_value(value: &Value, model: Model) -> Result<(), SimError> {
    match value {
        Value::Text(text) => check_length(text),
        Value::Bool(_) | Value::Integer(_) if model == Model::KvAppend => {
            Err(reasons::needs_string(value).with_code(ErrorCode::InvalidHistory))
        }
        _ => Ok(()),
    }
}

/// Whether a text is short enough.
pub(super) fn check_length(text: &str) -> Result<(), SimError> {
    if text.len() <= MAX_HISTORY_VALUE_BYTES {
        return Ok(());
    }
    Err(reasons::text_too_large(text.len(), MAX_HISTORY_VALUE_BYTES))
}

/// Refuses another operation if a history already has the maximum.
pub(super) fn check_count(operations: usize) -> Result<(), SimError> {
    if operations < MAX_HISTORY_OPERATIONS {
        return Ok(());
    }
    Err(reasons::too_many_operations(MAX_HISTORY_OPERATIONS))
}

/// The numbers of the operations so far.
#[derive(Default)]
pub(super) struct Ids {
    /// Ids usually increase. Those that exceed all earlier ones go into this sorted list, and the rest into `others`.
    rising: Vec<u64>,
    others: BTreeSet<u64>,
}

impl Ids {
    /// Adds a number that must be new.
    pub(super) fn add(&mut self, id: u64) -> Result<(), SimError> {
        check_count(self.rising.len() + self.others.len())?;
        if self.rising.last().is_none_or(|last| *last < id) {
            self.rising.push(id);
        } else if self.rising.binary_search(&id).is_ok() || !self.others.insert(id) {
            return Err(reasons::duplicate_operation(id).at("id"));
        }
        Ok(())
    }
}
