//! Jepsen's events as lines of text: `process type f value [error]`, alone in `history.txt` or after a prefix in a log.

use super::super::jsonl::in_line;
use super::edn::first_form;
use super::event::Event;
use super::form::Form;
use super::pairing::Pairing;
use crate::base::error::SimError;
use crate::base::reasons;

const TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];
/// What shows that the test is over, and that Jepsen's report has begun.
const REPORT_MARKS: [&str; 5] = ["Analyzing", "Analysis", ":valid?", "linearizable", "Linearizable"];

/// Whether the first event of a text has a log prefix. `None` if no line is an event.
pub(super) fn is_log(text: &str) -> Option<bool> {
    text.lines().find_map(Columns::of).map(|columns| columns.has_prefix)
}

/// For a text without events: the error for its first line that is an event as a spreadsheet or a Markdown table holds it.
pub(super) fn table_error(text: &str) -> Option<SimError> {
    text.lines().enumerate().find_map(|(line, content)| {
        let has_type_cell = |separators: &[char]| {
            content.split(separators).skip(1).any(|cell| TYPES.contains(&cell.trim().trim_matches('"')))
        };
        if has_type_cell(&[',', ';', '|']) {
            Some(in_line(line, reasons::bad_separator()))
        } else {
            has_type_cell(&['\t']).then(|| in_line(line, reasons::needs_four_columns()))
        }
    })
}

/// The text without the color codes of a terminal (`ESC [ … m`), and without any other escape character.
pub(super) fn without_colors(text: &str) -> String {
    let mut parts = text.split('\u{1b}');
    let first = parts.next();
    let after_code = parts.map(|part| {
        let parameters =
            part.strip_prefix('[').map(|code| code.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';'));
        parameters.and_then(|rest| rest.strip_prefix(['m', 'K'])).unwrap_or(part)
    });
    first.into_iter().chain(after_code).collect()
}

/// Reads `history.txt`, in which every line is an event, a comment or the continuation of an error message.
pub(super) fn read_table(text: &str, pairing: &mut Pairing) -> Result<(), SimError> {
    let mut may_continue = false;
    for (line, content) in text.lines().enumerate() {
        let is_blank = content.trim().is_empty() || content.trim_start().starts_with([';', '#']);
        match Columns::of(content).filter(|columns| !columns.has_prefix) {
            _ if is_blank => {}
            Some(columns) => {
                may_continue = columns.value.contains('\t');
                columns.add_to(pairing, line)?;
            }
            None if may_continue && !content.contains("\t:") && !has_type(content) => {}
            None => return Err(in_line(line, reasons::needs_four_columns())),
        }
    }
    Ok(())
}

/// Reads the events in a log and skips its other lines. The report at the end of a log can repeat events without the prefix;
/// anywhere else, such an event may belong to the history.
pub(super) fn read_log(text: &str, pairing: &mut Pairing) -> Result<(), SimError> {
    let (mut prefixed, mut bare, mut first_bare, mut is_in_report) = (0_usize, 0, None, false);
    let mixed = |line| Err(in_line(line, reasons::mixed_prefixes()));
    for (line, content) in text.lines().enumerate() {
        match (Columns::of(content), first_bare) {
            (Some(columns), Some(first)) if columns.has_prefix => return mixed(first),
            (Some(columns), None) if columns.has_prefix => {
                (prefixed, is_in_report) = (prefixed + 1, false);
                columns.add_to(pairing, line)?;
            }
            (Some(_), _) if !is_in_report || bare == prefixed => return mixed(first_bare.unwrap_or(line)),
            (Some(_), _) => (bare, first_bare) = (bare + 1, first_bare.or(Some(line))),
            (None, _) if prefixed > 0 && content.contains("jepsen.core") && content.contains("Running test") => {
                return Err(in_line(line, reasons::second_test()));
            }
            (None, _) => is_in_report |= REPORT_MARKS.iter().any(|mark| content.contains(mark)),
        }
    }
    pairing.warnings.extend(first_bare.map(|line| reasons::skipped_unprefixed(line + 1)));
    Ok(())
}

fn has_type(line: &str) -> bool {
    line.split_whitespace().take(2).any(|word| TYPES.contains(&word))
}

/// The columns of a line that is an event.
struct Columns<'a> {
    has_prefix: bool,
    process: &'a str,
    kind: &'a str,
    /// `:f`, the value and the error.
    rest: &'a str,
    /// The value and the error.
    value: &'a str,
}

impl<'a> Columns<'a> {
    fn of(line: &'a str) -> Option<Self> {
        let (mut logger, mut process, mut rest) = (None, None, line);
        loop {
            let (word, after) = next_word(rest)?;
            if let Some(process) = process.filter(|process| *process != ":type" && TYPES.contains(&word)) {
                // Jepsen separates the columns with tabs. A log that was pasted with spaces still names Jepsen's logger.
                let is_event = logger.is_none_or(|name: &str| name.starts_with("jepsen.") || rest.starts_with('\t'));
                let value = next_word(after).map_or("", |(_, value)| value.trim());
                return is_event.then_some(Self {
                    has_prefix: logger.is_some(),
                    process,
                    kind: word,
                    rest: after,
                    value,
                });
            }
            logger = process.filter(|word| *word != "-").or(logger);
            (process, rest) = (Some(word), after);
        }
    }

    fn add_to(&self, pairing: &mut Pairing, line: usize) -> Result<(), SimError> {
        pairing.add(&self.event(line).map_err(|error| in_line(line, error))?)
    }

    fn event(&self, line: usize) -> Result<Event<'a>, SimError> {
        let column = |text: &'a str| match first_form(text)? {
            Some((_, rest)) if !rest.is_empty() && !rest.starts_with(char::is_whitespace) => {
                Err(reasons::bad_separator())
            }
            form => Ok(form.map(|(form, _)| form)),
        };
        let mut event = Event::new(line);
        event.process = column(self.process)?;
        if event.is_nemesis() {
            return Ok(event);
        }
        event.kind = Some(Form::Keyword(&self.kind[1..]));
        event.f = column(self.rest)?;
        // After a failure or a timeout the value is not used, and old versions of Jepsen put the error in its place.
        if matches!(self.kind, ":invoke" | ":ok")
            && let Some((value, rest)) = first_form(self.value).map_err(|error| error.at(":value"))?
        {
            let is_error_column = self.kind == ":ok" && rest.starts_with('\t');
            if !is_error_column && first_form(rest) != Ok(None) {
                return Err(reasons::several_values().at(":value"));
            }
            event.value = Some(value);
        }
        Ok(event)
    }
}

/// The first word of a text, and what follows it.
fn next_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    (!text.is_empty()).then(|| text.split_at(text.find(char::is_whitespace).unwrap_or(text.len())))
}
