//! What the reader of a Jepsen history skipped or assumed. Each kind is reported once, however long the file is.

use std::collections::BTreeSet;

use super::super::value::Value;
use crate::base::error::SimError;
use crate::base::reasons;

/// A warning lists at most this many names.
const MAX_NAMES: usize = 10;

/// Lines are counted from 0.
#[derive(Default)]
pub(super) struct Warnings {
    /// The first line on which the report at the end of a log repeats an event.
    pub(super) repeated_event: Option<usize>,
    /// The first line with a write or a successful read that has no `:value`.
    pub(super) missing_value: Option<usize>,
    fields: BTreeSet<String>,
}

impl Warnings {
    pub(super) fn skip_fields<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        for name in names {
            if self.fields.len() < MAX_NAMES && !self.fields.contains(name) {
                self.fields.insert(name.to_owned());
            }
        }
    }

    pub(super) fn into_list(self) -> Vec<SimError> {
        let fields: Vec<_> = self.fields.iter().map(|name| Value::from(name.as_str()).to_string()).collect();
        let warnings = [
            self.repeated_event.map(|line| reasons::skipped_unprefixed(line + 1)),
            self.missing_value.map(|line| reasons::assumed_nil(line + 1)),
            (!fields.is_empty()).then(|| reasons::skipped_fields(fields.join(", "))),
        ];
        warnings.into_iter().flatten().collect()
    }
}
