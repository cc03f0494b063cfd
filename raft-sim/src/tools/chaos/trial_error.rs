//! Why a cluster did not pass its trial.

use std::fmt;

use crate::check::consistency::Level;
use crate::check::invariants::Violation;
use crate::check::liveness::Liveness;
use crate::scenario::condition::Condition;
use crate::world::raft::health_monitor::HealthViolation;

/// Why a trial failed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TrialError {
    /// An invariant was violated.
    Violation(Violation),
    /// No leader was elected in time after everything was healed.
    NoLeader,
    /// The logs did not converge in time.
    Diverged,
    /// A new write was not acknowledged in time.
    NoProgress,
    /// An acknowledged write is missing from this server's log.
    Forgotten {
        /// The server.
        server: u64,
        /// The command.
        command: String,
    },
    /// A write that was reported as failed is in this server's log.
    Undead {
        /// The server.
        server: u64,
        /// The command.
        command: String,
    },
    /// More than one member is leader.
    ManyLeaders,
    /// A membership change did not complete in time.
    Unsettled,
    /// A client was not answered in time.
    Unresolved,
    /// A health property was violated.
    Health(HealthViolation),
    /// The client history is inconsistent.
    Unexplained {
        /// At which level.
        level: Level,
        /// The conflict, as text.
        words: String,
    },
    /// A leader that a majority followed lost its leadership.
    Deposed {
        /// The leader.
        leader: u64,
        /// Its term.
        term: u64,
    },
    /// The checker's copies of the servers' state differ from the servers, or the run does not end.
    Audit(String),
}

impl TrialError {
    /// The id of the failed property: an invariant (`I5`), a liveness property (`L1`), a health property (`C4`), a
    /// consistency level (`linearizable`), or `audit` if the checker's copies of the servers' state differ from the
    /// servers.
    pub const fn property(&self) -> &'static str {
        match self {
            Self::Violation(violation) => violation.invariant.id(),
            Self::Health(violation) => violation.property.id(),
            Self::Unexplained { level, .. } => level.name(),
            Self::Audit(_) => "audit",
            _ => match self.liveness() {
                Some(liveness) => liveness.id(),
                None => "",
            },
        }
    }

    /// The condition that should have become true, if one expresses it.
    pub(crate) fn wanted(&self) -> Option<Condition> {
        match self {
            Self::NoLeader => Some(Condition::Leader { server: None, term: None }),
            Self::Diverged => Some(Condition::Converged),
            _ => None,
        }
    }

    /// The liveness property that failed, if it is one.
    pub const fn liveness(&self) -> Option<Liveness> {
        match self {
            Self::NoLeader | Self::ManyLeaders => Some(Liveness::OneLeader),
            Self::Forgotten { .. } | Self::Undead { .. } => Some(Liveness::AcknowledgedEverywhere),
            Self::Diverged => Some(Liveness::LogsEqual),
            Self::NoProgress | Self::Unresolved => Some(Liveness::ProposalsResolved),
            Self::Unsettled => Some(Liveness::ReconfigurationEnds),
            Self::Deposed { .. } => Some(Liveness::LeaderStays),
            Self::Violation(_) | Self::Health(_) | Self::Unexplained { .. } | Self::Audit(_) => None,
        }
    }
}

impl fmt::Display for TrialError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Violation(violation) => violation.fmt(f),
            Self::NoLeader => f.write_str("no leader within ten election timeouts after everything was healed"),
            Self::Diverged => f.write_str("the logs are not equal ten election timeouts after a write succeeded"),
            Self::NoProgress => f.write_str("no write succeeds within ten election timeouts"),
            Self::Forgotten { server, command } => write!(f, "S{server} lacks {command}, which was acknowledged"),
            Self::Undead { server, command } => write!(f, "S{server} has {command}, which was said to have failed"),
            Self::ManyLeaders => {
                f.write_str("more than one member leads ten election timeouts after all logs were equal")
            }
            Self::Unsettled => {
                f.write_str("the configuration is still joint ten election timeouts after a write succeeded")
            }
            Self::Unresolved => f.write_str("a request has not ended ten election timeouts after its client's timeout"),
            Self::Unexplained { level, words } => write!(f, "what clients saw is not {}: {words}", level.name()),
            Self::Health(HealthViolation { property, fact, .. }) => {
                write!(f, "{} ({}): {fact}", property.name(), property.id())
            }
            Self::Deposed { leader, term } => {
                write!(f, "S{leader}, leader of term {term}, does not stay although a majority can reach it")
            }
            Self::Audit(problem) => f.write_str(problem),
        }
    }
}
