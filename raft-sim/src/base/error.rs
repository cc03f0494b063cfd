//! The error type of this crate.

use std::fmt;

use serde::Serialize;

use super::reasons::Reason;

/// The kind of error. The codes are stable, so programs can match on them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ErrorCode {
    /// No server has this id.
    UnknownServer,
    /// No message in flight matches: it was delivered, dropped, or never sent.
    UnknownMessage,
    /// No rule has this name.
    UnknownRule,
    /// No branch, step or event has this number.
    UnknownMoment,
    /// The server is crashed and can do nothing but restart.
    ServerCrashed,
    /// The server runs, so it cannot be restarted or resumed.
    ServerRunning,
    /// The server refused the command: it is not the leader, or too many entries are pending.
    Refused,
    /// A number is outside its range.
    OutOfRange,
    /// The cluster would have no server or too many.
    TooManyServers,
    /// Something is longer than its limit.
    TooLarge,
    /// The timeline has as many branches as it may.
    TooManyBranches,
    /// A scenario is malformed; `path` says where.
    InvalidScenario,
    /// A scenario or recording has a version that this build does not know.
    UnsupportedVersion,
    /// A client history is malformed; `path` gives the line and the position in it.
    InvalidHistory,
    /// A server is in two groups of a partition, or a link joins a server to itself.
    InvalidLink,
    /// A client history must be checked, but this build has no consistency checkers (feature `checkers`).
    NeedsCheckers,
    /// The cluster's design does not support this; the message says what it lacks.
    UnsupportedByDesign,
}

/// An error caused by the caller. The failed call changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SimError {
    /// The kind of error.
    pub code: ErrorCode,
    /// One sentence: what is wrong and what would be right.
    pub message: String,
    /// Where in a JSON document, like `script[3].do.server`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    #[serde(skip)]
    pub(crate) reason: Option<Box<Reason>>,
}

impl SimError {
    /// An error with a code and a message.
    pub fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into(), path: None, reason: None }
    }

    /// The same error, located at `path` in a document.
    #[must_use]
    pub fn at(mut self, path: impl Into<String>) -> Self {
        let (outer, inner) = (path.into(), self.path.take());
        self.path = Some(match inner {
            Some(inner) if inner.starts_with('[') => outer + &inner,
            Some(inner) => format!("{outer}.{inner}"),
            None => outer,
        });
        self
    }
}

impl fmt::Display for SimError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.path {
            Some(path) => write!(f, "{path}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}

impl std::error::Error for SimError {}
