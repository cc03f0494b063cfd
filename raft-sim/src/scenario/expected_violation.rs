//! The property that a scenario violates when its rule is off.

use serde::{Serialize, Serializer};
use serde_json::Value;

use crate::base::document::FromJson;
use crate::base::error::SimError;
use crate::base::reasons;
use crate::check::consistency::{self, Level};
use crate::check::health::HealthProperty;
use crate::check::invariants::Invariant;
use crate::check::liveness::Liveness;

/// The property that is violated without a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum ExpectedViolation {
    /// A safety invariant: `I1` to `I36`.
    Invariant(Invariant),
    /// A liveness property, checked when the script ends: `L1` to `L5`.
    Liveness(Liveness),
    /// A health property, checked by the monitor in [`crate::health`]: `C1` to `C9`.
    Health(HealthProperty),
    /// A consistency level of the client history: `linearizable`, `sequential`, `monotonic-reads` and so on.
    Level(Level),
    /// The conditions under `expectOff`: `expectation`.
    Expectation,
}

impl ExpectedViolation {
    /// Every property that can be named.
    pub fn all() -> impl Iterator<Item = Self> {
        let invariants = Invariant::ALL.iter().copied().map(Self::Invariant);
        // Leader stability is checked while other servers rejoin, not at the end of a script.
        let is_checked = |property: &Liveness| *property != Liveness::LeaderStays;
        let liveness = Liveness::ALL.iter().copied().filter(is_checked).map(Self::Liveness);
        let health = HealthProperty::ALL.iter().copied().map(Self::Health);
        let levels = Level::ALL.map(Self::Level);
        invariants.chain(liveness).chain(health).chain(levels).chain([Self::Expectation])
    }

    /// The property with this name.
    pub fn parse(name: &str) -> Result<Self, SimError> {
        Self::all().find(|known| known.id() == name).ok_or_else(|| Self::unknown(name))
    }

    /// The error for an unknown name.
    pub(crate) fn unknown(name: &str) -> SimError {
        reasons::no_such_property(name)
    }

    /// The name: `I4`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Invariant(invariant) => invariant.id(),
            Self::Liveness(property) => property.id(),
            Self::Health(property) => property.id(),
            Self::Level(level) => level.name(),
            Self::Expectation => "expectation",
        }
    }
}

impl Serialize for ExpectedViolation {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.id())
    }
}

impl FromJson for ExpectedViolation {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let breaks = Self::parse(&String::from_json(value)?)?;
        if let Self::Level(_) = breaks {
            consistency::require_checkers()?;
        }
        Ok(breaks)
    }
}
