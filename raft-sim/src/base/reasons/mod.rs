//! Errors as data: one table gives each error its English message, and a reason with arguments for other languages.

use std::fmt::Display;

use super::error::{ErrorCode, SimError};
use super::suggest::closest_name;

/// Defines a function for each row, and the TypeScript type of all rows.
macro_rules! reasons {
    ($($code:ident $name:ident($($arg:ident),*) $template:literal;)*) => {
        $(
            #[doc = $template]
            pub fn $name($($arg: impl std::fmt::Display),*) -> crate::base::error::SimError {
                super::fill(crate::base::error::ErrorCode::$code, stringify!($name), $template, &[$(&$arg),*])
            }
        )*

        /// Each template, with the parameters of its function.
        #[cfg(test)]
        pub(super) const ROWS: &[(&str, &[&str])] = &[$(($template, &[$(stringify!($arg)),*])),*];

        #[cfg(feature = "ts")]
        #[wasm_bindgen::prelude::wasm_bindgen(typescript_custom_section)]
        const TYPE: &str = concat!(
            "/** The engine's reasons for errors, in snake case, each with the names of its arguments. */\n",
            "export interface ReasonTable {\n",
            $("    ", stringify!($name), ": never", $(" | \"", stringify!($arg), "\"",)* ";\n",)*
            "}"
        );
    };
}

mod table;

pub use table::*;

/// A quoted argument is cut to this many characters.
const MAX_QUOTED: usize = 60;

/// Why an error happened, independent of language.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reason {
    /// The name in snake case, such as `no_such_server`.
    pub name: &'static str,
    /// The arguments by name, as the message writes them. `suggestion` is a valid name that is spelt similarly.
    pub args: Vec<(&'static str, String)>,
}

impl Reason {
    /// The argument with this name.
    pub fn arg(&self, name: &str) -> Option<&str> {
        self.args.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }
}

impl SimError {
    /// The reason and its arguments; `None` for an error from [`SimError::new`].
    pub fn reason(&self) -> Option<&Reason> {
        self.reason.as_deref()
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
            self.message.extend(["; did you mean \"", near, "\"?"]);
            if let Some(reason) = &mut self.reason {
                reason.args.push(("suggestion", near.to_owned()));
            }
        }
        self
    }
}

/// The text before the first argument of a template, then each argument's name with the text after it.
fn pieces(template: &'static str) -> (&'static str, impl Iterator<Item = (&'static str, &'static str)>) {
    let mut parts = template.split('{');
    (parts.next().unwrap_or_default(), parts.filter_map(|part| part.split_once('}')))
}

fn fill(code: ErrorCode, name: &'static str, template: &'static str, values: &[&dyn Display]) -> SimError {
    let (start, rest) = pieces(template);
    let mut message = String::from(start);
    let mut args = Vec::new();
    for ((parameter, after), value) in rest.zip(values) {
        let value = value.to_string();
        let is_quoted = after.starts_with('"');
        let value = if is_quoted { escaped(&value) } else { value };
        message.extend([value.as_str(), after]);
        args.push((parameter, value));
    }
    SimError { code, message, path: None, reason: Some(Box::new(Reason { name, args })) }
}

/// The start of a text, as it is written between double quotes.
fn escaped(text: &str) -> String {
    let quoted = format!("{:?}", text.chars().take(MAX_QUOTED).collect::<String>());
    quoted[1..quoted.len() - 1].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_template_names_its_parameters_in_order() {
        for &(template, parameters) in ROWS {
            let named: Vec<_> = pieces(template).1.map(|(name, _)| name).collect();
            assert_eq!(named, parameters, "{template}");
        }
    }

    #[test]
    fn an_error_keeps_its_reason_and_arguments() {
        let error = no_such_action("crush").suggesting("crush", &["crash"]).at("type");
        assert_eq!(error.to_string(), r#"type: there is no action "crush"; did you mean "crash"?"#);
        let args = vec![("name", "crush".to_owned()), ("suggestion", "crash".to_owned())];
        assert_eq!(error.reason(), Some(&Reason { name: "no_such_action", args }));
    }

    #[test]
    fn a_quoted_argument_is_escaped_and_cut() {
        let argument = |name: &str| no_such_rule(name).reason().and_then(|it| it.arg("name")).map(String::from);
        assert_eq!(argument("a\"\n"), Some(r#"a\"\n"#.to_owned()));
        assert_eq!(argument(&"é".repeat(MAX_QUOTED + 1)), Some("é".repeat(MAX_QUOTED)));
    }

    #[test]
    fn a_message_alone_has_no_reason() {
        assert_eq!(SimError::new(ErrorCode::Refused, missing_field().message).reason(), None);
    }
}
