//! What a register will have to hold.
//!
//! Each successful cas takes the value that it needs, and something has to have made it. So a value that is overwritten without use,
//! or never seen, may be missing soon.

use std::collections::BTreeMap;

use super::problem::{Kind, Problem};
use super::states::State;
use super::sweep::Open;

/// Events that are looked at ahead.
const LOOK_AHEAD: usize = 128;

/// What the next operations need and make.
pub(super) struct Demands(BTreeMap<State, Vec<Demand>>);

/// What has to be there of a state until some operations return.
#[derive(Clone, Copy, Default)]
struct Demand {
    /// The open operations that make it, and those that take it until then, a bit for each.
    makers: u64,
    takers: u64,
    /// How many make it of those that are not called yet, less those that take it.
    more: i32,
}

impl Demands {
    pub(super) fn new(problem: &Problem, now: usize, open: &[Option<Open>; 64]) -> Self {
        let mut demands: BTreeMap<State, Vec<Demand>> = BTreeMap::new();
        let changes = || open.iter().enumerate().filter_map(|(place, open)| Some((place, (*open)?.one)));
        let changes = || changes().filter(|(_, one)| one.is_change());
        for (place, one) in changes() {
            let demands = demands.entry(one.makes).or_insert_with(|| vec![Demand::default()]);
            demands[0].makers |= 1 << place;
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

    /// How close a register is to missing something, if it holds something and these of the open operations can still change it.
    /// `None`: it will.
    pub(super) fn need(&self, holds: State, usable: u64) -> Option<u32> {
        let mut need = 0;
        for (state, demands) in &self.0 {
            let spare = |demand: &Demand| {
                let (makers, takers) = (usable & demand.makers, usable & demand.takers);
                demand.more + makers.count_ones() as i32 - takers.count_ones() as i32
            };
            let least = demands.iter().map(spare).min().unwrap_or_default() + i32::from(*state == holds);
            need += 64_u32 >> u32::try_from(least).ok()?.min(7);
        }
        Some(need)
    }
}
