//! What a search found, in order: what was reached from the states of a page is numbered when all that comes before it is. So no number depends on how many threads there are, or on which of them is quick.

use std::collections::VecDeque;

use super::frontier::{Layer, Page, pack};
use super::origins::Origins;
use super::shared::Shared;
use super::tables::{Answer, Missing};
use super::visited::Visited;
use super::{Bounds, Verdict};
use crate::check::invariants::Invariant;

/// States after which it is decided whether the search ends. Fixed, so that it ends at the same one in whatever slices it is
/// done.
const BLOCK: usize = 4_096;

/// The search so far.
pub(super) struct Ledger {
    pub(super) tally: Tally,
    pub(super) per_depth: Vec<u64>,
    pub(super) verdict: Option<Verdict>,
    pub(super) broken: Option<Broken>,
    origins: Origins,
    /// The states of the depth that is being left, and those that were found beyond it.
    layer: Layer,
    next: Layer,
    /// How many states were left.
    left: usize,
    depth_limit: Option<u32>,
    states_limit: usize,
}

/// How many steps were taken, and how many not because they lead beyond a bound.
#[derive(Clone, Copy, Default)]
pub(super) struct Tally {
    pub(super) generated: u64,
    pub(super) beyond: u64,
}

/// A step that breaks something.
#[derive(Clone, Debug)]
pub(super) struct Broken {
    /// The state, and the number of the step there.
    pub(super) from: u32,
    pub(super) ordinal: u16,
    pub(super) invariants: Vec<Invariant>,
}

/// What was found by leaving a page.
#[derive(Default)]
pub(super) struct Harvest {
    /// How many states the page had, and in how many bytes.
    pub(super) states: usize,
    pub(super) bytes: usize,
    pub(super) tally: Tally,
    /// The first one.
    pub(super) broken: Option<Broken>,
    /// States that may be new, in the order of the steps there, and all of them in bytes.
    pub(super) reached: Vec<Reached>,
    pub(super) packed: Vec<u8>,
    /// What could not be left yet.
    pub(super) rest: Option<Rest>,
}

/// States that wait for something that the tables do not hold. They learn in the order of the states, or numbers in them would
/// depend on which thread is quick.
pub(super) struct Rest {
    pub(super) first: u32,
    pub(super) page: Page,
    pub(super) states: Vec<u16>,
    /// What was worked out in the meantime.
    pub(super) answers: Vec<(Missing, Answer)>,
}

/// A state that may be new.
pub(super) struct Reached {
    pub(super) fingerprint: u64,
    pub(super) from: u32,
    pub(super) ordinal: u16,
    /// Where it is among the bytes.
    pub(super) start: u32,
    pub(super) end: u32,
}

impl Tally {
    pub(super) const fn add(&mut self, other: Self) {
        self.generated += other.generated;
        self.beyond += other.beyond;
    }
}

impl Harvest {
    /// Empties it and keeps its memory.
    pub(super) fn clear(&mut self) {
        let Self { reached, packed, .. } = std::mem::take(self);
        (self.reached, self.packed) = (reached, packed);
        self.reached.clear();
        self.packed.clear();
    }

    pub(super) fn note(&mut self, tally: Tally, broken: Option<Broken>) {
        self.tally.add(tally);
        self.broken = self.broken.take().into_iter().chain(broken).min_by_key(|it| (it.from, it.ordinal));
    }
}

impl Ledger {
    /// Begins with one state.
    pub(super) fn new(bounds: &Bounds, start: &[u32]) -> Self {
        let (mut next, mut packed) = (Layer::default(), Vec::new());
        pack(&mut packed, start);
        next.push(&packed);
        Self {
            tally: Tally { generated: 1, beyond: 0 },
            per_depth: vec![1],
            verdict: None,
            broken: None,
            origins: Origins::default(),
            layer: Layer::default(),
            next,
            left: 0,
            depth_limit: bounds.depth,
            states_limit: bounds.states as usize,
        }
    }

    /// Number of different states.
    pub(super) const fn states(&self) -> usize {
        self.origins.len() + 1
    }

    /// Number of states that were found and not left.
    pub(super) const fn frontier(&self) -> usize {
        self.layer.len() + self.next.len()
    }

    /// Steps from the start to the states that are being left.
    pub(super) const fn depth(&self) -> u32 {
        self.per_depth.len() as u32 - 1
    }

    /// How the state with a number was reached.
    pub(super) fn parent(&self, state: u32) -> Option<(u32, u16)> {
        self.origins.get(state.checked_sub(1)? as usize)
    }

    pub(super) fn bytes(&self) -> usize {
        self.origins.bytes() + self.layer.bytes() + self.next.bytes()
    }

    /// Goes one step deeper: the number of the first state there, and all of them, unless the search is over.
    pub(super) fn go_deeper(&mut self) -> (usize, VecDeque<Box<[u8]>>) {
        self.verdict = self.ending();
        if self.verdict.is_some() {
            return (self.left, VecDeque::new());
        }
        self.layer = std::mem::take(&mut self.next);
        // The start was counted before.
        if self.left > 0 {
            self.per_depth.push(self.layer.len() as u64);
        }
        (self.left, self.layer.close())
    }

    fn ending(&self) -> Option<Verdict> {
        if self.states() >= self.states_limit {
            return Some(Verdict::StatesReached);
        }
        if self.frontier() == 0 {
            return Some(Verdict::Exhausted);
        }
        let is_deepest = self.depth_limit.is_some_and(|limit| self.depth() >= limit);
        is_deepest.then_some(Verdict::DepthReached)
    }

    /// Numbers what is new, and writes it down.
    pub(super) fn number(&mut self, harvest: &mut Harvest, visited: &Shared<'_, Visited>) {
        self.tally.add(harvest.tally);
        self.broken = self.broken.take().or(harvest.broken.take());
        let mut seen = visited.read();
        seen.fetch(harvest.reached.iter().map(|reached| reached.fingerprint));
        for reached in &harvest.reached {
            if !seen.insert(reached.fingerprint) {
                continue;
            }
            self.next.push(&harvest.packed[reached.start as usize..reached.end as usize]);
            self.origins.push(reached.from, reached.ordinal);
            if let Some(larger) = seen.grown(reached.fingerprint) {
                drop(seen);
                visited.change(|visited| visited.replace(reached.fingerprint, larger));
                seen = visited.read();
            }
        }
        self.left += harvest.states;
        self.layer.leave(harvest.states, harvest.bytes);
        self.decide();
    }

    /// After each block it is decided whether the search goes on.
    fn decide(&mut self) {
        let in_layer = *self.per_depth.last().unwrap_or(&0) as usize - self.layer.len();
        if !in_layer.is_multiple_of(BLOCK) && self.layer.len() > 0 {
            return;
        }
        if self.broken.is_some() {
            self.verdict = Some(Verdict::Violated);
        } else if self.states() >= self.states_limit {
            self.verdict = Some(Verdict::StatesReached);
        }
    }
}
