//! Checks both reductions against brute force.

use std::collections::{BTreeSet, VecDeque};

use raft_core::Rename;

use super::code::Code;
use super::expand::{Evaluation, Model, Work};
use super::moves::State;
use super::symmetry::Symmetry;
use super::tables::Missing;
use super::*;

/// Enumerates all states, comparing them by value instead of by fingerprint.
fn all_states(config: &ExplorerConfig) -> (Model, BTreeSet<Vec<u32>>) {
    let (Search { mut model, .. }, start) = begin(config).unwrap();
    let first = start.words(&model.tables, model.drops_stale);
    let (mut seen, mut queue) = (BTreeSet::from([first.clone()]), VecDeque::from([first]));
    let (mut work, mut missing) = (Work::default(), Vec::new());
    while let Some(words) = queue.pop_front() {
        let state = State { words: &words, total: model.total };
        let mut moves = Vec::new();
        state.moves(&model.tables, &model.choices, &mut moves);
        model.prepare(state, &mut work);
        for one in &moves {
            let evaluation = loop {
                let evaluation = model.evaluate(state, one, &mut work, &mut missing);
                if !matches!(evaluation, Evaluation::Missing) {
                    break evaluation;
                }
                for missing in missing.drain(..) {
                    match missing {
                        Missing::Transition(server, code) => drop(model.tables.compute_effect(server, code)),
                        Missing::HistoryUpdate(history, effect) => {
                            model.tables.compute_history_update(history, effect);
                        }
                    }
                }
            };
            if let Evaluation::Successor(_) = evaluation {
                let mut next = Vec::new();
                model.build(state, one, &mut next);
                if seen.insert(next.clone()) {
                    queue.push_back(next);
                }
            }
        }
    }
    (model, seen)
}

/// A state with permuted server ids, with all its parts interned again.
fn renamed(model: &mut Model, words: &[u32], symmetry: &Symmetry, permutation: usize) -> Vec<u32> {
    let name = |id| symmetry.name(permutation, id);
    let state = State { words, total: model.total };
    let tables = &mut model.tables;
    let mut result = vec![0; model.total];
    for &server in state.servers() {
        let server = tables.servers.get(server).renamed(&name);
        let at = server.id.0 as usize - 1;
        result[at] = tables.server(server);
    }
    let history = tables.histories.get(state.history()).renamed(&name);
    result.extend([tables.history(history), state.counts().0 as u32, (state.counts().0 >> 32) as u32]);
    let messages = state.messages().iter().map(|&message| tables.messages.get(message).renamed(&name));
    let mut messages: Vec<_> = messages.collect::<Vec<_>>().into_iter().map(|it| tables.message(it)).collect();
    messages.sort_unstable();
    result.extend(messages);
    result
}

/// Searches with symmetry and without, and compares with brute force. Returns the numbers of orbits, states and
/// permutations.
fn count_orbits(servers: usize, bounds: Bounds) -> (usize, usize, usize) {
    let symmetric = ExplorerConfig { bounds, drop_stale: false, ..ExplorerConfig::of(servers) };
    let plain = ExplorerConfig { symmetry: false, ..symmetric.clone() };
    let (mut model, states) = all_states(&plain);
    let symmetry = Symmetry::of(&symmetric);
    let orbits: BTreeSet<_> = states
        .iter()
        .map(|words| {
            (0..symmetry.permutations()).map(|permutation| renamed(&mut model, words, &symmetry, permutation)).min()
        })
        .collect();
    for (config, expected) in [(plain, states.len()), (symmetric, orbits.len())] {
        let mut explorer = Explorer::new(config).unwrap();
        let progress = explorer.advance(usize::MAX);
        assert_eq!((progress.states, progress.verdict), (expected as u64, Some(Verdict::Exhausted)));
    }
    (orbits.len(), states.len(), symmetry.permutations())
}

/// Goal: the search counts every state without symmetry and every orbit with it. Method: compare with brute force,
/// which permutes whole states.
#[test]
fn symmetry_counts_orbits() {
    for (servers, bounds) in [
        (3, Bounds { timeouts: 1, proposals: 1, drops: 1, ..Bounds::default() }),
        (3, Bounds { timeouts: 2, proposals: 0, crashes: 1, terms: 1, ..Bounds::default() }),
        (2, Bounds { timeouts: 2, proposals: 1, snapshots: 1, duplicates: 1, ..Bounds::default() }),
    ] {
        let (orbits, states, permutations) = count_orbits(servers, bounds);
        assert!(orbits * permutations < states * 2, "{orbits} of {states}");
    }
}

/// Goal: the same holds for five servers, where only the sorting permutations are tried. Method: run one election to
/// its end, so that some servers are in equal states and others are not.
#[test]
fn sorting_servers_keeps_orbits() {
    let election = Bounds { timeouts: 1, proposals: 0, entries: 0, drops: 1, ..Bounds::default() };
    let (orbits, states, permutations) = count_orbits(5, election);
    assert!(permutations == 120 && orbits * 10 < states, "{orbits} of {states}");
}

/// Goal: dropped stale replies would have had no effect, and no crash lowers a term. Method: run the real node on every
/// pair of server state and stale message in a search, even if they never occur together.
#[test]
fn stale_replies_do_nothing() {
    let crashes = Bounds { timeouts: 2, proposals: 0, crashes: 1, ..Bounds::default() };
    let all = Bounds { reads: 1, snapshots: 1, transfers: 1, heartbeats: 1, depth: Some(10), ..Bounds::default() };
    for (bounds, at_least) in [(crashes, 200), (all, 200)] {
        let mut explorer =
            Explorer::new(ExplorerConfig { bounds, drop_stale: false, ..ExplorerConfig::of(3) }).unwrap();
        explorer.advance(usize::MAX);
        let tables = &explorer.search.model.tables;
        let mut stale = 0;
        for (server, known) in (0_u32..).zip(&tables.servers.items) {
            assert_eq!(known.term(), known.disk.hard_state.current_term);
            for (message, sent) in (0_u32..).zip(&tables.messages.items) {
                if sent.to != known.id || known.node.is_none() || !tables.is_stale(message, server) {
                    continue;
                }
                let transition = tables.run(server, Code::deliver(message)).unwrap();
                assert!(transition.server == *known && transition.sent.is_empty(), "{sent:?}");
                assert!(transition.broken.is_empty() && transition.flags == 0 && transition.acked.0 == 0, "{sent:?}");
                stale += 1;
            }
        }
        assert!(stale >= at_least, "{stale} pairs");
    }
}
