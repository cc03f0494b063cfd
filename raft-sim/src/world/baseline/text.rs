//! Formats the events of the baseline world as sentences.

use std::fmt;

use super::node::{NodeEvent, Refusal, Version};
use super::{BaselineEnvelope, BaselineEventKind, BaselineWorld};
use crate::model::event::{Event, Level, OperationId};
use crate::model::values::Values;
use crate::model::wording::{self, events::event as data, render};
use crate::world::text::values::{asked, lost, returned};

impl BaselineEventKind {
    /// How important the event is to a user.
    pub const fn level(&self) -> Level {
        match self {
            Self::StaleRead(..) | Self::Expected(_, false) => Level::Violation,
            Self::Happened(NodeEvent::Conflict { .. } | NodeEvent::TookOver { .. } | NodeEvent::SteppedDown { .. })
            | Self::Crashed
            | Self::Restarted => Level::Important,
            Self::Sent(_) | Self::Delivered(_) | Self::Duplicated(_) | Self::Asked(_) => Level::Detail,
            _ => Level::Normal,
        }
    }

    /// The name of its kind, for programs.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Happened(node_event) => node_event.name(),
            Self::Sent(_) => "sent",
            Self::Delivered(_) => "delivered",
            Self::Lost(..) => "lost",
            Self::Duplicated(_) => "duplicated",
            Self::Acted(_) => "acted",
            Self::Crashed => "crashed",
            Self::Restarted => "restarted",
            Self::Called(_) => "called",
            Self::Returned(..) => "returned",
            Self::StaleRead(..) => "staleRead",
            Self::Refused(_) => "refused",
            Self::Expected(..) => "expected",
            Self::Asked(_) => "asked",
            Self::Redirected(..) => "redirected",
            Self::Resent(_) => "resent",
            Self::LinkBroke(_) => "linkBroke",
            Self::LinkRecovered(_) => "linkRecovered",
        }
    }
}

impl BaselineWorld {
    /// One sentence about an event. The kinds that Raft has too use the sentences of the catalog.
    pub fn sentence(&self, event: &Event<BaselineEventKind>) -> String {
        let name = event.server().map_or_else(String::new, |server| format!("S{server}"));
        let operations = self.operations();
        let values = match &event.kind {
            BaselineEventKind::Happened(node_event) => return format!("{name} {node_event}"),
            BaselineEventKind::Sent(envelope) => return format!("{name} sends {envelope}"),
            BaselineEventKind::Delivered(envelope) => return format!("{name} receives {envelope}"),
            BaselineEventKind::Duplicated(envelope) => return format!("the network duplicates {envelope}"),
            BaselineEventKind::Lost(envelope, loss) => {
                return format!("{envelope} does not arrive: {}", render("{reason:LossReason}", &lost(*loss)));
            }
            BaselineEventKind::Acted(words) => return words.to_string(),
            BaselineEventKind::StaleRead(read, write) => return self.stale_read(*read, *write),
            BaselineEventKind::Refused(why) if name.is_empty() => return format!("the request is refused: {why}"),
            BaselineEventKind::Refused(why) => return format!("{name} refuses: {why}"),
            BaselineEventKind::Crashed => data::crashed(0),
            BaselineEventKind::Restarted => Values::default(),
            BaselineEventKind::Called(id) | BaselineEventKind::Asked(id) | BaselineEventKind::Resent(id) => {
                asked(operations, *id)
            }
            BaselineEventKind::Returned(id, outcome) => returned(operations, *id, *outcome),
            BaselineEventKind::Redirected(id, to) => asked(operations, *id).followed_by(data::redirected(*to)),
            BaselineEventKind::Expected(number, held) => data::expected(*number, *held),
            BaselineEventKind::LinkBroke(to) => data::linkBroke(*to),
            BaselineEventKind::LinkRecovered(to) => data::linkRecovered(*to),
        };
        wording::event(event.kind.name(), event.server(), &values)
    }

    fn stale_read(&self, read: OperationId, write: OperationId) -> String {
        let Some(read) = self.operations().get(read.0 as usize) else { return String::new() };
        let write = wording::event("called", None, &asked(self.operations(), write));
        format!("Stale read: a newer write ({write}) had completed before the read of client {} began", read.client)
    }
}

impl NodeEvent {
    /// The name, for programs.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Keeps { .. } => "keeps",
            Self::Conflict { .. } => "conflict",
            Self::Mirrored { .. } => "mirrored",
            Self::TookOver { .. } => "tookOver",
            Self::SteppedDown { .. } => "steppedDown",
        }
    }
}

impl fmt::Display for NodeEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Keeps { key, value, version } => {
                match value {
                    Some(value) => write!(f, "stores {key} = {value}")?,
                    None => write!(f, "deletes {key}")?,
                }
                version.map_or(Ok(()), |version| write!(f, " (version {version})"))
            }
            Self::Conflict { key, kept, lost } => {
                write!(f, "finds two concurrent versions of {key}. The last writer wins ({kept}), ")?;
                write!(f, "and the other write ({lost}) is lost")
            }
            Self::Mirrored { epoch, round } => {
                write!(f, "copies the state of S{} (epoch {}, round {round})", epoch.primary, epoch.number)
            }
            Self::TookOver { epoch } => write!(f, "becomes primary in epoch {}", epoch.number),
            Self::SteppedDown { epoch, lost } => {
                write!(f, "steps down because S{} is primary in epoch {}", epoch.primary, epoch.number)?;
                match lost {
                    0 => Ok(()),
                    1 => f.write_str(". 1 key is overwritten"),
                    _ => write!(f, ". {lost} keys are overwritten"),
                }
            }
        }
    }
}

impl Refusal {
    /// The name, for programs.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Backup => "backup",
            Self::NotPrimary => "notPrimary",
            Self::Nobody => "nobody",
            Self::Crashed => "crashed",
            Self::Paused => "paused",
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Backup => "it is a backup, and only the primary serves clients",
            Self::NotPrimary => "only the primary, S1, accepts writes",
            Self::Nobody => "no running server can accept it; try again later",
            Self::Crashed => "it is down",
            Self::Paused => "it is paused",
        })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of S{}", self.counter, self.writer)
    }
}

impl fmt::Display for BaselineEnvelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, from, to, about, .. } = self;
        write!(f, "{} ({about}) from S{from} to S{to}", kind.name())
    }
}
