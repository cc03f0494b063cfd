//! Sequential consistency (Lamport 1979): one order of everything that keeps the order of each client.

use std::collections::BTreeMap;

use super::history::{History, Operation};
use super::level::Hooks;
use super::linearizable::{self, MAX_STUCK, ids};
use super::problem::Problem;
use super::search::{Found, furthest, search};
use super::verdict::{Conflict, Order, Verdict};

/// Checks all keys together, because sequential consistency is not composable. Takes at most `budget` steps.
///
/// One operation of a client precedes another if it returned before the other was called. One with an unknown outcome
/// takes effect at any point after those that returned before its call, or never.
pub(super) fn check(history: &History, budget: u64, hooks: Hooks<'_>) -> Verdict {
    // Linearizability implies sequential consistency and is usually much faster to check.
    if let Verdict::Holds { witness } = linearizable::check(history, budget, hooks)
        && let Some(operations) = merged(history, &witness)
    {
        return Verdict::Holds { witness: vec![Order { key: None, operations }] };
    }
    let sources: Vec<_> = (0..history.operations.len() as u32).collect();
    let mut left = budget;
    match search_among(history, &sources, &mut left) {
        Found::Order(order) => Verdict::Holds { witness: vec![Order { key: None, operations: ids(history, &order) }] },
        Found::GaveUp { .. } => Verdict::Exhausted { steps: budget, key: None },
        Found::Nothing { prefix, stuck } => {
            let (prefix, stuck) = furthest(&mut problem(history, &sources), budget, (prefix, stuck));
            let named = stuck.iter().take(MAX_STUCK).map(|source| (hooks.label)(&history.operations[*source as usize]));
            let words = format!(
                "no order explains all results: the longest legal one ends after {} operations, when no client's next operation \
                 is possible: {}",
                prefix.len(),
                named.collect::<Vec<_>>().join("; ")
            );
            let (operations, prefix) = (ids(history, &stuck), ids(history, &prefix));
            Verdict::Violated(Box::new(Conflict { key: None, operations, prefix, words }))
        }
    }
}

/// Merges the orders of the keys, with each operation as early as possible. `None` if that breaks a client's order,
/// which requires a return and a call at the same time.
fn merged(history: &History, orders: &[Order]) -> Option<Vec<u64>> {
    let known: BTreeMap<u64, &Operation> =
        history.operations.iter().map(|operation| (operation.id, operation)).collect();
    let mut moments = Vec::with_capacity(history.operations.len());
    for (key, order) in orders.iter().enumerate() {
        let mut now = 0;
        for (place, id) in order.operations.iter().enumerate() {
            now = now.max(known.get(id)?.call);
            moments.push((now, key, place, *id));
        }
    }
    moments.sort_unstable();
    let mut latest_calls = BTreeMap::new();
    for (.., id) in &moments {
        let Operation { client, call, returned, .. } = known[id];
        let latest = latest_calls.entry(client).or_insert(*call);
        if returned.is_some_and(|returned| returned < *latest) {
            return None;
        }
        *latest = *call.max(latest);
    }
    Some(moments.into_iter().map(|(.., id)| id).collect())
}

/// Whether a sequential order exists.
pub(super) enum Explained {
    Yes,
    No,
    GaveUp,
}

/// Whether one key is sequentially consistent by itself.
pub(super) fn is_explained(history: &History, key: &str, budget: &mut u64) -> Explained {
    let of_key = |(_, operation): &(u32, &Operation)| &*operation.key == key;
    let sources: Vec<_> = (0..).zip(&history.operations).filter(of_key).map(|(at, _)| at).collect();
    match search_among(history, &sources, budget) {
        Found::Order(_) => Explained::Yes,
        Found::Nothing { .. } => Explained::No,
        Found::GaveUp { .. } => Explained::GaveUp,
    }
}

fn search_among(history: &History, sources: &[u32], budget: &mut u64) -> Found {
    search(&mut problem(history, sources), budget)
}

fn problem(history: &History, sources: &[u32]) -> Problem {
    let mut clients = BTreeMap::new();
    for source in sources {
        let next = clients.len();
        clients.entry(history.operations[*source as usize].client).or_insert(next);
    }
    let lane = |operation: &Operation| clients.get(&operation.client).copied().unwrap_or_default();
    Problem::new(history, sources, clients.len().max(1), lane)
}
