//! Counts the faults and elections of a run.

use std::collections::BTreeMap;

use raft_core::Event as NodeEvent;
use serde::Serialize;

use crate::base::time::Time;
use crate::model::action::Action;
use crate::model::event::{Event, EventKind, Loss, MessageId};
use crate::world::raft::World;

/// The kinds of fault that can occur in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum FaultKind {
    /// A message is lost, at random or by an action.
    Drop,
    /// A message is duplicated.
    Duplicate,
    /// A message overtakes another one on the same link.
    Reorder,
    /// A message is delayed, or a link becomes slow.
    Delay,
    /// One direction of a link is cut.
    OneWayCut,
    /// Servers are partitioned.
    Partition,
    /// A server crashes.
    Crash,
    /// A crash loses pending writes, or tears one.
    LostWrite,
    /// A disk reports a write as durable when it is not.
    LostFsync,
    /// A server is paused.
    Pause,
    /// A clock jumps.
    ClockJump,
    /// A clock runs faster or slower.
    ClockRate,
    /// The membership changes.
    Membership,
    /// Leadership is transferred.
    Transfer,
}

impl FaultKind {
    /// All of them.
    pub const ALL: &'static [Self] = &[
        Self::Drop,
        Self::Duplicate,
        Self::Reorder,
        Self::Delay,
        Self::OneWayCut,
        Self::Partition,
        Self::Crash,
        Self::LostWrite,
        Self::LostFsync,
        Self::Pause,
        Self::ClockJump,
        Self::ClockRate,
        Self::Membership,
        Self::Transfer,
    ];

    /// The name in documents: `oneWayCut`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Drop => "drop",
            Self::Duplicate => "duplicate",
            Self::Reorder => "reorder",
            Self::Delay => "delay",
            Self::OneWayCut => "oneWayCut",
            Self::Partition => "partition",
            Self::Crash => "crash",
            Self::LostWrite => "lostWrite",
            Self::LostFsync => "lostFsync",
            Self::Pause => "pause",
            Self::ClockJump => "clockJump",
            Self::ClockRate => "clockRate",
            Self::Membership => "membership",
            Self::Transfer => "transfer",
        }
    }

    /// The kind of fault that an action is. `None` for a repair or a reset to normal. Random message faults and writes
    /// lost in a crash appear only in events.
    pub fn of(action: &Action, world: &World) -> Option<Self> {
        let is_slow = |max: Time| max > world.config().network.latency_ms.1;
        Some(match action {
            Action::Delay { .. } | Action::Hold { .. } | Action::HoldLink { .. } => Self::Delay,
            Action::SetLatency { max_ms, .. } if is_slow(*max_ms) => Self::Delay,
            Action::Cut { one_way: true, .. } | Action::Flap { one_way: true, .. } => Self::OneWayCut,
            Action::Cut { .. } | Action::Flap { .. } => Self::Partition,
            Action::Partition { groups } if groups.iter().all(|group| group.len() < world.servers().len()) => {
                Self::Partition
            }
            Action::Crash { .. } => Self::Crash,
            Action::Tear { .. } => Self::LostWrite,
            Action::SetDiskLies { on: true, .. } => Self::LostFsync,
            Action::Pause { .. } => Self::Pause,
            Action::JumpClock { .. } => Self::ClockJump,
            Action::SetClockRate { permille, .. } if *permille != 1_000 => Self::ClockRate,
            Action::ChangeMembership { .. } => Self::Membership,
            Action::TransferLeadership { .. } => Self::Transfer,
            _ => return None,
        })
    }
}

/// Counts what happens.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    /// How often each kind of fault occurred before all was healed.
    pub(super) faults: BTreeMap<FaultKind, u32>,
    /// Number of faults caused by actions rather than by chance.
    pub(super) injected_faults: u32,
    /// Whether all is healed.
    pub(super) is_over: bool,
    /// How often a leader stayed stable while other servers were unreachable.
    pub(super) stays: u32,
    /// How often a server became a leader.
    pub(super) elections: u32,
    /// The newest message that was delivered over each link, by its ends.
    newest: BTreeMap<(u64, u64), MessageId>,
}

impl Tally {
    pub(super) fn count_action(&mut self, action: &Action, world: &World) {
        let kind = FaultKind::of(action, world).filter(|_| !self.is_over);
        if let Some(kind) = kind {
            self.count(kind);
        }
        // What becomes of a message shows in the events.
        let is_fault = kind.is_some() || matches!(action, Action::Drop { .. } | Action::Duplicate { .. });
        self.injected_faults += u32::from(is_fault && !self.is_over);
    }

    pub(super) fn count_events(&mut self, events: &[Event]) {
        for event in events {
            match &event.kind {
                EventKind::Lost(_, Loss::Chance | Loss::Dropped) => self.count(FaultKind::Drop),
                EventKind::Duplicated(_) => self.count(FaultKind::Duplicate),
                EventKind::Crashed(lost) if *lost > 0 => self.count(FaultKind::LostWrite),
                EventKind::Node(NodeEvent::BecameLeader { .. }) => self.elections += 1,
                EventKind::Delivered(message) => {
                    let newest = self.newest.entry((message.from.0, message.to.0)).or_default();
                    if message.message < *newest {
                        self.count(FaultKind::Reorder);
                    } else {
                        *newest = message.message;
                    }
                }
                _ => {}
            }
        }
    }

    fn count(&mut self, kind: FaultKind) {
        if self.is_over {
            return;
        }
        *self.faults.entry(kind).or_default() += 1;
    }
}
