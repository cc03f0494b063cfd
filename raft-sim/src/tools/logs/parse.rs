//! Reads logs as people type them.

use serde::Serialize;
use thiserror::Error;

use super::{MAX_ENTRIES, MAX_NAME_CHARS, MAX_SERVERS, MAX_TERM, MAX_TEXT_BYTES, ServerLog, id};

/// Words that stand for a log without entries.
const EMPTY: [&str; 8] = ["-", "–", "—", "∅", "empty", "none", "空", "无"];
/// Most characters of the input that an error repeats.
const MAX_QUOTED_CHARS: usize = 24;

/// Why a text is not a set of logs.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize)]
#[error("line {line}: {problem}")]
#[non_exhaustive]
pub struct ParseError {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong there.
    #[serde(flatten)]
    pub problem: ParseProblem,
}

/// What is wrong with a line.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(tag = "reason", rename_all = "camelCase")]
#[non_exhaustive]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum ParseProblem {
    #[error("there is no log; write one per line, such as \"S1: 1 1 2\"")]
    NoLogs,
    #[error("the text is longer than {limit} bytes")]
    TextTooLong { limit: usize },
    #[error("there are more than {limit} servers")]
    TooManyServers { limit: usize },
    #[error("the log has more than {limit} entries")]
    TooManyEntries { limit: usize },
    #[error("{found:?} is not a term; write one log per line, such as \"S1: 1 1 2\"")]
    NotATerm { found: String },
    #[error("a term is from 1 to {limit}, not {found}; separate terms with spaces or commas")]
    TermOutOfRange { found: String, limit: u64 },
    #[error("{found:?} is not a server name; use up to {limit} letters, digits and spaces")]
    InvalidName { found: String, limit: usize },
    #[error("there are two servers named {name}")]
    DuplicateName { name: String },
}

pub(super) fn parse(text: &str) -> Result<Vec<ServerLog>, ParseError> {
    let mut logs: Vec<ServerLog> = Vec::new();
    if text.len() > MAX_TEXT_BYTES {
        let line = normalize(&text[..text.floor_char_boundary(MAX_TEXT_BYTES)]).split('\n').count();
        return Err(ParseError { line, problem: ParseProblem::TextTooLong { limit: MAX_TEXT_BYTES } });
    }
    for (at, line) in normalize(text).lines().enumerate() {
        let content = line.split('#').next().and_then(|line| line.split("//").next()).unwrap_or_default();
        for part in content.split(';').map(str::trim).filter(|part| !part.is_empty()) {
            let log = read_log(part, &logs).map_err(|problem| ParseError { line: at + 1, problem })?;
            logs.push(log);
        }
    }
    if logs.is_empty() {
        return Err(ParseError { line: 1, problem: ParseProblem::NoLogs });
    }
    // S1 to Sn keep their numbers in whatever order they are listed.
    if (0..logs.len()).all(|at| logs.iter().any(|log| number_in(&log.name) == Some(id(at)))) {
        for log in &mut logs {
            log.server = number_in(&log.name).unwrap_or(log.server);
        }
        logs.sort_by_key(|log| log.server);
    }
    Ok(logs)
}

/// Unifies line ends, turns full-width characters into ASCII, and drops invisible ones.
fn normalize(text: &str) -> String {
    let plain = |c: char| match c {
        '\u{feff}' | '\u{200b}' => None,
        '\r' | '\u{2028}' => Some('\n'),
        '、' => Some(','),
        '【' => Some('['),
        '】' => Some(']'),
        '！'..='～' => char::from_u32(u32::from(c) - u32::from('！') + u32::from('!')),
        _ => Some(c),
    };
    text.replace("\r\n", "\n").chars().filter_map(plain).collect()
}

fn read_log(text: &str, earlier: &[ServerLog]) -> Result<ServerLog, ParseProblem> {
    let server = id(earlier.len());
    let (name, terms) = split_name(text);
    let name = name.map_or_else(|| Ok(format!("S{server}")), read_name)?;
    let terms = read_terms(terms)?;
    if earlier.len() == MAX_SERVERS {
        return Err(ParseProblem::TooManyServers { limit: MAX_SERVERS });
    }
    if earlier.iter().any(|log| log.name.eq_ignore_ascii_case(&name)) {
        return Err(ParseProblem::DuplicateName { name });
    }
    Ok(ServerLog { server, name, terms })
}

/// Splits a line into the name, if it has one, and the terms.
fn split_name(text: &str) -> (Option<&str>, &str) {
    if let Some((name, terms)) = text.split_once([':', '=']) {
        return (Some(name), terms);
    }
    // `(a) 1 2`, `a) 1 2` and `(1) 1 2` have a name; `(1)` and `(empty)` are logs.
    if let Some(end) = text.find(')') {
        let (name, terms) = text.split_at(end + 1);
        let word = name.strip_prefix('(').unwrap_or(name).trim_end_matches(')');
        let is_log = read_terms(text).is_ok() || (terms.is_empty() && word.chars().all(|c| c.is_ascii_digit()));
        if !is_log && word.chars().all(char::is_alphanumeric) {
            return (Some(name), terms);
        }
    }
    // Without punctuation, only `S1`, `a` and `leader` are names, so that a line of prose is not taken for an empty log.
    let (word, terms) = text.split_at(text.find(|c: char| !c.is_alphanumeric()).unwrap_or(text.len()));
    let is_numbered = word.starts_with(char::is_alphabetic) && number_in(word).is_some();
    let is_letter = word.len() == 1 && word.starts_with(char::is_alphabetic);
    if is_numbered || is_letter || word.eq_ignore_ascii_case("leader") { (Some(word), terms) } else { (None, text) }
}

fn read_name(text: &str) -> Result<String, ParseProblem> {
    let name = text.trim();
    let is_allowed = |c: char| c.is_alphanumeric() || " ()-_".contains(c);
    if !name.contains(char::is_alphanumeric) || !name.chars().all(is_allowed) || name.chars().count() > MAX_NAME_CHARS {
        return Err(ParseProblem::InvalidName { found: quote(name), limit: MAX_NAME_CHARS });
    }
    // A bare number would read like a term in the results.
    let digits = name.trim_matches(['(', ')']);
    Ok(if digits.chars().all(|c| c.is_ascii_digit()) { format!("S{digits}") } else { name.to_owned() })
}

fn read_terms(text: &str) -> Result<Vec<u64>, ParseProblem> {
    let text = text.trim().trim_end_matches(',');
    // One pair of brackets only: `[1, 2], [1]` must not be read as a single log.
    let pairs = [('[', ']'), ('(', ')'), ('{', '}')];
    let list = pairs.iter().find_map(|&(open, close)| text.strip_prefix(open)?.strip_suffix(close)).unwrap_or(text);
    if EMPTY.iter().any(|word| list.trim().eq_ignore_ascii_case(word)) {
        return Ok(Vec::new());
    }
    let words = list.split(|c: char| c.is_whitespace() || c == ',' || c == '|').filter(|word| !word.is_empty());
    let terms: Vec<_> = words.map(read_term).collect::<Result<_, _>>()?;
    if terms.len() > MAX_ENTRIES {
        return Err(ParseProblem::TooManyEntries { limit: MAX_ENTRIES });
    }
    Ok(terms)
}

fn read_term(word: &str) -> Result<u64, ParseProblem> {
    if !word.chars().all(|c| c.is_ascii_digit()) {
        return Err(ParseProblem::NotATerm { found: quote(word) });
    }
    let term = word.parse().ok().filter(|term| (1..=MAX_TERM).contains(term));
    term.ok_or_else(|| ParseProblem::TermOutOfRange { found: quote(word), limit: MAX_TERM })
}

/// The number at the end of a name such as `S3` or `node 3`.
fn number_in(name: &str) -> Option<u64> {
    name.trim_start_matches(|c: char| !c.is_ascii_digit()).parse().ok()
}

fn quote(text: &str) -> String {
    text.chars().take(MAX_QUOTED_CHARS).collect()
}
