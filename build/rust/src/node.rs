//! Your Raft node. Every server runs its own copy of it.
//! Run the tests: the first failure says what to write next.

// Remove this once the handlers use their arguments.
#![allow(unused_variables)]

use crate::Context;
use crate::types::*;

/// The tests read these fields after every call, so keep their names. Add any others that you need.
pub struct Raft {
    pub ctx: Context,
    pub role: Role,
    pub current_term: Term,
    pub voted_for: Option<ServerId>,
    /// From stage 2. Indexes start at 1, so entry 1 is `log[0]` until there is a snapshot.
    pub log: Vec<Entry>,
    pub commit_index: Index,
    /// From stage 4.
    pub snapshot: Snapshot,
}

impl Raft {
    /// From stage 3, `saved` is what was last given to `ctx.persist`.
    pub fn new(ctx: Context, saved: Saved) -> Raft {
        // Stage 1: set the timer "election" to a random time between 150 and 300 ms.
        Raft {
            ctx,
            role: Role::Follower,
            current_term: 0,
            voted_for: None,
            log: Vec::new(),
            commit_index: 0,
            snapshot: Snapshot::default(),
        }
    }

    pub fn on_timer(&mut self, name: &str) {
        // Stage 1: on "election", become a candidate in the next term and ask the peers for their
        // votes: self.ctx.send(peer, RequestVote { term, last_log_index: 0, last_log_term: 0 }).
        // On "heartbeat", a leader sends AppendEntries to every peer, and again 50 ms later.
    }

    pub fn on_message(&mut self, from: ServerId, message: Message) {
        // Stage 1: first compare message.term() with self.current_term. Then match on the message,
        // with arms such as Message::RequestVote(request).
    }

    pub fn on_propose(&mut self, command: Command) {
        // Stage 2: a leader appends the command to its log and replicates it. Others ignore it.
    }

    /// `data` is the state machine up to `index`, which this server has applied.
    pub fn on_compact(&mut self, index: Index, data: Data) {
        // Stage 4: set self.snapshot, and discard the entries that it covers.
    }
}
