//! Formats actions as text.

use std::fmt;

use crate::model::action::{Action, Membership, MessagePattern, MessageSelector, Pick};
use crate::model::wording::render;

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&render("{type:Action}", self))
    }
}

impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&render("{>membership}", self))
    }
}

/// Some servers, in the order in which they are named.
pub(crate) struct Ids<'a>(pub(crate) &'a [u64]);

impl fmt::Display for Ids<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() {
            return f.write_str("nobody");
        }
        let ids: Vec<_> = self.0.iter().map(|id| format!("S{id}")).collect();
        f.write_str(&ids.join(" "))
    }
}

// Error messages name a selector. It does not use the catalog, which the page's engine must not link.
impl fmt::Display for MessageSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Id(id) => write!(f, "message {id}"),
            Self::Fits(pattern) => pattern.fmt(f),
        }
    }
}

impl fmt::Display for MessagePattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pick = if self.pick == Some(Pick::Newest) { "newest" } else { "oldest" };
        match self.kind {
            Some(kind) => write!(f, "the {pick} {kind:?}")?,
            None => write!(f, "the {pick} message")?,
        }
        if let Some(from) = self.from {
            write!(f, " from S{from}")?;
        }
        if let Some(to) = self.to {
            write!(f, " to S{to}")?;
        }
        Ok(())
    }
}
