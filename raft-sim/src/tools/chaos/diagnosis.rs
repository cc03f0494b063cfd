//! What a failed trial means: the harm that was done, its first sign, and the rules whose absence allows it.

use serde::Serialize;

use super::TrialError;
use super::recovery::{Absence, RecoveryFaults};
use crate::base::time::Time;
use crate::check::consistency::Level;
use crate::check::health::HealthProperty;
use crate::check::invariants::{Fact, Invariant};
use crate::model::rules::RuleName;
use crate::model::values::Values;

/// The invariants whose violation is harm in itself. Of several in one step, the first in this list is reported.
pub(super) const HARMS: [Invariant; 6] = [
    Invariant::AckedDurability,
    Invariant::ElectionSafety,
    Invariant::LinearizableReads,
    Invariant::StateMachineSafety,
    Invariant::LeaderCompleteness,
    Invariant::AppliedOnce,
];

/// What a failed trial means.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Diagnosis {
    /// How bad it is.
    pub severity: Severity,
    /// The worst problem of the trial.
    pub symptom: Symptom,
    /// The first violated invariant, if that is not the symptom itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub first_violation: Option<Symptom>,
    /// The rules that were switched off and are known to allow the symptom. Empty: the failure points to a bug.
    pub allowed_by: Vec<RuleName>,
    /// The faults of the recovery phase. Absent if the symptom came before that phase.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub recovery: Option<RecoveryFaults>,
}

/// How bad a failure is, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Severity {
    /// Two leaders in a term, lost data, a wrong answer to a client, or a cluster that does not recover from a violation.
    Harm,
    /// An invariant was violated, but no harm followed.
    Violation,
    /// The cluster stayed safe, but stalled or did needless work.
    Progress,
}

/// One problem of a trial, as data.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Symptom {
    /// The id of the property that failed: `I4`, `L1`, `C3`, `linearizable` or `audit`.
    pub property: &'static str,
    /// When it was detected.
    #[serde(rename = "atMs")]
    #[cfg_attr(feature = "ts", tsify(type = "number"))]
    pub time: Time,
    /// For an invariant, the two facts that contradict each other.
    #[cfg_attr(feature = "ts", tsify(type = "unknown[]"))]
    pub facts: Vec<Values>,
}

/// A problem, and the point that the run had reached.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    pub(super) problem: TrialError,
    pub(super) time: Time,
    /// The number of actions up to then.
    pub(super) actions: usize,
    pub(super) recovery: Option<RecoveryFaults>,
}

/// Picks the worst of a trial's findings, which are in the order of time. `off` lists the rules that the user switched off.
pub(super) fn diagnose(findings: &[Finding], off: &[RuleName]) -> Option<(Finding, Diagnosis)> {
    let first = findings.iter().find(|found| matches!(found.problem, TrialError::Violation(_)));
    let diagnosed = findings.iter().map(|found| {
        let known: Vec<_> = off.iter().copied().filter(|&rule| allows(rule, found) == Some(true)).collect();
        let severity = match &found.problem {
            TrialError::Violation(violation) if !HARMS.contains(&violation.invariant) => Severity::Violation,
            TrialError::Violation(_)
            | TrialError::Forgotten { .. }
            | TrialError::Undead { .. }
            | TrialError::Unexplained { .. } => Severity::Harm,
            TrialError::Audit(_) => Severity::Violation,
            problem if problem.liveness().is_some() && first.is_some() && known.is_empty() => Severity::Harm,
            _ => Severity::Progress,
        };
        let safety_rules = off.iter().copied().filter(|&rule| allows(rule, found).is_none());
        let diagnosis = Diagnosis {
            severity,
            symptom: found.symptom(),
            first_violation: first
                .filter(|first| first.time <= found.time && first.problem != found.problem)
                .map(Finding::symptom),
            allowed_by: if known.is_empty() { safety_rules.collect() } else { known },
            recovery: found.recovery.clone(),
        };
        (found.clone(), diagnosis)
    });
    // An expected problem must not hide one that no rule explains.
    diagnosed.min_by_key(|(_, diagnosis)| (diagnosis.severity, !diagnosis.allowed_by.is_empty()))
}

impl Finding {
    fn symptom(&self) -> Symptom {
        let facts = match &self.problem {
            TrialError::Violation(violation) => violation.facts.iter().map(Fact::values).collect(),
            _ => Vec::new(),
        };
        Symptom { property: self.problem.property(), time: self.time, facts }
    }

    /// Whether a server could send but not receive.
    fn has_deaf_server(&self) -> bool {
        let mut unreachable = self.recovery.iter().flat_map(|recovery| &recovery.unreachable);
        unreachable.any(|server| server.how == Absence::CannotReceive)
    }
}

/// Whether a problem is a known result of switching a rule off. `None` for a safety rule, without which Raft promises nothing.
fn allows(rule: RuleName, found: &Finding) -> Option<bool> {
    let problem = &found.problem;
    let is_violation_of =
        |property: HealthProperty| matches!(problem, TrialError::Health(violation) if violation.property == property);
    let violates =
        |invariant: Invariant| matches!(problem, TrialError::Violation(found) if found.invariant == invariant);
    let is_not_linearizable = matches!(problem, TrialError::Unexplained { level: Level::Linearizable, .. });
    let is_leaderless = *problem == TrialError::NoLeader;
    let is_deposed = matches!(problem, TrialError::Deposed { .. });
    let is_stalled = matches!(problem, TrialError::NoProgress | TrialError::Diverged | TrialError::Unsettled);
    Some(match rule {
        RuleName::RandomisedTimeout | RuleName::RedrawTimeout => {
            is_leaderless || is_stalled || is_violation_of(HealthProperty::LeaderAppears)
        }
        RuleName::PreVote => is_deposed || is_violation_of(HealthProperty::LeaderKept),
        RuleName::CheckQuorum => {
            is_deposed || (is_leaderless && found.has_deaf_server()) || is_violation_of(HealthProperty::QuorumChecked)
        }
        RuleName::VoteStickiness => {
            is_deposed || is_leaderless || is_stalled || is_violation_of(HealthProperty::LeaderKept)
        }
        RuleName::NoOp => is_stalled || is_violation_of(HealthProperty::InheritanceCommitted),
        RuleName::FastBackup => is_stalled || is_violation_of(HealthProperty::QuickRepair),
        RuleName::FlowControl => violates(Invariant::ProgressRelations) || is_violation_of(HealthProperty::WindowKept),
        RuleName::CatchUpBeforeVote => is_violation_of(HealthProperty::VotersGrown),
        RuleName::CopyOnWrite => is_violation_of(HealthProperty::Attentive),
        RuleName::GroupCommit => is_stalled || is_violation_of(HealthProperty::SyncsShared),
        RuleName::ReadIndex => violates(Invariant::LinearizableReads) || is_not_linearizable,
        RuleName::ClientSessions => violates(Invariant::AppliedOnce) || is_not_linearizable,
        RuleName::SessionGuarantee => matches!(problem, TrialError::Unexplained { .. }) && !is_not_linearizable,
        _ => return None,
    })
}
