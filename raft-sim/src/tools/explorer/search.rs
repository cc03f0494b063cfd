//! The breadth-first search, on one or more threads.
//!
//! Each thread takes a page of states, expands them, and submits the successors that may be new as a batch. Any thread
//! that finds the [`Results`] free numbers the next batch. Threads therefore synchronise briefly once per page, and
//! wait for each other only at the end of a depth.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use super::Bounds;
use super::expand::{Evaluation, Model, Work};
use super::frontier::{Page, pack};
use super::moves::Move;
use super::results::{Batch, Broken, Deferred, Reached, Results, Tally};
use super::shared::{CachePadded, Shared, lock, wait_until};
use super::tables::{Answer, Missing};
use super::visited::Visited;
use super::work_queue::{Next, Pending, Task, WorkQueue};

/// The search so far.
pub(super) struct Search {
    pub(super) model: Model,
    pub(super) results: CachePadded<Results>,
    pending: Pending,
    visited: Visited,
    /// One for each thread.
    workers: Vec<Work>,
}

/// A successor state.
#[derive(Clone, Copy)]
pub(super) struct Successor {
    fingerprint: u64,
    /// The position of its parent in the page, and the step from the parent.
    at: u16,
    ordinal: u16,
    one: Move,
}

/// The state that threads share while they search.
struct Pool<'a> {
    model: Shared<'a, Model>,
    visited: Shared<'a, Visited>,
    queue: CachePadded<Mutex<WorkQueue<'a>>>,
    /// How many pages were numbered, or [`ABANDONED`].
    numbered: CachePadded<AtomicUsize>,
}

/// Signals that a thread panicked, so the remaining pages will never be numbered.
const ABANDONED: usize = usize::MAX;

/// Notifies the other threads of a panic, so that they do not wait forever.
struct PanicGuard<'a>(&'a AtomicUsize);

impl Drop for PanicGuard<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.0.store(ABANDONED, Relaxed);
        }
    }
}

impl Search {
    /// Begins at a state.
    pub(super) fn new(model: Model, bounds: &Bounds, start: &[u32]) -> Self {
        let visited = Visited::default();
        visited.insert(model.fingerprint_of(start));
        Self {
            model,
            results: CachePadded(Results::new(bounds, start)),
            pending: Pending::default(),
            visited,
            workers: vec![Work::default()],
        }
    }

    /// Sets the number of threads.
    pub(super) fn set_threads(&mut self, threads: usize) {
        self.workers.resize_with(threads.max(1), Work::default);
    }

    /// Bytes used for states, excluding the pages that are being expanded.
    pub(super) fn bytes(&self) -> usize {
        self.visited.bytes() + self.results.0.bytes()
    }

    /// Expands up to `states` states, rounded up to whole pages.
    pub(super) fn advance(&mut self, states: usize) {
        let pool = Pool {
            model: Shared::new(&mut self.model),
            visited: Shared::new(&mut self.visited),
            queue: CachePadded(Mutex::new(WorkQueue::new(&mut self.pending, &mut self.results.0, states))),
            numbered: CachePadded(AtomicUsize::new(0)),
        };
        let Some((own, others)) = self.workers.split_first_mut() else { return };
        if others.is_empty() {
            return pool.search(own);
        }
        std::thread::scope(|scope| {
            for work in others {
                scope.spawn(|| pool.search(work));
            }
            pool.search(own);
        });
    }
}

impl Pool<'_> {
    /// The main loop of each thread.
    fn search(&self, work: &mut Work) {
        // Move the scratch memory to this thread's stack to avoid false sharing.
        let mut own = std::mem::take(work);
        let _guard = PanicGuard(&self.numbered.0);
        let mut finished = None;
        loop {
            let mut queue = lock(&self.queue.0);
            if let Some(task) = finished.take() {
                queue.submit(task);
            }
            while let Some((results, mut batch)) = queue.take_next_batch() {
                drop(queue);
                self.expand_deferred(&mut batch, &mut own);
                results.number(&mut batch, &self.visited);
                queue = lock(&self.queue.0);
                queue.take_back(results, batch);
            }
            let (next, numbered) = (queue.next(), queue.numbered());
            assert_ne!(self.numbered.0.swap(numbered, Relaxed), ABANDONED, "another thread panicked");
            drop(queue);
            match next {
                Next::Expand(mut task) => {
                    self.expand(&mut task, &mut own);
                    finished = Some(task);
                }
                Next::Wait => wait_until(|| self.numbered.0.load(Relaxed) != numbered),
                Next::Pause => break,
            }
        }
        *work = own;
    }

    /// Expands the states of a page. Defers those that need missing table entries, and computes these entries.
    fn expand(&self, Task { first, states, batch, .. }: &mut Task, work: &mut Work) {
        let (first, mut page) = (*first, std::mem::take(&mut work.page));
        page.unpack(states);
        (batch.states, batch.bytes) = (page.len(), states.len());
        let (states, missing) = self.evaluate(&page, first, 0..page.len() as u16, work, batch);
        let mut found = std::mem::take(&mut work.found);
        found.retain(|find| work.is_first(find.fingerprint));
        work.found = found;
        self.write(&page, first, work, batch);
        if states.is_empty() {
            work.page = page;
        } else {
            // The missing history updates are fully known only once all transitions are known.
            let transitions = missing.into_iter().filter(|missing| matches!(missing, Missing::Transition(..)));
            let answers = self.answer(transitions);
            batch.deferred = Some(Deferred { first, page, states, answers });
        }
    }

    /// Expands the deferred states, after all earlier pages have been numbered.
    fn expand_deferred(&self, batch: &mut Batch, work: &mut Work) {
        let Some(Deferred { first, page, mut states, mut answers }) = batch.deferred.take() else { return };
        while !states.is_empty() {
            if !answers.is_empty() {
                self.model.change(|model| answers.drain(..).for_each(|(it, answer)| model.tables.store(it, answer)));
            }
            let (again, missing) = self.evaluate(&page, first, states.into_iter(), work, batch);
            self.write(&page, first, work, batch);
            states = again;
            answers = self.answer(missing.into_iter());
        }
        batch.reached.sort_unstable_by_key(|reached| (reached.from, reached.ordinal));
    }

    fn answer(&self, missing: impl Iterator<Item = Missing>) -> Vec<(Missing, Answer)> {
        missing.map(|missing| (missing, self.model.read().tables.answer(missing))).collect()
    }

    /// Evaluates all steps of some states of a page. Returns the states that need missing table entries, and those
    /// entries.
    fn evaluate(
        &self,
        page: &Page,
        first: u32,
        states: impl Iterator<Item = u16>,
        work: &mut Work,
        batch: &mut Batch,
    ) -> (Vec<u16>, Vec<Missing>) {
        let (mut deferred, mut all_missing, mut missing) = (Vec::new(), Vec::new(), Vec::new());
        let mut model = self.model.read();
        for at in states {
            if self.model.is_wanted() {
                drop(model);
                model = self.model.read();
            }
            model.expand(page.get(at), (first, at), work, &mut missing, batch);
            if !missing.is_empty() {
                deferred.push(at);
                for missing in missing.drain(..) {
                    if !all_missing.contains(&missing) {
                        all_missing.push(missing);
                    }
                }
            }
        }
        (deferred, all_missing)
    }

    /// Builds the successors that may be new and adds them to the batch.
    fn write(&self, page: &Page, first: u32, work: &mut Work, batch: &mut Batch) {
        {
            let visited = self.visited.read();
            visited.fetch(work.found.iter().map(|find| find.fingerprint));
            work.found.retain(|find| !visited.contains(find.fingerprint));
        }
        batch.reached.reserve(work.found.len());
        let mut model = self.model.read();
        for Successor { fingerprint, at, ordinal, one } in work.found.drain(..) {
            if self.model.is_wanted() {
                drop(model);
                model = self.model.read();
            }
            model.build(model.state(page.get(at)), &one, &mut work.words);
            debug_assert_eq!(model.fingerprint_of(&work.words), fingerprint, "a state is what was weighed");
            let start = batch.packed.len() as u32;
            pack(&mut batch.packed, &work.words);
            let (from, end) = (first + u32::from(at), batch.packed.len() as u32);
            batch.reached.push(Reached { fingerprint, from, ordinal, start, end });
        }
    }
}

impl Model {
    /// Expands one state, unless a table entry is missing.
    fn expand(
        &self,
        words: &[u32],
        (first, at): (u32, u16),
        work: &mut Work,
        missing: &mut Vec<Missing>,
        batch: &mut Batch,
    ) {
        let (state, before) = (self.state(words), work.found.len());
        let (mut tally, mut broken) = (Tally::default(), None);
        let mut moves = std::mem::take(&mut work.moves);
        state.moves(&self.tables, &self.choices, &mut moves);
        self.prepare(state, work);
        for (ordinal, &one) in (0_u16..).zip(&moves) {
            match self.evaluate(state, &one, work, missing) {
                Evaluation::Missing | Evaluation::Refused => {}
                Evaluation::Beyond => tally.beyond += 1,
                Evaluation::Broken(invariants) => {
                    tally.generated += 1;
                    broken = broken.or(Some(Broken { from: first + u32::from(at), ordinal, invariants }));
                }
                Evaluation::Successor(fingerprint) => {
                    tally.generated += 1;
                    work.found.push(Successor { fingerprint, at, ordinal, one });
                }
            }
        }
        work.moves = moves;
        if missing.is_empty() {
            batch.note(tally, broken);
        } else {
            work.found.truncate(before);
        }
    }
}
