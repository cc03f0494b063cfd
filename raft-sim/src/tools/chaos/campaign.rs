//! The bug campaign: injects one bug at a time and runs random schedules of every style to find it.

use super::{Chaos, Failure, InjectedBug, Style, Trial};
use crate::model::rules::RuleName;

/// An injected bug: a disabled rule, or a defect in the code around the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Bug {
    /// A rule is switched off.
    Rule(RuleName),
    /// The code around a node has a bug.
    #[doc(hidden)]
    Injected(InjectedBug),
}

impl Bug {
    /// All of them.
    pub fn all() -> impl Iterator<Item = Self> {
        RuleName::ALL
            .iter()
            .map(|&rule| Self::Rule(rule))
            .chain(InjectedBug::ALL.iter().map(|&bug| Self::Injected(bug)))
    }

    /// The name in kebab case. For a disabled rule it is `no:` and the rule's name.
    pub fn name(self) -> String {
        match self {
            Self::Rule(rule) => format!("no:{}", rule.name()),
            Self::Injected(bug) => bug.name().into(),
        }
    }

    /// The bug with a name.
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|bug| bug.name() == name)
    }

    /// A trial with this bug in it.
    pub fn trial(self, chaos: Chaos) -> Trial {
        match self {
            Self::Rule(rule) => Trial::of(chaos, &[rule]),
            Self::Injected(bug) => Trial::with_injected_bug(chaos, bug),
        }
    }

    /// The failure that this chaos finds with the bug. `None` if the trial passes, or if it also fails without the bug.
    pub fn found_by(self, chaos: Chaos) -> Option<Failure> {
        let failure = self.trial(chaos.clone()).failure()?;
        Trial::of(chaos, &[]).run().is_ok().then_some(failure)
    }
}

/// The style and the seed of a numbered schedule. The styles alternate in round-robin order.
pub const fn schedule_of(schedule: u64) -> (Style, u64) {
    let styles = Style::ALL.len() as u64;
    (Style::ALL[(schedule % styles) as usize], schedule / styles)
}
