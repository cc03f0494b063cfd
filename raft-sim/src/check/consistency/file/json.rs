//! Jepsen's events as JSON: an array of objects, or one object after another. Also `history-jsonl` as an array.

use std::fmt::{self, Formatter};

use serde::Deserializer as _;
use serde::de::{Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::Deserializer;
use serde_json::value::RawValue;

use super::super::history::{History, Ids};
use super::super::jsonl::{in_line, parse_header, read_carefully};
use super::event::Event;
use super::form::{Form, LARGE_SEQUENCE, MAX_ITEMS, MAX_NESTING};
use super::pairing::Pairing;
use super::{HistoryFile, Location, ReadOptions, no_operations};
use crate::base::document::syntax_error;
use crate::base::error::{ErrorCode, SimError};
use crate::base::reasons;

pub(super) fn read(text: &str, pairing: &mut Pairing) -> Result<(), SimError> {
    let mut line_of = line_finder(text);
    let mut add = |item: &RawValue| {
        let line = line_of(item);
        pairing.add(&event(item, line).map_err(|error| in_line(line, error))?)
    };
    if text.trim_start().starts_with('[') {
        for_each_item(text, add)
    } else {
        Deserializer::from_str(text).into_iter().try_for_each(|item| add(item.map_err(|error| syntax(&error))?))
    }
}

/// A field has no colon in JSON.
pub(super) fn without_colon(error: SimError) -> SimError {
    SimError { path: error.path.map(|path| path.replace(": :", ": ")), ..error }
}

/// Reads the lines of `history-jsonl` as the items of one array.
pub(super) fn read_array(text: &str, options: &ReadOptions) -> Result<HistoryFile, SimError> {
    let mut line_of = line_finder(text);
    let mut header: Option<History> = None;
    let (mut ids, mut locations) = (Ids::default(), Vec::new());
    for_each_item(text, |item| {
        let line = line_of(item);
        let Some(history) = &mut header else {
            return options.apply(header.insert(parse_header(item.get()).map_err(|error| in_line(line, error))?));
        };
        let operation = read_carefully(item.get(), history.model).map_err(|error| in_line(line, error))?;
        ids.add(operation.id).map_err(|error| in_line(line, error))?;
        history.operations.push(operation);
        locations.push(Location::on_line(line));
        Ok(())
    })?;
    let history = header.ok_or_else(no_operations)?;
    Ok(HistoryFile::of_jsonl(history, locations))
}

/// Returns a function that gives the line of an item, from 0. It must get the items of `text` in their order.
fn line_finder(text: &str) -> impl FnMut(&RawValue) -> usize {
    let (mut offset, mut line) = (0, 0);
    move |item| {
        let start = item.get().as_ptr().addr() - text.as_ptr().addr();
        line += text[offset..start].matches('\n').count();
        offset = start;
        line
    }
}

fn event(item: &RawValue, line: usize) -> Result<Event<'_>, SimError> {
    struct Fields(usize);

    impl<'de> Visitor<'de> for Fields {
        type Value = Event<'de>;

        fn expecting(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
            formatter.write_str("an object with process, type, f and value")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Self::Value, A::Error> {
            let mut event = Event::new(self.0);
            while let Some((name, value)) = fields.next_entry::<String, _>()? {
                let name = name.strip_prefix(':').map(str::to_owned).unwrap_or(name);
                event.set(name.into(), form(value, MAX_NESTING)).map_err(A::Error::custom)?;
            }
            Ok(event)
        }
    }

    Deserializer::from_str(item.get()).deserialize_map(Fields(line)).map_err(|error| {
        // The position in the message is relative to the item, not to the file.
        let message = error.to_string();
        reasons::unreadable_json(message.rsplit_once(" at line ").map_or(&*message, |(message, _)| message))
            .with_code(ErrorCode::InvalidHistory)
    })
}

/// Converts a value. The items of arrays are stored `keep` levels deep.
fn form(value: &RawValue, keep: usize) -> Form<'_> {
    match value.get() {
        "null" => Form::Nil,
        "true" => Form::Bool(true),
        "false" => Form::Bool(false),
        text if text.starts_with('{') => Form::Other("an object"),
        text if text.starts_with('"') => serde_json::from_str::<String>(text)
            .map_or(Form::Other("a string with an invalid escape"), |string| Form::String(string.into())),
        text if text.starts_with('[') => {
            let mut items = Vec::new();
            let stored = for_each_item(text, |item| {
                if keep == 0 || items.len() == MAX_ITEMS {
                    return Err(reasons::value_too_large());
                }
                items.push(form(item, keep - 1));
                Ok(())
            });
            stored.map_or(LARGE_SEQUENCE, |()| Form::Sequence(items))
        }
        text => text.parse().map_or(Form::Number(text), Form::Integer),
    }
}

/// Streams the items of an array, and stops at the first error.
fn for_each_item<'a>(array: &'a str, each: impl FnMut(&'a RawValue) -> Result<(), SimError>) -> Result<(), SimError> {
    struct Items<'e, F>(F, &'e mut Option<SimError>);

    impl<'de, F: FnMut(&'de RawValue) -> Result<(), SimError>> Visitor<'de> for Items<'_, F> {
        type Value = ();

        fn expecting(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
            formatter.write_str("an array")
        }

        fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
            while let Some(item) = items.next_element()? {
                if let Err(error) = self.0(item) {
                    *self.1 = Some(error);
                    return Err(A::Error::custom("stopped"));
                }
            }
            Ok(())
        }
    }

    let (mut source, mut refusal) = (Deserializer::from_str(array), None);
    let result = source.deserialize_seq(Items(each, &mut refusal)).and_then(|()| source.end());
    result.map_err(|error| refusal.unwrap_or_else(|| syntax(&error)))
}

fn syntax(error: &serde_json::Error) -> SimError {
    in_line(error.line().saturating_sub(1), syntax_error(error))
}
