//! What is handed out to threads, and what they bring back. Only this is locked, and never for long: one thread at a time keeps
//! the [ledger](Ledger), while the others go on.

use std::collections::VecDeque;

use super::frontier::PAGE;
use super::results::{Harvest, Ledger};

/// Pages that may wait for one before them.
const MOST_WAITING: usize = 256;

/// Pages of one depth that are to be left, and what came of those that were handed out.
#[derive(Default)]
pub(super) struct Orders {
    pages: VecDeque<Box<[u8]>>,
    /// The number of the first state in them.
    first: usize,
    /// What was handed out and not yet taken by who numbers it, in order.
    waiting: VecDeque<Option<Box<Harvest>>>,
    /// How many pages were taken to be numbered, and how many of them were.
    taken: usize,
    numbered: usize,
    /// Empty ones to be filled again: memory that goes from thread to thread is slow to get and to give back.
    #[expect(clippy::vec_box, reason = "a harvest goes from hand to hand in its box")]
    spare: Vec<Box<Harvest>>,
}

/// Where threads meet.
pub(super) struct Desk<'a> {
    orders: &'a mut Orders,
    /// Not here while a thread writes into it.
    ledger: Option<&'a mut Ledger>,
    /// How many states may be handed out until the search is to pause.
    allowance: usize,
}

/// States to be left.
pub(super) struct Order {
    /// Its place among all orders.
    pub(super) number: usize,
    /// The number of the first state.
    pub(super) first: u32,
    pub(super) states: Box<[u8]>,
    /// To be filled with what is found.
    pub(super) harvest: Box<Harvest>,
}

/// What there is to do for a thread.
pub(super) enum Next {
    Leave(Order),
    /// Nothing until more was numbered.
    Wait,
    Pause,
}

impl<'a> Desk<'a> {
    /// Lets so many states be left, in whole pages.
    pub(super) const fn new(orders: &'a mut Orders, ledger: &'a mut Ledger, states: usize) -> Self {
        let allowance = if ledger.verdict.is_some() { 0 } else { states };
        Self { orders, ledger: Some(ledger), allowance }
    }

    /// How many pages were numbered.
    pub(super) const fn numbered(&self) -> usize {
        self.orders.numbered
    }

    /// Takes in what was found.
    pub(super) fn take_in(&mut self, order: Order) {
        let place = order.number - self.orders.taken;
        self.orders.waiting[place] = Some(order.harvest);
    }

    /// What is to be numbered now, with the ledger, if both are there and the search is not over.
    pub(super) fn in_turn(&mut self) -> Option<(&'a mut Ledger, Box<Harvest>)> {
        let ledger = self.ledger.take_if(|ledger| ledger.verdict.is_none())?;
        let Some(harvest) = self.orders.waiting.pop_front_if(|next| next.is_some()).flatten() else {
            self.ledger = Some(ledger);
            return None;
        };
        self.orders.taken += 1;
        Some((ledger, harvest))
    }

    /// Takes the ledger back when a page was numbered.
    pub(super) fn take_back(&mut self, ledger: &'a mut Ledger, mut harvest: Box<Harvest>) {
        if ledger.verdict.is_some() {
            self.allowance = 0;
        }
        self.ledger = Some(ledger);
        self.orders.numbered += 1;
        harvest.clear();
        self.orders.spare.push(harvest);
    }

    /// Hands out the next states.
    pub(super) fn next(&mut self) -> Next {
        let Self { orders, ledger, allowance } = self;
        if *allowance == 0 {
            return Next::Pause;
        }
        let handed_out = orders.taken + orders.waiting.len();
        if orders.waiting.len() >= MOST_WAITING || (orders.pages.is_empty() && orders.numbered < handed_out) {
            return Next::Wait;
        }
        if orders.pages.is_empty() {
            (orders.first, orders.pages) = ledger.as_mut().map(|ledger| ledger.go_deeper()).unwrap_or_default();
        }
        let Some(states) = orders.pages.pop_front() else { return Next::Pause };
        let (first, harvest) = (orders.first as u32, orders.spare.pop().unwrap_or_default());
        orders.first += PAGE;
        *allowance = allowance.saturating_sub(PAGE);
        orders.waiting.push_back(None);
        Next::Leave(Order { number: handed_out, first, states, harvest })
    }
}
