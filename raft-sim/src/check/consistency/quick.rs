//! A fast path for lines as programs write them: all fields, in the documented order, without escapes.
//!
//! Any other line is left to the general parser, which can report errors.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::history::{Act, Operation};
use super::jsonl::STATUSES;
use super::value::{MAX_INTEGER, Value};
use crate::base::limits::{MAX_HISTORY_VALUE_BYTES, MAX_TEXT_BYTES};

/// Interns keys.
#[derive(Default)]
pub(super) struct Keys(BTreeSet<Arc<str>>);

impl Keys {
    fn get(&mut self, key: &str) -> Arc<str> {
        if let Some(known) = self.0.get(key) {
            return known.clone();
        }
        let key: Arc<str> = key.into();
        self.0.insert(key.clone());
        key
    }
}

/// The operation on the first line of a text, if the fast path applies, and the remaining lines.
pub(super) fn operation<'a>(text: &'a str, keys: &mut Keys) -> Option<(Operation, &'a str)> {
    let mut line = Line { text, at: 0 };
    line.sign(b'{')?;
    let id = line.field("\"id\":")?.whole()?;
    let client = line.next()?.field("\"client\":")?.whole()?;
    let op = line.next()?.field("\"op\":")?.text()?;
    let key = line.next()?.field("\"key\":")?.text().filter(|key| key.len() <= MAX_TEXT_BYTES)?;
    let value = line.next()?.field("\"value\":")?.asked()?;
    let call = line.next()?.field("\"call\":")?.whole()?;
    let returned = line.next()?.field("\"return\":")?;
    let returned = if returned.skip("null").is_some() { None } else { Some(returned.whole()?) };
    let status = line.next()?.field("\"status\":")?.text()?;
    let result = line.next()?.field("\"result\":")?.value()?;
    line.sign(b'}')?;
    if line.at < text.len() {
        line.sign(b'\n')?;
    }
    let rest = &text[line.at..];
    let act = match (op, value, result) {
        ("read" | "get", Asked::One(Value::Null), result) => Act::Read(result),
        ("write" | "put", Asked::One(value), Value::Null) => Act::Write(value),
        ("append", Asked::One(Value::Text(piece)), Value::Null) => Act::Append(piece),
        ("delete", Asked::One(Value::Null), Value::Null) => Act::Delete,
        ("cas", Asked::Two(expected, new), Value::Null | Value::Bool(true)) => {
            Act::Cas { expected, new, swapped: true }
        }
        ("cas", Asked::Two(expected, new), Value::Bool(false)) => Act::Cas { expected, new, swapped: false },
        _ => return None,
    };
    let (_, status) = *STATUSES.iter().find(|(name, _)| *name == status)?;
    Some((Operation { id, client, key: keys.get(key), act, call, returned, status }, rest))
}

/// A value, or the two of a cas.
enum Asked {
    One(Value),
    Two(Value, Value),
}

/// A line that is read from left to right. Some programs write a space after each comma and colon.
struct Line<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Line<'a> {
    fn rest(&self) -> &'a [u8] {
        &self.text.as_bytes()[self.at..]
    }

    fn sign(&mut self, expected: u8) -> Option<()> {
        (self.rest().first() == Some(&expected)).then(|| self.at += 1)
    }

    fn skip(&mut self, expected: &str) -> Option<()> {
        self.rest().starts_with(expected.as_bytes()).then(|| self.at += expected.len())
    }

    /// Goes to what follows a comma.
    fn next(&mut self) -> Option<&mut Self> {
        self.sign(b',')?;
        _ = self.sign(b' ');
        Some(self)
    }

    /// Goes to the value of a field.
    fn field(&mut self, name: &str) -> Option<&mut Self> {
        self.skip(name)?;
        _ = self.sign(b' ');
        Some(self)
    }

    /// A number without a sign that every reader of JSON holds exactly.
    fn whole(&mut self) -> Option<u64> {
        let rest = self.rest();
        let (mut number, mut digits) = (0, 0);
        // Reads one digit too many, so that a number that is too long is detected without overflow.
        for digit in rest.iter().map(|byte| byte.wrapping_sub(b'0')).take_while(|digit| *digit < 10).take(17) {
            number = number * 10 + u64::from(digit);
            digits += 1;
        }
        self.at += digits;
        let is_number = digits == 1 || (digits > 1 && rest[0] != b'0');
        let is_whole = !matches!(self.rest().first(), Some(b'.' | b'e' | b'E' | b'0'..=b'9'));
        (is_number && is_whole && number <= MAX_INTEGER as u64).then_some(number)
    }

    /// A text without escapes.
    fn text(&mut self) -> Option<&'a str> {
        self.sign(b'"')?;
        let start = self.at;
        let length = self.rest().iter().position(|byte| matches!(byte, b'"' | b'\\' | ..b' '))?;
        self.at += length;
        self.sign(b'"')?;
        Some(&self.text[start..start + length])
    }

    fn value(&mut self) -> Option<Value> {
        match self.rest().first()? {
            b'n' => self.skip("null").map(|()| Value::Null),
            b't' => self.skip("true").map(|()| Value::Bool(true)),
            b'f' => self.skip("false").map(|()| Value::Bool(false)),
            b'"' => self.text().filter(|text| text.len() <= MAX_HISTORY_VALUE_BYTES).map(Value::from),
            b'-' => {
                self.sign(b'-')?;
                self.whole().filter(|size| *size > 0).map(|size| Value::Integer(-(size as i64)))
            }
            _ => self.whole().map(|number| Value::Integer(number as i64)),
        }
    }

    fn asked(&mut self) -> Option<Asked> {
        if self.sign(b'[').is_none() {
            return self.value().map(Asked::One);
        }
        let first = self.value()?;
        let second = self.next()?.value()?;
        self.sign(b']').map(|()| Asked::Two(first, second))
    }
}

#[cfg(test)]
mod tests {
    use super::super::history::Model;
    use super::super::jsonl::read_carefully;
    use super::*;

    fn line(op: &str, value: &str, result: &str) -> String {
        let times = r#""call":1,"return":2,"status":"ok""#;
        format!(r#"{{"id":7,"client":1,"op":"{op}","key":"x","value":{value},{times},"result":{result}}}"#)
    }

    /// Goal: the fast path agrees with the general parser on every kind of operation.
    #[test]
    fn usual_lines_are_read_as_by_the_careful_reader() {
        let mut keys = Keys::default();
        for line in [
            line("read", "null", "null"),
            line("read", "null", "-3"),
            line("get", "null", r#""a text with ä""#),
            line("get", "null", "true"),
            line("write", "9007199254740991", "null"),
            line("put", "0", "null"),
            line("append", r#""""#, "null"),
            line("delete", "null", "null"),
            line("cas", "[null,1]", "null"),
            line("cas", r#"["a","b"]"#, "true"),
            line("cas", "[1,2]", "false"),
            line("cas", "[1,2]", "false").replace(':', ": ").replace(',', ", "),
            line("write", "1", "null")
                .replace("\"return\":2,\"status\":\"ok\"", "\"return\":null,\"status\":\"unknown\""),
        ] {
            let careful = read_carefully(&line, Model::Kv).ok();
            assert!(careful.is_some(), "{line}");
            assert_eq!(operation(&line, &mut keys), careful.clone().map(|one| (one, "")), "{line}");
            assert_eq!(operation(&format!("{line}\n\n?"), &mut keys), careful.map(|one| (one, "\n?")), "{line}");
        }
    }

    /// Goal: invalid or unusual lines are left to the general parser.
    #[test]
    fn unusual_lines_are_left_alone() {
        let mut keys = Keys::default();
        for line in [
            line("read", "1", "null"),
            line("write", "1", "1"),
            line("write", "[1,2]", "null"),
            line("write", "1.5", "null"),
            line("write", "1e3", "null"),
            line("write", "01", "null"),
            line("write", "-0", "null"),
            line("write", "9007199254740992", "null"),
            line("write", "18446744073709551615", "null"),
            line("write", r#""a \"text\"""#, "null"),
            line("write", "\"a\ttext\"", "null"),
            line("append", "1", "null"),
            line("cas", "[1]", "null"),
            line("cas", "[1,2,3]", "null"),
            line("cas", "[1,[2,3]]", "null"),
            line("cas", "[1,2]", "1"),
            line("grow", "null", "null"),
            line(r"r\u0065ad", "null", "null"),
            line("read", "null", r#"null,"more":1"#),
            format!("{} {{}}", line("read", "null", "null")),
            line("read", "null", "null").replace("\"id\":7", "\"id\":9007199254740992"),
            line("read", "null", "null").replace("\"id\":7", "\"id\":-7"),
            line("read", "null", "null").replace("\"ok\"", "\"fine\""),
            line("read", "null", "null").replace("\"key\":\"x\",", ""),
        ] {
            assert_eq!(operation(&line, &mut keys), None, "{line}");
        }
    }
}
