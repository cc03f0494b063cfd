//! Splits lines that hold several logs: with separators, or as nested lists in the manner of JSON or Python.

use super::label::{self, Kind};
use super::row::{Row, has_log, is_separator, outside_brackets, read_terms, split_at_colon, unbracketed};
use super::table::check_indexes;
use super::text::Line;
use super::{ParseError, ParseProblem, Piece, SkippedKind, SkippedText, is_number, quote};

/// No supported form nests deeper than `{"servers": [{"log": […]}]}`.
const MAX_DEPTH: usize = 4;

pub(super) fn pieces(lines: Vec<Line>, skipped: &mut Vec<SkippedText>) -> Result<Vec<Piece>, ParseError> {
    let has_terms = |line: &&Line| {
        let row = Row::new(line.number, &line.text);
        let is_note =
            row.label.is_some_and(|label| label::kind(label) == Kind::Variable || row.is_loose && row.length() < 2);
        // `3 servers`
        let is_prose = row.label.is_none() && row.terms.is_err() && line.text.contains(char::is_alphabetic);
        !is_note
            && !is_prose
            && row.body.trim_start_matches(|c| is_separator(c) || "[({".contains(c)).starts_with(char::is_numeric)
    };
    let is_alone = lines.iter().filter(has_terms).count() == 1;
    let mut pieces = Vec::new();
    for line in lines {
        let is_list = line.text.contains(['[', '{']);
        let text = if is_list { line.text.replace('\'', "") } else { line.text };
        let mut splitter = Splitter { text: &text, first_line: line.number, pieces: &mut pieces, skipped };
        let parts: Vec<_> = text.split(';').filter(|part| !part.trim_matches(is_separator).is_empty()).collect();
        for part in &parts {
            for item in labelled_items(splitter.without_title(part)) {
                match groups(item).filter(|_| is_alone && parts.len() == 1) {
                    Some(groups) => {
                        splitter.add_groups(item, &groups.map_err(|problem| problem.on(line.number))?)?;
                    }
                    None => splitter.add(item, 0)?,
                }
            }
        }
    }
    Ok(pieces)
}

/// Collects the pieces of one line. Every text that it is given is a slice of `text`.
struct Splitter<'a> {
    text: &'a str,
    first_line: usize,
    pieces: &'a mut Vec<Piece>,
    skipped: &'a mut Vec<SkippedText>,
}

impl Splitter<'_> {
    fn add(&mut self, item: &str, depth: usize) -> Result<(), ParseError> {
        let (name, body) = field(item);
        let line = self.line_of(item);
        let is_variable = name.is_some_and(|name| label::kind(name) == Kind::Variable);
        let Some(children) = children(body).filter(|_| depth < MAX_DEPTH && !is_variable) else {
            self.pieces.push(Piece { line, text: item.replace('\n', " ") });
            return Ok(());
        };
        let is_server = name.is_some_and(|name| matches!(label::kind(name), Kind::Server | Kind::Role | Kind::Letter));
        if let Some(terms) = terms_of_entries(&children).map_err(|problem| problem.on(line))? {
            self.push(line, name, &terms);
        } else if let Some(log) = children.iter().position(|child| is_log_field(child)) {
            self.add_record(line, name, &children, log)?;
        } else if is_server {
            // Pairs such as `S1: [[1, 1], [2, 1]]` are no servers, and the row reports them.
            self.pieces.push(Piece { line, text: item.replace('\n', " ") });
        } else {
            self.skipped.extend(name.map(|name| SkippedKind::Title.of(line, name)));
            children.iter().try_for_each(|child| self.add(child, depth + 1))?;
        }
        Ok(())
    }

    /// Skips the title of `Logs: S1: 1 1`.
    fn without_title<'t>(&mut self, part: &'t str) -> &'t str {
        let (Some(title), rest) = field(part) else { return part };
        let is_log =
            field(rest).0.is_some_and(|name| label::kind(name) == Kind::Server && !name.starts_with(char::is_numeric));
        if !is_log || label::kind(title) != Kind::Title {
            return part;
        }
        self.skipped.push(SkippedKind::Title.of(self.line_of(part), title));
        rest
    }

    /// `{"id": "S1", "log": [1, 1, 2], "commitIndex": 1}`.
    fn add_record(&mut self, line: usize, name: Option<&str>, fields: &[&str], log: usize) -> Result<(), ParseError> {
        let is_id = |text: &&str| field(text).0.is_some_and(|key| label::kind(key) == Kind::Corner);
        let id = fields.iter().position(is_id).filter(|_| name.is_none());
        for (_, other) in fields.iter().enumerate().filter(|(at, _)| *at != log && Some(*at) != id) {
            if unbracketed(field(other).1).is_some()
                && field(other).0.is_none_or(|key| label::kind(key) != Kind::Variable)
            {
                return Err(ParseProblem::AmbiguousLine { found: quote(other) }.on(self.line_of(other)));
            }
            self.skipped.push(SkippedKind::Note.of(self.line_of(other), other));
        }
        let list = field(fields[log]).1;
        let terms = terms_of_entries(&children(list).unwrap_or_default()).map_err(|problem| problem.on(line))?;
        self.push(line, name.or_else(|| id.map(|at| field(fields[at]).1)), terms.as_deref().unwrap_or(list));
        Ok(())
    }

    /// `Logs: 1 1 2 | 1 1 | 1`. After a server's name, the groups could as well be parts of its log.
    fn add_groups(&mut self, item: &str, groups: &[&str]) -> Result<(), ParseError> {
        let line = self.line_of(item);
        match field(item).0 {
            Some(name) if label::kind(name) == Kind::Title => self.skipped.push(SkippedKind::Title.of(line, name)),
            Some(_) => return Err(ParseProblem::AmbiguousLine { found: quote(item) }.on(line)),
            None => {}
        }
        for group in groups {
            self.push(line, None, if group.is_empty() { "[]" } else { group });
        }
        Ok(())
    }

    fn push(&mut self, line: usize, name: Option<&str>, terms: &str) {
        let text = name.map_or_else(|| terms.to_owned(), |name| format!("{name}: {terms}"));
        self.pieces.push(Piece { line, text: text.replace('\n', " ") });
    }

    fn line_of(&self, part: &str) -> usize {
        let offset = part.trim_start().as_ptr().addr() - self.text.as_ptr().addr();
        self.first_line + self.text[..offset].matches('\n').count()
    }
}

/// The key and the value of `key: value`, or only a value.
fn field(item: &str) -> (Option<&str>, &str) {
    split_at_colon(item).map_or_else(|| (None, item.trim()), |(key, value)| (Some(key), value.trim()))
}

/// Whether a field is `log: [1, 1, 2]` or a list of entries, and not `logs: [[1], [1]]`.
fn is_log_field(item: &str) -> bool {
    let (key, value) = field(item);
    let is_list =
        children(value).map_or_else(|| unbracketed(value).is_some(), |items| terms_of_entries(&items) != Ok(None));
    key.is_some_and(|key| label::names_log(key) && label::stem(key).is_none()) && is_list
}

/// The terms of `{"index": 1, "term": 1}, …`. `None` if the items are not entries.
fn terms_of_entries(items: &[&str]) -> Result<Option<String>, ParseProblem> {
    let (mut terms, mut indexes) = (Vec::new(), Vec::new());
    for item in items {
        let fields: Vec<_> = children(item).unwrap_or_default().into_iter().map(field).collect();
        let value = |name: &str| fields.iter().find(|(key, _)| key.is_some_and(|key| key.eq_ignore_ascii_case(name)));
        let has_log =
            fields.iter().any(|(key, _)| key.is_some_and(|key| label::names_log(key) && !label::names_term(key)));
        let Some((_, term)) = value("term").filter(|_| !has_log) else { return Ok(None) };
        terms.push(*term);
        indexes.extend(value("index").map(|(_, index)| *index));
    }
    check_indexes(indexes)?;
    Ok((!terms.is_empty()).then(|| format!("[{}]", terms.join(" "))))
}

/// The items of a list that holds lists or fields. `None` for anything else, a list of terms included.
fn children(text: &str) -> Option<Vec<&str>> {
    let text = text.trim_matches(is_separator);
    let is_one_list = outside_brackets(text).count() == 2;
    let inside = unbracketed(text).filter(|inside| is_one_list && inside.contains(['[', '{', '(', ':']))?;
    // A remark in parentheses is no list.
    (!text.starts_with('(') || inside.trim_start().starts_with(['(', '['])).then(|| items(inside))
}

/// Splits after each comma and each closing bracket.
fn items(text: &str) -> Vec<&str> {
    let ends = outside_brackets(text).filter(|(_, c)| ",]})".contains(*c)).map(|(at, _)| at + 1);
    let mut start = 0;
    let items = ends.chain([text.len()]).map(|end| &text[std::mem::replace(&mut start, end)..end]);
    items.map(|item| item.trim_matches(is_separator)).filter(|item| !item.is_empty()).collect()
}

/// Splits `S1: 1 1, S2: 1` before each label that follows a log.
fn labelled_items(mut text: &str) -> Vec<&str> {
    let mut items = Vec::new();
    while let Some((_, body)) = split_at_colon(text)
        && let Some((next, _)) = outside_brackets(body).find(|(_, c)| c.is_alphabetic())
        && body[..next].ends_with(|c| is_separator(c) || c == '/')
        && has_log(body[..next].trim_end_matches(['/', ' ']))
        && split_at_colon(&body[next..]).is_some()
    {
        let (item, rest) = text.split_at(text.len() - body.len() + next);
        items.push(item.trim_end_matches(['/', ' ']));
        text = rest;
    }
    items.push(text);
    items
}

/// The logs of `1 1 2 | 1 1 | 1` or `[1, 1], [1]`. `None` for `1 | 1 | 2`, which is one log.
fn groups(item: &str) -> Option<Result<Vec<&str>, ParseProblem>> {
    let (name, body) = field(item);
    let body = body.trim_matches(is_separator);
    let lists = items(body);
    if lists.len() > 1 && lists.iter().all(|list| unbracketed(list).is_some() && has_log(list)) {
        // In `(1) [1, 2]`, the first is a name.
        let is_named = lists.len() == 2 && lists[0].starts_with('(') && unbracketed(lists[0]).is_some_and(is_number);
        return (!is_named && (name.is_none() || !has_log(body))).then_some(Ok(lists));
    }
    let body = unbracketed(body).filter(|inside| !inside.contains(['[', '{', '('])).unwrap_or(body);
    let ambiguous = || Some(Err(ParseProblem::AmbiguousLine { found: quote(item) }));
    let split = |separator: &str| -> Vec<_> { body.split(separator).map(str::trim).collect() };
    let by_spaces = |spaces: &str| -> Vec<_> { split(spaces).into_iter().filter(|group| !group.is_empty()).collect() };
    let has_several_terms = |groups: &[&str]| groups.iter().any(|group| group.contains(is_separator));
    let Some(separator) = ["|", "/", "\t", ","].into_iter().find(|separator| body.contains(separator)) else {
        // `1 1 2    1 1`. Two spaces may only align the terms of one log.
        let groups = by_spaces("  ");
        if name.is_some_and(|name| label::kind(name) != Kind::Title) || !has_several_terms(&groups) || !has_log(body) {
            return None;
        }
        if !are_logs(&[body]) {
            return are_logs(&groups).then_some(Ok(groups));
        }
        return if body.contains("    ") { ambiguous() } else { None };
    };
    let groups = split(separator);
    if !(separator == "/" || has_several_terms(&groups)) || !groups.iter().all(|one| one.is_empty() || has_log(one)) {
        return None;
    }
    // `1,1,2 1,1`
    if separator == "," && !body.contains(", ") && !body.contains(" ,") {
        let other = by_spaces(" ");
        match (are_logs(&groups), are_logs(&other)) {
            (false, true) => return Some(Ok(other)),
            (true, false) => {}
            _ => return ambiguous(),
        }
    }
    Some(Ok(groups))
}

/// Where a line can be cut in two ways, the one counts in which no log's terms decrease.
fn are_logs(groups: &[&str]) -> bool {
    groups.iter().all(|group| read_terms(group).is_ok_and(|terms| terms.is_sorted()))
}

/// Whether a text is numbers with a comma alone between some, and spaces alone between others.
pub(super) fn mixes_separators(text: &str) -> bool {
    let is_numbers = |word: &str| word.split(',').all(is_number);
    text.contains(',') && text.contains(' ') && text.split_whitespace().all(is_numbers)
}
