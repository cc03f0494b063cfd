//! One step from one state: first what it leads to as a fingerprint, and only if that is new as a state.

use super::code::Code;
use super::frontier::Page;
use super::hash::mix;
use super::moves::{Menu, Move, State, Step};
use super::past::{CONCERNS_OTHERS, MAKES_HISTORY};
use super::search::Find;
use super::server::flags;
use super::tables::{Effect, Lookup, Missing, Tables};
use crate::base::limits::MAX_EXPLORED_SERVERS;
use crate::check::invariants::Invariant;

/// Sets of servers of which is remembered that they agree.
const REMEMBERED: usize = 4_096;
/// Fingerprints of which is remembered that they were found a moment ago. Of all that is found about a third is.
const RECENT: usize = 2_048;

/// What leads where.
pub(super) struct Model {
    pub(super) tables: Tables,
    pub(super) menu: Menu,
    pub(super) total: usize,
    /// Whether idle messages are dropped.
    pub(super) drops_idle: bool,
}

/// Memory of one thread that is used again for every state.
#[derive(Default)]
pub(super) struct Work {
    pub(super) page: Page,
    pub(super) moves: Vec<Move>,
    pub(super) found: Vec<Find>,
    pub(super) words: Vec<u32>,
    /// The sums of the state that is left, one for each way of naming the servers, and those of the state that is reached.
    here: Vec<u64>,
    there: Vec<u64>,
    /// Where states are sorted, a bit for each of the sums that was needed so far.
    summed: u128,
    /// Hashes of what was judged together and is fine, each in the only place where it can be.
    fine: Vec<u64>,
    /// Fingerprints that this thread has found, likewise. It leaves states in the order of their numbers, so whatever is here
    /// was reached earlier.
    recent: Vec<u64>,
}

/// What became of a step.
pub(super) enum Weighed {
    /// It cannot be said yet.
    Missing,
    /// It is not possible, or changes nothing.
    Refused,
    /// It leads beyond a bound.
    Beyond,
    /// It breaks something.
    Broken(Vec<Invariant>),
    /// It leads to a state with this fingerprint.
    There(u64),
}

impl Work {
    /// Whether something was judged and is fine.
    fn is_fine(&self, hash: u64) -> bool {
        self.fine.get(hash as usize % REMEMBERED) == Some(&hash)
    }

    fn set_fine(&mut self, hash: u64) {
        self.fine.resize(REMEMBERED, 0);
        self.fine[hash as usize % REMEMBERED] = hash;
    }

    /// Whether this thread has not just found the same.
    pub(super) fn is_first(&mut self, fingerprint: u64) -> bool {
        self.recent.resize(RECENT, 0);
        std::mem::replace(&mut self.recent[fingerprint as usize % RECENT], fingerprint) != fingerprint
    }
}

impl Model {
    pub(super) const fn state<'a>(&self, words: &'a [u32]) -> State<'a> {
        State { words, total: self.total }
    }

    /// Judges a step and works out the fingerprint of what it leads to. `work` was [prepared](Self::prepare) for the state.
    pub(super) fn weigh(&self, state: State<'_>, one: &Move, work: &mut Work, missing: &mut Vec<Missing>) -> Weighed {
        let tables = &self.tables;
        let counts = state.counts();
        let counted = one.count.map_or(0, |count| mix(counts.plus(count).0).wrapping_sub(mix(counts.0)));
        let mut in_flight = state.messages().len();
        let (at, code) = match one.step {
            Step::Turn(at, code) => (usize::from(at), code),
            Step::Deliver(message) => {
                in_flight -= 1;
                (tables.addresses[message as usize].to as usize, Code::deliver(message))
            }
            Step::Drop(message) => {
                let row = tables.messages.row(message);
                let without = |(sum, hash): (u64, u64)| sum.wrapping_sub(hash).wrapping_add(counted);
                return Weighed::There(match tables.ways(state.servers()) {
                    None => fingerprint(All.of(&work.here).zip(All.of(row)).map(without)),
                    Some(ways) => fingerprint(ways.of(self.summed(state, ways, work)).zip(ways.of(row)).map(without)),
                });
            }
            Step::Duplicate(_) if in_flight >= self.menu.messages => return Weighed::Beyond,
            Step::Duplicate(message) => {
                let row = tables.messages.row(message);
                let with = |(sum, hash): (u64, u64)| sum.wrapping_add(hash).wrapping_add(counted);
                return Weighed::There(match tables.ways(state.servers()) {
                    None => fingerprint(All.of(&work.here).zip(All.of(row)).map(with)),
                    Some(ways) => fingerprint(ways.of(self.summed(state, ways, work)).zip(ways.of(row)).map(with)),
                });
            }
        };
        let server = state.servers()[at];
        let (number, effect) = match tables.effect(server, code) {
            Lookup::Known(number, effect) => (number, effect),
            Lookup::Refused => return Weighed::Refused,
            Lookup::Missing => {
                missing.push(Missing::Turn(server, code));
                return Weighed::Missing;
            }
        };
        if effect.flags & flags::BEYOND != 0 {
            return Weighed::Beyond;
        }
        let mut broken = Vec::new();
        tables.add_broken(effect.broken, &mut broken);
        let mut past = state.past();
        if effect.flags & MAKES_HISTORY != 0 {
            let Some(memory) = tables.memory(past, number) else {
                missing.push(Missing::Memory(past, number));
                return Weighed::Missing;
            };
            tables.add_broken(memory.broken, &mut broken);
            past = memory.past;
        }
        // So many words are copied one by one. To copy as many as there are servers is a call in wasm, and costs more.
        let mut servers: [u32; MAX_EXPLORED_SERVERS] =
            std::array::from_fn(|at| state.words.get(at).copied().unwrap_or_default());
        let servers = &mut servers[..self.total];
        servers[at] = effect.server;
        if effect.flags & CONCERNS_OTHERS != 0 {
            self.judge_together(servers, past, at, effect.flags, work, &mut broken);
        }
        if !broken.is_empty() {
            broken.sort_unstable();
            broken.dedup();
            return Weighed::Broken(broken);
        }
        in_flight += tables.sent(effect).len();
        let turned = Turned { at, servers, past, number, effect, counted, in_flight };
        match tables.ways(servers) {
            None => self.reach(All, state, one, &turned, work),
            Some(ways) => {
                self.summed(state, ways, work);
                self.reach(ways, state, one, &turned, work)
            }
        }
    }

    /// The fingerprint of what a turn leads to.
    fn reach(&self, ways: impl Ways, state: State<'_>, one: &Move, turned: &Turned<'_>, work: &mut Work) -> Weighed {
        let tables = &self.tables;
        let Work { here, there, .. } = work;
        let delta = ways.of(tables.delta(turned.number));
        there.clear();
        there.extend(ways.of(here).zip(delta).map(|(a, b)| a.wrapping_add(b).wrapping_add(turned.counted)));
        if turned.past != state.past() {
            subtract(there, ways.of(tables.pasts.row(state.past())));
            add(there, ways.of(tables.pasts.row(turned.past)));
        }
        let idle = if self.drops_idle { self.take_idle(ways, state, one, turned, there) } else { 0 };
        if turned.in_flight - idle > self.menu.messages {
            return Weighed::Beyond;
        }
        Weighed::There(fingerprint(there.iter().copied()))
    }

    /// Takes out of the sums what can do nothing any more. Returns how many messages that is.
    fn take_idle(
        &self,
        ways: impl Ways,
        state: State<'_>,
        one: &Move,
        &Turned { at, servers, effect, .. }: &Turned<'_>,
        there: &mut [u64],
    ) -> usize {
        let tables = &self.tables;
        let mut taken = 0;
        let mut take = |message: u32| {
            subtract(there, ways.of(tables.messages.row(message)));
            taken += 1;
        };
        if effect.flags & flags::TERM != 0 {
            let delivered = matches!(one.step, Step::Deliver(_)).then_some(usize::from(one.at));
            for (place, &message) in state.messages().iter().enumerate() {
                let to = tables.addresses[message as usize].to as usize;
                let is_idle = to == at && tables.is_idle(message, effect.server);
                if is_idle && delivered != Some(place) {
                    take(message);
                }
            }
        }
        for &message in tables.sent(effect) {
            if tables.is_idle(message, servers[tables.addresses[message as usize].to as usize]) {
                take(message);
            }
        }
        taken
    }

    /// Takes a step that was weighed: `words` becomes the state that is reached.
    pub(super) fn build(&self, state: State<'_>, one: &Move, words: &mut Vec<u32>) {
        let (tables, first) = (&self.tables, self.total + 3);
        words.clear();
        words.extend_from_slice(state.words);
        if let Some(count) = one.count {
            let after = state.counts().plus(count);
            words[self.total + 1] = after.0 as u32;
            words[self.total + 2] = (after.0 >> 32) as u32;
        }
        let place = first + usize::from(one.at);
        let (at, code) = match one.step {
            Step::Turn(at, code) => (usize::from(at), code),
            Step::Deliver(message) => {
                words.remove(place);
                (tables.addresses[message as usize].to as usize, Code::deliver(message))
            }
            Step::Drop(_) => {
                words.remove(place);
                return;
            }
            Step::Duplicate(message) => return words.insert(place, message),
        };
        let Lookup::Known(number, effect) = tables.effect(words[at], code) else { return };
        if effect.flags & MAKES_HISTORY != 0 {
            words[self.total] = tables.memory(state.past(), number).map_or(state.past(), |memory| memory.past);
        }
        words[at] = effect.server;
        if self.drops_idle && effect.flags & flags::TERM != 0 {
            let mut kept = first;
            for place in first..words.len() {
                let message = words[place];
                let is_his = tables.addresses[message as usize].to as usize == at;
                if !(is_his && tables.is_idle(message, effect.server)) {
                    words[kept] = message;
                    kept += 1;
                }
            }
            words.truncate(kept);
        }
        for &message in tables.sent(effect) {
            if self.drops_idle && tables.is_idle(message, words[tables.addresses[message as usize].to as usize]) {
                continue;
            }
            let hash = tables.messages.row(message)[0];
            let place = words[first..].partition_point(|&other| tables.messages.row(other)[0] < hash);
            words.insert(first + place, message);
        }
    }

    /// What a server breaks together with the others. Most sets of servers occur with many messages, and are judged once.
    fn judge_together(
        &self,
        servers: &[u32],
        past: u32,
        at: usize,
        turn: u16,
        work: &mut Work,
        broken: &mut Vec<Invariant>,
    ) {
        let tables = &self.tables;
        let turn_word = (at as u64) << 48 | u64::from(turn) << 32 | u64::from(past);
        let hash = servers.iter().fold(mix(turn_word.wrapping_add(1)), |hash, &it| mix(hash ^ u64::from(it)));
        if work.is_fine(hash) {
            return;
        }
        let servers: Vec<_> = servers.iter().map(|&server| tables.servers.get(server)).collect();
        let mut found = Vec::new();
        tables.pasts.get(past).judge(&servers, at, turn, &mut found);
        found.retain(|&invariant| tables.is_watched(invariant));
        if found.is_empty() {
            work.set_fine(hash);
        }
        broken.append(&mut found);
    }

    /// Prepares to weigh the steps from a state.
    pub(super) fn prepare(&self, state: State<'_>, work: &mut Work) {
        work.here.resize(self.tables.symmetry.ways(), 0);
        work.summed = 0;
        if !self.tables.symmetry.sorts() {
            self.sums(state, &mut work.here);
        }
    }

    /// The sums of the hashes of everything in a state, under all names.
    fn sums(&self, state: State<'_>, sums: &mut [u64]) {
        sums.fill(mix(state.counts().0));
        state.servers().iter().for_each(|&server| add(sums, All.of(self.tables.servers.row(server))));
        add(sums, All.of(self.tables.pasts.row(state.past())));
        state.messages().iter().for_each(|&message| add(sums, All.of(self.tables.messages.row(message))));
    }

    /// The sums of the state that is left, of which those under some names are worked out.
    fn summed<'a>(&self, state: State<'_>, ways: &[u8], work: &'a mut Work) -> &'a [u64] {
        for &way in ways {
            if work.summed >> way & 1 == 0 {
                work.summed |= 1 << way;
                work.here[usize::from(way)] = self.sum(state, way.into());
            }
        }
        &work.here
    }

    /// The sum under one way of naming the servers.
    fn sum(&self, state: State<'_>, way: usize) -> u64 {
        let Tables { servers, pasts, messages, .. } = &self.tables;
        let rest = mix(state.counts().0).wrapping_add(pasts.row(state.past())[way]);
        let servers = state.servers().iter().map(|&server| servers.row(server)[way]);
        let messages = state.messages().iter().map(|&message| messages.row(message)[way]);
        servers.chain(messages).fold(rest, u64::wrapping_add)
    }

    /// The fingerprint of a state.
    pub(super) fn fingerprint_of(&self, words: &[u32]) -> u64 {
        let state = self.state(words);
        match self.tables.ways(state.servers()) {
            None => fingerprint((0..self.tables.symmetry.ways()).map(|way| self.sum(state, way))),
            Some(ways) => fingerprint(ways.iter().map(|&way| self.sum(state, way.into()))),
        }
    }
}

/// What a turn of a server makes of a state.
struct Turned<'a> {
    /// The server, and all servers afterwards.
    at: usize,
    servers: &'a [u32],
    past: u32,
    /// The effect and its number.
    number: u32,
    effect: &'a Effect,
    /// What the counts add to the sums.
    counted: u64,
    /// Messages in flight, idle ones too.
    in_flight: usize,
}

/// Ways of naming the servers under which a state is looked at.
pub(super) trait Ways: Copy {
    /// Their hashes, out of those under all names.
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64>;
}

/// Every way.
#[derive(Clone, Copy)]
pub(super) struct All;

impl Ways for All {
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64> {
        row.iter().copied()
    }
}

impl Ways for &[u8] {
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64> {
        self.iter().map(|&way| row[usize::from(way)])
    }
}

pub(super) fn add(sums: &mut [u64], hashes: impl Iterator<Item = u64>) {
    sums.iter_mut().zip(hashes).for_each(|(sum, hash)| *sum = sum.wrapping_add(hash));
}

pub(super) fn subtract(sums: &mut [u64], hashes: impl Iterator<Item = u64>) {
    sums.iter_mut().zip(hashes).for_each(|(sum, hash)| *sum = sum.wrapping_sub(hash));
}

/// The fingerprint of a state with these sums: the least that it has under the names that count.
fn fingerprint(sums: impl Iterator<Item = u64>) -> u64 {
    mix(sums.min().unwrap_or_default()).max(1)
}
