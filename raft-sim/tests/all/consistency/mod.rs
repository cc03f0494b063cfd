//! The consistency checkers: the formats of histories, the verdicts, and their witnesses.

mod agreement;
mod formats;
mod jepsen;
mod levels;
mod oracle;
mod program;
mod verdicts;
