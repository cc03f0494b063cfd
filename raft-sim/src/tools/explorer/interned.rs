//! Interning of values that occur in many states.

use raft_core::NodeId;

use super::hash::{Fingerprinter, NumberMap};
use super::symmetry::Symmetry;

/// Distinct values in order of first appearance, each with its hash under every permutation of server ids.
pub(super) struct Interned<T> {
    pub(super) items: Vec<T>,
    // One row per item, with one hash per permutation. The first hash of a row is that of the unpermuted item.
    hashes: Vec<u64>,
    numbers: NumberMap,
    permutations: usize,
}

/// A value with its hashes under all permutations, or with only the first hash if it is already interned.
pub(super) struct Hashed<T> {
    pub(super) item: T,
    hashes: Vec<u64>,
}

impl<T: Eq + std::hash::Hash> Interned<T> {
    pub(super) fn new(permutations: usize) -> Self {
        Self { items: Vec::new(), hashes: Vec::new(), numbers: NumberMap::default(), permutations }
    }

    /// The hashes of an item.
    pub(super) fn row(&self, number: u32) -> &[u64] {
        let first = number as usize * self.permutations;
        &self.hashes[first..first + self.permutations]
    }

    pub(super) fn get(&self, number: u32) -> &T {
        &self.items[number as usize]
    }

    /// Computes an item's hashes under all permutations. This is the expensive part, and it only reads the table.
    pub(super) fn hashed(
        &self,
        item: T,
        symmetry: &Symmetry,
        renamed: impl Fn(&T, &dyn Fn(NodeId) -> NodeId) -> T,
    ) -> Hashed<T> {
        let mut hashes = vec![Fingerprinter::of(&item)];
        if let Err(_new) = self.find(&item, hashes[0]) {
            let hash = |permutation| Fingerprinter::of(&renamed(&item, &|id| symmetry.name(permutation, id)));
            hashes.extend((1..self.permutations).map(hash));
        }
        Hashed { item, hashes }
    }

    /// The number of an item, which is added if it is new.
    pub(super) fn intern(&mut self, Hashed { item, hashes }: Hashed<T>) -> u32 {
        let key = match self.find(&item, hashes[0]) {
            Ok(number) => return number,
            Err(key) => key,
        };
        let number = self.items.len() as u32;
        self.numbers.insert(key, number);
        self.hashes.extend(hashes);
        self.items.push(item);
        number
    }

    /// The number of an item, or the key that it would get.
    fn find(&self, item: &T, hash: u64) -> Result<u32, u64> {
        // On a hash collision, try the following keys.
        let mut key = hash.max(1);
        while let Some(number) = self.numbers.get(key) {
            if self.items[number as usize] == *item {
                return Ok(number);
            }
            key = key.wrapping_add(1).max(1);
        }
        Err(key)
    }

    pub(super) fn bytes(&self) -> usize {
        self.items.capacity() * size_of::<T>() + self.hashes.capacity() * size_of::<u64>() + self.numbers.bytes()
    }
}
