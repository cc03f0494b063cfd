//! The FIFO queue of unexpanded states, stored as variable-length integers.

use std::collections::VecDeque;

/// Number of states that a thread expands at a time. Large enough that threads rarely contend, and small enough that
/// none waits long at the end of a depth.
pub(super) const PAGE: usize = 256;

/// The states of one depth, in pages. All pages but the last are full.
#[derive(Default)]
pub(super) struct Layer {
    pages: VecDeque<Box<[u8]>>,
    open: Vec<u8>,
    len: usize,
    bytes: usize,
}

/// A page of decoded states, ready to be expanded.
#[derive(Default)]
pub(super) struct Page {
    words: Vec<u32>,
    ends: Vec<u32>,
}

impl Layer {
    /// Number of unexpanded states.
    pub(super) const fn len(&self) -> usize {
        self.len
    }

    /// Adds a state, as [`pack`] wrote it.
    pub(super) fn push(&mut self, packed: &[u8]) {
        self.open.extend_from_slice(packed);
        self.len += 1;
        if self.len.is_multiple_of(PAGE) {
            self.pages.push_back(self.open.as_slice().into());
            self.bytes += self.open.len();
            self.open.clear();
        }
    }

    /// Closes the last page and returns all pages. Their states count until they are [released](Self::release).
    pub(super) fn close(&mut self) -> VecDeque<Box<[u8]>> {
        let last = std::mem::take(&mut self.open);
        if !last.is_empty() {
            self.bytes += last.len();
            self.pages.push_back(last.into());
        }
        std::mem::take(&mut self.pages)
    }

    /// Records that states were expanded and their bytes freed.
    pub(super) const fn release(&mut self, states: usize, bytes: usize) {
        self.len -= states;
        self.bytes -= bytes;
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes + self.open.capacity() + self.pages.capacity() * size_of::<Box<[u8]>>()
    }
}

impl Page {
    pub(super) const fn len(&self) -> usize {
        self.ends.len()
    }

    pub(super) fn get(&self, at: u16) -> &[u32] {
        let at = usize::from(at);
        let start = at.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.words[start as usize..self.ends[at] as usize]
    }

    pub(super) fn unpack(&mut self, mut bytes: &[u8]) {
        self.words.clear();
        self.ends.clear();
        while let Some(count) = take(&mut bytes) {
            self.words.extend((0..count).map_while(|_| take(&mut bytes)));
            self.ends.push(self.words.len() as u32);
        }
    }
}

/// Writes a state: how many words it has, and the words.
pub(super) fn pack(bytes: &mut Vec<u8>, words: &[u32]) {
    put(bytes, words.len() as u32);
    for &word in words {
        put(bytes, word);
    }
}

/// Writes a number, seven bits a byte, the lowest first.
pub(super) fn put(bytes: &mut Vec<u8>, mut number: u32) {
    while number > 0x7F {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Reads a number.
pub(super) fn take(bytes: &mut &[u8]) -> Option<u32> {
    let (mut number, mut shift) = (0, 0);
    loop {
        let (&byte, rest) = bytes.split_first()?;
        *bytes = rest;
        number |= u32::from(byte & 0x7F) << shift;
        if byte < 0x80 {
            return Some(number);
        }
        shift += 7;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Goal: states come out as they went in, in order, in full pages up to the last one.
    #[test]
    fn states_come_out_as_they_went_in() {
        let state =
            |number: u32| vec![number, number << 8, u32::MAX - number, 127, 128][..(number % 6) as usize].to_vec();
        for states in [0, 1, 63, 64, 65, 1_000] {
            let (mut layer, mut page, mut packed) = (Layer::default(), Page::default(), Vec::new());
            for number in 0..states {
                packed.clear();
                pack(&mut packed, &state(number));
                layer.push(&packed);
            }
            let mut first = 0;
            for bytes in layer.close() {
                page.unpack(&bytes);
                assert_eq!(page.len(), layer.len().min(PAGE));
                (0..page.len() as u16).for_each(|at| assert_eq!(page.get(at), state(first + u32::from(at))));
                first += page.len() as u32;
                layer.release(page.len(), bytes.len());
            }
            assert_eq!((first, layer.len(), layer.bytes), (states, 0, 0));
        }
    }
}
