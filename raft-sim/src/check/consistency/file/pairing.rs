//! Pairs the invocations and completions of a Jepsen history into operations. Their times are positions in the file.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use super::super::history::{Act, History, Model, Operation, Status, check, check_count};
use super::super::jsonl::in_line;
use super::super::value::{MAX_INTEGER, Value};
use super::event::{Atoms, Event, present, required_name};
use super::form::Form;
use super::time_order::Times;
use super::unknown_fields::{Fingerprint, UnknownFields, fingerprint};
use super::{FileFormat, HistoryFile, Location, ReadOptions};
use crate::base::error::{ErrorCode, SimError};
use crate::base::reasons;

/// The key of a history whose operations name none.
const DEFAULT_KEY: &str = "r";
/// Named clients are numbered from here on until the highest numbered client is known.
const FIRST_NAMED: u64 = 1 << 63;

#[derive(Default)]
pub(super) struct Pairing {
    operations: Vec<Operation>,
    locations: Vec<Location>,
    pending: BTreeMap<Process, Pending>,
    named_clients: BTreeMap<Arc<str>, u64>,
    atoms: Atoms,
    /// Whether the first operation names a key. All others must do the same.
    is_keyed: Option<bool>,
    /// The number of events so far, which serves as the clock.
    clock: u64,
    last_index: Option<u64>,
    times: Times,
    unknown_fields: UnknownFields,
    pub(super) warnings: Vec<SimError>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Process {
    Number(u64),
    Name(Arc<str>),
}

/// An invocation that has no completion yet.
struct Pending {
    /// Its position in `operations`.
    at: usize,
    function: &'static str,
    /// Each unknown field with its value.
    others: Vec<Fingerprint>,
}

impl Pairing {
    /// Adds the next event. An error names its line.
    pub(super) fn add(&mut self, event: &Event<'_>) -> Result<(), SimError> {
        let is_of_client = self.pair(event).map_err(|error| in_line(event.line, error))?;
        self.times.add(event, is_of_client)?;
        self.clock += 1;
        Ok(())
    }

    /// Ends the file. Without a header or an option, the model is the simplest one that has all its operations.
    pub(super) fn finish(
        mut self,
        format: FileFormat,
        header: Option<History>,
        options: &ReadOptions,
    ) -> Result<HistoryFile, SimError> {
        if header.is_none() && self.operations.is_empty() {
            return Err(super::no_operations());
        }
        let mut history = header.unwrap_or_else(|| History::new("", self.model()));
        self.warnings.extend(self.unknown_fields.finish()?);
        options.apply(&mut history)?;
        for (operation, location) in self.operations.iter().zip(&self.locations) {
            check(operation, history.model).map_err(|error| {
                let field = if error.path.as_deref() == Some("op") { ":f" } else { ":value" };
                in_line(location.line as usize - 1, SimError { path: Some(field.into()), ..error })
            })?;
        }
        let numbered = self.operations.iter().map(|operation| operation.client).filter(|client| *client < FIRST_NAMED);
        let first = numbered.max().map_or(0, |client| client + 1);
        for operation in &mut self.operations {
            operation.client =
                operation.client.checked_sub(FIRST_NAMED).map_or(operation.client, |named| first + named);
        }
        let names = self.named_clients.into_iter().map(|(name, client)| (first + (client - FIRST_NAMED), name));
        history.operations = self.operations;
        Ok(HistoryFile {
            history,
            format,
            locations: self.locations,
            warnings: self.warnings,
            client_names: names.collect(),
            time_order: self.times.into_order(),
        })
    }

    /// Returns whether the event is a client's.
    fn pair(&mut self, event: &Event<'_>) -> Result<bool, SimError> {
        if let Some(index) = counter(event.index.as_ref()) {
            if let Some(last) = self.last_index.filter(|last| *last >= index) {
                return Err(reasons::unsorted_events(index, last).at(":index"));
            }
            self.last_index = Some(index);
        }
        if event.is_nemesis() {
            return Ok(false);
        }
        let process = Process::of(event.process.as_ref()).map_err(|error| error.at(":process"))?;
        if self.injects_fault(event, &process) {
            return Ok(false);
        }
        let status = match required_name(event.kind.as_ref(), ":type")? {
            "invoke" => None,
            "ok" => Some(Status::Ok),
            "fail" if event.is_mismatch() => Some(Status::Ok),
            "fail" => Some(Status::Fail),
            "info" => Some(Status::Unknown),
            _ => return Err(reasons::bad_event_type().at(":type")),
        };
        self.unknown_fields.add(event, status == Some(Status::Ok) && !event.is_mismatch())?;
        match status {
            None => self.invoke(event, process)?,
            Some(status) => self.complete(event, &process, status)?,
        }
        Ok(true)
    }

    /// Whether an event is one of a nemesis under another name. A nemesis writes `:info` events without invoking anything.
    fn injects_fault(&self, event: &Event<'_>, process: &Process) -> bool {
        let Process::Name(name) = process else { return false };
        let is_info = event.kind.as_ref().and_then(Form::name) == Some("info");
        name.contains("nemesis") || (is_info && !self.pending.contains_key(process))
    }

    fn invoke(&mut self, event: &Event<'_>, process: Process) -> Result<(), SimError> {
        check_count(self.operations.len())?;
        let function = event.function()?;
        if let Some(pending) = self.pending.get(&process) {
            let line = self.locations[pending.at].line;
            return Err(reasons::still_pending(process, line).at(":process"));
        }
        let (key, value) = event.key_and_value(function, &mut self.atoms)?;
        if key.is_none() {
            self.unknown_fields.add_keyless(event);
        }
        if function == "delete" && key.is_none() && value != Form::Nil {
            return Err(reasons::delete_with_value().at(":value"));
        }
        if event.value.is_none() && !matches!(function, "read" | "delete") {
            return Err(reasons::needs_value().at(":value"));
        }
        let act = self.atoms.act(function, &value).map_err(|error| error.at(":value"))?;
        if *self.is_keyed.get_or_insert(key.is_some()) != key.is_some() {
            let error = if key.is_some() { reasons::unexpected_key } else { reasons::missing_key };
            return Err(error(self.locations[0].line).at(":value"));
        }
        let key = key.or_else(|| Some(self.operations.first()?.key.clone())).unwrap_or_else(|| DEFAULT_KEY.into());
        let client = match present(event.client.as_ref()) {
            None => process.clone(),
            client => Process::of(client).map_err(|error| error.at(":client"))?,
        };
        let next_named = FIRST_NAMED + self.named_clients.len() as u64;
        let client = match client {
            Process::Number(number) => number,
            Process::Name(name) => *self.named_clients.entry(name).or_insert(next_named),
        };
        let at = self.operations.len();
        self.pending.insert(process, Pending { at, function, others: event.others.iter().map(fingerprint).collect() });
        let (id, call, status) = (at as u64, self.clock, Status::Unknown);
        self.operations.push(Operation { id, client, key, act, call, returned: None, status });
        self.locations.push(Location { index: counter(event.index.as_ref()), ..Location::on_line(event.line) });
        Ok(())
    }

    fn complete(&mut self, event: &Event<'_>, process: &Process, status: Status) -> Result<(), SimError> {
        let function = event.function();
        let Some(pending) = self.pending.remove(process) else {
            function?;
            return Err(reasons::never_invoked(process).at(":process"));
        };
        let (operation, location) = (&mut self.operations[pending.at], &mut self.locations[pending.at]);
        (operation.status, operation.returned) = (status, Some(self.clock));
        (location.return_line, location.return_index) = (Some(event.line as u32 + 1), counter(event.index.as_ref()));
        let differs = |what: &str, path: &str| Err(reasons::differs_from_invocation(location.line, what).at(path));
        // An `:info` is as good as no completion, whatever its function.
        if status == Status::Unknown || (status == Status::Fail && event.f.is_none()) {
            return Ok(());
        }
        let function = function?;
        if function != pending.function {
            return differs("function", ":f");
        }
        if status == Status::Fail {
            return Ok(());
        }
        let (key, value) = event.key_and_value(function, &mut self.atoms)?;
        match key {
            Some(_) if self.is_keyed == Some(false) && function == "read" => {
                return Err(reasons::value_unsupported("a list").at(":value"));
            }
            Some(key) if self.is_keyed == Some(false) || key != operation.key => return differs("key", ":value"),
            _ => {}
        }
        // A completion need not repeat the arguments.
        if value != Form::Nil || function == "read" {
            match self.atoms.act(function, &value).map_err(|error| error.at(":value"))? {
                read @ Act::Read(_) => operation.act = read,
                // Some stores answer an append with the whole text.
                Act::Append(all) if matches!(&operation.act, Act::Append(piece) if all.ends_with(&**piece)) => {}
                other if other != operation.act => return differs("value", ":value"),
                _ => {}
            }
        }
        if let Act::Cas { swapped, .. } = &mut operation.act {
            *swapped = event.swapped()?;
        }
        if function == "read" {
            if event.value.is_none() {
                return Err(reasons::needs_value().at(":value"));
            }
            self.unknown_fields.add_read(event, &value, &pending.others);
        }
        Ok(())
    }

    fn model(&self) -> Model {
        let has = |is: fn(&Act) -> bool| self.operations.iter().any(|operation| is(&operation.act));
        let has_append = has(|act| matches!(act, Act::Append(_)));
        if has(|act| matches!(act, Act::Delete)) || (has_append && has(|act| matches!(act, Act::Cas { .. }))) {
            Model::Kv
        } else if has_append {
            Model::KvAppend
        } else {
            Model::CasRegister
        }
    }
}

impl Process {
    fn of(field: Option<&Form<'_>>) -> Result<Self, SimError> {
        match field.ok_or_else(|| reasons::missing_field().with_code(ErrorCode::InvalidHistory))? {
            Form::Integer(number @ 0..=MAX_INTEGER) => Ok(Self::Number(*number as u64)),
            other => other.name().map(|name| Self::Name(name.into())).ok_or_else(|| reasons::bad_process(MAX_INTEGER)),
        }
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Name(name) => Value::Text(name.clone()).fmt(f),
        }
    }
}

/// An `:index`. Jepsen writes -1 for one that it does not know.
fn counter(field: Option<&Form<'_>>) -> Option<u64> {
    match field {
        Some(Form::Integer(number)) => u64::try_from(*number).ok(),
        _ => None,
    }
}
