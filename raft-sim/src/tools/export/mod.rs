//! Exports of a run for other tools, and traces that can be replayed.
//!
//! An export covers the current branch from the start of the run to the current moment. Every format is UTF-8 text.
//! `docs/reference/exports.md` describes them.

mod chrome;
mod history;
mod label;
mod mark;
mod mermaid;
mod participants;
mod replay;
mod rerun;
mod shiviz;
mod tla;
mod trace;
mod trace_items;

use std::fmt;
use std::io::{self, Write};

use super::scenario_runner::ScenarioRunner;
use crate::base::error::SimError;
use crate::base::reasons;
use crate::timeline::Timeline;
pub use replay::{Divergence, ReplayReport, Trace};
pub use shiviz::SHIVIZ_REGEX;

/// A format that a run can be exported in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Format {
    /// Every event, and the recording that reproduces them, as JSON; see [`Trace`].
    TraceJson,
    /// A log for ShiViz, with vector clocks.
    ShiViz,
    /// A Mermaid sequence diagram.
    Mermaid,
    /// Chrome trace events, for Perfetto and speedscope.
    ChromeTrace,
    /// The format of etcd's Raft trace validation, for TLC.
    Tla,
    /// The client history as JSON lines, for `raft-sim check`.
    HistoryJsonl,
    /// The client history in Jepsen's EDN.
    Edn,
}

impl Format {
    /// All of them.
    pub const ALL: [Self; 7] =
        [Self::TraceJson, Self::ShiViz, Self::Mermaid, Self::ChromeTrace, Self::Tla, Self::HistoryJsonl, Self::Edn];

    /// The name: `trace-json`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::TraceJson => "trace-json",
            Self::ShiViz => "shiviz",
            Self::Mermaid => "mermaid",
            Self::ChromeTrace => "chrome-trace",
            Self::Tla => "tla",
            Self::HistoryJsonl => "history-jsonl",
            Self::Edn => "edn",
        }
    }

    /// The format with a name.
    pub fn parse(name: &str) -> Result<Self, SimError> {
        Self::ALL.into_iter().find(|format| format.name() == name).ok_or_else(|| {
            let known: Vec<_> = Self::ALL.into_iter().map(Self::name).collect();
            reasons::no_such_format(name, known.join(", "))
        })
    }

    /// The file name extension, without the leading dot.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::TraceJson => "trace.json",
            Self::ShiViz => "shiviz.log",
            Self::Mermaid => "mmd",
            // speedscope reads `*.chrome.json` as a DevTools timeline, which is another format.
            Self::ChromeTrace => "perfetto.json",
            Self::Tla => "ndjson",
            Self::HistoryJsonl => "history.jsonl",
            Self::Edn => "edn",
        }
    }
}

/// What an export includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExportOptions {
    /// Whether a Mermaid diagram shows heartbeats and their replies. It always shows a rejected heartbeat. Default: true.
    pub heartbeats: bool,
}

impl Default for ExportOptions {
    fn default() -> Self {
        Self { heartbeats: true }
    }
}

/// Why a run was not exported. Part of it may have been written.
#[derive(Debug)]
#[non_exhaustive]
pub enum ExportError {
    /// The format cannot represent the run.
    Refused(SimError),
    /// It could not be written.
    Write(io::Error),
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(error) => error.fmt(f),
            Self::Write(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ExportError {}

impl From<SimError> for ExportError {
    fn from(error: SimError) -> Self {
        Self::Refused(error)
    }
}

impl From<io::Error> for ExportError {
    fn from(error: io::Error) -> Self {
        Self::Write(error)
    }
}

impl Timeline {
    /// Writes the current branch, from its start to the current moment. Returns a warning if the target tool cannot use all of
    /// the run.
    pub fn export(&self, format: Format, out: &mut dyn Write) -> Result<Option<String>, ExportError> {
        self.export_with(format, ExportOptions::default(), out)
    }

    /// [`Timeline::export`] with options.
    pub fn export_with(
        &self,
        format: Format,
        options: ExportOptions,
        out: &mut dyn Write,
    ) -> Result<Option<String>, ExportError> {
        match format {
            Format::TraceJson => trace::write(self, out).map(|()| None),
            Format::ShiViz => shiviz::write(self, out).map(|()| None),
            Format::ChromeTrace => chrome::write(self, out).map(|()| None),
            Format::Mermaid => mermaid::write(self, options, out),
            Format::Tla => tla::write(self, out),
            Format::HistoryJsonl | Format::Edn => history::write(
                self.world().history(),
                &self.scenario().id,
                mark::modified(self).as_deref(),
                format,
                out,
            ),
        }
    }

    /// [`Timeline::export`] into a string, without the warning.
    pub fn export_text(&self, format: Format) -> Result<String, SimError> {
        let mut bytes = Vec::new();
        match self.export(format, &mut bytes) {
            Ok(_) => Ok(String::from_utf8(bytes).expect("every format is text")),
            Err(ExportError::Refused(error)) => Err(error),
            Err(ExportError::Write(error)) => unreachable!("a vector takes every byte: {error}"),
        }
    }
}

impl ScenarioRunner {
    /// As [`Timeline::export_with`]. A design other than Raft has only its client history to export.
    pub fn export(
        &self,
        format: Format,
        options: ExportOptions,
        out: &mut dyn Write,
    ) -> Result<Option<String>, ExportError> {
        match self {
            Self::Raft(timeline) => timeline.export_with(format, options, out),
            Self::Contrast(timeline) if matches!(format, Format::HistoryJsonl | Format::Edn) => {
                history::write(timeline.world().history(), &timeline.scenario().id, None, format, out)
            }
            Self::Contrast(timeline) => {
                let design = timeline.world().config().design.name();
                Err(reasons::format_needs_raft(design).into())
            }
        }
    }
}

/// JSON on one line.
fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("exported maps have string keys")
}
