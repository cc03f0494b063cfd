//! The fields of a Jepsen history that the reader does not know. One is refused where it may be the key, the outcome or the result
//! of an operation, and is skipped elsewhere.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::super::jsonl::in_line;
use super::super::value::Value;
use super::event::{Event, MAX_OTHER_FIELDS};
use super::form::Form;
use crate::base::error::SimError;
use crate::base::reasons;

/// The warning lists at most this many names.
const MAX_NAMES: usize = 10;

#[derive(Default)]
pub(super) struct UnknownFields {
    fields: BTreeMap<String, Field>,
    /// The invocations so far, in a history that names no keys.
    keyless_invocations: usize,
    /// Whether a successful read has a `:value` other than nil.
    has_result: bool,
    /// The error for the first successful read that gained a field. Unless `has_result`, that field may hold the results.
    result_elsewhere: Option<SimError>,
}

/// What a field holds in the invocations of a history that names no keys.
#[derive(Default)]
struct Field {
    values: BTreeSet<Fingerprint>,
    uses: usize,
    /// The line of its latest new value, up to the second. From 0.
    line: usize,
}

/// A number that tells fields and their values apart, so that they need not be stored.
pub(super) type Fingerprint = u64;

impl UnknownFields {
    /// Notes the fields of a client's event. On an `:ok`, a field that is `false` may say that the operation failed.
    pub(super) fn add(&mut self, event: &Event<'_>, is_ok: bool) -> Result<(), SimError> {
        for (name, value) in &event.others {
            if is_ok && *value == Form::Bool(false) {
                return Err(naming(name, reasons::misplaced_outcome()));
            }
            if !self.fields.contains_key(&**name) {
                if self.fields.len() == MAX_OTHER_FIELDS {
                    return Err(reasons::too_many_fields(MAX_OTHER_FIELDS));
                }
                self.fields.insert(name.to_string(), Field::default());
            }
        }
        Ok(())
    }

    /// Notes the values of an invocation that names no key, after [`Self::add`].
    pub(super) fn add_keyless(&mut self, event: &Event<'_>) {
        self.keyless_invocations += 1;
        for (name, value) in &event.others {
            let Some(field) = self.fields.get_mut(&**name) else { continue };
            field.uses += 1;
            if field.values.insert(fingerprint(value)) && field.values.len() <= 2 {
                field.line = event.line;
            }
        }
    }

    /// Notes a successful read of `value`, whose invocation had the fields `invoked`.
    pub(super) fn add_read(&mut self, event: &Event<'_>, value: &Form<'_>, invoked: &[Fingerprint]) {
        self.has_result |= *value != Form::Nil;
        if !self.has_result && self.result_elsewhere.is_none() {
            let gained = event.others.iter().find(|field| !invoked.contains(&fingerprint(field)));
            self.result_elsewhere =
                gained.map(|(name, _)| in_line(event.line, naming(name, reasons::misplaced_value())));
        }
    }

    /// Ends the file, and returns the warning that names the skipped fields.
    pub(super) fn finish(self) -> Result<Option<SimError>, SimError> {
        if let Some(error) = self.result_elsewhere.filter(|_| !self.has_result) {
            return Err(error);
        }
        for (name, Field { values, uses, line }) in self.fields.iter().filter(|(_, field)| field.uses > 0) {
            let is_constant = values.len() == 1 && *uses == self.keyless_invocations;
            let is_id = values.len() == *uses && name.to_lowercase().ends_with("id");
            if !is_constant && !is_id {
                return Err(in_line(*line, naming(name, reasons::ambiguous_key())));
            }
        }
        let names: Vec<_> = self.fields.keys().take(MAX_NAMES).map(|name| Value::from(&**name).to_string()).collect();
        Ok((!names.is_empty()).then(|| reasons::skipped_fields(names.join(", "))))
    }
}

pub(super) fn fingerprint(value: &impl Hash) -> Fingerprint {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

fn naming(field: &str, error: SimError) -> SimError {
    error.at(format!(":{field}"))
}
