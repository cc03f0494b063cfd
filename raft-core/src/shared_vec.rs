//! A growable sequence whose copies share memory.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::ops::Range;

/// Items per shared chunk. Small enough that the copy made on the first push after a clone is cheap.
const CHUNK: usize = 64;
/// Chunks per shared group. A clone touches one counter per group: 25 for a log of 100,000 entries.
const GROUP: usize = 64;

type Chunk<T> = Arc<Vec<T>>;

/// A sequence that grows and shrinks at the end and can drop items at the front.
///
/// A clone shares its chunks with the original; writing to a shared chunk copies that chunk only. A log can thus be
/// kept once per checkpoint of a simulation for little more than the entries that differ.
///
/// ```
/// # use raft_core::SharedVec;
/// let mut log: SharedVec<u32> = (1..=5).collect();
/// let checkpoint = log.clone();
/// log.push(6);
/// log.extend_from_slice(&[7, 8]);
/// log.set(0, 10);
/// log.drop_front(1);
/// log.truncate(6);
/// assert!(log.iter().eq(&[2, 3, 4, 5, 6, 7]));
/// assert!(log.range(1..3).eq(&[3, 4]));
/// assert_eq!((log.len(), log.get(0), log.get(6), log.last()), (6, Some(&2), None, Some(&7)));
/// assert_eq!(log.partition_point(|&item| item < 4), 2);
///
/// assert!(checkpoint.iter().eq(&[1, 2, 3, 4, 5]));     // what a clone holds never changes
/// assert!(SharedVec::<u32>::new().is_empty());
/// ```
pub struct SharedVec<T> {
    // The full chunks. Every group but the last holds exactly GROUP of them, and none is empty.
    groups: Vec<Arc<Vec<Chunk<T>>>>,
    // The items after them, at most CHUNK.
    tail: Option<Chunk<T>>,
    // Items in `groups`, including the dropped ones.
    sealed: usize,
    // Items at the start that were dropped; less than GROUP * CHUNK.
    skipped: usize,
    len: usize,
}

impl<T: Clone> SharedVec<T> {
    /// An empty sequence; allocates nothing.
    pub const fn new() -> Self {
        Self { groups: Vec::new(), tail: None, sealed: 0, skipped: 0, len: 0 }
    }

    /// Number of items.
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Whether there is no item.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The item at `position`.
    pub fn get(&self, position: usize) -> Option<&T> {
        if position >= self.len {
            return None;
        }
        let at = self.skipped + position;
        let chunk =
            if at < self.sealed { &self.groups[at / CHUNK / GROUP][at / CHUNK % GROUP] } else { self.tail.as_ref()? };
        chunk.get(at % CHUNK)
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.get(self.len.checked_sub(1)?)
    }

    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        self.tail_with_room().push(item);
        self.len += 1;
    }

    /// Adds copies of `items` at the end, a chunk at a time.
    pub fn extend_from_slice(&mut self, mut items: &[T]) {
        while !items.is_empty() {
            let tail = self.tail_with_room();
            let (fitting, rest) = items.split_at((CHUNK - tail.len()).min(items.len()));
            tail.extend_from_slice(fitting);
            self.len += fitting.len();
            items = rest;
        }
    }

    /// Replaces the item at `position`; a position past the end is ignored.
    pub fn set(&mut self, position: usize, item: T) {
        if position >= self.len {
            return;
        }
        let at = self.skipped + position;
        let chunk = match &mut self.tail {
            Some(tail) if at >= self.sealed => tail,
            _ => &mut Arc::make_mut(&mut self.groups[at / CHUNK / GROUP])[at / CHUNK % GROUP],
        };
        unshare(chunk)[at % CHUNK] = item;
    }

    /// Keeps the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        if len == 0 {
            *self = Self::new();
            return;
        }
        let end = self.skipped + len;
        if end < self.sealed {
            let chunks = end / CHUNK;
            self.tail = Some(Arc::clone(&self.groups[chunks / GROUP][chunks % GROUP]));
            self.groups.truncate(chunks.div_ceil(GROUP));
            if let Some(partial) = self.groups.get_mut(chunks / GROUP) {
                Arc::make_mut(partial).truncate(chunks % GROUP);
            }
            self.sealed = chunks * CHUNK;
        }
        if let Some(tail) = &mut self.tail {
            unshare(tail).truncate(end - self.sealed);
        }
        self.len = len;
    }

    /// Removes the first `count` items.
    pub fn drop_front(&mut self, count: usize) {
        if count >= self.len {
            return self.truncate(0);
        }
        let at = self.skipped + count;
        let whole_groups = at / (GROUP * CHUNK);
        let freed_chunks = if whole_groups == 0 { self.skipped / CHUNK } else { 0 };
        self.groups.drain(..whole_groups);
        self.sealed -= whole_groups * GROUP * CHUNK;
        self.skipped = at % (GROUP * CHUNK);
        self.len -= count;
        // Dropped chunks keep their slot in the group, but their memory is freed.
        let dropped = freed_chunks..self.skipped / CHUNK;
        if !dropped.is_empty() {
            Arc::make_mut(&mut self.groups[0])[dropped].fill(Chunk::default());
        }
    }

    /// The items at the positions of `range`, clamped to the length.
    pub fn range(&self, range: Range<usize>) -> impl ExactSizeIterator<Item = &T> + DoubleEndedIterator {
        let range = range.start.min(self.len)..range.end.min(self.len);
        range.map(|position| self.get(position).expect("the range was cut to the length"))
    }

    /// All items.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &T> + DoubleEndedIterator {
        self.range(0..self.len)
    }

    /// The first position whose item does not satisfy `predicate`, given that all items that do come first.
    pub fn partition_point(&self, mut predicate: impl FnMut(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&mut predicate) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    fn tail_with_room(&mut self) -> &mut Vec<T> {
        if self.skipped + self.len == self.sealed + CHUNK {
            self.seal_tail();
        }
        unshare(self.tail.get_or_insert_default())
    }

    #[cold]
    fn seal_tail(&mut self) {
        if self.sealed.is_multiple_of(GROUP * CHUNK) {
            self.groups.push(Arc::default());
        }
        // The first chunk grows on demand, so a short sequence stays small. Later chunks are allocated at full size.
        let full = self.tail.replace(Arc::new(Vec::with_capacity(CHUNK)));
        Arc::make_mut(self.groups.last_mut().expect("a group with room was just ensured")).extend(full);
        self.sealed += CHUNK;
    }
}

/// The chunk for writing; copied first when another sequence shares it.
#[inline]
fn unshare<T: Clone>(chunk: &mut Chunk<T>) -> &mut Vec<T> {
    if Arc::strong_count(chunk) > 1 {
        *chunk = copy_with_room(chunk);
    }
    Arc::make_mut(chunk)
}

#[cold]
fn copy_with_room<T: Clone>(items: &[T]) -> Chunk<T> {
    let mut copy = Vec::with_capacity((items.len() + 1).next_power_of_two().min(CHUNK));
    copy.extend_from_slice(items);
    Arc::new(copy)
}

impl<T: Clone> Default for SharedVec<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T> Clone for SharedVec<T> {
    fn clone(&self) -> Self {
        Self { groups: self.groups.clone(), tail: self.tail.clone(), ..*self }
    }
}

impl<T: Clone + PartialEq> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<T: Clone + Eq> Eq for SharedVec<T> {}

impl<T: Clone + Hash> Hash for SharedVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<T: Clone + fmt::Debug> fmt::Debug for SharedVec<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Clone> Extend<T> for SharedVec<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, source: I) {
        source.into_iter().for_each(|item| self.push(item));
    }
}

impl<T: Clone> FromIterator<T> for SharedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(source: I) -> Self {
        let mut items = Self::new();
        items.extend(source);
        items
    }
}

#[cfg(test)]
mod tests {
    extern crate std;

    use super::*;
    use alloc::{format, vec};
    use std::hash::DefaultHasher;

    /// Goal: sequences are equal, hash alike and print alike when their items are, however they were built.
    #[test]
    fn compares_hashes_and_prints_by_items() {
        let hash = |items: &SharedVec<u64>| {
            let mut hasher = DefaultHasher::new();
            items.hash(&mut hasher);
            hasher.finish()
        };
        let direct: SharedVec<u64> = (10..20).collect();
        let mut later: SharedVec<u64> = (0..30).collect();
        later.drop_front(10);
        later.truncate(10);
        assert_eq!((&direct, hash(&direct)), (&later, hash(&later)));
        assert_eq!(format!("{later:?}"), "[10, 11, 12, 13, 14, 15, 16, 17, 18, 19]");
        let other: SharedVec<u64> = (10..19).chain([0]).collect();
        let shorter: SharedVec<u64> = (10..19).collect();
        for unlike in [&other, &shorter] {
            assert_ne!(unlike, &direct);
            assert_ne!(hash(unlike), hash(&direct));
        }
    }

    /// Goal: there is nothing to replace past the end.
    #[test]
    fn sets_nothing_past_the_end() {
        let mut items: SharedVec<u64> = (0..3).collect();
        items.set(2, 7);
        items.set(3, 7);
        assert_eq!(items.iter().copied().collect::<vec::Vec<_>>(), [0, 1, 7]);
    }

    /// Goal: dropped items are freed a chunk at a time, also in the middle of a group.
    #[test]
    fn frees_dropped_chunks() {
        let item = Arc::new(());
        let mut items: SharedVec<_> = (0..3 * GROUP * CHUNK).map(|_| Arc::clone(&item)).collect();
        while !items.is_empty() {
            items.drop_front(100);
            assert!(Arc::strong_count(&item) <= items.len() + CHUNK);
        }
    }

    /// Goal: every operation agrees with a plain vector, and a clone never sees later changes.
    #[test]
    fn behaves_like_a_vector_and_clones_are_independent() {
        compare_with_a_vector(4_000, 1);
        // Several groups, cut at the edges of chunks and groups.
        compare_with_a_vector(400, CHUNK);
        compare_with_a_vector(400, CHUNK - 1);
    }

    /// Every length is a multiple of `unit`.
    fn compare_with_a_vector(rounds: usize, unit: usize) {
        let mut state = 1_u32;
        let mut random = |below: usize| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 8) as usize % below
        };
        let (mut shared, mut plain) = (SharedVec::new(), vec![]);
        for round in 0..rounds {
            let (kept, kept_plain) = (shared.clone(), plain.clone());
            match random(10) {
                0 => {
                    let len = random(plain.len() / unit + 1) * unit;
                    shared.truncate(len);
                    plain.truncate(len);
                }
                1 => {
                    let count = random(plain.len() / unit / 4 + 1) * unit;
                    shared.drop_front(count);
                    plain.drain(..count);
                }
                2 if !plain.is_empty() => {
                    let position = random(plain.len());
                    shared.set(position, round);
                    plain[position] = round;
                }
                3 => {
                    let items: Vec<_> = (round..round + random(200) * unit).collect();
                    shared.extend_from_slice(&items);
                    plain.extend_from_slice(&items);
                }
                _ => {
                    let items = random(90) * unit;
                    shared.extend(round..round + items);
                    plain.extend(round..round + items);
                }
            }
            assert!(shared.iter().eq(plain.iter()));
            assert_eq!(shared.last(), plain.last());
            assert!(kept.iter().eq(kept_plain.iter()));
        }
    }
}
