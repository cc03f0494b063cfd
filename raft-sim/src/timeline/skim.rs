//! Finds the long lists in a JSON text by scanning its brackets. Unlike parsing, the scan can pause anywhere.
//!
//! Nothing is validated here. A text is valid JSON if its outline and all its items are.

use std::collections::VecDeque;
use std::ops::Range;

/// No long list lies deeper.
const DEPTH: usize = 3;

/// The path to a value: for each enclosing object or list, the key (empty in a list) and the position.
pub(crate) type Path<'a> = [(&'a str, usize)];

/// The state of a scan. `L` identifies a list.
pub(super) struct Skim<L> {
    /// The text without the items of its long lists.
    pub(super) outline: String,
    /// The byte ranges of those items.
    pub(super) items: VecDeque<(L, Range<usize>)>,
    /// The next byte to look at, and the first that is neither in the outline nor in an item.
    at: usize,
    left: usize,
    /// The latest string, and whether the scan is still inside it.
    string: Range<usize>,
    is_in_string: bool,
    depth: usize,
    path: [(Range<usize>, usize); DEPTH],
    /// The long list that is open, and its depth.
    list: Option<(L, usize)>,
}

impl<L: Copy> Skim<L> {
    pub(super) fn new() -> Self {
        Self {
            outline: String::new(),
            items: VecDeque::new(),
            at: 0,
            left: 0,
            string: 0..0,
            is_in_string: false,
            depth: 0,
            path: Default::default(),
            list: None,
        }
    }

    /// Scans up to `bytes` more bytes. Returns whether the scan is complete.
    pub(super) fn advance(&mut self, text: &str, bytes: usize, list_at: fn(&Path<'_>) -> Option<L>) -> bool {
        let end = self.at.saturating_add(bytes).min(text.len());
        while self.at < end {
            match (text.as_bytes()[self.at], self.is_in_string) {
                (b'\\', true) => self.at += 1,
                (b'"', true) => (self.string.end, self.is_in_string) = (self.at, false),
                (b'"', false) => (self.string.start, self.is_in_string) = (self.at + 1, true),
                (delimiter @ (b'{' | b'[' | b':' | b',' | b']' | b'}'), false) => {
                    self.on_delimiter(delimiter, text, list_at);
                }
                _ => {}
            }
            self.at += 1;
        }
        if end == text.len() {
            self.copy(text, end);
        }
        end == text.len()
    }

    fn on_delimiter(&mut self, delimiter: u8, text: &str, list_at: fn(&Path<'_>) -> Option<L>) {
        match self.list {
            Some((list, depth)) if depth == self.depth && matches!(delimiter, b',' | b']' | b'}') => {
                self.end_item(list, text, delimiter != b',');
            }
            None if delimiter == b'[' && self.depth <= DEPTH => {
                let path = self.path.clone().map(|(name, number)| (&text[name], number));
                self.list = list_at(&path[..self.depth]).map(|list| (list, self.depth + 1));
                self.copy(text, self.at + 1);
            }
            _ => {}
        }
        self.depth += usize::from(matches!(delimiter, b'{' | b'['));
        match (delimiter, self.path.get_mut(self.depth.wrapping_sub(1))) {
            (b'{' | b'[', Some(place)) => *place = (0..0, 0),
            (b':', Some((name, _))) => name.clone_from(&self.string),
            (b',', Some((_, number))) => *number += 1,
            (b']' | b'}', _) => self.depth = self.depth.saturating_sub(1),
            _ => {}
        }
    }

    fn end_item(&mut self, list: L, text: &str, is_last: bool) {
        let item = self.left..self.at;
        let is_only = is_last && text[..item.start].ends_with('[');
        if !(is_only && text[item.clone()].trim_ascii_start().is_empty()) {
            self.items.push_back((list, item));
            self.left = self.at + usize::from(!is_last);
        }
        if is_last {
            self.list = None;
        }
    }

    fn copy(&mut self, text: &str, end: usize) {
        self.outline.push_str(&text[self.left..end]);
        self.left = end;
    }
}
