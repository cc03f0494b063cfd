//! Formats the events of the baseline world as sentences.

use std::fmt;

use super::node::{Happening, Refusal, Version};
use super::{ContrastEnvelope, ContrastKind, ContrastWorld};
use crate::model::event::{Event, Level, Loss};
use crate::world::text::{called, heard, redirected, resent, returned};

impl ContrastKind {
    /// How important the event is to a user.
    pub const fn level(&self) -> Level {
        match self {
            Self::StaleRead(..) | Self::Expected(_, false) => Level::Violation,
            Self::Happened(Happening::Conflict { .. } | Happening::TookOver { .. } | Happening::SteppedDown { .. })
            | Self::Crashed
            | Self::Restarted => Level::Important,
            Self::Sent(_) | Self::Delivered(_) | Self::Duplicated(_) | Self::Asked(_) => Level::Detail,
            _ => Level::Normal,
        }
    }

    /// The name of its kind, for programs.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Happened(happening) => happening.name(),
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

impl ContrastWorld {
    /// One sentence about an event.
    pub fn sentence(&self, event: &Event<ContrastKind>) -> String {
        let name = event.server().map_or_else(String::new, |server| format!("S{server}"));
        let operation = |id: crate::model::event::OperationId| self.operations().get(id.0 as usize);
        match &event.kind {
            ContrastKind::Happened(happening) => format!("{name} {happening}"),
            ContrastKind::Sent(envelope) => format!("{name} sends {envelope}"),
            ContrastKind::Delivered(envelope) => format!("{name} gets {envelope}"),
            ContrastKind::Duplicated(envelope) => format!("{envelope} is on its way twice"),
            ContrastKind::Lost(envelope, loss) => {
                let why = match loss {
                    Loss::Chance => "it is lost",
                    Loss::Cut => "the link is cut",
                    Loss::Crashed => "the receiver is down",
                    Loss::Dropped => "it was dropped by hand",
                    Loss::Full => "too many messages are in flight",
                };
                format!("{envelope} does not arrive: {why}")
            }
            ContrastKind::Acted(words) => words.to_string(),
            ContrastKind::Crashed => format!("{name} is down"),
            ContrastKind::Restarted => format!("{name} starts from its disk"),
            ContrastKind::Called(id) => operation(*id).map_or_else(String::new, called),
            ContrastKind::Returned(id, outcome) => {
                operation(*id).map_or_else(String::new, |operation| returned(operation, *outcome))
            }
            ContrastKind::StaleRead(read, write) => match (operation(*read), operation(*write)) {
                (Some(read), Some(write)) => {
                    let what = called(write);
                    format!("client {} has read something old: \"{what}\" was answered before it asked", read.client)
                }
                _ => String::new(),
            },
            ContrastKind::Refused(why) if name.is_empty() => format!("nobody takes it: {why}"),
            ContrastKind::Refused(why) => format!("{name} refuses: {why}"),
            ContrastKind::Expected(_, true) => "as expected".into(),
            ContrastKind::Expected(_, false) => "not as expected".into(),
            ContrastKind::Asked(id) => operation(*id).map_or_else(String::new, |operation| heard(&name, operation)),
            ContrastKind::Redirected(id, server) => {
                operation(*id).map_or_else(String::new, |operation| redirected(operation, *server))
            }
            ContrastKind::Resent(id) => operation(*id).map_or_else(String::new, resent),
            ContrastKind::LinkBroke(to) => format!("the link from {name} to S{to} breaks"),
            ContrastKind::LinkRecovered(to) => format!("the link from {name} to S{to} works again"),
        }
    }
}

impl Happening {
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

impl fmt::Display for Happening {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Keeps { key, value, version } => {
                match value {
                    Some(value) => write!(f, "keeps {key} = {value}")?,
                    None => write!(f, "deletes {key}")?,
                }
                version.map_or(Ok(()), |version| write!(f, ", version {version}"))
            }
            Self::Conflict { key, kept, lost } => {
                let why = "neither had seen the other, so the last writer wins";
                write!(f, "finds versions {kept} and {lost} of {key}: {why} and {lost} is lost")
            }
            Self::Mirrored { reign, round } => {
                write!(f, "has what S{} had in round {round} of epoch {}", reign.primary, reign.epoch)
            }
            Self::TookOver { reign } => write!(f, "takes over as primary of epoch {}", reign.epoch),
            Self::SteppedDown { reign, lost } => {
                write!(f, "hears of S{}, primary of epoch {}, and steps down", reign.primary, reign.epoch)?;
                match lost {
                    0 => Ok(()),
                    1 => f.write_str("; the value of one key is overwritten"),
                    _ => write!(f, "; the values of {lost} keys are overwritten"),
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
            Self::Backup => "it is a backup; the primary answers",
            Self::NotPrimary => "only the primary, S1, takes writes",
            Self::Nobody => "no running server takes it; try again later",
            Self::Crashed => "it is crashed",
            Self::Paused => "it is paused",
        })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of S{}", self.counter, self.writer)
    }
}

impl fmt::Display for ContrastEnvelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, from, to, about, .. } = self;
        write!(f, "{} ({about}) from S{from} to S{to}", kind.name())
    }
}
