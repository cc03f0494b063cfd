//! Levels of consistency, from strong to weak.

use serde::Serialize;
use serde_json::Value;

use super::history::{History, Operation};
use super::verdict::Verdict;
use super::{linearizable, sequential, sessions};
use crate::base::document::FromJson;
use crate::base::error::{ErrorCode, SimError};
use crate::base::limits::MAX_CONDITION_STEPS;
use crate::base::reasons;

/// A consistency level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Each operation takes effect at one moment between its call and its return (Herlihy and Wing 1990).
    Linearizable,
    /// All operations took effect one after the other, and those of each client in the client's order (Lamport 1979).
    Sequential,
    /// A client never reads an older value than it has read before (Terry et al. 1994).
    MonotonicReads,
    /// The writes of a client become visible in the client's order (Terry et al. 1994).
    MonotonicWrites,
    /// A client never reads an older value than it has written (Terry et al. 1994).
    ReadYourWrites,
    /// Every client sees a write as newer than the values that its writer had read before (Terry et al. 1994).
    WritesFollowReads,
}

/// Names an operation in the explanation of a violation.
pub(super) type Label<'a> = &'a dyn Fn(&Operation) -> String;

/// How a checker reports to its caller.
#[derive(Clone, Copy)]
pub(super) struct Hooks<'a> {
    pub(super) label: Label<'a>,
    /// Called after each key with the number of its operations.
    pub(super) progress: &'a dyn Fn(usize),
}

impl Level {
    /// All of them. The first implies all others, and the second all that follow it.
    pub const ALL: [Self; 6] = [
        Self::Linearizable,
        Self::Sequential,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::ReadYourWrites,
        Self::WritesFollowReads,
    ];

    /// Its name on the command line and in documents.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::MonotonicReads => "monotonic-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::ReadYourWrites => "read-your-writes",
            Self::WritesFollowReads => "writes-follow-reads",
        }
    }

    /// The level with this name.
    pub fn named(name: &str) -> Result<Self, SimError> {
        Self::ALL.into_iter().find(|level| level.name() == name).ok_or_else(|| {
            let names: Vec<_> = Self::ALL.iter().map(|level| level.name()).collect();
            reasons::none_of(name, names.join(", ")).suggesting(name, &names).with_code(ErrorCode::InvalidHistory)
        })
    }

    /// Checks a history at this level in at most `budget` search steps.
    pub fn check(self, history: &History, budget: u64) -> Verdict {
        self.check_after(&[], history, budget)
    }

    /// As [`Self::check`], but without a search if a stronger level in `decided` holds and implies this one.
    pub fn check_after(self, decided: &[(Self, Verdict)], history: &History, budget: u64) -> Verdict {
        let label = |operation: &Operation| format!("operation {}", operation.description());
        self.check_with_hooks(decided, history, budget, Hooks { label: &label, progress: &|_| {} })
    }

    pub(super) fn check_with_hooks(
        self,
        decided: &[(Self, Verdict)],
        history: &History,
        budget: u64,
        hooks: Hooks<'_>,
    ) -> Verdict {
        let implies = |level: Self| level <= Self::Sequential && level < self;
        if decided.iter().any(|(level, verdict)| verdict.holds() && implies(*level)) {
            return Verdict::Holds { witness: Vec::new() };
        }
        match self {
            Self::Linearizable => linearizable::check(history, budget, hooks),
            Self::Sequential => sequential::check(history, budget, hooks),
            session => sessions::check(history, session, budget, hooks),
        }
    }
}

impl FromJson for Level {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        Self::named(&String::from_json(value)?)
    }
}

impl History {
    /// Whether it satisfies a level, for scenario conditions. `None` if the search gives up.
    pub(crate) fn satisfies(&self, level: Level) -> Option<bool> {
        // Without the checkers, `require_checkers` refuses documents that would get here.
        if !cfg!(feature = "checkers") {
            return None;
        }
        match level.check(self, MAX_CONDITION_STEPS) {
            Verdict::Holds { .. } => Some(true),
            Verdict::Violated(_) => Some(false),
            Verdict::Exhausted { .. } => None,
        }
    }
}

/// Refuses a document that needs the consistency checkers, in a build without them.
pub(crate) fn require_checkers() -> Result<(), SimError> {
    if cfg!(feature = "checkers") {
        return Ok(());
    }
    Err(reasons::needs_checkers())
}

/// The verdicts of one history at every level.
pub struct LevelVerdicts;

impl LevelVerdicts {
    /// The verdict of each level, from strong to weak, with at most `budget` steps for each. If one of the first two
    /// levels holds, it implies all later ones, which are not checked.
    pub fn of(history: &History, budget: u64) -> Vec<(Level, Verdict)> {
        let mut verdicts = Vec::new();
        while let Some(next) = Self::next(history, budget, &verdicts) {
            verdicts.push(next);
        }
        verdicts
    }

    /// The verdict of the first level that is not in `decided`, for callers that do other work between levels.
    pub fn next(history: &History, budget: u64, decided: &[(Level, Verdict)]) -> Option<(Level, Verdict)> {
        let level = *Level::ALL.get(decided.len())?;
        Some((level, level.check_after(decided, history, budget)))
    }
}
