//! Things that occur in many states, once.

use raft_core::NodeId;

use super::hash::{Fingerprinter, NumberMap};
use super::symmetry::Symmetry;

/// Different things in order of appearance, each with its hashes under all names.
pub(super) struct Interned<T> {
    pub(super) items: Vec<T>,
    // One hash for each way of naming the servers, item by item. The first one is that of the item as it is.
    hashes: Vec<u64>,
    numbers: NumberMap,
    ways: usize,
}

/// A thing with its hashes under all names, or only the first one if it is known.
pub(super) struct Named<T> {
    pub(super) item: T,
    hashes: Vec<u64>,
}

impl<T: Eq + std::hash::Hash> Interned<T> {
    pub(super) fn new(ways: usize) -> Self {
        Self { items: Vec::new(), hashes: Vec::new(), numbers: NumberMap::default(), ways }
    }

    /// The hashes of an item.
    pub(super) fn row(&self, number: u32) -> &[u64] {
        let first = number as usize * self.ways;
        &self.hashes[first..first + self.ways]
    }

    pub(super) fn get(&self, number: u32) -> &T {
        &self.items[number as usize]
    }

    /// An item with its hashes under all names. This is the costly part, and changes nothing.
    pub(super) fn named(
        &self,
        item: T,
        symmetry: &Symmetry,
        renamed: impl Fn(&T, &dyn Fn(NodeId) -> NodeId) -> T,
    ) -> Named<T> {
        let mut hashes = vec![Fingerprinter::of(&item)];
        if let Err(_new) = self.find(&item, hashes[0]) {
            let hash = |way| Fingerprinter::of(&renamed(&item, &|id| symmetry.name(way, id)));
            hashes.extend((1..self.ways).map(hash));
        }
        Named { item, hashes }
    }

    /// The number of an item, which is added if it is new.
    pub(super) fn intern(&mut self, Named { item, hashes }: Named<T>) -> u32 {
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
        // Different things with equal hashes take the keys after it.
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
