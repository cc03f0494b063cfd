//! Cuts a text into lines without comments and markup.

use super::row::is_placeholder;
use super::{ParseError, comment, is_number, label, notation};

/// A line with content. A list that is written over several lines counts as one, and keeps its line ends.
pub(super) struct Line {
    /// From 1.
    pub(super) number: usize,
    pub(super) text: String,
    /// It is the first row of a table, and a rule such as `|---|---|` separates it from the others.
    pub(super) is_ruled: bool,
}

/// The lines of a normalized text.
pub(super) fn lines(text: &str) -> Result<Vec<Line>, ParseError> {
    let mut raw: Vec<String> = text.lines().map(without_markup).collect();
    notation::standardize(&mut raw)?;
    if is_semicolon_table(&raw) {
        raw = raw.iter().map(|line| line.replace(';', "\t")).collect();
    }
    // Beside `1 1 2`, the dash of `- 1 2` is a missing entry.
    let has_bare_terms = raw.iter().any(|line| line.trim_start().starts_with(|c: char| c.is_ascii_digit()));
    let mut lines: Vec<Line> = Vec::new();
    let (mut open, mut last_number, mut rules) = (0, 0, Vec::new());
    for (number, line) in (1..).zip(&raw) {
        if is_rule(line) {
            let is_row = |text: &str| text.contains('|') || text.split_whitespace().all(is_number);
            rules.extend(lines.len().checked_sub(1).filter(|at| is_row(&lines[*at].text)));
        } else if line.contains(|c: char| !c.is_whitespace() && !",|;".contains(c)) {
            if let Some(last) = lines.last_mut().filter(|last| open > 0 && continues(&last.text, line)) {
                last.text.extend(["\n".repeat(number - last_number), line.clone()]);
            } else {
                open = 0;
                lines.push(Line { number, text: without_bullet(line, has_bare_terms), is_ruled: false });
            }
            open = (open + line.matches(['[', '{']).count()).saturating_sub(line.matches([']', '}']).count());
            last_number = number;
        }
    }
    // A grid has a rule below every row, and a frame one below the last.
    rules.retain(|at| at + 1 < lines.len());
    if let [at] = rules[..] {
        lines[at].is_ruled = true;
    }
    Ok(lines)
}

/// Unifies line ends, turns full-width characters into ASCII, and drops invisible ones.
pub(super) fn normalize(text: &str) -> String {
    let plain = |c: char| match c {
        '\u{feff}' | '\u{200b}' | '\u{1a}' => None,
        '\r' | '\u{2028}' => Some('\n'),
        '、' => Some(','),
        '。' => Some('.'),
        '【' => Some('['),
        '】' => Some(']'),
        '“' | '”' => Some('"'),
        '│' | '┃' | '║' => Some('|'),
        '─'..='╿' => Some('-'),
        '！'..='～' => char::from_u32(u32::from(c) - u32::from('！') + u32::from('!')),
        _ => Some(c),
    };
    text.replace("\r\n", "\n").chars().filter_map(plain).collect()
}

/// Drops a comment, a code fence, emphasis and quotes.
pub(super) fn without_markup(line: &str) -> String {
    if ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence)) && line.matches("```").count() < 2 {
        return String::new();
    }
    // As the first cell of a table, `#` heads the indexes.
    let is_corner = line.replace(' ', "").starts_with("|#|") || line.starts_with("#,");
    let line = if is_corner { &line.replacen('#', "index", 1) } else { line };
    let content = comment::split(line).0.trim_start_matches('>').replace("**", "").replace('`', "");
    let content = without_zero_fractions(&content);
    // The commas of `"1,1,2"` do not separate cells.
    let parts = content.split('"').enumerate();
    parts.map(|(at, part)| if at % 2 == 1 { part.replace(',', " ") } else { part.to_owned() }).collect()
}

/// A column with empty cells is often exported as decimals: `1.0`.
fn without_zero_fractions(line: &str) -> String {
    let cells = line.split_inclusive([',', ';', '\t', ' ', '|']).map(|cell| {
        let end = cell.trim_end_matches([',', ';', '\t', ' ', '|']).len();
        let whole = cell[..end].strip_suffix(".0").filter(|whole| is_number(whole));
        whole.map_or_else(|| cell.to_owned(), |whole| format!("{whole}{}", &cell[end..]))
    });
    cells.collect()
}

fn is_rule(line: &str) -> bool {
    line.chars().all(|c| c.is_whitespace() || "-=_+:|".contains(c))
        && ["--", "==", "__", ":-", "-:", "|-|"].iter().any(|stroke| line.contains(stroke))
}

/// Whether a line goes on with an open list. A line end alone must not join two logs into one.
fn continues(before: &str, line: &str) -> bool {
    before.trim_end().ends_with([',', '[', '{', ']', '}', ':']) || line.trim_start().starts_with([']', '}', ','])
}

/// Drops the marker of a list item. The number of an item without a name becomes its name.
fn without_bullet(line: &str, has_bare_terms: bool) -> String {
    let (marker, item) = line.trim().split_once(' ').unwrap_or_default();
    let has_name = |item: &str| item.trim_start().starts_with(char::is_alphabetic);
    if matches!(marker, "*" | "+" | "•" | "·") || (marker == "-" && (has_name(item) || !has_bare_terms)) {
        return item.to_owned();
    }
    match line.trim_start().split_once(['.', ')', ',', '\t']).filter(|(number, _)| is_number(number)) {
        Some((_, item)) if has_name(item) && !item.split([',', ';']).next().is_some_and(is_placeholder_or_blank) => {
            item.to_owned()
        }
        Some((number, item)) if marker.strip_suffix('.') == Some(number) => format!("{number}:{item}"),
        _ => line.to_owned(),
    }
}

fn is_placeholder_or_blank(cell: &str) -> bool {
    cell.split_whitespace().all(is_placeholder)
}

/// Whether semicolons separate the cells of a spreadsheet (`S1;1;1;2`) and not servers (`1 1 2; 1 1`).
fn is_semicolon_table(lines: &[String]) -> bool {
    let rows: Vec<Vec<&str>> = lines.iter().map(|line| line.split(';').map(str::trim).collect()).collect();
    let rows: Vec<_> = rows.iter().filter(|cells| cells.len() > 1).collect();
    let is_term = |cell: &&str| is_number(cell) || is_placeholder_or_blank(cell);
    // `node 1` is a name, but `S1 1` is a log.
    let is_name = |cell: &str| {
        let is_log = cell.split_once(char::is_whitespace).is_some_and(|(word, _)| !label::names_servers(word));
        cell.starts_with(char::is_alphabetic) && label::is_valid_name(cell) && !is_placeholder(cell) && !is_log
    };
    let is_named = |cells: &&Vec<&str>| is_name(cells[0]) && is_number(cells[1]) && cells[1..].iter().all(is_term);
    let is_even = rows.len() > 1 && rows.iter().all(|cells| cells.len() == rows[0].len());
    let is_typed = rows.len() == 1 && lines.iter().any(|line| line.contains("; "));
    (!is_typed && rows.iter().any(is_named))
        || (is_even && rows.iter().filter(|cells| cells.iter().all(is_term)).count() > 1)
}
