//! The result of a consistency check.

use std::sync::Arc;

use super::history::{Act, History, Operation};
use super::states::{concatenated, normal};
use super::value::Value;

/// Whether a history satisfies a consistency level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It does.
    Holds {
        /// The order in which the operations took effect, per key or for all keys together. Empty if the checker needed
        /// none.
        witness: Vec<Order>,
    },
    /// It does not.
    Violated(Box<Conflict>),
    /// The search budget ran out before there was a verdict.
    Exhausted {
        /// Steps that were spent.
        steps: u64,
        /// The key that was being searched.
        key: Option<Arc<str>>,
    },
}

/// An order of operations that explains what clients saw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    /// The key, or `None` if the order covers all keys.
    pub key: Option<Arc<str>>,
    /// The ids of the operations. One with an unknown outcome is included if it took effect.
    pub operations: Vec<u64>,
}

/// Why a history violates a level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The key; `None` if the violation involves several.
    pub key: Option<Arc<str>>,
    /// The ids of the operations that contradict each other, or of which none can come next.
    pub operations: Vec<u64>,
    /// The longest legal order that was found, as operation ids. Empty if there was no search.
    pub prefix: Vec<u64>,
    /// The explanation.
    pub words: String,
}

impl Verdict {
    /// Whether the level holds.
    pub const fn holds(&self) -> bool {
        matches!(self, Self::Holds { .. })
    }

    /// The violation, if there is one.
    pub fn conflict(&self) -> Option<&Conflict> {
        match self {
            Self::Violated(conflict) => Some(conflict),
            _ => None,
        }
    }
}

/// The state after some operations of one key. `None`: they contradict each other.
pub(super) fn state_after<'a>(history: &History, operations: impl Iterator<Item = &'a Operation>) -> Option<Value> {
    let mut state = normal(history.model, &history.initial);
    for operation in operations {
        state = after(history, &state, &operation.act)?;
    }
    Some(state)
}

fn after(history: &History, state: &Value, act: &Act) -> Option<Value> {
    let is = |value: &Value| normal(history.model, value) == *state;
    match act {
        Act::Read(value) => is(value).then(|| state.clone()),
        Act::Cas { expected, swapped: false, .. } => (!is(expected)).then(|| state.clone()),
        Act::Cas { expected, new, .. } => is(expected).then(|| normal(history.model, new)),
        Act::Write(value) => Some(normal(history.model, value)),
        Act::Append(piece) => Some(concatenated(state, piece)),
        Act::Delete => Some(normal(history.model, &Value::Null)),
    }
}
