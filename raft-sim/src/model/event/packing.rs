//! The binary encoding of events. Messages are the most frequent ones and have a shorter form.

use raft_core::{LogIndex, MessageKind, NodeId, Term};

use super::{Envelope, EventKind, MessageId};
use crate::base::packing::{Packed, pack_any, pull, push, unpack_any};

/// The forms of [`EventKind`]. Messages leaving and arriving are most of a run, so they have one of their own.
mod form {
    /// The kind follows.
    pub(super) const ANY: u8 = 0;
    /// The kind is `Sent`, the envelope follows.
    pub(super) const SENT: u8 = 1;
    /// The kind is `Delivered`, the envelope follows.
    pub(super) const DELIVERED: u8 = 2;
}

impl Packed for EventKind {
    fn form(&self) -> u8 {
        match self {
            Self::Sent(_) => form::SENT,
            Self::Delivered(_) => form::DELIVERED,
            _ => form::ANY,
        }
    }

    fn pack(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::Sent(envelope) | Self::Delivered(envelope) => push_envelope(bytes, envelope),
            kind => pack_any(kind, bytes),
        }
    }

    fn unpack(form: u8, bytes: &mut &[u8]) -> Self {
        match form {
            form::SENT => Self::Sent(pull_envelope(bytes)),
            form::DELIVERED => Self::Delivered(pull_envelope(bytes)),
            _ => unpack_any(bytes),
        }
    }
}

fn push_envelope(bytes: &mut Vec<u8>, envelope: &Envelope) {
    let Envelope { message, kind, from, to, term, index, entries, success } = *envelope;
    let success = success.map_or(0, |success| 1 + u64::from(success));
    // Server ids need five bits. The kind comes last, so more kinds can be added.
    push(bytes, from.0 | to.0 << 5 | success << 10 | (kind as u64) << 12);
    push(bytes, message.0.into());
    push(bytes, term.0);
    push(bytes, index.0);
    push(bytes, entries.into());
}

fn pull_envelope(bytes: &mut &[u8]) -> Envelope {
    let small = pull(bytes);
    Envelope {
        from: NodeId(small & 0x1F),
        to: NodeId(small >> 5 & 0x1F),
        kind: MessageKind::ALL[(small >> 12) as usize],
        success: (small >> 10 & 0x3).checked_sub(1).map(|success| success == 1),
        message: MessageId(pull(bytes) as u32),
        term: Term(pull(bytes)),
        index: LogIndex(pull(bytes)),
        entries: pull(bytes) as u32,
    }
}
