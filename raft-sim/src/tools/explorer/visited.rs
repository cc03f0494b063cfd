//! Fingerprints of the states that were seen.
//!
//! One thread at a time inserts while others read. A hit is final, and a false miss is corrected when the fingerprint
//! is inserted. Slots are therefore atomics with relaxed ordering.

use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering::Relaxed};

/// Number of shards. They grow one at a time, which keeps peak memory low.
const SHARDS: usize = 16;

/// Slots per page of virtual memory.
const PER_PAGE: usize = 4_096 / size_of::<u64>();

/// A set of fingerprints. 0 marks an empty slot.
pub(super) struct Visited {
    shards: Vec<Slots>,
    /// The size of each shard. Stored separately, because it changes constantly while other threads read the shards.
    lens: Vec<AtomicUsize>,
}

/// One shard, as a contiguous array roughly sorted by the low 32 bits. Growing it by a quarter is thus a sequential
/// pass.
pub(super) struct Slots(Vec<AtomicU64>);

impl Default for Visited {
    fn default() -> Self {
        Self {
            shards: (0..SHARDS).map(|_| Slots::new(16)).collect(),
            lens: (0..SHARDS).map(|_| AtomicUsize::new(0)).collect(),
        }
    }
}

impl Visited {
    pub(super) fn bytes(&self) -> usize {
        self.shards.iter().map(|shard| shard.0.capacity() * size_of::<u64>()).sum()
    }

    pub(super) fn contains(&self, fingerprint: u64) -> bool {
        self.shards[shard(fingerprint)].find(fingerprint).load(Relaxed) == fingerprint
    }

    /// Prefetches the slots of these fingerprints into the cache.
    pub(super) fn fetch(&self, fingerprints: impl Iterator<Item = u64>) {
        let first_slot = |fingerprint| {
            let Slots(slots) = &self.shards[shard(fingerprint)];
            slots[home(slots, fingerprint)].load(Relaxed)
        };
        std::hint::black_box(fingerprints.fold(0, |touched, fingerprint| touched ^ first_slot(fingerprint)));
    }

    /// Adds a fingerprint; `false` if it was there. One thread at a time may do so, and a shard that got full must
    /// [grow](Self::grown) before the next one.
    pub(super) fn insert(&self, fingerprint: u64) -> bool {
        let shard = shard(fingerprint);
        let slot = self.shards[shard].find(fingerprint);
        if slot.load(Relaxed) == fingerprint {
            return false;
        }
        slot.store(fingerprint, Relaxed);
        self.lens[shard].store(self.lens[shard].load(Relaxed) + 1, Relaxed);
        true
    }

    /// A larger copy of the shard of a fingerprint, if that is full.
    pub(super) fn grown(&self, fingerprint: u64) -> Option<Slots> {
        let shard = shard(fingerprint);
        let Slots(slots) = &self.shards[shard];
        if self.lens[shard].load(Relaxed) * 4 < slots.len() * 3 {
            return None;
        }
        let larger = Slots::new(slots.len() * 5 / 4);
        for fingerprint in slots.iter().map(|slot| slot.load(Relaxed)).filter(|slot| *slot != 0) {
            larger.find(fingerprint).store(fingerprint, Relaxed);
        }
        Some(larger)
    }

    /// Replaces the shard of a fingerprint by its larger copy.
    pub(super) fn replace(&mut self, fingerprint: u64, larger: Slots) {
        self.shards[shard(fingerprint)] = larger;
    }
}

impl Slots {
    fn new(len: usize) -> Self {
        let slots: Vec<_> = (0..len).map(|_| AtomicU64::new(0)).collect();
        // Write to each page first. A page that is read first faults twice, and the second fault interrupts all
        // threads.
        slots.iter().step_by(PER_PAGE).for_each(|slot| slot.store(0, Relaxed));
        Self(slots)
    }

    /// Where a fingerprint is, or would be.
    fn find(&self, fingerprint: u64) -> &AtomicU64 {
        let Self(slots) = self;
        let mut at = home(slots, fingerprint);
        loop {
            let slot = &slots[at];
            let found = slot.load(Relaxed);
            if found == fingerprint || found == 0 {
                return slot;
            }
            at += 1;
            if at == slots.len() {
                at = 0;
            }
        }
    }
}

const fn home(slots: &[AtomicU64], fingerprint: u64) -> usize {
    (((fingerprint & 0xFFFF_FFFF) * slots.len() as u64) >> 32) as usize
}

const fn shard(fingerprint: u64) -> usize {
    (fingerprint >> 60) as usize % SHARDS
}

#[cfg(test)]
mod tests {
    use super::super::hash::mix;
    use super::*;

    /// Goal: the set holds what was put into it and nothing else, through many growths.
    #[test]
    fn the_set_holds_what_was_put_into_it() {
        let mut set = Visited::default();
        for number in 1..20_000 {
            let fingerprint = mix(number % 15_000 + 1);
            assert_eq!(set.contains(fingerprint), number > 15_000, "{number}");
            assert_eq!(set.insert(fingerprint), number <= 15_000, "{number}");
            if let Some(larger) = set.grown(fingerprint) {
                set.replace(fingerprint, larger);
            }
        }
        assert!((0..15_000).all(|number| set.contains(mix(number + 1))));
        assert_eq!(set.lens.iter().map(|len| len.load(Relaxed)).sum::<usize>(), 15_000);
        assert!(set.bytes() < 15_000 * 14);
    }
}
