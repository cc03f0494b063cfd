//! Consistency checkers for client histories.
//!
//! A [`History`] records each operation with its invocation and completion. It is read from a file ([`HistoryFile`]) or
//! taken from a run. The checkers see only the history and know nothing about Raft.

mod answers;
mod clusters;
mod demand;
mod file;
mod graph;
mod growth;
mod history;
mod jepsen;
mod jsonl;
mod level;
mod linearizable;
mod memo;
mod problem;
mod quick;
mod search;
mod sequential;
mod sessions;
mod simulated;
mod stale;
mod states;
mod sweep;
mod value;
mod verdict;
mod walk;

pub use answers::{AnswerCheck, Break};
pub use file::{FileFormat, Hint, HistoryFile, Location, ReadOptions};
pub use history::{Act, Counts, Expected, History, Model, Operation, Status};
pub(crate) use level::require_checkers;
pub use level::{Level, LevelVerdicts};
pub use simulated::clients_of;
pub use value::Value;
pub use verdict::{Conflict, Order, Verdict};

/// The default number of search steps after which a checker gives up. They take a few seconds.
pub const DEFAULT_BUDGET: u64 = 10_000_000;

impl History {
    /// Whether the history is linearizable: each operation takes effect at one moment between its call and its return
    /// (Herlihy and Wing 1990). One whose outcome is unknown does so at any moment after its call, or never; one that failed
    /// never does. At most `budget` steps are spent on it; a step places one operation in an order.
    pub fn linearizable(&self, budget: u64) -> Verdict {
        Level::Linearizable.check(self, budget)
    }
}
