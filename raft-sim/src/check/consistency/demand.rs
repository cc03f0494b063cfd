//! Lookahead for the sweep: the values that upcoming operations require.
//!
//! Each successful cas consumes its expected value, which an earlier operation must have produced. An order that
//! overwrites a value without using it may therefore lack that value later.

use std::collections::BTreeMap;

use super::problem::{Kind, Problem};
use super::states::State;
use super::sweep::Open;

/// The length of the lookahead, in events.
const LOOK_AHEAD: usize = 128;

/// The states that upcoming operations require and produce.
pub(super) struct Demands(BTreeMap<State, Vec<Demand>>);

/// The demand for one state until some operations return.
#[derive(Clone, Copy, Default)]
struct Demand {
    /// Bit sets of the open operations that produce it and of those that consume it until then.
    producers: u64,
    takers: u64,
    /// Producers minus consumers among the operations that are not yet called.
    more: i32,
}

impl Demands {
    pub(super) fn new(problem: &Problem, now: usize, open: &[Option<Open>; 64]) -> Self {
        let mut demands: BTreeMap<State, Vec<Demand>> = BTreeMap::new();
        let changes = || open.iter().enumerate().filter_map(|(place, open)| Some((place, (*open)?.one)));
        let changes = || changes().filter(|(_, one)| one.is_change());
        for (place, one) in changes() {
            let demands = demands.entry(one.makes).or_insert_with(|| vec![Demand::default()]);
            demands[0].producers |= 1 << place;
        }
        let mut sums: BTreeMap<State, Demand> = demands.iter().map(|(state, demands)| (*state, demands[0])).collect();
        for (at, event) in problem.events.iter().enumerate().skip(now + 1).take(LOOK_AHEAD) {
            let one = problem.moves[event.move_at as usize];
            if !one.is_change() {
                continue;
            }
            if !event.is_return {
                sums.entry(one.makes).or_default().more += 1;
            } else if one.kind == Kind::Cas {
                let sum = sums.entry(one.needs).or_default();
                match changes().find(|(_, open)| open.end as usize == at) {
                    Some((place, _)) => sum.takers |= 1 << place,
                    None => sum.more -= 1,
                }
                let demands = demands.entry(one.needs).or_default();
                match demands.last_mut().filter(|last| last.takers == sum.takers) {
                    Some(last) => last.more = last.more.min(sum.more),
                    None => demands.push(*sum),
                }
            }
        }
        Self(demands)
    }

    /// How close the register is to lacking a required value, given its state and the open operations that can still
    /// change it. `None` if it certainly will.
    pub(super) fn need(&self, holds: State, usable: u64) -> Option<u32> {
        let mut need = 0;
        for (state, demands) in &self.0 {
            let spare = |demand: &Demand| {
                let (producers, takers) = (usable & demand.producers, usable & demand.takers);
                demand.more + producers.count_ones() as i32 - takers.count_ones() as i32
            };
            let least = demands.iter().map(spare).min().unwrap_or_default() + i32::from(*state == holds);
            need += 64_u32 >> u32::try_from(least).ok()?.min(7);
        }
        Some(need)
    }
}
