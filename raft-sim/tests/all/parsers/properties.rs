//! What must hold for any input to each parser, besides not panicking. The fuzz targets in `raft-sim/fuzz` include this file.
//!
//! Each function returns whether the input was accepted.

use raft_sim::consistency::{HistoryFile, Level, ReadOptions, Value, Verdict};
use raft_sim::export::Trace;
use raft_sim::logs::{Logs, MAX_ENTRIES, MAX_SERVERS, MAX_TERM};
use raft_sim::{Action, Condition, ExplorerConfig, IncrementalParser, Recording, Scenario, strip_jsonc};

/// A history is refused with a line, or is valid, can be checked, and has its operations on lines that exist.
pub(crate) fn history(text: &str) -> bool {
    _ = text.parse::<Value>();
    let file = match HistoryFile::parse(text, &ReadOptions::default()) {
        Ok(file) => file,
        Err(error) => {
            assert!(error.path.is_some_and(|path| path.starts_with("line ")), "{text}");
            return false;
        }
    };
    assert_eq!(file.history().validate(), Ok(()), "{text}");
    let lines = 1..=text.split(['\n', '\r']).count() as u32;
    let located = file.operations().filter(|(_, at)| lines.contains(&at.line));
    assert_eq!(located.count(), file.history().operations.len(), "{text}");
    if let Ok(Verdict::Violated(conflict)) = file.check(Level::Linearizable, &[], 1_000, &|_| {}) {
        assert!(conflict.operations.iter().all(|id| file.locate(&[*id]).len() == 1), "{text}");
    }
    true
}

/// Stripping comments keeps offsets and leaves plain JSON alone. A scenario reads the same whole, in slices, and rewritten.
pub(crate) fn document(text: &str) -> bool {
    let plain = strip_jsonc(text);
    assert!(
        plain.len() == text.len() && plain.bytes().zip(text.bytes()).all(|(a, b)| a == b || (a == b' ' && b != b'\n'))
    );
    if serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok() {
        assert_eq!(plain, text);
    }
    let scenario = Scenario::parse(text).ok();
    let sliced = IncrementalParser::scenario(text.into()).and_then(IncrementalParser::finish).ok();
    assert_eq!(sliced.filter(|scenario| scenario.validate().is_ok()), scenario, "{text}");
    if let Some(scenario) = &scenario {
        assert_eq!(Scenario::parse(&serde_json::to_string(scenario).unwrap()).as_ref(), Ok(scenario), "{text}");
    }
    let others = [
        Recording::parse(text).is_ok(),
        Trace::parse(text).is_ok(),
        Action::parse(text).is_ok(),
        Condition::parse(text).is_ok(),
        ExplorerConfig::parse(text).is_ok(),
    ];
    scenario.is_some() || others.contains(&true)
}

/// Typed logs are refused with a line, or are within the limits and can be analyzed.
pub(crate) fn logs(text: &str) -> bool {
    let logs = match Logs::parse(text) {
        Ok(logs) => logs,
        Err(error) => {
            assert!((1..=text.len() + 1).contains(&error.line), "{text}");
            return false;
        }
    };
    assert!((1..=MAX_SERVERS).contains(&logs.servers().len()), "{text}");
    for log in logs.servers() {
        assert!(log.terms.len() <= MAX_ENTRIES && log.terms.iter().all(|term| *term <= MAX_TERM), "{text}");
    }
    assert_eq!(logs.analyze(0).logs.len(), logs.servers().len(), "{text}");
    true
}
