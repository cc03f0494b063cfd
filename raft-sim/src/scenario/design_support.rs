//! Rejects the settings, actions and conditions that a baseline design does not support.

use super::Scenario;
use super::condition::Condition;
use crate::base::error::{ErrorCode, SimError};
use crate::check::metrics::MetricName;
use crate::model::action::{Action, MessagePattern, MessageSelector, ReadName};
use crate::model::config::ClusterConfig;
use crate::model::design::Design;

/// Refuses a scenario that needs something that its baseline design lacks.
pub(super) fn check_scenario(scenario: &Scenario) -> Result<(), SimError> {
    let ClusterConfig { design, .. } = &scenario.cluster;
    if design.is_raft() {
        return Ok(());
    }
    check_cluster(&scenario.cluster).map_err(|error| error.at("cluster"))?;
    if scenario.rule.is_some() || scenario.breaks.is_some() {
        let message = "rules and what breaks without them are those of Raft";
        return Err(SimError::new(ErrorCode::UnsupportedByDesign, message).at("rule"));
    }
    for (number, line) in scenario.script.iter().enumerate() {
        let at = |error: SimError| error.at(format!("script[{number}]"));
        let action = line.action.as_ref().map_or(Ok(()), |action| check_action(design, action));
        action.map_err(|error| at(error.at("do")))?;
        for (name, condition) in line.conditions() {
            check_condition(design, condition).map_err(|error| at(error.at(name)))?;
        }
    }
    Ok(())
}

/// Refuses settings that apply only to Raft.
fn check_cluster(config: &ClusterConfig) -> Result<(), SimError> {
    let plain = ClusterConfig::default();
    let fields = [
        ("spares", config.spares == plain.spares),
        ("rules", config.rules == plain.rules),
        ("options", config.options == plain.options),
        ("disk", config.disk == plain.disk),
        ("unchecked", config.unchecked == plain.unchecked),
    ];
    let unsupported = |message| SimError::new(ErrorCode::UnsupportedByDesign, message);
    if let Some((name, _)) = fields.into_iter().find(|(_, is_plain)| !is_plain) {
        let message = format!("the design {} has no such setting; it is one of Raft", config.design.name());
        return Err(unsupported(message).at(name));
    }
    if !has_read(config.load.read_mode) {
        let message = format!("the design {} cannot do this: {}", config.design.name(), NO_SUCH_READ);
        return Err(unsupported(message).at("load.readMode"));
    }
    Ok(())
}

/// Why reads of some kinds are refused.
const NO_SUCH_READ: &str =
    "it knows no leases and no sessions; read in its own way (readIndex) or from a server's own copy (local)";

/// Whether the baseline designs support this read mode.
const fn has_read(mode: ReadName) -> bool {
    matches!(mode, ReadName::ReadIndex | ReadName::Local)
}

/// Checks that a design supports an action.
pub(crate) fn check_action(design: &Design, action: &Action) -> Result<(), SimError> {
    let why = match action {
        Action::Deliver { message }
        | Action::Drop { message }
        | Action::Duplicate { message }
        | Action::Delay { message, .. }
        | Action::Hold { message }
        | Action::Release { message } => match message {
            MessageSelector::Fits(MessagePattern { kind: Some(_), .. }) => {
                "its messages have other kinds than those of Raft; name them by sender and receiver"
            }
            _ => return Ok(()),
        },
        Action::Timeout { .. } | Action::Heartbeat { .. } => match design {
            Design::AsyncPrimary { .. } => return Ok(()),
            Design::WriteAll => "its primary is fixed",
            _ => "it has no primary",
        },
        Action::ClientRead { mode, .. } if !has_read(*mode) => NO_SUCH_READ,
        Action::Cut { .. }
        | Action::Mend { .. }
        | Action::Partition { .. }
        | Action::Heal
        | Action::Crash { .. }
        | Action::Restart { .. }
        | Action::Pause { .. }
        | Action::Resume { .. }
        | Action::HoldLink { .. }
        | Action::ReleaseLink { .. }
        | Action::Flap { .. }
        | Action::ClientWrite { .. }
        | Action::ClientAppend { .. }
        | Action::ClientCas { .. }
        | Action::ClientDelete { .. }
        | Action::ClientRead { .. }
        | Action::ClientRetry { .. }
        | Action::SetLatency { .. }
        | Action::SetLoss { .. }
        | Action::SetDuplication { .. }
        | Action::Note { .. } => return Ok(()),
        Action::ClientSync { .. } => "it knows no sessions that could catch up",
        Action::Propose { .. } => "it has no log",
        Action::Snapshot { .. } => "it has no log to be replaced by a snapshot",
        Action::ChangeMembership { .. } => "its servers are always the same",
        Action::TransferLeadership { .. } => "nobody hands over; an operator promotes a backup (timeout)",
        Action::SetClockRate { .. } | Action::JumpClock { .. } => "its clocks are exact",
        Action::SetDiskLatency { .. } | Action::SetDiskLies { .. } | Action::Tear { .. } => "its disks write at once",
        Action::SetRule { .. } => "rules are those of Raft",
        Action::SetApplyLatency { .. } => "its servers keep a value at once",
    };
    let message = format!("the design {} cannot do this: {why}", design.name());
    Err(SimError::new(ErrorCode::UnsupportedByDesign, message))
}

/// Checks that a design supports a condition.
fn check_condition(design: &Design, condition: &Condition) -> Result<(), SimError> {
    let why = match condition {
        Condition::State { .. }
        | Condition::Read { .. }
        | Condition::Status { .. }
        | Condition::Operation { .. }
        | Condition::Operations { .. }
        | Condition::Agree { .. }
        | Condition::Tally { .. }
        | Condition::Message { kind: None, .. }
        | Condition::Converged
        | Condition::History { .. } => return Ok(()),
        Condition::Leader { .. } => match design {
            Design::Quorum { .. } => "it has no primary",
            _ => return Ok(()),
        },
        Condition::Metric { name, .. } if MetricName::BASELINE.contains(name) => return Ok(()),
        Condition::Metric { .. } => "this is measured of Raft alone",
        Condition::Message { .. } => "its messages have other kinds than those of Raft",
        Condition::Not { condition } => {
            return check_condition(design, condition).map_err(|error| error.at("condition"));
        }
        Condition::All { conditions } | Condition::Any { conditions } => {
            let mut numbered = conditions.iter().enumerate();
            return numbered.try_for_each(|(number, condition)| {
                check_condition(design, condition).map_err(|error| error.at(format!("conditions[{number}]")))
            });
        }
        _ => "it has no terms, no log and no configuration, and the checker of Raft does not look at it",
    };
    let message = format!("this is never true of the design {}: {why}", design.name());
    Err(SimError::new(ErrorCode::UnsupportedByDesign, message))
}
