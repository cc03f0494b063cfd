//! Rewrites other notations for a log as `name: terms`. Each line keeps its position.

use super::label::{self, Kind};
use super::row::{ARROWS, has_log, split_at_colon, unbracketed};
use super::table::words;
use super::term_cells::strip_prefixes;
use super::{ParseError, is_number};

/// Words that stand for a colon: `S1 has 1 1 2`.
const VERBS: [&str; 5] = [" is ", " has ", " holds ", "是", "为"];
/// What may stand before each term: `T1 T2`.
pub(super) const TERM_PREFIXES: [&str; 3] = ["term", "任期", "t"];

pub(super) fn standardize(lines: &mut [String]) -> Result<(), ParseError> {
    let has_bare_logs = lines.iter().filter_map(|line| subscript(line)).any(|(_, terms)| is_bare_list(terms));
    for line in lines.iter_mut() {
        if line.contains("<<") && line.contains(">>") {
            *line = line.replace("<<", "[").replace(">>", "]");
        }
        // `log[1] = 2` is an entry, unless another line such as `log[0] = 1 2` shows that the array holds logs.
        let named = subscript(line)
            .filter(|(_, terms)| has_bare_logs || terms.starts_with('['))
            .or_else(|| [bracketed_name, sentence, lettered_item].iter().find_map(|read| read(line)));
        if let Some((name, terms)) = named {
            *line = format!("{name}: {terms}");
        }
    }
    mark_headings(lines);
    join_items(lines);
    strip_terms(lines);
    strip_prefixes(lines)
}

pub(super) fn is_server(name: &str) -> bool {
    label::is_valid_name(name) && matches!(label::kind(name), Kind::Server | Kind::Role | Kind::Letter)
}

/// `[S1] 1 2`.
fn bracketed_name(line: &str) -> Option<(String, &str)> {
    let (name, terms) = line.trim().strip_prefix('[')?.split_once(']')?;
    let terms = terms.trim_start_matches([':', '=', ' ']);
    (name.starts_with(char::is_alphabetic) && is_server(name) && (terms.is_empty() || has_log(terms)))
        .then(|| (name.to_owned(), terms))
}

/// `logs[0] = [1, 2]` and `log[S1] = 1 2`.
fn subscript(line: &str) -> Option<(String, &str)> {
    let (variable, terms) = split_at_colon(line)?;
    let (array, key) = variable.strip_suffix(']')?.split_once('[')?;
    let name = if is_number(key) { format!("{array} {key}") } else { key.to_owned() };
    (has_log(terms) && (label::names_log(array) || label::names_servers(array))).then_some((name, terms))
}

/// Several terms without brackets.
fn is_bare_list(terms: &str) -> bool {
    terms.starts_with(char::is_numeric) && words(terms).len() > 1
}

/// `S1 is 1 1 2`.
fn sentence(line: &str) -> Option<(String, &str)> {
    let (name, terms) = VERBS.iter().find_map(|verb| line.split_once(verb))?;
    let name = name.trim();
    let is_name = is_server(name) && label::kind(name) == Kind::Server && label::stem(name).is_some();
    (is_name && has_log(terms)).then(|| (name.to_owned(), terms))
}

/// `A. 1 1 2`.
fn lettered_item(line: &str) -> Option<(String, &str)> {
    let (name, terms) = line.trim().split_once(". ")?;
    (name.len() == 1 && name.starts_with(char::is_alphabetic) && has_log(terms)).then(|| (name.to_owned(), terms))
}

/// `Node 1` alone in a line is a name if `Node 2` is too. Otherwise it may head a table.
fn mark_headings(lines: &mut [String]) {
    let is_heading = |line: &str| matches!(line.trim().split_once(' '), Some((word, id)) if label::names_servers(word) && is_number(id));
    if lines.iter().filter(|line| is_heading(line)).count() > 1 {
        for line in lines.iter_mut().filter(|line| is_heading(line)) {
            line.push(':');
        }
    }
}

/// A list with one term in each item, below the name of its server, as in YAML.
fn join_items(lines: &mut [String]) {
    let term_of = |line: &String| line.trim().strip_prefix("- ").filter(|term| is_number(term)).map(str::to_owned);
    let mut lists = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let Some(name) = line.trim().strip_suffix(':') else { continue };
        let terms: Vec<_> = lines[at + 1..].iter().map_while(term_of).collect();
        let is_whole = lines.get(at + 1 + terms.len()).is_none_or(|next| !next.trim_start().starts_with('-'));
        let is_name = is_server(name) || (label::kind(name) == Kind::Unknown && !label::is_heading(name));
        if is_name && is_whole && !terms.is_empty() && !label::has_title_word(name) {
            lists.push((at, is_server(name), terms));
        }
    }
    // A single unknown name is a title above one log in each item.
    if matches!(lists[..], [(_, false, _)]) {
        return;
    }
    for (at, _, terms) in lists {
        lines[at] = format!("{} [{}]", lines[at], terms.join(" "));
        lines[at + 1..=at + terms.len()].fill(String::new());
    }
}

/// Removes what decorates each term, if some log has several. Alone, `S1: term 2` may give the current term.
fn strip_terms(lines: &mut [String]) {
    let has_plain_log = |name: &str| {
        lines.iter().filter_map(|line| split_at_colon(line)).any(|(other, terms)| other == name && has_log(terms))
    };
    let mut logs = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let Some((name, body)) = line.split_once([':', '=']).map(|(name, body)| (name.trim(), body)) else { continue };
        let is_name = is_server(name) || label::kind(name) == Kind::Unknown;
        if let Some(terms) = decorated_terms(body).filter(|_| is_name && !has_log(body) && !has_plain_log(name)) {
            logs.push((at, name.to_owned(), terms));
        }
    }
    if logs.iter().any(|(_, _, terms)| terms.len() > 1) {
        for (at, name, terms) in logs {
            lines[at] = format!("{name}: [{}]", terms.join(" "));
        }
    }
}

/// The terms of `T1 T2`, `term 1, term 2`, `1 -> 2` or `(1) (2)`.
fn decorated_terms(body: &str) -> Option<Vec<String>> {
    let numbers = |items: Vec<Option<&str>>| -> Option<Vec<String>> {
        let terms = items.into_iter().map(|item| item.map(str::trim).filter(|term| is_number(term)).map(str::to_owned));
        terms.collect::<Option<Vec<_>>>().filter(|terms| !terms.is_empty())
    };
    let body = body.to_lowercase().replace("term ", "term").replace("任期 ", "任期");
    let list = unbracketed(&body).filter(|_| !body.contains('(')).unwrap_or(&body);
    let prefixed = words(list).into_iter().map(|word| TERM_PREFIXES.iter().find_map(|one| word.strip_prefix(one)));
    numbers(prefixed.collect())
        .or_else(|| ARROWS.iter().find_map(|arrow| numbers(list.split(arrow).map(Some).collect())))
        .or_else(|| numbers(list.trim().split_inclusive(')').map(unbracketed).collect()))
}
