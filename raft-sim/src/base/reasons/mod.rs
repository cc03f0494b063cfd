//! Errors as data: one table gives each error its English message, and a reason with arguments for other languages.
//!
//! [`SimError`] and [`Expected`](crate::Expected) are exhaustive and hold only the message. So a template works in both
//! directions: a function of the table fills it, and [`Reason::of`] reads the arguments back.

use std::fmt::Display;

use super::error::{ErrorCode, SimError};
use super::suggest::closest_name;

/// Defines a function for each row, a list of rows for each group, and the TypeScript type of all rows.
macro_rules! reasons {
    ($($(#[$doc:meta])* $group:ident { $($code:ident $name:ident($($arg:ident),*) $template:literal;)* })*) => {
        $(
            $(#[$doc])*
            #[allow(dead_code, reason = "a build without the tools does not look at their rows")]
            pub(super) const $group: &[super::Row] = &[$((stringify!($name), $template)),*];
            $(
                #[doc = $template]
                pub fn $name($($arg: impl std::fmt::Display),*) -> crate::base::error::SimError {
                    super::fill(crate::base::error::ErrorCode::$code, $template, &[$(&$arg),*])
                }
            )*
        )*

        #[cfg(test)]
        pub(super) const PARAMETERS: &[&[&str]] = &[$($(&[$(stringify!($arg)),*],)*)*];

        #[cfg(feature = "ts")]
        #[wasm_bindgen::prelude::wasm_bindgen(typescript_custom_section)]
        const TYPE: &str = concat!(
            "/** The engine's reasons for errors, in snake case, each with the names of its arguments. */\n",
            "export interface ReasonTable {\n",
            $($("    ", stringify!($name), ": never", $(" | \"", stringify!($arg), "\"",)* ";\n",)*)*
            "}"
        );
    };
}

mod table;

pub use table::*;

/// The name of a reason in snake case, and its template.
type Row = (&'static str, &'static str);

/// The engine module, which every page downloads, has neither the checkers nor the tools.
const GROUPS: &[&[Row]] = &[
    DOCUMENTS,
    SETTINGS,
    ACTIONS,
    DESIGNS,
    SCENARIOS,
    TIMELINES,
    #[cfg(feature = "judges")]
    TOOLS,
    #[cfg(feature = "judges")]
    HISTORIES,
    #[cfg(feature = "judges")]
    WARNINGS,
];

/// What may follow any message.
const SUGGESTION: (&str, &str) = ("; did you mean \"", "\"?");
/// A quoted argument is cut to this many characters.
const MAX_QUOTED: usize = 60;

/// Why an error happened, independent of language.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reason<'a> {
    /// The name in snake case, such as `no_such_server`.
    pub name: &'static str,
    /// The arguments by name, as the message writes them. `suggestion` is a valid name that is spelt similarly.
    pub args: Vec<(&'static str, &'a str)>,
}

impl<'a> Reason<'a> {
    /// The reason for a message of this crate; `None` for any other text.
    pub fn of(message: &'a str) -> Option<Self> {
        let split = message.strip_suffix(SUGGESTION.1).and_then(|rest| rest.rsplit_once(SUGGESTION.0));
        let (message, suggestion) = split.map_or((message, None), |(message, name)| (message, Some(name)));
        let rows = GROUPS.iter().copied().flatten();
        let fitting = rows.filter_map(|&(name, template)| Some(Self { name, args: read(template, message)? }));
        // The template that explains most of the message leaves the least to its arguments.
        let mut reason =
            fitting.min_by_key(|reason| reason.args.iter().map(|(_, value)| value.len()).sum::<usize>())?;
        reason.args.extend(suggestion.map(|name| ("suggestion", name)));
        Some(reason)
    }

    /// The argument with this name.
    pub fn arg(&self, name: &str) -> Option<&'a str> {
        self.args.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
    }
}

impl SimError {
    /// The reason and its arguments; `None` if the message is not one of this crate.
    pub fn reason(&self) -> Option<Reason<'_>> {
        Reason::of(&self.message)
    }

    /// The same error with another code.
    #[doc(hidden)]
    #[must_use]
    pub fn with_code(self, code: ErrorCode) -> Self {
        Self { code, ..self }
    }

    /// Suggests the candidate that `name` most likely misspells, if one is close.
    pub(crate) fn suggesting(mut self, name: &str, candidates: &[&str]) -> Self {
        if let Some(near) = closest_name(name, candidates.iter().copied()) {
            self.message.extend([SUGGESTION.0, near, SUGGESTION.1]);
        }
        self
    }
}

/// The text before the first argument of a template, then each argument's name with the text after it.
fn pieces(template: &'static str) -> (&'static str, impl Iterator<Item = (&'static str, &'static str)>) {
    let mut parts = template.split('{');
    (parts.next().unwrap_or_default(), parts.filter_map(|part| part.split_once('}')))
}

fn fill(code: ErrorCode, template: &'static str, args: &[&dyn Display]) -> SimError {
    let (start, rest) = pieces(template);
    let mut message = String::from(start);
    for ((_, after), arg) in rest.zip(args) {
        let value = arg.to_string();
        if after.starts_with('"') {
            let quoted = format!("{:?}", value.chars().take(MAX_QUOTED).collect::<String>());
            message += &quoted[1..quoted.len() - 1];
        } else {
            message += &value;
        }
        message += after;
    }
    SimError::new(code, message)
}

/// The inverse of [`fill`].
fn read<'a>(template: &'static str, message: &'a str) -> Option<Vec<(&'static str, &'a str)>> {
    let (start, pieces) = pieces(template);
    let (mut rest, mut args) = (message.strip_prefix(start)?, Vec::new());
    let mut pieces = pieces.peekable();
    while let Some((name, after)) = pieces.next() {
        let end = if after.starts_with('"') {
            closing_quote(rest)?
        } else if pieces.peek().is_none() {
            rest.strip_suffix(after)?.len()
        } else {
            rest.find(after)?
        };
        args.push((name, &rest[..end]));
        rest = rest[end..].strip_prefix(after)?;
    }
    rest.is_empty().then_some(args)
}

fn closing_quote(text: &str) -> Option<usize> {
    let mut is_escaped = false;
    text.bytes().position(|byte| {
        let is_closing = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_closing
    })
}

#[cfg(all(test, feature = "judges"))]
mod tests {
    use super::*;

    #[test]
    fn every_message_gives_back_its_reason_and_arguments() {
        let rows: Vec<_> = GROUPS.iter().copied().flatten().collect();
        assert_eq!(rows.len(), PARAMETERS.len(), "a group is missing from GROUPS");
        for (&&(name, template), parameters) in rows.iter().zip(PARAMETERS) {
            let values: Vec<_> = (1..=parameters.len()).map(|number| number.to_string()).collect();
            let args: Vec<_> = values.iter().map(|value| value as &dyn Display).collect();
            let error = fill(ErrorCode::Refused, template, &args).suggesting("crush", &["crash"]);
            let named = parameters.iter().copied().zip(values.iter().map(String::as_str));
            assert_eq!(error.reason(), Some(Reason { name, args: named.chain([("suggestion", "crash")]).collect() }));
        }
    }

    #[test]
    fn what_a_user_wrote_cannot_change_the_reason() {
        for (_, text) in GROUPS.iter().copied().flatten().chain(&[("", r#"x"; did you mean "y"?"#), ("", "é\\")]) {
            for (error, name) in [
                (no_such_rule(text), "no_such_rule"),
                (no_such_variant(text, text, "a, b"), "no_such_variant"),
                (needs_number(serde_json::Value::from(*text)), "needs_number"),
            ] {
                let reason = error.reason().map(|reason| (reason.name, reason.arg("suggestion")));
                assert_eq!(reason, Some((name, None)), "{error}");
            }
        }
        assert_eq!(Reason::of("a program's own message"), None);
    }
}
