//! The results of a search. The successors of a page are numbered only after those of all earlier pages, so no number
//! depends on the thread count or on scheduling.

use std::collections::VecDeque;

use super::frontier::{Layer, Page, pack};
use super::origins::Origins;
use super::shared::Shared;
use super::tables::{Answer, Missing};
use super::visited::Visited;
use super::{Bounds, Verdict};
use crate::check::invariants::Invariant;

/// Number of states between checks of whether to stop. It is fixed, so that the result does not depend on the slice
/// size.
const BLOCK: usize = 4_096;

/// The results so far.
pub(super) struct Results {
    pub(super) tally: Tally,
    pub(super) per_depth: Vec<u64>,
    pub(super) verdict: Option<Verdict>,
    pub(super) broken: Option<Broken>,
    origins: Origins,
    /// The states at the depth that is being expanded, and those found at the next depth.
    layer: Layer,
    next: Layer,
    /// Number of expanded states.
    expanded: usize,
    depth_limit: Option<u32>,
    states_limit: usize,
}

/// The number of steps taken, and the number skipped because they exceed a bound.
#[derive(Clone, Copy, Default)]
pub(super) struct Tally {
    pub(super) generated: u64,
    pub(super) beyond: u64,
}

/// A step that violates invariants.
#[derive(Clone, Debug)]
pub(super) struct Broken {
    /// The source state, and the ordinal of the step in it.
    pub(super) from: u32,
    pub(super) ordinal: u16,
    pub(super) invariants: Vec<Invariant>,
}

/// The output of expanding one page.
#[derive(Default)]
pub(super) struct Batch {
    /// How many states the page had, and in how many bytes.
    pub(super) states: usize,
    pub(super) bytes: usize,
    pub(super) tally: Tally,
    /// The first violation.
    pub(super) broken: Option<Broken>,
    /// The successors that may be new, in step order, and their encoded bytes.
    pub(super) reached: Vec<Reached>,
    pub(super) packed: Vec<u8>,
    /// The states that could not be expanded yet.
    pub(super) deferred: Option<Deferred>,
}

/// States that need entries that the tables lack. Entries are added in state order; otherwise their numbers would
/// depend on thread scheduling.
pub(super) struct Deferred {
    pub(super) first: u32,
    pub(super) page: Page,
    pub(super) states: Vec<u16>,
    /// The missing entries that are already computed.
    pub(super) answers: Vec<(Missing, Answer)>,
}

/// A state that may be new.
pub(super) struct Reached {
    pub(super) fingerprint: u64,
    pub(super) from: u32,
    pub(super) ordinal: u16,
    /// Its range in the encoded bytes.
    pub(super) start: u32,
    pub(super) end: u32,
}

impl Tally {
    pub(super) const fn add(&mut self, other: Self) {
        self.generated += other.generated;
        self.beyond += other.beyond;
    }
}

impl Batch {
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

impl Results {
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
            expanded: 0,
            depth_limit: bounds.depth,
            states_limit: bounds.states as usize,
        }
    }

    /// Number of distinct states.
    pub(super) const fn states(&self) -> usize {
        self.origins.len() + 1
    }

    /// Number of states found but not yet expanded.
    pub(super) const fn frontier(&self) -> usize {
        self.layer.len() + self.next.len()
    }

    /// The depth of the states that are being expanded.
    pub(super) const fn depth(&self) -> u32 {
        self.per_depth.len() as u32 - 1
    }

    /// A state's parent, and the ordinal of the step from it.
    pub(super) fn parent(&self, state: u32) -> Option<(u32, u16)> {
        self.origins.get(state.checked_sub(1)? as usize)
    }

    pub(super) fn bytes(&self) -> usize {
        self.origins.bytes() + self.layer.bytes() + self.next.bytes()
    }

    /// Moves to the next depth. Returns the number of its first state and its pages, or no pages if the search is over.
    pub(super) fn next_depth(&mut self) -> (usize, VecDeque<Box<[u8]>>) {
        self.verdict = self.final_verdict();
        if self.verdict.is_some() {
            return (self.expanded, VecDeque::new());
        }
        self.layer = std::mem::take(&mut self.next);
        // The start was counted before.
        if self.expanded > 0 {
            self.per_depth.push(self.layer.len() as u64);
        }
        (self.expanded, self.layer.close())
    }

    fn final_verdict(&self) -> Option<Verdict> {
        if self.states() >= self.states_limit {
            return Some(Verdict::StatesReached);
        }
        if self.frontier() == 0 {
            return Some(Verdict::Exhausted);
        }
        let is_deepest = self.depth_limit.is_some_and(|limit| self.depth() >= limit);
        is_deepest.then_some(Verdict::DepthReached)
    }

    /// Numbers the new states of a batch and adds them to the frontier.
    pub(super) fn number(&mut self, batch: &mut Batch, visited: &Shared<'_, Visited>) {
        self.tally.add(batch.tally);
        self.broken = self.broken.take().or(batch.broken.take());
        let mut seen = visited.read();
        seen.fetch(batch.reached.iter().map(|reached| reached.fingerprint));
        for reached in &batch.reached {
            if !seen.insert(reached.fingerprint) {
                continue;
            }
            self.next.push(&batch.packed[reached.start as usize..reached.end as usize]);
            self.origins.push(reached.from, reached.ordinal);
            if let Some(larger) = seen.grown(reached.fingerprint) {
                drop(seen);
                visited.change(|visited| visited.replace(reached.fingerprint, larger));
                seen = visited.read();
            }
        }
        self.expanded += batch.states;
        self.layer.release(batch.states, batch.bytes);
        self.decide();
    }

    /// Decides after each block whether the search continues.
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
