//! Computes successors: first only the fingerprint, and the state itself only if the fingerprint is new.

use super::code::Code;
use super::frontier::Page;
use super::hash::mix;
use super::history::{AFFECTS_HISTORY, AFFECTS_OTHERS};
use super::moves::{Choices, Move, State, Step};
use super::search::Successor;
use super::server::flags;
use super::tables::{Effect, Lookup, Missing, Tables};
use crate::base::limits::MAX_EXPLORED_SERVERS;
use crate::check::invariants::Invariant;

/// Size of the cache of server combinations that passed the cluster-wide checks.
const PASSED_CACHE: usize = 4_096;
/// Size of the cache of recently generated fingerprints. About a third of all successors hit it.
const RECENT_CACHE: usize = 2_048;

/// The transition relation.
pub(super) struct Model {
    pub(super) tables: Tables,
    pub(super) choices: Choices,
    pub(super) total: usize,
    /// Whether stale replies are dropped.
    pub(super) drops_stale: bool,
}

/// Per-thread scratch memory, reused for every state.
#[derive(Default)]
pub(super) struct Work {
    pub(super) page: Page,
    pub(super) moves: Vec<Move>,
    pub(super) found: Vec<Successor>,
    pub(super) words: Vec<u32>,
    /// The hash sums of the current state, one per permutation of server ids, and those of its successor.
    sums_before: Vec<u64>,
    sums_after: Vec<u64>,
    /// When servers are sorted by colour: one bit for each sum that has been computed.
    summed: u128,
    /// Direct-mapped cache of the hashes of server combinations that passed the cluster-wide checks.
    passed: Vec<u64>,
    /// Direct-mapped cache of the fingerprints that this thread generated. A thread expands states in the order of
    /// their numbers, so a hit was reached earlier.
    recent: Vec<u64>,
}

/// The result of evaluating a step.
pub(super) enum Evaluation {
    /// The tables lack an entry that the step needs.
    Missing,
    /// It is not possible, or changes nothing.
    Refused,
    /// It exceeds a bound.
    Beyond,
    /// It violates invariants.
    Broken(Vec<Invariant>),
    /// It leads to a state with this fingerprint.
    Successor(u64),
}

impl Work {
    /// Whether this combination of servers is known to pass the checks.
    fn has_passed(&self, hash: u64) -> bool {
        self.passed.get(hash as usize % PASSED_CACHE) == Some(&hash)
    }

    fn set_passed(&mut self, hash: u64) {
        self.passed.resize(PASSED_CACHE, 0);
        self.passed[hash as usize % PASSED_CACHE] = hash;
    }

    /// Records a fingerprint. Returns `false` if this thread generated it recently.
    pub(super) fn is_first(&mut self, fingerprint: u64) -> bool {
        self.recent.resize(RECENT_CACHE, 0);
        std::mem::replace(&mut self.recent[fingerprint as usize % RECENT_CACHE], fingerprint) != fingerprint
    }
}

impl Model {
    pub(super) const fn state<'a>(&self, words: &'a [u32]) -> State<'a> {
        State { words, total: self.total }
    }

    /// Checks a step and computes the fingerprint of the successor. `work` must be [prepared](Self::prepare) for the
    /// state.
    pub(super) fn evaluate(
        &self,
        state: State<'_>,
        one: &Move,
        work: &mut Work,
        missing: &mut Vec<Missing>,
    ) -> Evaluation {
        let tables = &self.tables;
        let counts = state.counts();
        let counted = one.count.map_or(0, |count| mix(counts.plus(count).0).wrapping_sub(mix(counts.0)));
        let mut in_flight = state.messages().len();
        let (at, code) = match one.step {
            Step::Transition(at, code) => (usize::from(at), code),
            Step::Deliver(message) => {
                in_flight -= 1;
                (tables.addresses[message as usize].to as usize, Code::deliver(message))
            }
            Step::Drop(message) => {
                let row = tables.messages.row(message);
                let without = |(sum, hash): (u64, u64)| sum.wrapping_sub(hash).wrapping_add(counted);
                return Evaluation::Successor(match tables.permutations(state.servers()) {
                    None => fingerprint(All.of(&work.sums_before).zip(All.of(row)).map(without)),
                    Some(permutations) => fingerprint(
                        permutations.of(self.summed(state, permutations, work)).zip(permutations.of(row)).map(without),
                    ),
                });
            }
            Step::Duplicate(_) if in_flight >= self.choices.messages => return Evaluation::Beyond,
            Step::Duplicate(message) => {
                let row = tables.messages.row(message);
                let with = |(sum, hash): (u64, u64)| sum.wrapping_add(hash).wrapping_add(counted);
                return Evaluation::Successor(match tables.permutations(state.servers()) {
                    None => fingerprint(All.of(&work.sums_before).zip(All.of(row)).map(with)),
                    Some(permutations) => fingerprint(
                        permutations.of(self.summed(state, permutations, work)).zip(permutations.of(row)).map(with),
                    ),
                });
            }
        };
        let server = state.servers()[at];
        let (number, effect) = match tables.effect(server, code) {
            Lookup::Known(number, effect) => (number, effect),
            Lookup::Refused => return Evaluation::Refused,
            Lookup::Missing => {
                missing.push(Missing::Transition(server, code));
                return Evaluation::Missing;
            }
        };
        if effect.flags & flags::BEYOND != 0 {
            return Evaluation::Beyond;
        }
        let mut broken = Vec::new();
        tables.add_broken(effect.broken, &mut broken);
        let mut history = state.history();
        if effect.flags & AFFECTS_HISTORY != 0 {
            let Some(history_update) = tables.history_update(history, number) else {
                missing.push(Missing::HistoryUpdate(history, number));
                return Evaluation::Missing;
            };
            tables.add_broken(history_update.broken, &mut broken);
            history = history_update.history;
        }
        // A fixed-size copy is inlined. A variable-size copy is a function call in wasm, which is slower.
        let mut servers: [u32; MAX_EXPLORED_SERVERS] =
            std::array::from_fn(|at| state.words.get(at).copied().unwrap_or_default());
        let servers = &mut servers[..self.total];
        servers[at] = effect.server;
        if effect.flags & AFFECTS_OTHERS != 0 {
            self.check_cluster(servers, history, at, effect.flags, work, &mut broken);
        }
        if !broken.is_empty() {
            broken.sort_unstable();
            broken.dedup();
            return Evaluation::Broken(broken);
        }
        in_flight += tables.sent(effect).len();
        let next = AfterTransition { at, servers, history, number, effect, counted, in_flight };
        match tables.permutations(servers) {
            None => self.successor(All, state, one, &next, work),
            Some(permutations) => {
                self.summed(state, permutations, work);
                self.successor(permutations, state, one, &next, work)
            }
        }
    }

    /// The fingerprint of the state after a server's transition.
    fn successor(
        &self,
        permutations: impl Permutations,
        state: State<'_>,
        one: &Move,
        next: &AfterTransition<'_>,
        work: &mut Work,
    ) -> Evaluation {
        let tables = &self.tables;
        let Work { sums_before, sums_after, .. } = work;
        let delta = permutations.of(tables.delta(next.number));
        sums_after.clear();
        sums_after
            .extend(permutations.of(sums_before).zip(delta).map(|(a, b)| a.wrapping_add(b).wrapping_add(next.counted)));
        if next.history != state.history() {
            subtract(sums_after, permutations.of(tables.histories.row(state.history())));
            add(sums_after, permutations.of(tables.histories.row(next.history)));
        }
        let stale = if self.drops_stale { self.subtract_stale(permutations, state, one, next, sums_after) } else { 0 };
        if next.in_flight - stale > self.choices.messages {
            return Evaluation::Beyond;
        }
        Evaluation::Successor(fingerprint(sums_after.iter().copied()))
    }

    /// Subtracts stale replies from the sums and returns their count.
    fn subtract_stale(
        &self,
        permutations: impl Permutations,
        state: State<'_>,
        one: &Move,
        &AfterTransition { at, servers, effect, .. }: &AfterTransition<'_>,
        sums_after: &mut [u64],
    ) -> usize {
        let tables = &self.tables;
        let mut taken = 0;
        let mut take = |message: u32| {
            subtract(sums_after, permutations.of(tables.messages.row(message)));
            taken += 1;
        };
        if effect.flags & flags::TERM != 0 {
            let delivered = matches!(one.step, Step::Deliver(_)).then_some(usize::from(one.at));
            for (place, &message) in state.messages().iter().enumerate() {
                let to = tables.addresses[message as usize].to as usize;
                let is_stale = to == at && tables.is_stale(message, effect.server);
                if is_stale && delivered != Some(place) {
                    take(message);
                }
            }
        }
        for &message in tables.sent(effect) {
            if tables.is_stale(message, servers[tables.addresses[message as usize].to as usize]) {
                take(message);
            }
        }
        taken
    }

    /// Applies an evaluated step and writes the successor to `words`.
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
            Step::Transition(at, code) => (usize::from(at), code),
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
        if effect.flags & AFFECTS_HISTORY != 0 {
            words[self.total] = tables
                .history_update(state.history(), number)
                .map_or(state.history(), |history_update| history_update.history);
        }
        words[at] = effect.server;
        if self.drops_stale && effect.flags & flags::TERM != 0 {
            let mut kept = first;
            for place in first..words.len() {
                let message = words[place];
                let is_addressed = tables.addresses[message as usize].to as usize == at;
                if !(is_addressed && tables.is_stale(message, effect.server)) {
                    words[kept] = message;
                    kept += 1;
                }
            }
            words.truncate(kept);
        }
        for &message in tables.sent(effect) {
            if self.drops_stale && tables.is_stale(message, words[tables.addresses[message as usize].to as usize]) {
                continue;
            }
            let hash = tables.messages.row(message)[0];
            let place = words[first..].partition_point(|&other| tables.messages.row(other)[0] < hash);
            words.insert(first + place, message);
        }
    }

    /// Checks the cluster-wide invariants. Most combinations of servers occur with many sets of messages, so passes are
    /// cached.
    fn check_cluster(
        &self,
        servers: &[u32],
        history: u32,
        at: usize,
        transition: u16,
        work: &mut Work,
        broken: &mut Vec<Invariant>,
    ) {
        let tables = &self.tables;
        let step_word = (at as u64) << 48 | u64::from(transition) << 32 | u64::from(history);
        let hash = servers.iter().fold(mix(step_word.wrapping_add(1)), |hash, &it| mix(hash ^ u64::from(it)));
        if work.has_passed(hash) {
            return;
        }
        let servers: Vec<_> = servers.iter().map(|&server| tables.servers.get(server)).collect();
        let mut found = Vec::new();
        tables.histories.get(history).check(&servers, at, transition, &mut found);
        found.retain(|&invariant| tables.is_checked(invariant));
        if found.is_empty() {
            work.set_passed(hash);
        }
        broken.append(&mut found);
    }

    /// Prepares to evaluate the steps from a state.
    pub(super) fn prepare(&self, state: State<'_>, work: &mut Work) {
        work.sums_before.resize(self.tables.symmetry.permutations(), 0);
        work.summed = 0;
        if !self.tables.symmetry.sorts() {
            self.sums(state, &mut work.sums_before);
        }
    }

    /// Sums the hashes of all parts of a state, for every permutation.
    fn sums(&self, state: State<'_>, sums: &mut [u64]) {
        sums.fill(mix(state.counts().0));
        state.servers().iter().for_each(|&server| add(sums, All.of(self.tables.servers.row(server))));
        add(sums, All.of(self.tables.histories.row(state.history())));
        state.messages().iter().for_each(|&message| add(sums, All.of(self.tables.messages.row(message))));
    }

    /// The sums of the current state. Only those of the given permutations are guaranteed to be computed.
    fn summed<'a>(&self, state: State<'_>, permutations: &[u8], work: &'a mut Work) -> &'a [u64] {
        for &permutation in permutations {
            if work.summed >> permutation & 1 == 0 {
                work.summed |= 1 << permutation;
                work.sums_before[usize::from(permutation)] = self.sum(state, permutation.into());
            }
        }
        &work.sums_before
    }

    /// The sum for one permutation.
    fn sum(&self, state: State<'_>, permutation: usize) -> u64 {
        let Tables { servers, histories, messages, .. } = &self.tables;
        let rest = mix(state.counts().0).wrapping_add(histories.row(state.history())[permutation]);
        let servers = state.servers().iter().map(|&server| servers.row(server)[permutation]);
        let messages = state.messages().iter().map(|&message| messages.row(message)[permutation]);
        servers.chain(messages).fold(rest, u64::wrapping_add)
    }

    /// The fingerprint of a state.
    pub(super) fn fingerprint_of(&self, words: &[u32]) -> u64 {
        let state = self.state(words);
        match self.tables.permutations(state.servers()) {
            None => {
                fingerprint((0..self.tables.symmetry.permutations()).map(|permutation| self.sum(state, permutation)))
            }
            Some(permutations) => {
                fingerprint(permutations.iter().map(|&permutation| self.sum(state, permutation.into())))
            }
        }
    }
}

/// The parts of a state after a server's transition.
struct AfterTransition<'a> {
    /// The server's position, and all servers after the transition.
    at: usize,
    servers: &'a [u32],
    history: u32,
    /// The effect and its number.
    number: u32,
    effect: &'a Effect,
    /// What the counts add to the sums.
    counted: u64,
    /// Number of messages in flight, including stale replies.
    in_flight: usize,
}

/// The permutations of server ids under which a state is hashed.
pub(super) trait Permutations: Copy {
    /// Selects their hashes from a row that has one hash per permutation.
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64>;
}

/// All permutations.
#[derive(Clone, Copy)]
pub(super) struct All;

impl Permutations for All {
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64> {
        row.iter().copied()
    }
}

impl Permutations for &[u8] {
    fn of(self, row: &[u64]) -> impl Iterator<Item = u64> {
        self.iter().map(|&permutation| row[usize::from(permutation)])
    }
}

pub(super) fn add(sums: &mut [u64], hashes: impl Iterator<Item = u64>) {
    sums.iter_mut().zip(hashes).for_each(|(sum, hash)| *sum = sum.wrapping_add(hash));
}

pub(super) fn subtract(sums: &mut [u64], hashes: impl Iterator<Item = u64>) {
    sums.iter_mut().zip(hashes).for_each(|(sum, hash)| *sum = sum.wrapping_sub(hash));
}

/// The fingerprint of a state, derived from the minimum of its sums.
fn fingerprint(sums: impl Iterator<Item = u64>) -> u64 {
    mix(sums.min().unwrap_or_default()).max(1)
}
