//! Bugs injected into the code around a node, to test which checkers find them. They change no rule of Raft, and no
//! document can request one: only the campaign in `tools/chaos/campaign.rs` does.

use raft_core::{
    Append, Committed, Entry, LogIndex, Message, Node, NodeId, Persisted, Read, ReadId, ReadMode, ReadOutcome, Rpc,
    Write, WriteNumber,
};

use super::World;
use crate::base::time::Time;
use crate::model::event::OperationId;
use crate::parts::client::{Reply, Wait};
use crate::parts::state_machine::{Answer, Machine};

macro_rules! injected_bugs {
    ($($(#[$doc:meta])* $variant:ident = $name:literal;)*) => {
        /// An injected bug in the code around a node: the driver, the disk, the state machine, the network code or the
        /// client interface.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum InjectedBug { $($(#[$doc])* $variant,)* }

        impl InjectedBug {
            /// All of them.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// The name in kebab case.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }
        }
    };
}

injected_bugs! {
    /// The node is told that a write is durable when it has only started.
    EarlyDurable = "early-durable";
    /// The same, but only for terms and votes: messages are sent before these are durable.
    EarlyVote = "early-vote";
    /// A restarted server has forgotten its vote, not its term.
    ForgottenVote = "forgotten-vote";
    /// Truncated entries reappear after a restart, behind the entries that replaced them.
    ForgottenTruncation = "forgotten-truncation";
    /// A client's write is acknowledged when any entry is applied at its index, even another one.
    AnswerByIndex = "answer-by-index";
    /// A client's write is acknowledged as soon as the leader has appended it.
    AnswerAtAppend = "answer-at-append";
    /// The last entry of several that are applied at once is left out.
    SkippedEntry = "skipped-entry";
    /// Entries that are applied at once are applied in the opposite order.
    ReversedEntries = "reversed-entries";
    /// A snapshot shows the state before its last entry.
    SnapshotBehind = "snapshot-behind";
    /// A snapshot holds no client sessions.
    SnapshotWithoutSessions = "snapshot-without-sessions";
    /// A server that gets a snapshot keeps the state it had.
    RestoreIgnored = "restore-ignored";
    /// A linearizable read is answered from the server's own state.
    LocalRead = "local-read";
    /// A leader that transfers its leadership keeps serving reads from its lease.
    LeaseKept = "lease-kept";
    /// Clocks differ by more than the leases allow for.
    ExcessDrift = "excess-drift";
    /// An acknowledgement from an earlier term is taken for one from the current term.
    RevivedAck = "revived-ack";
    /// The AppendEntries of a deposed leader are taken for those of the current term.
    RevivedLeader = "revived-leader";
    /// A pre-vote counts as a vote.
    PreVoteCounts = "pre-vote-counts";
}

/// The state of an injected bug.
#[derive(Clone, Debug)]
pub(super) struct ActiveBug {
    pub(super) bug: InjectedBug,
    /// For each server the state before the last entry that was applied.
    before: Vec<Machine>,
    /// For each server the entries that were truncated last, and the index of the first.
    truncated: Vec<Option<(LogIndex, Vec<Entry>)>>,
    /// For each server, until when it trusts its lease after transferring leadership.
    trusts_until: Vec<Time>,
}

impl World {
    /// Injects a bug.
    pub(crate) fn inject_bug(&mut self, bug: InjectedBug) {
        let count = self.servers.len();
        if bug == InjectedBug::ExcessDrift && self.options.lease_drift_permille.is_some() {
            let now = self.now;
            for (at, server) in self.servers.iter_mut().enumerate() {
                server.clock.set_rate(now, if at % 2 == 0 { 400 } else { 1_600 });
                server.plan_timer();
            }
        }
        self.injected_bug = Some(Box::new(ActiveBug {
            bug,
            before: vec![Machine::default(); count],
            truncated: vec![None; count],
            trusts_until: vec![Time(0); count],
        }));
    }

    fn has_bug(&self, bug: InjectedBug) -> bool {
        self.injected_bug.as_ref().is_some_and(|injected_bug| injected_bug.bug == bug)
    }

    /// Whether a node is told at once that a write is durable.
    pub(super) fn reports_durable_early(&self, write: &Write) -> bool {
        let is_vote = write.append.is_none() && write.snapshot.is_none();
        self.has_bug(InjectedBug::EarlyDurable) || (self.has_bug(InjectedBug::EarlyVote) && is_vote)
    }

    /// Remembers what a write truncates.
    pub(super) fn note_truncation(&mut self, id: NodeId, write: &Write) {
        let at = id.0 as usize - 1;
        let log = &self.servers[at].disk.durable.log;
        let first = write.append.as_ref().map(|append| append.first_index).filter(|first| *first <= log.last_index());
        if let (Some(first), Some(injected_bug)) = (first, &mut self.injected_bug) {
            injected_bug.truncated[at] = Some((first, log.iter_from(first).map(|(_, entry)| entry.clone()).collect()));
        }
    }

    /// What a restarted server finds on its disk.
    pub(super) fn inject_disk(&mut self, id: NodeId) {
        let at = id.0 as usize - 1;
        if self.has_bug(InjectedBug::ForgottenVote) {
            self.servers[at].disk.durable.hard_state.voted_for = None;
        }
        if !self.has_bug(InjectedBug::ForgottenTruncation) {
            return;
        }
        let Some((first, entries)) =
            self.injected_bug.as_mut().and_then(|injected_bug| injected_bug.truncated[at].take())
        else {
            return;
        };
        let durable: &mut Persisted = &mut self.servers[at].disk.durable;
        let kept = durable.log.last_index().next().0.saturating_sub(first.0) as usize;
        if (1..entries.len()).contains(&kept) {
            let append = Append {
                first_index: durable.log.last_index().next(),
                entries: entries[kept..].iter().cloned().collect(),
            };
            durable.apply(&Write { number: WriteNumber(0), hard_state: None, snapshot: None, append: Some(append) });
        }
    }

    /// What the state machine is given of committed entries.
    pub(super) fn inject_committed(&mut self, id: NodeId, committed: &mut Vec<Committed>) {
        let machine = self.servers[id.0 as usize - 1].machine.clone();
        let Some(injected_bug) = &mut self.injected_bug else { return };
        injected_bug.before[id.0 as usize - 1] = machine;
        match injected_bug.bug {
            InjectedBug::SkippedEntry if committed.len() > 1 => drop(committed.pop()),
            InjectedBug::ReversedEntries => committed.reverse(),
            _ => {}
        }
    }

    /// What a snapshot holds of a state.
    pub(super) fn inject_snapshot(&self, id: NodeId, machine: Machine) -> Machine {
        match &self.injected_bug {
            Some(injected_bug) if injected_bug.bug == InjectedBug::SnapshotBehind => {
                injected_bug.before[id.0 as usize - 1].clone()
            }
            Some(injected_bug) if injected_bug.bug == InjectedBug::SnapshotWithoutSessions => {
                machine.without_sessions()
            }
            _ => machine,
        }
    }

    /// Whether a snapshot is restored into the state machine.
    pub(super) fn restores(&self) -> bool {
        !self.has_bug(InjectedBug::RestoreIgnored)
    }

    /// Whether a write is answered before its entry is applied.
    pub(super) fn answers_early(&self) -> bool {
        self.has_bug(InjectedBug::AnswerAtAppend)
    }

    /// What a client is told of its write.
    pub(super) fn inject_reply(&self, index: LogIndex, reply: Reply) -> Reply {
        if self.has_bug(InjectedBug::AnswerByIndex) || self.has_bug(InjectedBug::AnswerAtAppend) {
            return Reply::Written { index, answer: Answer::Done };
        }
        reply
    }

    /// Records that a leader started a leadership transfer.
    pub(super) fn note_transfer(&mut self, id: NodeId) {
        let until = self.now.after(Time::of_ticks(self.options.election_timeout_min.0));
        if let Some(injected_bug) = &mut self.injected_bug {
            injected_bug.trusts_until[id.0 as usize - 1] = until;
        }
    }

    /// Answers a read at once although it should wait. Returns whether it did.
    pub(super) fn inject_read(&mut self, id: NodeId, operation: OperationId, request: u32, mode: ReadMode) -> bool {
        let Some(injected_bug) = &self.injected_bug else { return false };
        let is_trusted = mode == ReadMode::Lease && self.now < injected_bug.trusts_until[id.0 as usize - 1];
        let answers = match injected_bug.bug {
            InjectedBug::LocalRead => true,
            InjectedBug::LeaseKept => is_trusted,
            _ => false,
        };
        let server = self.server(id);
        let Some(read_index) = server.node().filter(|_| answers && server.is_responsive()).map(Node::last_applied)
        else {
            return false;
        };
        self.clients.wait_for(id, operation, request, Wait::Node);
        let id_of_read = ReadId(u64::from(request) << 32 | u64::from(operation.0));
        self.end_read(id, Read { id: id_of_read, outcome: ReadOutcome::Servable { read_index } });
        true
    }

    /// Alters a message before a node receives it.
    pub(super) fn inject_message(&self, message: &mut Message) {
        let Some(injected_bug) = &self.injected_bug else { return };
        let term = self.server(message.to).node().map_or(message.term, Node::current_term);
        match (injected_bug.bug, &mut message.rpc) {
            (InjectedBug::RevivedAck, Rpc::AppendEntriesReply { .. })
            | (InjectedBug::RevivedLeader, Rpc::AppendEntries(_)) => {
                message.term = message.term.max(term);
            }
            (InjectedBug::PreVoteCounts, Rpc::RequestVoteReply { granted: true, pre_vote }) => *pre_vote = false,
            _ => {}
        }
    }
}
