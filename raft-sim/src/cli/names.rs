//! Option values that are names from a fixed list: rules, styles, formats.

use std::ffi::OsStr;

use clap::builder::{PossibleValue, StringValueParser, TypedValueParser};
use raft_sim::chaos::Style;
use raft_sim::{RuleName, closest_name};

/// A value parser that accepts `persist-vote` and `persistVote` alike, suggests the closest name for a typo, and gives the
/// names to `--help` and shell completion.
#[derive(Clone)]
pub(super) struct Names<T> {
    /// What one of them is called in an error: `rule`.
    kind: &'static str,
    values: Vec<(String, T)>,
}

impl<T: Clone> Names<T> {
    pub(super) fn new(kind: &'static str, values: impl IntoIterator<Item = (impl Into<String>, T)>) -> Self {
        Self { kind, values: values.into_iter().map(|(name, value)| (name.into(), value)).collect() }
    }

    fn find(&self, typed: &str) -> Result<T, String> {
        let found = self.values.iter().find(|(name, _)| normalize(name) == normalize(typed));
        found.map(|(_, value)| value.clone()).ok_or_else(|| {
            let names = || self.values.iter().map(|(name, _)| name.as_str());
            let hint = did_you_mean(typed, names())
                .unwrap_or_else(|| format!("choose from {}", names().collect::<Vec<_>>().join(", ")));
            format!("there is no {} {typed}; {hint}", self.kind)
        })
    }
}

impl<T: Clone + Send + Sync + 'static> TypedValueParser for Names<T> {
    type Value = T;

    fn parse_ref(&self, command: &clap::Command, arg: Option<&clap::Arg>, value: &OsStr) -> Result<T, clap::Error> {
        let names = self.clone();
        StringValueParser::new().try_map(move |typed| names.find(&typed)).parse_ref(command, arg, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(self.values.iter().map(|(name, _)| PossibleValue::new(name.clone()))))
    }
}

pub(super) fn rules() -> Names<RuleName> {
    Names::new("rule", RuleName::ALL.iter().map(|&rule| (rule.name(), rule)))
}

pub(super) fn styles() -> Names<Style> {
    Names::new("style", Style::ALL.iter().map(|&style| (style.name(), style)))
}

/// The names of `values`, and `all`, which selects every one.
pub(super) fn one_or_all<T: Copy>(kind: &'static str, values: &[T], name: fn(T) -> &'static str) -> Names<Vec<T>> {
    let each = values.iter().map(|&value| (name(value), vec![value]));
    Names::new(kind, each.chain([("all", values.to_vec())]))
}

/// The question that suggests the name closest to `typed`, if one is close.
pub(super) fn did_you_mean<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> Option<String> {
    closest_name(typed, names).map(|name| format!("did you mean {name}?"))
}

fn normalize(name: &str) -> String {
    name.replace(['-', '_'], "").to_ascii_lowercase()
}
