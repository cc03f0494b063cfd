//! `history-jsonl` and `edn`: the operations of the clients.

use std::io::Write;

use super::{ExportError, Format};
use crate::check::consistency::{Act, History, Status};

/// Writes a history under the scenario's id, with the "modified Raft" mark if there is one. Returns a warning if Knossos cannot
/// check the EDN.
pub(super) fn write(
    history: History,
    id: &str,
    mark: Option<&str>,
    format: Format,
    out: &mut dyn Write,
) -> Result<Option<String>, ExportError> {
    let history = History { name: mark.map_or_else(|| id.to_owned(), |mark| format!("{id} ({mark})")), ..history };
    if format == Format::HistoryJsonl {
        out.write_all(history.to_jsonl().as_bytes())?;
        return Ok(None);
    }
    let text = history.to_edn();
    let (header, rest) = text.split_at(text.find('\n').map_or(text.len(), |at| at + 1));
    write!(out, "{header}{}{rest}", mark.map_or_else(String::new, |mark| format!("; {mark}\n")))?;
    Ok(without_knossos_model(&history))
}

/// Names the operations that Knossos's `cas-register` does not have. It ignores failed operations.
fn without_knossos_model(history: &History) -> Option<String> {
    let operations = history.operations.iter().filter(|operation| operation.status != Status::Fail);
    let mut names: Vec<_> = operations
        .filter_map(|operation| match operation.act {
            Act::Append(_) => Some(":append"),
            Act::Delete => Some(":delete"),
            Act::Read(_) | Act::Write(_) | Act::Cas { .. } => None,
        })
        .collect();
    names.sort_unstable();
    names.dedup();
    (!names.is_empty()).then(|| format!("Knossos has no model for {}; raft-sim check has one", names.join(" and ")))
}
