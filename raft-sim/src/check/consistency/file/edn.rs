//! A streaming EDN reader. It accepts all of EDN, and what Clojure prints besides (records, `#object[…]`, regular
//! expressions), but stores only what a [`Form`] can hold.
//!
//! The EDN crates are unmaintained or build the whole tree, which takes gigabytes for a file of the allowed size.

use std::borrow::Cow;

use super::super::jsonl::in_line;
use super::event::Event;
use super::form::{Form, LARGE_SEQUENCE, MAX_ITEMS, MAX_NESTING};
use super::pairing::Pairing;
use crate::base::error::SimError;
use crate::base::limits::MAX_HISTORY_DEPTH;
use crate::base::reasons;

/// Reads a sequence of maps, or one vector or list of maps.
pub(super) fn read(text: &str, pairing: &mut Pairing) -> Result<(), SimError> {
    let mut reader = Reader::new(text);
    let end = reader.open_sequence().map_err(|error| in_line(reader.line, error))?;
    while let Some(event) = reader.event(end).map_err(|error| in_line(reader.line, error))? {
        pairing.add(&event)?;
    }
    Ok(())
}

/// The first form of a text, and the text after it. `None` if the text has only whitespace and comments.
pub(super) fn first_form(text: &str) -> Result<Option<(Form<'_>, &str)>, SimError> {
    let mut reader = Reader::new(text);
    if reader.peek(0)?.is_none() {
        return Ok(None);
    }
    Ok(Some((reader.form(0, MAX_NESTING)?, reader.rest)))
}

/// The text after leading whitespace, commas and comments.
pub(super) fn skip_blanks(text: &str) -> &str {
    let mut reader = Reader::new(text);
    reader.skip_blanks();
    reader.rest
}

struct Reader<'a> {
    rest: &'a str,
    /// The line on which `rest` begins, counted from 0.
    line: usize,
}

impl<'a> Reader<'a> {
    const fn new(text: &'a str) -> Self {
        Self { rest: text, line: 0 }
    }

    /// Enters the vector or list that wraps the whole file, if there is one, and returns its closing bracket.
    fn open_sequence(&mut self) -> Result<Option<u8>, SimError> {
        let end = match self.peek_past_tags()? {
            Some(b'[') => b']',
            Some(b'(') => b')',
            _ => return Ok(None),
        };
        self.advance(1);
        Ok(Some(end))
    }

    /// The next map. `None` at the end of the file, which must directly follow the bracket `end`.
    fn event(&mut self, end: Option<u8>) -> Result<Option<Event<'a>>, SimError> {
        match self.peek_past_tags()? {
            Some(b'{') => {}
            None if end.is_none() => return Ok(None),
            None => return Err(reasons::truncated_form()),
            next if next == end => {
                self.advance(1);
                return self.peek(0)?.map_or(Ok(None), |_| Err(reasons::text_after_vector()));
            }
            Some(_) => return Err(reasons::needs_map("{:process …, :type …, :f …, :value …}")),
        }
        let mut event = Event::new(self.line);
        self.advance(1);
        while !self.close(b'}', 1)? {
            let name = self.form(1, 0)?;
            if self.close(b'}', 1)? {
                return Err(reasons::odd_map());
            }
            let value = self.form(1, MAX_NESTING)?;
            match name {
                Form::Keyword(name) | Form::Symbol(name) => event.set(name.into(), value)?,
                Form::String(name) => event.set(name, value)?,
                _ => {}
            }
        }
        Ok(Some(event))
    }

    /// Reads one form. The items of sequences are stored `keep` levels deep.
    fn form(&mut self, depth: usize, keep: usize) -> Result<Form<'a>, SimError> {
        if depth > MAX_HISTORY_DEPTH {
            return Err(reasons::nested_too_deep(MAX_HISTORY_DEPTH));
        }
        match self.peek(depth)?.ok_or_else(reasons::truncated_form)? {
            b'[' => self.sequence(b']', depth, keep),
            b'(' => self.sequence(b')', depth, keep),
            b'{' => match self.items(b'}', depth, 0, drop)? % 2 {
                0 => Ok(Form::Other("a map")),
                _ => Err(reasons::odd_map()),
            },
            b'"' => Ok(unescape(self.quoted()?).map_or(Form::Other("a string with an invalid escape"), Form::String)),
            b'#' => self.dispatch(depth, keep),
            b'\\' => {
                let first = self.rest[1..].chars().next().ok_or_else(reasons::truncated_form)?;
                self.advance(1 + first.len_utf8());
                self.token();
                Ok(Form::Other("a character"))
            }
            b'^' => {
                // Metadata does not change the value that follows it.
                self.advance(1);
                self.form(depth + 1, 0)?;
                self.form(depth + 1, keep)
            }
            other @ (b']' | b')' | b'}') => Err(reasons::unmatched_bracket(char::from(other))),
            _ => Ok(atom(self.token())),
        }
    }

    fn sequence(&mut self, end: u8, depth: usize, keep: usize) -> Result<Form<'a>, SimError> {
        let mut items = Vec::new();
        let count = self.items(end, depth, keep.saturating_sub(1), |item| {
            if keep > 0 && items.len() < MAX_ITEMS {
                items.push(item);
            }
        })?;
        Ok(if count == items.len() { Form::Sequence(items) } else { LARGE_SEQUENCE })
    }

    /// Reads a collection from its opening bracket on, and returns the number of its items.
    fn items(&mut self, end: u8, depth: usize, keep: usize, mut each: impl FnMut(Form<'a>)) -> Result<usize, SimError> {
        self.advance(1);
        let mut count = 0;
        while !self.close(end, depth + 1)? {
            each(self.form(depth + 1, keep)?);
            count += 1;
        }
        Ok(count)
    }

    /// Reads a form that begins with `#`. A tagged form counts as the form without its tag.
    fn dispatch(&mut self, depth: usize, keep: usize) -> Result<Form<'a>, SimError> {
        self.advance(1);
        match self.rest.as_bytes().first() {
            Some(b'{') => self.items(b'}', depth, 0, drop).map(|_| Form::Other("a set")),
            Some(b'"') => self.quoted().map(|_| Form::Other("a regular expression")),
            Some(b'#' | b'\'') => {
                self.token();
                Ok(Form::Other("a symbolic value"))
            }
            _ => {
                self.token();
                self.form(depth + 1, keep)
            }
        }
    }

    /// Reads a string and returns what is between its quotes, still escaped.
    fn quoted(&mut self) -> Result<&'a str, SimError> {
        let mut at = 1;
        loop {
            match self.rest.as_bytes().get(at) {
                None => return Err(reasons::unclosed_string()),
                Some(b'"') => return Ok(&self.advance(at + 1)[1..at]),
                Some(b'\\') => at += 2,
                Some(_) => at += 1,
            }
        }
    }

    fn token(&mut self) -> &'a str {
        let is_end = |c: char| c.is_whitespace() || matches!(c, ',' | ';' | '"' | '[' | ']' | '(' | ')' | '{' | '}');
        let (token, rest) = self.rest.split_at(self.rest.find(is_end).unwrap_or(self.rest.len()));
        self.rest = rest;
        token
    }

    /// Consumes the bracket `end` if it comes next.
    fn close(&mut self, end: u8, depth: usize) -> Result<bool, SimError> {
        let is_end = self.peek(depth)?.ok_or_else(reasons::truncated_form)? == end;
        if is_end {
            self.advance(1);
        }
        Ok(is_end)
    }

    /// Skips whitespace, comments and discarded forms (`#_`), and returns the next byte without consuming it.
    fn peek(&mut self, depth: usize) -> Result<Option<u8>, SimError> {
        self.skip_blanks();
        while self.rest.starts_with("#_") {
            self.advance(2);
            self.form(depth + 1, 0)?;
            self.skip_blanks();
        }
        Ok(self.rest.as_bytes().first().copied())
    }

    /// As [`Self::peek`], and also skips tags such as `#jepsen.history.Op`.
    fn peek_past_tags(&mut self) -> Result<Option<u8>, SimError> {
        loop {
            let next = self.peek(0)?;
            if !matches!(self.rest.as_bytes(), [b'#', first, ..] if first.is_ascii_alphabetic()) {
                return Ok(next);
            }
            self.token();
        }
    }

    fn skip_blanks(&mut self) {
        loop {
            self.advance(self.rest.find(|c: char| !c.is_whitespace() && c != ',').unwrap_or(self.rest.len()));
            if !self.rest.starts_with(';') {
                return;
            }
            self.advance(self.rest.find(['\n', '\r']).unwrap_or(self.rest.len()));
        }
    }

    fn advance(&mut self, bytes: usize) -> &'a str {
        let (passed, rest) = self.rest.split_at(bytes);
        self.line += passed.matches('\n').count();
        self.rest = rest;
        passed
    }
}

fn atom(token: &str) -> Form<'_> {
    let digits = token.strip_prefix(['-', '+']).unwrap_or(token);
    match (token, digits.as_bytes()) {
        ("nil", _) => Form::Nil,
        ("true", _) => Form::Bool(true),
        ("false", _) => Form::Bool(false),
        // EDN forbids a leading zero, and Clojure reads it as octal.
        (_, [b'0', b'0'..=b'9', ..]) => Form::Other("a number with a leading zero"),
        (_, [b'0'..=b'9', ..]) => {
            let integer = token.strip_suffix('N').unwrap_or(token).parse();
            integer.map_or(Form::Number(token), Form::Integer)
        }
        _ => token.strip_prefix(':').map_or(Form::Symbol(token), Form::Keyword),
    }
}

/// Resolves the escapes in a string. `None` if one is invalid.
fn unescape(escaped: &str) -> Option<Cow<'_, str>> {
    if !escaped.contains('\\') {
        return Some(escaped.into());
    }
    // UTF-16, because a character outside the basic plane is escaped as two surrogates.
    let mut units = Vec::new();
    let mut rest = escaped;
    while let Some((plain, escape)) = rest.split_once('\\') {
        units.extend(plain.encode_utf16());
        let (unit, length) = match escape.as_bytes().first()? {
            b'n' => (0x0a, 1),
            b't' => (0x09, 1),
            b'r' => (0x0d, 1),
            b'b' => (0x08, 1),
            b'f' => (0x0c, 1),
            same @ (b'"' | b'\\' | b'/') => (u16::from(*same), 1),
            b'u' => (u16::from_str_radix(escape.get(1..5)?, 16).ok()?, 5),
            _ => return None,
        };
        units.push(unit);
        rest = &escape[length..];
    }
    units.extend(rest.encode_utf16());
    String::from_utf16(&units).ok().map(Cow::Owned)
}
