//! Interned servers, messages and histories, and the cache of transitions. A node is a function of its state and its
//! input, so the real code runs once for each such pair.

use raft_core::{LogIndex, MembershipChange, Message, NodeId, ReadMode, Rename};

use super::code::Code;
use super::config::ExplorerConfig;
use super::expand::{All, Permutations, add, subtract};
use super::hash::NumberMap;
use super::history::History;
use super::interned::{Hashed, Interned};
use super::server::{Input, Server, Settings, Transition, flags, is_ignored_when_stale};
use super::symmetry::{Colours, Symmetry};
use crate::check::invariants::Invariant;
use crate::model::action::{Membership, ReadName};

/// The result of a server's transition.
#[derive(Clone, Copy)]
pub(super) struct Effect {
    pub(super) server: u32,
    pub(super) flags: u16,
    sent_count: u16,
    sent_from: u32,
    pub(super) acked: LogIndex,
    /// The index of the list of single-server invariants that it violates.
    pub(super) broken: u32,
}

/// The result of looking up a transition.
pub(super) enum Lookup<'a> {
    /// Not computed yet.
    Missing,
    /// The server refuses the input, or nothing changes.
    Refused,
    /// An effect, by number.
    Known(u32, &'a Effect),
}

/// An effect and its number.
pub(super) struct Known {
    pub(super) number: u32,
    pub(super) effect: Effect,
}

/// The history after a transition, and the index of the list of violated invariants.
#[derive(Clone, Copy)]
pub(super) struct HistoryUpdate {
    pub(super) history: u32,
    pub(super) broken: u32,
}

/// Frequently used facts about a server state.
#[derive(Clone, Copy)]
pub(super) struct Summary {
    pub(super) term: u64,
    pub(super) is_up: bool,
    pub(super) is_leader: bool,
    pub(super) is_syncing: bool,
}

/// Frequently used facts about a message.
#[derive(Clone, Copy)]
pub(super) struct Address {
    pub(super) to: u32,
    pub(super) term: u64,
    is_ignored_when_stale: bool,
}

/// A number that stands for a refused turn.
const REFUSED: u32 = u32::MAX;

/// A table entry that must be computed before a state can be expanded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Missing {
    /// The transition of a server on an input.
    Transition(u32, Code),
    /// The update of a history by an effect.
    HistoryUpdate(u32, u32),
}

/// A computed table entry.
pub(super) enum Answer {
    /// The server refuses the input, or nothing changes.
    Refused,
    Transition {
        server: Box<Hashed<Server>>,
        sent: Vec<Hashed<Message>>,
        flags: u16,
        acked: LogIndex,
        broken: Vec<Invariant>,
    },
    HistoryUpdate {
        history: Hashed<History>,
        broken: Vec<Invariant>,
    },
}

/// The tables.
pub(super) struct Tables {
    pub(super) settings: Settings,
    pub(super) symmetry: Symmetry,
    pub(super) servers: Interned<Server>,
    pub(super) messages: Interned<Message>,
    pub(super) histories: Interned<History>,
    pub(super) summaries: Vec<Summary>,
    pub(super) addresses: Vec<Address>,
    /// The colour of each server state, if sorting is used: its minimum hash over all permutations.
    colours: Vec<u64>,
    changes: Vec<MembershipChange>,
    /// The commands, and whether a client waits for them.
    commands: Vec<(String, bool)>,
    transitions: NumberMap,
    effects: Vec<Effect>,
    /// For each effect, what it adds to a state's sums, assuming that it sends no stale reply.
    deltas: Vec<u64>,
    sent: Vec<u32>,
    history_index: NumberMap,
    history_updates: Vec<HistoryUpdate>,
    /// Lists of broken invariants; the first one is empty.
    pub(super) broken: Vec<Vec<Invariant>>,
    checked: Vec<Invariant>,
    terms: u64,
    entries: u64,
}

impl Tables {
    pub(super) fn new(config: &ExplorerConfig) -> Self {
        let symmetry = Symmetry::of(config);
        let permutations = symmetry.permutations();
        Self {
            settings: Settings {
                options: config.cluster().options(),
                rules: config.rule_set().raft,
                slow_disks: config.slow_disks,
                reads: if config.reads == ReadName::Lease { ReadMode::Lease } else { ReadMode::ReadIndex },
            },
            servers: Interned::new(permutations),
            messages: Interned::new(permutations),
            histories: Interned::new(permutations),
            summaries: Vec::new(),
            addresses: Vec::new(),
            colours: Vec::new(),
            changes: config.changes.iter().map(MembershipChange::from).collect(),
            commands: Vec::new(),
            transitions: NumberMap::default(),
            effects: Vec::new(),
            deltas: Vec::new(),
            sent: Vec::new(),
            history_index: NumberMap::default(),
            history_updates: Vec::new(),
            broken: vec![Vec::new()],
            checked: config.checked(),
            terms: config.bounds.terms.into(),
            entries: config.bounds.entries.into(),
            symmetry,
        }
    }

    /// Adds a command. Returns its number.
    pub(super) fn command(&mut self, command: String, is_awaited: bool) -> u32 {
        self.commands.push((command, is_awaited));
        self.commands.len() as u32 - 1
    }

    pub(super) fn command_at(&self, number: u32) -> Option<(&str, bool)> {
        self.commands.get(number as usize).map(|(command, is_awaited)| (command.as_str(), *is_awaited))
    }

    /// Adds a membership change that only the configuration's `start` uses. Returns its number.
    pub(super) fn change(&mut self, change: &Membership) -> usize {
        self.changes.push(change.into());
        self.changes.len() - 1
    }

    pub(super) fn server(&mut self, server: Server) -> u32 {
        let hashed = self.hashed_server(server);
        self.add_server(hashed)
    }

    fn hashed_server(&self, server: Server) -> Hashed<Server> {
        self.servers.hashed(server, &self.symmetry, |server, name| server.renamed(name))
    }

    fn add_server(&mut self, hashed: Hashed<Server>) -> u32 {
        let server = &hashed.item;
        let summary = Summary {
            term: server.term().0,
            is_up: server.node.is_some(),
            is_leader: server.is_leader(),
            is_syncing: server.is_syncing(),
        };
        let number = self.servers.intern(hashed);
        if number as usize == self.summaries.len() {
            self.summaries.push(summary);
            if self.symmetry.sorts() {
                self.colours.extend(self.servers.row(number).iter().min());
            }
        }
        number
    }

    #[cfg(test)]
    pub(super) fn message(&mut self, message: Message) -> u32 {
        let hashed = self.hashed_message(message);
        self.add_message(hashed)
    }

    fn hashed_message(&self, message: Message) -> Hashed<Message> {
        self.messages.hashed(message, &self.symmetry, |message, name| message.renamed(name))
    }

    fn add_message(&mut self, hashed: Hashed<Message>) -> u32 {
        let message = &hashed.item;
        let address = Address {
            to: message.to.0 as u32 - 1,
            term: message.term.0,
            is_ignored_when_stale: is_ignored_when_stale(message),
        };
        let number = self.messages.intern(hashed);
        if number as usize == self.addresses.len() {
            self.addresses.push(address);
        }
        number
    }

    pub(super) fn history(&mut self, history: History) -> u32 {
        let hashed = self.hashed_history(history);
        self.histories.intern(hashed)
    }

    fn hashed_history(&self, history: History) -> Hashed<History> {
        self.histories.hashed(history, &self.symmetry, |history, name| history.renamed(name))
    }

    /// The permutations under which a state with these servers is hashed. `None` means all.
    pub(super) fn permutations(&self, servers: &[u32]) -> Option<&[u8]> {
        if !self.symmetry.sorts() {
            return None;
        }
        let mut colours = Colours::default();
        colours.iter_mut().zip(servers).for_each(|(colour, &server)| *colour = self.colours[server as usize]);
        Some(self.symmetry.sorting(&colours))
    }

    /// Whether the receiver will always ignore this message, provided that its term never decreases.
    pub(super) fn is_stale(&self, message: u32, receiver: u32) -> bool {
        let address = self.addresses[message as usize];
        address.is_ignored_when_stale && address.term < self.summaries[receiver as usize].term
    }

    /// Looks up the transition of a server on an input.
    pub(super) fn effect(&self, server: u32, code: Code) -> Lookup<'_> {
        match self.transitions.get(key(server, code.0)) {
            None => Lookup::Missing,
            Some(REFUSED) => Lookup::Refused,
            Some(number) => Lookup::Known(number, &self.effects[number as usize]),
        }
    }

    /// Adds the invariants of a list, which is nearly always empty.
    pub(super) fn add_broken(&self, list: u32, broken: &mut Vec<Invariant>) {
        let list = &self.broken[list as usize];
        if !list.is_empty() {
            broken.extend_from_slice(list);
        }
    }

    /// What an effect adds to the sums of a state: see [`super::expand::Model::evaluate`].
    pub(super) fn delta(&self, effect: u32) -> &[u64] {
        let first = effect as usize * self.symmetry.permutations();
        &self.deltas[first..first + self.symmetry.permutations()]
    }

    /// Looks up the update of a history by an effect.
    pub(super) fn history_update(&self, history: u32, effect: u32) -> Option<HistoryUpdate> {
        self.history_index.get(key(history, effect)).map(|number| self.history_updates[number as usize])
    }

    pub(super) fn sent(&self, effect: &Effect) -> &[u32] {
        let first = effect.sent_from as usize;
        &self.sent[first..first + usize::from(effect.sent_count)]
    }

    /// Computes a missing entry. This is the expensive part, and it only reads the tables.
    pub(super) fn answer(&self, missing: Missing) -> Answer {
        match missing {
            Missing::Transition(server, code) => {
                let Some(transition) = self.run(server, code) else { return Answer::Refused };
                let is_beyond =
                    transition.server.term().0 > self.terms || transition.server.log().last_index().0 > self.entries;
                Answer::Transition {
                    flags: transition.flags | if is_beyond { flags::BEYOND } else { 0 },
                    sent: transition.sent.into_iter().map(|message| self.hashed_message(message)).collect(),
                    server: Box::new(self.hashed_server(transition.server)),
                    acked: transition.acked,
                    broken: transition.broken,
                }
            }
            Missing::HistoryUpdate(history, effect) => {
                let Effect { server, flags, acked, .. } = self.effects[effect as usize];
                let (history, broken) = self.histories.get(history).after(self.servers.get(server), flags, acked);
                Answer::HistoryUpdate { history: self.hashed_history(history), broken }
            }
        }
    }

    /// Runs the node of a server.
    pub(super) fn run(&self, server: u32, code: Code) -> Option<Transition> {
        let (kind, number) = (code.0 >> 28, code.0 & 0x0FFF_FFFF);
        let input = match kind {
            1 => Input::Deliver(self.messages.get(number)),
            2 => {
                let (command, is_awaited) = self.commands.get(number as usize)?;
                Input::Propose { command, is_awaited: *is_awaited }
            }
            3 => Input::Read(LogIndex(number.into())),
            4 => Input::Change(self.changes.get(number as usize)?),
            5 => Input::Transfer(NodeId(number.into())),
            _ => match code {
                Code::TIMEOUT => Input::Timeout,
                Code::HEARTBEAT => Input::Heartbeat,
                Code::SYNC => Input::Sync,
                Code::CRASH => Input::Crash,
                Code::RESTART => Input::Restart,
                _ => Input::Snapshot,
            },
        };
        self.servers.get(server).transition(&input, &self.settings)
    }

    /// The transition of a server on an input, computed if necessary. `None` if the server refuses the input.
    pub(super) fn compute_effect(&mut self, server: u32, code: Code) -> Option<Known> {
        if matches!(self.effect(server, code), Lookup::Missing) {
            let missing = Missing::Transition(server, code);
            self.store(missing, self.answer(missing));
        }
        let Lookup::Known(number, effect) = self.effect(server, code) else { return None };
        Some(Known { number, effect: *effect })
    }

    /// The update of a history by an effect, computed if necessary.
    pub(super) fn compute_history_update(&mut self, history: u32, effect: u32) -> HistoryUpdate {
        let missing = Missing::HistoryUpdate(history, effect);
        self.store(missing, self.answer(missing));
        self.history_update(history, effect).unwrap_or(HistoryUpdate { history, broken: 0 })
    }

    /// Stores a computed entry, unless it is already present.
    pub(super) fn store(&mut self, missing: Missing, answer: Answer) {
        match missing {
            Missing::Transition(before, code) if self.transitions.get(key(before, code.0)).is_none() => {
                let effect = self.add_effect(before, code, answer);
                self.transitions.insert(key(before, code.0), effect);
            }
            Missing::HistoryUpdate(history, effect) if self.history_index.get(key(history, effect)).is_none() => {
                let Answer::HistoryUpdate { history: next, broken } = answer else { return };
                let history_update = HistoryUpdate { history: self.histories.intern(next), broken: self.list(broken) };
                self.history_updates.push(history_update);
                self.history_index.insert(key(history, effect), self.history_updates.len() as u32 - 1);
            }
            _ => {}
        }
    }

    fn add_effect(&mut self, before: u32, code: Code, answer: Answer) -> u32 {
        let Answer::Transition { server, sent, flags, acked, broken } = answer else { return REFUSED };
        let (sent_from, sent_count) = (self.sent.len() as u32, sent.len() as u16);
        for message in sent {
            let message = self.add_message(message);
            self.sent.push(message);
        }
        let (broken, server) = (self.list(broken), self.add_server(*server));
        self.note_delta(code, before, server, sent_from);
        self.effects.push(Effect { server, flags, sent_count, sent_from, acked, broken });
        self.effects.len() as u32 - 1
    }

    fn note_delta(&mut self, code: Code, before: u32, after: u32, sent_from: u32) {
        let first = self.deltas.len();
        self.deltas.extend_from_slice(self.servers.row(after));
        let delta = &mut self.deltas[first..];
        subtract(delta, All.of(self.servers.row(before)));
        if code.is_deliver() {
            subtract(delta, All.of(self.messages.row(code.number())));
        }
        self.sent[sent_from as usize..].iter().for_each(|&message| add(delta, All.of(self.messages.row(message))));
    }

    /// Whether the search checks this invariant.
    pub(super) fn is_checked(&self, invariant: Invariant) -> bool {
        self.checked.contains(&invariant)
    }

    fn list(&mut self, mut broken: Vec<Invariant>) -> u32 {
        broken.retain(|invariant| self.checked.contains(invariant));
        if broken.is_empty() {
            return 0;
        }
        self.broken.push(broken);
        self.broken.len() as u32 - 1
    }

    /// Bytes of the tables, without what nodes and messages have on the heap.
    pub(super) fn bytes(&self) -> usize {
        let transitions = self.transitions.bytes() + self.effects.capacity() * size_of::<Effect>();
        let transitions =
            transitions + self.deltas.capacity() * size_of::<u64>() + self.sent.capacity() * size_of::<u32>();
        let histories = self.history_index.bytes() + self.history_updates.capacity() * size_of::<HistoryUpdate>();
        let servers = self.servers.bytes() + self.colours.capacity() * size_of::<u64>();
        servers + self.messages.bytes() + self.histories.bytes() + transitions + histories
    }
}

const fn key(a: u32, b: u32) -> u64 {
    (a as u64 + 1) << 32 | b as u64
}
