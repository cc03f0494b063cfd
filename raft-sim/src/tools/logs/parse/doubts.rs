//! Refuses a text whose rows can be read as logs, but may mean something else.

use std::mem::discriminant;

use super::label::{self, Kind};
use super::pattern::{Pattern, ordinal};
use super::row::{Row, unbracketed};
use super::{ParseError, ParseProblem, comment, id, quote};

/// The letter of a server is at most this far from that of another.
const MAX_LETTER_DISTANCE: u64 = 2;

/// Refuses a line of a normalized text that names a server without a vote, or loses part of a word to a comment.
pub(super) fn check_lines(text: &str) -> Result<(), ParseError> {
    for (number, line) in (1..).zip(text.lines()) {
        if comment::cuts_word(line) {
            return Err(ParseProblem::CommentInWord { found: quote(line) }.on(number));
        }
        if let Some(word) = label::non_voter_in(comment::split(line).0) {
            return Err(ParseProblem::NonVoter { found: word.to_owned() }.on(number));
        }
    }
    Ok(())
}

/// Refuses a row that is not named like the other servers, since it may be a note or a header.
pub(super) fn check_names(rows: &[Row<'_>]) -> Result<(), ParseError> {
    let is_example =
        |row: &&Row<'_>| !row.is_bare() && !row.label.is_some_and(|name| is_leader(name) || label::is_note(name));
    let pattern = Pattern::prevailing(rows.iter().filter(is_example).map(|row| row.label));
    let fits = |label: Option<&str>| pattern.as_ref() == Some(&Pattern::of(label));
    let names = || rows.iter().filter_map(|row| row.label);
    let ordinals: Vec<_> = names().filter(|name| fits(Some(name))).filter_map(ordinal).collect();
    let is_lettered = matches!(pattern, Some(Pattern::Lettered(_)));
    // Any variable is a letter: `i` does not continue `a`, `b` and `c`.
    let is_far_letter = |name: &str| {
        let own = ordinal(name).unwrap_or_default();
        let nearby = ordinals.iter().filter(|other| other.abs_diff(own) <= MAX_LETTER_DISTANCE).count();
        is_lettered && ordinals.len() > 1 && nearby == 1
    };
    let has_roles = names().any(|name| fits(Some(name)) && label::kind(name) == Kind::Role);
    // `us-east-1` and `eu-west-2` share no word. Beside `S1`, another word and a number is a name only if all logs are lists.
    let allows_other_words = rows.iter().all(|row| unbracketed(row.body).is_some())
        || names().all(|name| label::kind(name) == Kind::Unknown);
    let is_counted_alike = |name: &str| {
        let own = Pattern::of(Some(name));
        own.is_counted() && pattern.as_ref().map(discriminant) == Some(discriminant(&own))
    };
    let is_server = |at: usize, row: &Row<'_>| {
        // It stands where a number is missing, as above `S2` and `S3`.
        let fills_gap = (at + 1..rows.len()).any(|later| rows[later].label.and_then(ordinal) == Some(id(later)));
        let Some(name) = row.label else { return fits(None) || fills_gap };
        let kind = label::kind(name);
        // `candidate: none` may say that there is no candidate.
        let has_log = row.length() > 0 || unbracketed(row.body).is_some();
        if label::is_note(name) {
            false
        } else if allows_other_words && is_counted_alike(name) && kind != Kind::Title {
            true
        } else if fits(Some(name)) {
            !is_far_letter(name) && (kind != Kind::Title || label::stem(name).is_some() || rows.len() == 1)
        } else if is_leader(name) {
            // Beside `(a)` to `(f)`, as in Figure 7 of the paper. Beside numbered servers, `leader: 2` may say who leads.
            pattern.is_none() || has_roles || ((fills_gap || is_lettered) && has_log) || (at == 0 && row.length() > 1)
        } else if label::describes_server(name) {
            // `spare:` may head the servers below it, and `old leader: 2` may name one.
            let may_be_title = row.is_bare() && at + 1 < rows.len();
            let may_name_one = name.split(' ').any(label::is_role) && row.length() == 1;
            fills_gap || !(may_be_title || may_name_one)
        } else if kind == Kind::Role {
            // If only the leader has entries, there is no pattern, but `follower 1:` is still a server.
            has_roles || (fills_gap && has_log) || (pattern.is_none() && ordinal(name).is_some())
        } else {
            pattern.is_none() || (kind == Kind::Server && ordinal(name) == Some(id(at)))
        }
    };
    match rows.iter().enumerate().find(|(at, row)| !is_server(*at, row)) {
        Some((_, row)) => {
            let text = row.label.filter(|_| row.label_line < row.line).unwrap_or(row.text);
            Err(ParseProblem::UnusualName { found: quote(text) }.on(row.label_line))
        }
        None => Ok(()),
    }
}

/// Refuses `S1: 112` if no log has two entries and every digit could be a term. In brackets, it is one term.
pub(super) fn check_terms(rows: &[Row<'_>]) -> Result<(), ParseError> {
    let digits = |row: &Row<'_>| row.terms.iter().flatten().map(u64::to_string).collect::<String>();
    if rows.iter().any(|row| row.length() > 1 || digits(row).contains('0')) {
        return Ok(());
    }
    let joined = rows.iter().find(|row| digits(row).len() > 1 && unbracketed(row.body).is_none());
    joined.map_or(Ok(()), |row| Err(ParseProblem::JoinedTerms { found: digits(row) }.on(row.line)))
}

fn is_leader(name: &str) -> bool {
    ["leader", "l", "primary", "master", "领导者", "领导人"].contains(&name.to_lowercase().as_str())
}
