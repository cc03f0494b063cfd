//! One event of a Jepsen history, an invocation or a completion, and the meaning of its fields.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::history::{Act, check_length};
use super::super::value::Value;
use super::form::{Form, LARGE_SEQUENCE};
use crate::base::error::{ErrorCode, SimError};
use crate::base::reasons;

const FUNCTIONS: [&str; 7] = ["read", "write", "cas", "get", "put", "append", "delete"];
/// Jepsen's and Maelstrom's other workloads, by their `:f`.
const UNSUPPORTED: [(&str, &[&str]); 10] = [
    ("transaction", &["txn"]),
    ("set or counter", &["add", "remove", "inc", "incr", "dec"]),
    ("queue", &["enqueue", "dequeue", "drain"]),
    ("lock", &["acquire", "release"]),
    ("bank", &["transfer"]),
    ("table", &["insert", "update"]),
    ("Kafka", &["send", "poll", "assign", "subscribe"]),
    ("broadcast", &["broadcast"]),
    ("echo", &["echo"]),
    ("unique-ids", &["generate"]),
];

/// Fields that say where and how an operation ran, and never what it did. They are skipped without a warning.
const DIAGNOSTIC_FIELDS: [&str; 10] =
    ["error", "exception", "debug", "latency", "node", "server", "thread", "worker", "seq", "retried"];
pub(super) const MAX_OTHER_FIELDS: usize = 256;

#[derive(Default)]
pub(super) struct Event<'a> {
    /// Counted from 0.
    pub(super) line: usize,
    pub(super) process: Option<Form<'a>>,
    pub(super) kind: Option<Form<'a>>,
    pub(super) f: Option<Form<'a>>,
    pub(super) value: Option<Form<'a>>,
    key: Option<Form<'a>>,
    pub(super) client: Option<Form<'a>>,
    pub(super) index: Option<Form<'a>>,
    pub(super) time: Option<Form<'a>>,
    /// The time under the name that another tool gives it.
    pub(super) timestamp: Option<(Cow<'a, str>, Form<'a>)>,
    swapped: Option<Form<'a>>,
    mismatch: Option<Form<'a>>,
    /// The fields that are neither understood, diagnostic nor nil.
    pub(super) others: Vec<(Cow<'a, str>, Form<'a>)>,
}

impl<'a> Event<'a> {
    pub(super) fn new(line: usize) -> Self {
        Self { line, ..Self::default() }
    }

    pub(super) fn set(&mut self, name: Cow<'a, str>, value: Form<'a>) -> Result<(), SimError> {
        let field = match &*name {
            "process" => &mut self.process,
            "type" => &mut self.kind,
            "f" => &mut self.f,
            "value" => &mut self.value,
            "key" => &mut self.key,
            "client" => &mut self.client,
            "index" => &mut self.index,
            "time" => &mut self.time,
            "swapped" => &mut self.swapped,
            "mismatch" => &mut self.mismatch,
            "timestamp" | "ts" => {
                self.timestamp = Some((name, value));
                return Ok(());
            }
            name if value == Form::Nil || DIAGNOSTIC_FIELDS.contains(&name) => return Ok(()),
            _ if self.others.len() == MAX_OTHER_FIELDS => {
                return Err(reasons::too_many_fields(MAX_OTHER_FIELDS));
            }
            _ => {
                self.others.push((name, value));
                return Ok(());
            }
        };
        field.replace(value).map_or(Ok(()), |_| Err(reasons::duplicate_field(name)))
    }

    pub(super) fn is_nemesis(&self) -> bool {
        self.process.as_ref().and_then(Form::name) == Some("nemesis")
    }

    /// The `:f`, if it is supported. Synonyms have one name: `:get` is `:read` and `:put` is `:write`.
    pub(super) fn function(&self) -> Result<&'static str, SimError> {
        let is_transaction =
            |value: &Form<'_>| value.is_transaction() || (self.f.is_none() && *value == LARGE_SEQUENCE);
        if self.value.as_ref().is_some_and(is_transaction) && self.f.as_ref().and_then(Form::name) != Some("txn") {
            return Err(reasons::transactions_unsupported().at(":value"));
        }
        let name = required_name(self.f.as_ref(), ":f")?;
        match FUNCTIONS.into_iter().find(|known| *known == name) {
            Some("get") => Ok("read"),
            Some("put") => Ok("write"),
            Some(known) => Ok(known),
            None => {
                let error = match UNSUPPORTED.iter().find(|(_, names)| names.contains(&name)) {
                    Some((workload, _)) => reasons::workload_unsupported(workload, name),
                    None => reasons::function_unsupported(name).suggesting(name, &FUNCTIONS),
                };
                Err(error.at(":f"))
            }
        }
    }

    /// The key, if the event names one, and the form of what is read or written.
    pub(super) fn key_and_value(
        &self,
        function: &str,
        atoms: &mut Atoms,
    ) -> Result<(Option<Arc<str>>, Form<'a>), SimError> {
        let value = self.value.as_ref().unwrap_or(&Form::Nil);
        let (paired, value) = match (value, function) {
            (Form::Sequence(items), "cas") => match &items[..] {
                [key, values @ Form::Sequence(_)] => (Some(key), values.clone()),
                [key, expected, new] => (Some(key), Form::Sequence(vec![expected.clone(), new.clone()])),
                _ => (None, value.clone()),
            },
            (Form::Sequence(items), _) if items.len() == 2 => (Some(&items[0]), items[1].clone()),
            _ => (None, value.clone()),
        };
        let key = match (present(self.key.as_ref()), paired) {
            (Some(key), Some(paired)) if key != paired => return Err(reasons::value_unsupported("a list").at(":value")),
            (Some(key), _) => Some(atoms.key(key).map_err(|error| error.at(":key"))?),
            (None, Some(key)) => Some(atoms.key(key).map_err(|error| error.at(":value"))?),
            (None, None) => None,
        };
        Ok((key, value))
    }

    /// Whether this is a cas marked as having found another value. A plain `:fail` says nothing about the value.
    pub(super) fn is_mismatch(&self) -> bool {
        self.mismatch == Some(Form::Bool(true)) && self.f.as_ref().and_then(Form::name) == Some("cas")
    }

    /// Whether a completed cas found the expected value.
    pub(super) fn swapped(&self) -> Result<bool, SimError> {
        match present(self.swapped.as_ref()) {
            _ if self.is_mismatch() => Ok(false),
            Some(Form::Bool(swapped)) => Ok(*swapped),
            Some(_) => Err(reasons::needs_swapped().at(":swapped")),
            None => Ok(true),
        }
    }
}

/// Interns the keys and the values of a file. A [`Value`] does not distinguish `:a` from `"a"`, nor a key `1` from `"1"`, but
/// EDN does: a file that uses both is refused.
#[derive(Default)]
pub(super) struct Atoms {
    keys: BTreeMap<Arc<str>, &'static str>,
    values: BTreeMap<Arc<str>, &'static str>,
}

impl Atoms {
    /// The operation that a function and its value describe.
    pub(super) fn act(&mut self, function: &str, value: &Form<'_>) -> Result<Act, SimError> {
        Ok(match (function, value) {
            ("read", _) => Act::Read(self.value(value)?),
            ("write", _) => Act::Write(self.value(value)?),
            ("delete", _) => Act::Delete,
            ("append", _) => match self.value(value)? {
                Value::Text(piece) => Act::Append(piece),
                Value::Null => return Err(reasons::needs_appended_text()),
                other => Act::Append(other.to_json().into()),
            },
            (_, Form::Sequence(items)) if items.len() == 2 => {
                Act::Cas { expected: self.value(&items[0])?, new: self.value(&items[1])?, swapped: true }
            }
            _ => return Err(reasons::bad_cas()),
        })
    }

    pub(super) fn value(&mut self, form: &Form<'_>) -> Result<Value, SimError> {
        match form {
            Form::Nil => Ok(Value::Null),
            Form::Bool(value) => Ok(Value::Bool(*value)),
            Form::Integer(number) => {
                Value::integer(*number).ok_or_else(|| reasons::value_unsupported("an integer of more than 53 bits"))
            }
            Form::String(text) => intern(&mut self.values, text, form).map(Value::Text),
            Form::Keyword(text) | Form::Symbol(text) => intern(&mut self.values, text, form).map(Value::Text),
            Form::Number(_) | Form::Sequence(_) | Form::Other(_) => Err(reasons::value_unsupported(form.kind())),
        }
    }

    fn key(&mut self, form: &Form<'_>) -> Result<Arc<str>, SimError> {
        match form {
            Form::String(text) => intern(&mut self.keys, text, form),
            Form::Keyword(text) | Form::Symbol(text) => intern(&mut self.keys, text, form),
            Form::Integer(number) => intern(&mut self.keys, &number.to_string(), form),
            Form::Nil | Form::Bool(_) => {
                let text = self.value(form)?.to_json();
                intern(&mut self.keys, &text, form)
            }
            Form::Number(_) | Form::Sequence(_) | Form::Other(_) => Err(reasons::key_unsupported(form.kind())),
        }
    }
}

fn intern(known: &mut BTreeMap<Arc<str>, &'static str>, text: &str, form: &Form<'_>) -> Result<Arc<str>, SimError> {
    check_length(text)?;
    match known.get_key_value(text) {
        Some((text, kind)) if *kind == form.kind() => Ok(text.clone()),
        Some((_, kind)) => Err(reasons::mixed_types(text, form.kind(), kind)),
        None => {
            let text: Arc<str> = text.into();
            known.insert(text.clone(), form.kind());
            Ok(text)
        }
    }
}

/// A field, unless it is missing or nil.
pub(super) fn present<'f, 'a>(field: Option<&'f Form<'a>>) -> Option<&'f Form<'a>> {
    field.filter(|form| **form != Form::Nil)
}

pub(super) fn required_name<'f>(field: Option<&'f Form<'_>>, path: &str) -> Result<&'f str, SimError> {
    let form = field.ok_or_else(|| reasons::missing_field().with_code(ErrorCode::InvalidHistory).at(path))?;
    form.name().ok_or_else(|| reasons::needs_keyword(form.kind()).at(path))
}
