//! Symmetry reduction: two states that differ only by a permutation of server ids have the same future, up to that
//! permutation.

use raft_core::NodeId;

use super::config::ExplorerConfig;
use crate::base::limits::MAX_EXPLORED_SERVERS;
use crate::model::action::Membership;

/// One word per server that describes its state independently of server ids.
pub(super) type Colours = [u64; MAX_EXPLORED_SERVERS];

/// The permutations of server ids that preserve the enabled steps.
pub(super) struct Symmetry {
    /// For each permutation, the new zero-based position of each server. The first is the identity.
    permutations: Vec<Vec<u8>>,
    /// For each ordering of colours, indexed by its [code](order), the permutations that sort it. Empty if all
    /// permutations are used.
    sorting: Vec<Vec<u8>>,
}

impl Symmetry {
    /// All permutations that keep voters and spares separate and map the list of membership changes onto itself.
    pub(super) fn of(config: &ExplorerConfig) -> Self {
        let total = config.servers + config.spares;
        let identity: Vec<u8> = (0..total as u8).collect();
        if !config.symmetry {
            return Self { permutations: vec![identity], sorting: Vec::new() };
        }
        let mut permutations = Vec::new();
        permute(&mut identity.clone(), 0, &mut permutations);
        permutations.retain(|permutation| {
            (0..total).all(|at| (at < config.servers) == (usize::from(permutation[at]) < config.servers))
        });
        permutations.retain(|permutation| {
            config.changes.iter().all(|change| {
                let renamed = rename(change, permutation);
                config.changes.iter().any(|other| rename(other, &identity) == renamed)
            })
        });
        permutations.sort_unstable();
        // Sorting pays off only with many permutations, and it requires the full set.
        let is_worth_it = total == MAX_EXPLORED_SERVERS && permutations.len() == (1..=total).product::<usize>();
        let sorting = if is_worth_it { sorting(&permutations) } else { Vec::new() };
        Self { permutations, sorting }
    }

    /// Whether states are compared only under the permutations that [sort](Self::sorting) the servers.
    pub(super) const fn sorts(&self) -> bool {
        !self.sorting.is_empty()
    }

    /// The permutations that sort the servers by colour. Colours do not depend on ids, so all states of an orbit sort
    /// to the same set of states. If all colours differ, one permutation remains.
    pub(super) fn sorting(&self, colours: &Colours) -> &[u8] {
        &self.sorting[order(colours)]
    }

    /// Number of permutations, at least 1.
    pub(super) fn permutations(&self) -> usize {
        self.permutations.len()
    }

    /// The id of a server under a permutation.
    pub(super) fn name(&self, permutation: usize, id: NodeId) -> NodeId {
        let at = id.0.checked_sub(1).and_then(|at| self.permutations[permutation].get(at as usize));
        at.map_or(id, |&at| NodeId(u64::from(at) + 1))
    }
}

/// Encodes the ordering of the colours in one word: for each colour, the number of smaller ones.
fn order(all: &Colours) -> usize {
    all.iter().fold(0, |code, one| code * all.len() + all.iter().filter(|other| *other < one).count())
}

/// For each ordering, the permutations that sort it.
fn sorting(permutations: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let mut sorting = vec![Vec::new(); MAX_EXPLORED_SERVERS.pow(MAX_EXPLORED_SERVERS as u32)];
    for (number, permutation) in (0..).zip(permutations) {
        // Enumerate the colourings that this permutation sorts. Each bit says whether a colour is larger than the
        // previous one.
        for rises in 0..1_u32 << (MAX_EXPLORED_SERVERS - 1) {
            let colours = std::array::from_fn(|server| (rises & ((1 << permutation[server]) - 1)).count_ones().into());
            sorting[order(&colours)].push(number);
        }
    }
    sorting
}

fn permute(names: &mut Vec<u8>, from: usize, all: &mut Vec<Vec<u8>>) {
    if from == names.len() {
        return all.push(names.clone());
    }
    for at in from..names.len() {
        names.swap(from, at);
        permute(names, from + 1, all);
        names.swap(from, at);
    }
}

/// A membership change with permuted ids and sorted lists.
fn rename(change: &Membership, permutation: &[u8]) -> Membership {
    let one = |id: u64| u64::from(permutation[id as usize - 1]) + 1;
    let all = |ids: &[u64]| {
        let mut ids: Vec<_> = ids.iter().map(|&id| one(id)).collect();
        ids.sort_unstable();
        ids
    };
    match change {
        Membership::AddLearner { add_learner } => Membership::AddLearner { add_learner: one(*add_learner) },
        Membership::AddVoter { add_voter } => Membership::AddVoter { add_voter: one(*add_voter) },
        Membership::Demote { demote } => Membership::Demote { demote: one(*demote) },
        Membership::Remove { remove } => Membership::Remove { remove: one(*remove) },
        Membership::Replace { voters, learners } => {
            Membership::Replace { voters: all(voters), learners: all(learners) }
        }
    }
}
