//! Values that clients write and read.

use std::fmt;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// Largest whole number that JavaScript holds exactly.
pub(super) const MAX_INTEGER: i64 = (1 << 53) - 1;

/// A value of a register or of a key. Floating-point numbers are not supported, because two that print alike may
/// differ.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// No value: `null` in JSON, `nil` in EDN.
    #[default]
    Null,
    /// True or false.
    Bool(bool),
    /// A whole number of at most 53 bits.
    Integer(i64),
    /// A string.
    Text(Arc<str>),
}

impl Value {
    /// The string, if the value is one. `Null` counts as the empty string.
    pub fn text(&self) -> Option<&str> {
        match self {
            Self::Null => Some(""),
            Self::Text(text) => Some(text),
            Self::Bool(_) | Self::Integer(_) => None,
        }
    }

    /// A whole number that every reader of JSON holds exactly.
    pub(super) fn integer(number: i64) -> Option<Self> {
        (-MAX_INTEGER..=MAX_INTEGER).contains(&number).then_some(Self::Integer(number))
    }

    /// The value as JSON, which is the same as EDN but for nothing at all.
    pub(super) fn to_json(&self) -> String {
        match self {
            Self::Null => "null".into(),
            Self::Bool(value) => value.to_string(),
            Self::Integer(value) => value.to_string(),
            Self::Text(text) => quoted(text),
        }
    }

    /// The value as EDN.
    pub(super) fn to_edn(&self) -> String {
        if *self == Self::Null { "nil".into() } else { self.to_json() }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

/// As the JSON scalar that it is.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => serializer.serialize_none(),
            Self::Bool(value) => serializer.serialize_bool(*value),
            Self::Integer(value) => serializer.serialize_i64(*value),
            Self::Text(text) => serializer.serialize_str(text),
        }
    }
}

/// As in a sentence: long texts are cut.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MOST: usize = 60;
        match self {
            Self::Null => f.write_str("nothing"),
            Self::Text(text) if text.chars().count() > MOST => {
                let end: String = text.chars().skip(text.chars().count() - MOST).collect();
                write!(f, "\"…{end}\"")
            }
            other => f.write_str(&other.to_json()),
        }
    }
}

/// A text between quotes. The escapes of JSON are escapes of EDN too.
pub(super) fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
