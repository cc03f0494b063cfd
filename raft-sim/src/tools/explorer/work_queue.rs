//! The queue of pages for the threads and of the batches that they return. It is locked only briefly: one thread at a
//! time updates the [`Results`] while the others continue.

use std::collections::VecDeque;

use super::frontier::PAGE;
use super::results::{Batch, Results};

/// Maximum number of pages that may wait for an earlier page.
const MAX_WAITING: usize = 256;

/// The unexpanded pages of one depth, and the batches of the pages that were handed out.
#[derive(Default)]
pub(super) struct Pending {
    pages: VecDeque<Box<[u8]>>,
    /// The number of the first state in them.
    first: usize,
    /// One slot for each page that was handed out and not yet taken for numbering, in order.
    waiting: VecDeque<Option<Box<Batch>>>,
    /// The number of batches taken for numbering, and the number completed.
    taken: usize,
    numbered: usize,
    /// Empty batches for reuse. Allocating on one thread and freeing on another is slow.
    #[expect(clippy::vec_box, reason = "a batch moves between threads in its box")]
    spare: Vec<Box<Batch>>,
}

/// The work queue that the threads share.
pub(super) struct WorkQueue<'a> {
    pending: &'a mut Pending,
    /// `None` while a thread updates the results.
    results: Option<&'a mut Results>,
    /// Number of states that may still be handed out before the search pauses.
    allowance: usize,
}

/// A page to expand.
pub(super) struct Task {
    /// Its sequence number among all tasks.
    pub(super) number: usize,
    /// The number of the first state.
    pub(super) first: u32,
    pub(super) states: Box<[u8]>,
    /// To be filled with what is found.
    pub(super) batch: Box<Batch>,
}

/// What a thread does next.
pub(super) enum Next {
    Expand(Task),
    /// Wait until another batch has been numbered.
    Wait,
    Pause,
}

impl<'a> WorkQueue<'a> {
    /// Allows `states` states to be expanded, rounded up to whole pages.
    pub(super) const fn new(pending: &'a mut Pending, results: &'a mut Results, states: usize) -> Self {
        let allowance = if results.verdict.is_some() { 0 } else { states };
        Self { pending, results: Some(results), allowance }
    }

    /// How many pages were numbered.
    pub(super) const fn numbered(&self) -> usize {
        self.pending.numbered
    }

    /// Accepts the batch of a finished task.
    pub(super) fn submit(&mut self, task: Task) {
        let place = task.number - self.pending.taken;
        self.pending.waiting[place] = Some(task.batch);
    }

    /// Takes the results and the next batch to number, if both are available and the search is not over.
    pub(super) fn take_next_batch(&mut self) -> Option<(&'a mut Results, Box<Batch>)> {
        let results = self.results.take_if(|results| results.verdict.is_none())?;
        let Some(batch) = self.pending.waiting.pop_front_if(|next| next.is_some()).flatten() else {
            self.results = Some(results);
            return None;
        };
        self.pending.taken += 1;
        Some((results, batch))
    }

    /// Takes the results back after a batch was numbered.
    pub(super) fn take_back(&mut self, results: &'a mut Results, mut batch: Box<Batch>) {
        if results.verdict.is_some() {
            self.allowance = 0;
        }
        self.results = Some(results);
        self.pending.numbered += 1;
        batch.clear();
        self.pending.spare.push(batch);
    }

    /// Hands out the next states.
    pub(super) fn next(&mut self) -> Next {
        let Self { pending, results, allowance } = self;
        if *allowance == 0 {
            return Next::Pause;
        }
        let handed_out = pending.taken + pending.waiting.len();
        if pending.waiting.len() >= MAX_WAITING || (pending.pages.is_empty() && pending.numbered < handed_out) {
            return Next::Wait;
        }
        if pending.pages.is_empty() {
            (pending.first, pending.pages) = results.as_mut().map_or_default(|results| results.next_depth());
        }
        let Some(states) = pending.pages.pop_front() else { return Next::Pause };
        let (first, batch) = (pending.first as u32, pending.spare.pop().unwrap_or_default());
        pending.first += PAGE;
        *allowance = allowance.saturating_sub(PAGE);
        pending.waiting.push_back(None);
        Next::Expand(Task { number: handed_out, first, states, batch })
    }
}
