//! Other plausible readings of a Jepsen history: `:time` may give the order of the events, and an unknown field may be part of the key.
//! A verdict counts only if every reading gives it.

use std::hash::{DefaultHasher, Hash, Hasher};

use chrono::{DateTime, Utc};

use super::super::history::History;
use super::super::jsonl::in_line;
use super::event::Event;
use super::form::Form;
use crate::base::error::SimError;
use crate::base::reasons;

/// A field is an id, and no key, if it has a new value in every operation, and more values than this.
const FEW_VALUES: usize = 10;
/// Where other tools put the key. Such a field is never an id, and may be a key even if some invocations lack it.
const KEY_FIELDS: [&str; 7] = ["k", "keys", "register", "object", "path", "variable", "var"];
/// A `:time` counts to nine decimal places.
const TIME_SCALE: u32 = 1_000_000_000;

/// Collects what may give a file another reading.
#[derive(Default)]
pub(super) struct Evidence {
    /// The `:time` of each event. An event without one has that of the event before it.
    times: Vec<u128>,
    /// The error that names the first line on which the time decreases.
    first_decrease: Option<SimError>,
    /// The unknown fields that every invocation has, and those of `KEY_FIELDS` that any has.
    fields: Vec<Field>,
    invocations: usize,
}

struct Field {
    name: String,
    /// A fingerprint of its value in each operation.
    values: Vec<u64>,
    /// The first line on which the value changes, from 0.
    first_change: Option<usize>,
}

/// The readings of a file beside the one that its history holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Readings {
    /// The rank of each event by `:time`.
    order: Option<Alternative>,
    /// For each field that may be part of the key, its value in each operation.
    keys: Vec<Alternative>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Alternative {
    values: Vec<u64>,
    /// The error if it gives another verdict.
    error: SimError,
}

impl Evidence {
    /// Notes the time of the next event. It must get every event, so that an event's position finds its time.
    pub(super) fn add_event(&mut self, event: &Event<'_>, is_of_client: bool) {
        let last = self.times.last().copied().unwrap_or_default();
        let (name, field) = match (&event.time, &event.timestamp) {
            (None, Some((name, value))) => (&**name, Some(value)),
            (time, _) => ("time", time.as_ref()),
        };
        let time = field.filter(|_| is_of_client).and_then(time_in).unwrap_or(last);
        if time < last && self.first_decrease.is_none() {
            self.first_decrease = Some(in_line(event.line, reasons::ambiguous_order().at(format!(":{name}"))));
        }
        self.times.push(time);
    }

    /// Notes the unknown fields of an invocation.
    pub(super) fn add_invocation(&mut self, event: &Event<'_>) {
        for (name, _) in &event.others {
            let may_be_key = self.invocations == 0 || names_key(name);
            if may_be_key && self.fields.iter().all(|field| field.name != *name) {
                let values = vec![fingerprint(&Form::Nil); self.invocations];
                self.fields.push(Field { name: name.to_string(), values, first_change: None });
            }
        }
        self.invocations += 1;
        self.fields.retain_mut(|field| {
            let value = match event.others.iter().find(|(name, _)| *name == field.name) {
                Some((_, value)) => fingerprint(value),
                None if names_key(&field.name) => fingerprint(&Form::Nil),
                None => return false,
            };
            if field.values.first().is_some_and(|first| *first != value) {
                field.first_change.get_or_insert(event.line);
            }
            field.values.push(value);
            true
        });
    }

    pub(super) fn into_readings(self) -> Readings {
        let order = self.first_decrease.map(|error| {
            let sorted = distinct(&self.times);
            let ranks = self.times.iter().map(|time| sorted.partition_point(|other| other < time) as u64);
            Alternative { values: ranks.collect(), error }
        });
        let as_key = |Field { name, values, first_change }| {
            let error = in_line(first_change?, reasons::ambiguous_key().at(format!(":{name}")));
            let count = distinct(&values).len();
            let is_id = count > FEW_VALUES && count == values.len() && !names_key(&name);
            (!is_id).then_some(Alternative { values, error })
        };
        Readings { order, keys: self.fields.into_iter().filter_map(as_key).collect() }
    }
}

impl Readings {
    pub(super) fn is_empty(&self) -> bool {
        self.order.is_none() && self.keys.is_empty()
    }

    /// Each other reading of `history`, with the error to give if its verdict differs.
    pub(super) fn of<'a>(&'a self, history: &'a History) -> impl Iterator<Item = (History, &'a SimError)> {
        let keys = [None].into_iter().chain(self.keys.iter().map(Some));
        let pairs =
            keys.flat_map(|key| [None].into_iter().chain(self.order.iter().map(Some)).map(move |order| (key, order)));
        pairs.filter_map(|(key, order)| {
            let error = &key.or(order)?.error;
            let mut history = history.clone();
            for (at, operation) in history.operations.iter_mut().enumerate() {
                if let Some(key) = key {
                    operation.key = format!("{} {}", key.values[at], operation.key).into();
                }
                if let Some(order) = order {
                    let call = order.values[operation.call as usize];
                    operation.returned = operation.returned.map(|event| order.values[event as usize].max(call));
                    operation.call = call;
                }
            }
            Some((history, error))
        })
    }
}

/// A number that tells values apart, so that they need not be stored.
pub(super) fn fingerprint(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

fn names_key(field: &str) -> bool {
    KEY_FIELDS.contains(&field)
}

/// A number that orders integers, decimals and ISO 8601 timestamps. Jepsen writes -1 for a time that it does not know.
fn time_in(form: &Form<'_>) -> Option<u128> {
    let scaled = |whole: i64| Some(u128::try_from(whole).ok()? * u128::from(TIME_SCALE));
    let text = match form {
        Form::Integer(time) => return scaled(*time),
        // Clojure marks its big numbers with a letter.
        Form::Number(text) => text.trim_end_matches(['M', 'N']),
        Form::String(text) => text,
        _ => return None,
    };
    if let Ok(number) = text.parse::<f64>() {
        return (number >= 0.0).then(|| (number * f64::from(TIME_SCALE)) as u128);
    }
    // Timestamps without a zone, or without a date too, are compared as if they shared them.
    let forms = [text.to_owned(), format!("{text}Z"), format!("1970-01-01T{text}Z")];
    let time = forms.iter().find_map(|form| form.parse::<DateTime<Utc>>().ok())?;
    Some(scaled(time.timestamp())? + u128::from(time.timestamp_subsec_nanos()))
}

fn distinct<T: Copy + Ord>(values: &[T]) -> Vec<T> {
    let mut sorted = values.to_vec();
    sorted.sort_unstable();
    sorted.dedup();
    sorted
}
