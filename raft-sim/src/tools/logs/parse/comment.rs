//! Finds the comment of a line.

use super::row::{is_placeholder, is_separator};

/// The content of a line, and its comment from `#` or `//` on.
pub(super) fn split(line: &str) -> (&str, &str) {
    let hash = line.match_indices('#').map(|(at, _)| at).find(|at| !is_in_name(&line[..*at], &line[at + 1..]));
    line.split_at(hash.into_iter().chain(line.find("//")).min().unwrap_or(line.len()))
}

/// Whether the comment begins inside a word, as in `1#2` and `C#: 1`. In `1#slow`, it follows a term.
pub(super) fn cuts_word(line: &str) -> bool {
    let (content, comment) = split(line);
    content.ends_with(char::is_alphanumeric)
        && comment.trim_start_matches(['#', '/']).starts_with(|c: char| !c.is_whitespace())
        && comment.contains(|c: char| c.is_ascii_digit() || c == ':')
}

/// Whether a `#` between these texts belongs to a name in front of a log: `N#1: 2 2`, `Node #1: 2 2`.
fn is_in_name(before: &str, after: &str) -> bool {
    let name = before.rsplit([';', ',', '|', '{']).next().unwrap_or_default().trim_start();
    let is_name = name.trim_end().ends_with(char::is_alphabetic)
        && !name.contains([':', '='])
        && !name.contains(char::is_numeric)
        && !is_placeholder(name.trim_end());
    let (id, rest) = after.split_at(after.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(after.len()));
    let rest = rest.trim_start_matches(['"', '\'', '*', '`', ' ']);
    let after_colon = rest.strip_prefix([':', '=']);
    let first = after_colon.unwrap_or(rest).split(is_separator).find(|word| !word.is_empty());
    let has_log = first.map_or(after_colon.is_some(), |word| {
        word.starts_with(|c: char| c.is_ascii_digit() || "[({;".contains(c)) || is_placeholder(word)
    });
    let is_id = id.len() == 1 || super::is_number(id);
    is_name && is_id && has_log && (after_colon.is_some() || !name.ends_with(' '))
}
