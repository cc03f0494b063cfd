//! The value of a field in one of Jepsen's formats, independent of the syntax.

use std::borrow::Cow;

/// No supported value is longer than `[key expected new]`.
pub(super) const MAX_ITEMS: usize = 3;
/// No supported value is nested deeper than `[key [expected new]]`.
pub(super) const MAX_NESTING: usize = 2;
/// Stands for a sequence beyond those bounds. Its items are not stored, so a huge one costs no memory.
pub(super) const LARGE_SEQUENCE: Form<'static> = Form::Other("a transaction or another long or deeply nested list");

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Form<'a> {
    Nil,
    Bool(bool),
    Integer(i64),
    /// Any other number, as it is written.
    Number(&'a str),
    String(Cow<'a, str>),
    /// Without its colon.
    Keyword(&'a str),
    Symbol(&'a str),
    /// A vector or a list.
    Sequence(Vec<Self>),
    /// Valid data that no model supports, described for error messages: "a set".
    Other(&'static str),
}

impl Form<'_> {
    /// The name in a keyword, a symbol or a string. JSON writes the keyword `:ok` as `"ok"` or `":ok"`.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Keyword(name) | Self::Symbol(name) => Some(name),
            Self::String(name) => Some(name.strip_prefix(':').unwrap_or(name)),
            _ => None,
        }
    }

    /// Whether it is a list of Elle's micro-operations: `[[:r 1 nil] [:append 1 2]]`.
    pub(super) fn is_transaction(&self) -> bool {
        let Self::Sequence(items) = self else { return false };
        let Some(Self::Sequence(first)) = items.first() else { return false };
        matches!(first.first().and_then(Self::name), Some("r" | "w" | "append" | "read" | "write"))
    }

    /// Its type, for error messages.
    pub(super) const fn kind(&self) -> &'static str {
        match self {
            Self::Nil => "nil",
            Self::Bool(_) => "a boolean",
            Self::Integer(_) => "an integer",
            Self::Number(_) => "a number that is not a 64-bit integer",
            Self::String(_) => "a string",
            Self::Keyword(_) => "a keyword",
            Self::Symbol(_) => "a symbol",
            Self::Sequence(_) => "a list",
            Self::Other(kind) => kind,
        }
    }
}
