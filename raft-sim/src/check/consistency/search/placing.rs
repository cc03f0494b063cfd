//! Places operations and undoes placements.

use super::Search;
use crate::check::consistency::memo::Fingerprint;
use crate::check::consistency::problem::{Kind, NEVER};
use crate::check::consistency::states::{State, UNOBSERVED};

impl Search<'_> {
    /// Places an operation that changes a state, then every read that matches.
    pub(super) fn place_move(&mut self, at: u32) {
        let one = self.problem.moves[at as usize];
        let key = &self.problem.keys[one.key as usize];
        if one.kind == Kind::Write && !key.has_appends && !key.has_refutes {
            self.place_unwanted(at, one.key);
        }
        let held = self.current[one.key as usize];
        let state = self.result(one, held);
        self.place(at);
        self.hold(one.key, state);
        self.place_reads();
    }

    /// Places the writes that no read observes, directly before one that overwrites them.
    fn place_unwanted(&mut self, except: u32, key: u32) {
        for lane in 0..self.problem.lanes as u32 {
            let mut at = self.lists.next(lane);
            while at != NEVER {
                let event = self.problem.events[at as usize];
                if event.is_return {
                    break;
                }
                let one = self.problem.moves[event.move_at as usize];
                let before = self.lists.previous(at);
                if one.kind == Kind::Write && one.key == key && self.is_unwanted(one.makes) && event.move_at != except {
                    self.place(event.move_at);
                    at = self.lists.next(before);
                } else {
                    at = self.lists.next(at);
                }
            }
        }
    }

    /// Whether no operation needs a state of a key without appends.
    fn is_unwanted(&self, state: State) -> bool {
        state == UNOBSERVED || self.wanted[state as usize] == 0
    }

    /// Places every read that matches the current states.
    pub(super) fn place_reads(&mut self) {
        for lane in 0..self.problem.lanes as u32 {
            let mut at = self.lists.next(lane);
            while at != NEVER {
                let event = self.problem.events[at as usize];
                if event.is_return {
                    break;
                }
                let one = &self.problem.moves[event.move_at as usize];
                let held = self.current[one.key as usize];
                let fits = match one.kind {
                    // A value that was read is never `UNOBSERVED`.
                    Kind::Read => one.needs == held,
                    Kind::Refute => one.needs != held,
                    _ => false,
                };
                let before = self.lists.previous(at);
                if fits {
                    self.place(event.move_at);
                    at = self.lists.next(before);
                } else {
                    at = self.lists.next(at);
                }
            }
        }
    }

    fn place(&mut self, at: u32) {
        self.order.push(at);
        self.is_placed[at as usize] = true;
        self.fingerprint.toggle(self.prints[at as usize]);
        self.count(at, u32::wrapping_sub);
        let one = self.problem.moves[at as usize];
        if one.end == NEVER {
            self.used_maybes[one.class as usize] += 1;
            return;
        }
        self.left -= 1;
        self.lists.unlink(self.calls[at as usize]);
        self.lists.unlink(one.end);
        if one.kind == Kind::Read && self.problem.keys[one.key as usize].is_append_only {
            let reads = &self.problem.keys[one.key as usize].reads;
            let answered = &mut self.answered[one.key as usize];
            while reads.get(*answered as usize).is_some_and(|read| self.is_placed[*read as usize]) {
                *answered += 1;
            }
        }
    }

    /// Undoes everything after `placed`: the last move and what was placed with it.
    pub(super) fn undo(&mut self, placed: u32, key: u32, held: State) {
        self.note_best();
        self.shared = self.shared.min(placed as usize);
        while self.order.len() > placed as usize
            && let Some(at) = self.order.pop()
        {
            let one = self.problem.moves[at as usize];
            self.is_placed[at as usize] = false;
            self.fingerprint.toggle(self.prints[at as usize]);
            self.count(at, u32::wrapping_add);
            if one.end == NEVER {
                self.used_maybes[one.class as usize] -= 1;
                continue;
            }
            self.left += 1;
            self.lists.link(one.end);
            self.lists.link(self.calls[at as usize]);
            if one.kind == Kind::Read && self.problem.keys[one.key as usize].is_append_only {
                self.recount_reads(one.key as usize, at);
            }
        }
        self.hold(key, held);
    }

    /// A read is unplaced again, and so are the longer ones.
    fn recount_reads(&mut self, key: usize, at: u32) {
        let states = &self.problem.states;
        let length = states.length(key, self.problem.moves[at as usize].needs);
        let is_shorter = |read: &u32| states.length(key, self.problem.moves[*read as usize].needs) < length;
        let first = self.problem.keys[key].reads.partition_point(is_shorter) as u32;
        self.answered[key] = self.answered[key].min(first);
        let reads = &self.problem.keys[key].reads;
        while reads.get(self.answered[key] as usize).is_some_and(|read| self.is_placed[*read as usize]) {
            self.answered[key] += 1;
        }
    }

    fn hold(&mut self, key: u32, state: State) {
        let held = std::mem::replace(&mut self.current[key as usize], state);
        // States are numbered across keys, except `UNOBSERVED`, which every key can hold.
        let print = |state| Fingerprint::of(2 + u64::from(if state == UNOBSERVED { key } else { 0 }), state);
        self.fingerprint.toggle(print(held));
        self.fingerprint.toggle(print(state));
    }

    /// Updates the counts of the states that are still required and produced.
    pub(super) fn count(&mut self, at: u32, change: fn(u32, u32) -> u32) {
        let one = self.problem.moves[at as usize];
        let update = |counts: &mut Vec<u32>, at: u32| {
            if let Some(count) = counts.get_mut(at as usize) {
                *count = change(*count, 1);
            }
        };
        match one.kind {
            Kind::Read => {
                update(&mut self.needed, one.needs);
                update(&mut self.wanted, one.needs);
                update(&mut self.reads, one.key);
            }
            Kind::Refute | Kind::Append => {}
            Kind::Write | Kind::Cas => {
                update(&mut self.producers, one.makes);
                update(&mut self.overwriters, one.key);
                if one.kind == Kind::Cas {
                    update(&mut self.wanted, one.needs);
                    if one.end != NEVER {
                        update(&mut self.needed, one.needs);
                        update(&mut self.reads, one.key);
                    }
                }
            }
        }
    }
}
