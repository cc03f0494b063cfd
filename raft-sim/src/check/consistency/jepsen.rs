//! Writes histories in Jepsen's EDN: one map for each invocation and one for each completion.

use std::collections::BTreeMap;
use std::fmt::Write;

use super::history::{Act, History, Operation, Status};
use super::jsonl::header;
use super::value::quoted;

/// Precedes the header, which is a comment to Jepsen.
pub(super) const HEADER: &str = "; ";

/// Writes a history. A process that does not know what became of a call is dead in Jepsen, and a process has one
/// call at a time: the client goes on as another process, and an extra field says which client it is.
pub(super) fn write(history: &History) -> String {
    let mut out = format!("{HEADER}{}\n", header(history));
    // At equal times calls come first, so that nothing is ordered that was not.
    let mut moments = Vec::new();
    for (at, operation) in history.operations.iter().enumerate() {
        moments.push((operation.call, false, at));
        moments.extend(operation.returned.map(|time| (time, true, at)));
    }
    moments.sort_unstable();
    let mut free: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    let mut next = history.operations.iter().map(|operation| operation.client + 1).max().unwrap_or_default();
    let mut known = std::collections::BTreeSet::new();
    let mut processes = vec![0; history.operations.len()];
    for (index, (time, is_return, at)) in moments.into_iter().enumerate() {
        let operation = &history.operations[at];
        let Operation { client, key, act, status, .. } = operation;
        if !is_return {
            let idle = free.entry(*client).or_default();
            processes[at] = idle.pop().unwrap_or_else(|| if known.insert(*client) { *client } else { next });
            next += u64::from(processes[at] == next);
        } else if *status != Status::Unknown {
            free.entry(*client).or_default().push(processes[at]);
        }
        // Knossos takes every :ok cas for a successful swap.
        let is_mismatch = is_return && *status == Status::Ok && matches!(act, Act::Cas { swapped: false, .. });
        let kind = match status {
            _ if !is_return => "invoke",
            _ if is_mismatch => "fail",
            Status::Ok => "ok",
            Status::Fail => "fail",
            Status::Unknown => "info",
        };
        let value = match act {
            Act::Read(value) if is_return => value.to_edn(),
            Act::Read(_) | Act::Delete => "nil".into(),
            Act::Write(value) => value.to_edn(),
            Act::Append(piece) => quoted(piece),
            Act::Cas { expected, new, .. } => format!("[{} {}]", expected.to_edn(), new.to_edn()),
        };
        // Knossos knows only :read and :write, whatever the model calls them.
        let name = match act {
            Act::Read(_) => "read",
            Act::Write(_) => "write",
            _ => act.name(history.model),
        };
        // Jepsen counts nanoseconds.
        let time = u128::from(time) * 1_000;
        let extra = if is_mismatch { ", :mismatch true" } else { "" };
        let process = processes[at];
        _ = writeln!(
            out,
            "{{:process {process}, :type :{kind}, :f :{name}, :value [{} {value}], :client {client}, :index {index}, \
             :time {time}{extra}}}",
            quoted(key)
        );
    }
    out
}
