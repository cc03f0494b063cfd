//! The search, breadth first, by one thread or several.
//!
//! Each thread takes a page of states, tries everything that may happen in them, and keeps what may be new; then it hands
//! that in. Whoever finds the [ledger](Ledger) free numbers what is in turn. So threads meet for a moment once a page, and wait for
//! one another only at the end of a depth.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use super::Bounds;
use super::expand::{Model, Weighed, Work};
use super::frontier::{Page, pack};
use super::moves::Move;
use super::results::{Broken, Harvest, Ledger, Reached, Rest, Tally};
use super::shared::{Apart, Shared, lock, wait_until};
use super::tables::{Answer, Missing};
use super::visited::Visited;
use super::work_queue::{Desk, Next, Order, Orders};

/// The search so far.
pub(super) struct Search {
    pub(super) model: Model,
    pub(super) ledger: Apart<Ledger>,
    orders: Orders,
    visited: Visited,
    /// One for each thread.
    workers: Vec<Work>,
}

/// A state that was reached.
#[derive(Clone, Copy)]
pub(super) struct Find {
    fingerprint: u64,
    /// The state of the page that it was reached from, and the step there.
    at: u16,
    ordinal: u16,
    one: Move,
}

/// The search while threads are at it.
struct Crew<'a> {
    model: Shared<'a, Model>,
    visited: Shared<'a, Visited>,
    desk: Apart<Mutex<Desk<'a>>>,
    /// How many pages were numbered, or [`ABANDONED`].
    numbered: Apart<AtomicUsize>,
}

/// Stands for pages that will never be numbered, because a thread panicked.
const ABANDONED: usize = usize::MAX;

/// Tells the others if a thread panics, so that they do not wait for ever.
struct Alarm<'a>(&'a AtomicUsize);

impl Drop for Alarm<'_> {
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
            ledger: Apart(Ledger::new(bounds, start)),
            orders: Orders::default(),
            visited,
            workers: vec![Work::default()],
        }
    }

    /// Lets several threads search.
    pub(super) fn set_threads(&mut self, threads: usize) {
        self.workers.resize_with(threads.max(1), Work::default);
    }

    /// Bytes that are held for states, without those of the pages that are being left.
    pub(super) fn bytes(&self) -> usize {
        self.visited.bytes() + self.ledger.0.bytes()
    }

    /// Leaves so many states, in whole pages, or all that are left.
    pub(super) fn advance(&mut self, states: usize) {
        let crew = Crew {
            model: Shared::new(&mut self.model),
            visited: Shared::new(&mut self.visited),
            desk: Apart(Mutex::new(Desk::new(&mut self.orders, &mut self.ledger.0, states))),
            numbered: Apart(AtomicUsize::new(0)),
        };
        let Some((own, others)) = self.workers.split_first_mut() else { return };
        if others.is_empty() {
            return crew.search(own);
        }
        std::thread::scope(|scope| {
            for work in others {
                scope.spawn(|| crew.search(work));
            }
            crew.search(own);
        });
    }
}

impl Crew<'_> {
    /// What each thread does.
    fn search(&self, work: &mut Work) {
        // On the thread's own stack: what changes all the time must not lie next to what another thread uses.
        let mut own = std::mem::take(work);
        let _alarm = Alarm(&self.numbered.0);
        let mut left = None;
        loop {
            let mut desk = lock(&self.desk.0);
            if let Some(order) = left.take() {
                desk.take_in(order);
            }
            while let Some((ledger, mut harvest)) = desk.in_turn() {
                drop(desk);
                self.leave_rest(&mut harvest, &mut own);
                ledger.number(&mut harvest, &self.visited);
                desk = lock(&self.desk.0);
                desk.take_back(ledger, harvest);
            }
            let (next, numbered) = (desk.next(), desk.numbered());
            assert_ne!(self.numbered.0.swap(numbered, Relaxed), ABANDONED, "another thread panicked");
            drop(desk);
            match next {
                Next::Leave(mut order) => {
                    self.leave(&mut order, &mut own);
                    left = Some(order);
                }
                Next::Wait => wait_until(|| self.numbered.0.load(Relaxed) != numbered),
                Next::Pause => break,
            }
        }
        *work = own;
    }

    /// Tries everything in the states of a page. Those that something is missing for are put aside, and it is worked out.
    fn leave(&self, Order { first, states, harvest, .. }: &mut Order, work: &mut Work) {
        let (first, mut page) = (*first, std::mem::take(&mut work.page));
        page.unpack(states);
        (harvest.states, harvest.bytes) = (page.len(), states.len());
        let (states, missing) = self.weigh(&page, first, 0..page.len() as u16, work, harvest);
        let mut found = std::mem::take(&mut work.found);
        found.retain(|find| work.is_first(find.fingerprint));
        work.found = found;
        self.write(&page, first, work, harvest);
        if states.is_empty() {
            work.page = page;
        } else {
            // What is missing of the past shows in full only when all turns are known.
            let turns = missing.into_iter().filter(|missing| matches!(missing, Missing::Turn(..)));
            let answers = self.answer(turns);
            harvest.rest = Some(Rest { first, page, states, answers });
        }
    }

    /// Leaves the states that were put aside, when all that comes before them is numbered.
    fn leave_rest(&self, harvest: &mut Harvest, work: &mut Work) {
        let Some(Rest { first, page, mut states, mut answers }) = harvest.rest.take() else { return };
        while !states.is_empty() {
            if !answers.is_empty() {
                self.model.change(|model| answers.drain(..).for_each(|(it, answer)| model.tables.learn(it, answer)));
            }
            let (again, missing) = self.weigh(&page, first, states.into_iter(), work, harvest);
            self.write(&page, first, work, harvest);
            states = again;
            answers = self.answer(missing.into_iter());
        }
        harvest.reached.sort_unstable_by_key(|reached| (reached.from, reached.ordinal));
    }

    fn answer(&self, missing: impl Iterator<Item = Missing>) -> Vec<(Missing, Answer)> {
        missing.map(|missing| (missing, self.model.read().tables.answer(missing))).collect()
    }

    /// Tries everything in some states of a page. Returns those for which something is missing, and what.
    fn weigh(
        &self,
        page: &Page,
        first: u32,
        states: impl Iterator<Item = u16>,
        work: &mut Work,
        harvest: &mut Harvest,
    ) -> (Vec<u16>, Vec<Missing>) {
        let (mut deferred, mut all_missing, mut missing) = (Vec::new(), Vec::new(), Vec::new());
        let mut model = self.model.read();
        for at in states {
            if self.model.is_wanted() {
                drop(model);
                model = self.model.read();
            }
            model.leave(page.get(at), (first, at), work, &mut missing, harvest);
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

    /// Writes down what was found and may be new.
    fn write(&self, page: &Page, first: u32, work: &mut Work, harvest: &mut Harvest) {
        {
            let visited = self.visited.read();
            visited.fetch(work.found.iter().map(|find| find.fingerprint));
            work.found.retain(|find| !visited.contains(find.fingerprint));
        }
        harvest.reached.reserve(work.found.len());
        let mut model = self.model.read();
        for Find { fingerprint, at, ordinal, one } in work.found.drain(..) {
            if self.model.is_wanted() {
                drop(model);
                model = self.model.read();
            }
            model.build(model.state(page.get(at)), &one, &mut work.words);
            debug_assert_eq!(model.fingerprint_of(&work.words), fingerprint, "a state is what was weighed");
            let start = harvest.packed.len() as u32;
            pack(&mut harvest.packed, &work.words);
            let (from, end) = (first + u32::from(at), harvest.packed.len() as u32);
            harvest.reached.push(Reached { fingerprint, from, ordinal, start, end });
        }
    }
}

impl Model {
    /// Tries everything in one state, unless something is missing.
    fn leave(
        &self,
        words: &[u32],
        (first, at): (u32, u16),
        work: &mut Work,
        missing: &mut Vec<Missing>,
        harvest: &mut Harvest,
    ) {
        let (state, before) = (self.state(words), work.found.len());
        let (mut tally, mut broken) = (Tally::default(), None);
        let mut moves = std::mem::take(&mut work.moves);
        state.moves(&self.tables, &self.menu, &mut moves);
        self.prepare(state, work);
        for (ordinal, &one) in (0_u16..).zip(&moves) {
            match self.weigh(state, &one, work, missing) {
                Weighed::Missing | Weighed::Refused => {}
                Weighed::Beyond => tally.beyond += 1,
                Weighed::Broken(invariants) => {
                    tally.generated += 1;
                    broken = broken.or(Some(Broken { from: first + u32::from(at), ordinal, invariants }));
                }
                Weighed::There(fingerprint) => {
                    tally.generated += 1;
                    work.found.push(Find { fingerprint, at, ordinal, one });
                }
            }
        }
        work.moves = moves;
        if missing.is_empty() {
            harvest.note(tally, broken);
        } else {
            work.found.truncate(before);
        }
    }
}
