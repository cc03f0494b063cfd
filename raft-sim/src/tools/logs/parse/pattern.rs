//! What the names of one cluster have in common, whatever their words mean.

use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Names of one kind have the same pattern.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Pattern {
    /// `S1` and `s2`, or `10.0.0.1` and `10.0.1.7`: the letters of the name.
    Numbered(String),
    /// `(a)` and `(b)`, or `Node A` and `Node B`: the name without that letter.
    Lettered(String),
    Unnamed,
    /// `alice` and `bob`.
    Words {
        is_capitalized: bool,
        is_ascii: bool,
    },
}

impl Pattern {
    pub(super) fn of(label: Option<&str>) -> Self {
        let Some(name) = label.map(without_remark) else { return Self::Unnamed };
        let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphabetic(), "");
        if name.contains(|c: char| c.is_ascii_digit()) {
            Self::Numbered(letters(name))
        } else if let Some((stem, _)) = split_letter(name) {
            Self::Lettered(letters(stem))
        } else {
            Self::Words {
                is_capitalized: name.starts_with(char::is_uppercase),
                is_ascii: name.starts_with(|c: char| c.is_ascii()),
            }
        }
    }

    /// The pattern of most labels. Notes are words too, so words count only if no other pattern occurs twice.
    pub(super) fn prevailing<'a>(labels: impl Iterator<Item = Option<&'a str>>) -> Option<Self> {
        let mut counts = BTreeMap::new();
        for (at, label) in labels.enumerate() {
            counts.entry(Self::of(label)).or_insert((0, at)).0 += 1;
        }
        let best = counts.into_iter().max_by_key(|(pattern, (count, first))| {
            let is_words = matches!(pattern, Self::Words { .. });
            (!is_words && *count > 1, *count, pattern.is_counted(), !is_words, Reverse(*first))
        });
        best.map(|(pattern, _)| pattern)
    }

    /// Whether its names have an [`ordinal`].
    pub(super) const fn is_counted(&self) -> bool {
        matches!(self, Self::Numbered(_) | Self::Lettered(_))
    }
}

/// The position that a name gives its server: 3 for `S3` and for `(c)`.
pub(super) fn ordinal(label: &str) -> Option<u64> {
    let name = without_remark(label);
    match name.rsplit(|c: char| !c.is_ascii_digit()).find(|digits| !digits.is_empty()) {
        Some(digits) => digits.parse().ok(),
        None => split_letter(name).map(|(_, position)| position),
    }
}

/// `S1` for `S1 (leader)`, and `a` for `(a)`.
fn without_remark(label: &str) -> &str {
    label.split(['(', ')']).map(str::trim).find(|part| !part.is_empty()).unwrap_or_default()
}

/// What stands before a single letter or a Chinese numeral at the end of a name, and its position from 1.
fn split_letter(name: &str) -> Option<(&str, u64)> {
    let (at, last) = name.char_indices().next_back()?;
    let stem = &name[..at];
    // `nodeA` ends in a single letter, but `anna` and `ANNA` do not.
    let is_single =
        !stem.ends_with(|c: char| c.is_ascii_uppercase() || (c.is_ascii_lowercase() && last.is_lowercase()));
    let alphabets = ["abcdefghijklmnopqrstuvwxyz", "一二三四五六七", "甲乙丙丁戊己庚"];
    let position = alphabets.iter().find_map(|all| all.chars().position(|c| c == last.to_ascii_lowercase()))?;
    is_single.then_some((stem, position as u64 + 1))
}
