//! Histories as JSON lines.

use std::fmt::Write;

use serde_json::Value as Json;

use super::file::{HistoryFile, Location, ReadOptions};
use super::history::{Act, Expected, History, Ids, Model, Operation, Status, check, check_length};
use super::quick::{self, Keys};
use super::value::{Value, quoted};
use crate::base::document::{FromJson, Object, json_value, one_of};
use crate::base::error::{ErrorCode, SimError};
use crate::base::jsonc::outside_strings;
use crate::base::limits::MAX_HISTORY_BYTES;
use crate::base::reasons;

/// The version of the format that a header may name.
const VERSION: u64 = 1;
/// A valid line has about a dozen values. One with millions would take gigabytes to parse.
const MAX_VALUES_PER_LINE: usize = 1_000;

/// Reads a header and one operation per line. Empty lines are skipped.
pub(super) fn parse(text: &str, options: &ReadOptions) -> Result<HistoryFile, SimError> {
    let mut lines = Lines { rest: text, at: 0 };
    let (at, header) = lines.next().ok_or_else(|| reasons::empty_history().at("line 1"))?;
    let mut history = line::<Header>(header).map_err(|error| in_line(at, error))?.0;
    options.apply(&mut history)?;
    let (mut ids, mut keys, mut locations) = (Ids::default(), Keys::default(), Vec::new());
    loop {
        let (at, operation) = match quick::operation(lines.rest, &mut keys) {
            Some((operation, rest)) if check(&operation, history.model).is_ok() => {
                let at = lines.at;
                lines = Lines { rest, at: at + 1 };
                (at, operation)
            }
            _ => {
                let Some((at, text)) = lines.next() else { break };
                (at, read_carefully(text, history.model).map_err(|error| in_line(at, error))?)
            }
        };
        ids.add(operation.id).map_err(|error| in_line(at, error))?;
        history.operations.push(operation);
        locations.push(Location::on_line(at));
    }
    Ok(HistoryFile::of_jsonl(history, locations))
}

/// The lines of a text that are not empty, each with its number, from 0.
struct Lines<'a> {
    rest: &'a str,
    at: usize,
}

impl<'a> Iterator for Lines<'a> {
    type Item = (usize, &'a str);

    fn next(&mut self) -> Option<Self::Item> {
        while !self.rest.is_empty() {
            let (line, rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
            let at = self.at;
            *self = Lines { rest, at: at + 1 };
            if !line.trim().is_empty() {
                return Some((at, line));
            }
        }
        None
    }
}

/// Reads any line with the general JSON parser, which gives precise errors.
pub(super) fn read_carefully(text: &str, model: Model) -> Result<Operation, SimError> {
    let operation = line::<Raw>(text)?.operation()?;
    check(&operation, model).map(|()| operation)
}

/// Writes what [`parse`] reads.
pub(super) fn write(history: &History) -> String {
    let mut out = header(history);
    for operation in &history.operations {
        let Operation { id, client, key, act, call, returned, status } = operation;
        let name = act.name(history.model);
        _ = write!(out, "\n{{\"id\":{id},\"client\":{client},\"op\":\"{name}\",\"key\":{},\"value\":", quoted(key));
        match act {
            Act::Read(_) | Act::Delete => out.push_str("null"),
            Act::Write(value) => out.push_str(&value.to_json()),
            Act::Append(piece) => out.push_str(&quoted(piece)),
            Act::Cas { expected, new, .. } => _ = write!(out, "[{},{}]", expected.to_json(), new.to_json()),
        }
        let returned = returned.map_or_else(|| "null".into(), |time| time.to_string());
        let status = STATUSES.iter().find(|(_, known)| known == status).map_or("", |(name, _)| name);
        _ = write!(out, ",\"call\":{call},\"return\":{returned},\"status\":\"{status}\",\"result\":");
        match act {
            Act::Read(value) => out.push_str(&value.to_json()),
            Act::Cas { swapped: false, .. } => out.push_str("false"),
            _ => out.push_str("null"),
        }
        out.push('}');
    }
    out.push('\n');
    out
}

/// The first line, without its end.
pub(super) fn header(history: &History) -> String {
    let History { name, model, initial, expected, .. } = history;
    let mut out = format!("{{\"type\":\"history\",\"name\":{},\"model\":\"{}\"", quoted(name), model.name());
    _ = write!(out, ",\"initial\":{}", initial.to_json());
    if let Some((name, _)) = EXPECTATIONS.iter().find(|(_, known)| Some(*known) == *expected) {
        _ = write!(out, ",\"expected\":\"{name}\"");
    }
    out.push('}');
    out
}

/// Reads a first line.
pub(super) fn parse_header(text: &str) -> Result<History, SimError> {
    line::<Header>(text).map(|header| header.0)
}

/// Refuses a file that is too long to be held in memory.
pub(super) fn check_size(text: &str) -> Result<(), SimError> {
    if text.len() <= MAX_HISTORY_BYTES {
        return Ok(());
    }
    Err(reasons::history_too_large(text.len(), MAX_HISTORY_BYTES))
}

/// Prefixes the path of an error with a line, which is counted from 0.
pub(super) fn in_line(at: usize, mut error: SimError) -> SimError {
    let path = error.path.take().map_or_else(String::new, |path| format!(": {path}"));
    if error.code == ErrorCode::InvalidScenario {
        error.code = ErrorCode::InvalidHistory;
    }
    error.path = Some(format!("line {}{path}", at + 1));
    error
}

const EXPECTATIONS: [(&str, Expected); 2] = [("ok", Expected::Ok), ("illegal", Expected::Illegal)];
pub(super) const STATUSES: [(&str, Status); 3] =
    [("ok", Status::Ok), ("fail", Status::Fail), ("unknown", Status::Unknown)];

fn line<T: FromJson>(text: &str) -> Result<T, SimError> {
    if outside_strings(text).filter(|byte| *byte == b',').nth(MAX_VALUES_PER_LINE).is_some() {
        return Err(reasons::line_too_long(MAX_VALUES_PER_LINE));
    }
    T::from_json(&json_value(text)?)
}

struct Header(History);

impl FromJson for Header {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        let mut object = Object::new(json)?;
        if object.optional::<String>("type")?.as_deref() != Some("history") {
            return Err(reasons::needs_header(r#"{"type":"history","model":"kv"}"#).at("type"));
        }
        let version = object.or("version", VERSION)?;
        if version != VERSION {
            return Err(reasons::unknown_version(VERSION, version).at("version"));
        }
        let history = History {
            name: object.or("name", String::new())?,
            model: object.required::<Model>("model")?,
            initial: object.or("initial", Value::Null)?,
            expected: object.optional("expected")?,
            operations: Vec::new(),
        };
        object.finish()?;
        history.validate()?;
        Ok(Self(history))
    }
}

/// A line of a file: what its fields mean depends on the model and on each other.
struct Raw {
    id: u64,
    client: u64,
    op: String,
    key: String,
    value: Option<Json>,
    call: u64,
    returned: Option<u64>,
    status: Status,
    result: Option<Value>,
}

impl FromJson for Raw {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        let mut object = Object::new(json)?;
        let raw = Self {
            id: object.required("id")?,
            client: object.required("client")?,
            op: object.required("op")?,
            key: object.required("key")?,
            value: object.optional("value")?,
            call: object.required("call")?,
            returned: object.optional("return")?,
            status: object.required("status")?,
            result: object.optional("result")?,
        };
        // A missing field must not be read as null.
        let needed = match raw.op.as_str() {
            "read" | "get" if raw.status == Status::Ok => Some("result"),
            "write" | "put" | "append" | "cas" => Some("value"),
            _ => None,
        };
        if let Some(field) = needed.filter(|field| !object.has(field)) {
            return Err(reasons::missing_field().at(field));
        }
        object.finish()?;
        Ok(raw)
    }
}

impl Raw {
    fn operation(self) -> Result<Operation, SimError> {
        let Self { id, client, call, returned, status, .. } = self;
        let unneeded = |field| Err(reasons::field_not_applicable(&self.op).at(field));
        if self.value.is_some() && matches!(self.op.as_str(), "read" | "get" | "delete") {
            return unneeded("value");
        }
        if self.result.is_some() && matches!(self.op.as_str(), "write" | "put" | "append" | "delete") {
            return unneeded("result");
        }
        let value = self.value.unwrap_or_default();
        let at_value = |error: SimError| error.at("value");
        let act = match self.op.as_str() {
            "read" | "get" => Act::Read(self.result.unwrap_or_default()),
            "write" | "put" => Act::Write(Value::from_json(&value).map_err(at_value)?),
            "append" => match Value::from_json(&value).map_err(at_value)? {
                Value::Text(piece) => Act::Append(piece),
                other => return Err(at_value(reasons::needs_string(other))),
            },
            "delete" => Act::Delete,
            "cas" => {
                let (expected, new) = <(Value, Value)>::from_json(&value).map_err(at_value)?;
                let swapped = match self.result {
                    None | Some(Value::Null | Value::Bool(true)) => true,
                    Some(Value::Bool(false)) => false,
                    Some(other) => {
                        return Err(reasons::needs_boolean(other).at("result"));
                    }
                };
                Act::Cas { expected, new, swapped }
            }
            other => {
                return Err(reasons::none_of(other, "read, write, cas, get, put, append, delete").at("op"));
            }
        };
        Ok(Operation { id, client, key: self.key.into(), act, call, returned, status })
    }
}

impl FromJson for Value {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        match json {
            Json::Null => Ok(Self::Null),
            Json::Bool(value) => Ok(Self::Bool(*value)),
            Json::String(text) => check_length(text).map(|()| Self::Text(text.as_str().into())),
            Json::Number(number) => {
                number.as_i64().and_then(Self::integer).ok_or_else(|| reasons::integer_too_large(number))
            }
            Json::Array(_) | Json::Object(_) => Err(reasons::needs_scalar()),
        }
    }
}

impl FromJson for Model {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        one_of(json, &Self::NAMES)
    }
}

impl FromJson for Expected {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        one_of(json, &EXPECTATIONS)
    }
}

impl FromJson for Status {
    fn from_json(json: &Json) -> Result<Self, SimError> {
        one_of(json, &STATUSES)
    }
}
