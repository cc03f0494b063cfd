//! What clients asked for, as plain objects, whatever design their servers follow.

use raft_core::SharedVec;
use raft_sim::{Operation, OperationKind, Outcome, ReadName};
use serde::Serialize;
use tsify::Tsify;

/// A client's operation and its result.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OperationView {
    id: u32,
    client: String,
    key: String,
    /// A `sync` has no key. It makes the client's next session read see everything that was committed when it was
    /// called.
    #[tsify(type = "'get' | 'put' | 'append' | 'cas' | 'delete' | 'sync'")]
    kind: &'static str,
    /// How a read is served; `null` for other operations.
    #[tsify(type = "ReadName | null")]
    mode: Option<ReadName>,
    /// The value written or read; `null` if the key was unset or there is no reply yet.
    #[tsify(type = "string | null")]
    value: Option<String>,
    /// The value that a compare-and-set expects; `null` if it expects an unset key, and for other operations.
    #[tsify(type = "string | null")]
    expected: Option<String>,
    /// Whether a compare-and-set found that value; `null` until it has a reply, and for other operations.
    #[tsify(type = "boolean | null")]
    matched: Option<bool>,
    called_ms: f64,
    #[tsify(type = "number | null")]
    returned_ms: Option<f64>,
    #[tsify(type = "'ok' | 'fail' | 'unknown' | null")]
    outcome: Option<&'static str>,
    /// The server that received the request.
    #[tsify(type = "number | null")]
    server: Option<f64>,
}

pub(crate) fn history(operations: &SharedVec<Operation>, first_id: u32, limit: u32) -> Vec<OperationView> {
    let operations = operations.iter().enumerate().skip(first_id as usize).take(limit as usize);
    let views = operations.map(|(id, operation)| {
        let (mode, result) = match &operation.kind {
            OperationKind::Get { mode, result } => (Some(*mode), result.as_deref()),
            _ => (None, None),
        };
        let (expected, matched) = match &operation.kind {
            OperationKind::Cas { expected, matched, .. } => (expected.as_deref(), *matched),
            _ => (None, None),
        };
        OperationView {
            id: id as u32,
            client: operation.client.to_string(),
            key: operation.key.to_string(),
            kind: operation.kind.name(),
            mode,
            value: operation.kind.value().or(result).map(Into::into),
            expected: expected.map(Into::into),
            matched,
            called_ms: operation.called_at.ms(),
            returned_ms: operation.returned.map(|(time, _)| time.ms()),
            outcome: operation.returned.map(|(_, outcome)| match outcome {
                Outcome::Ok => "ok",
                Outcome::Fail => "fail",
                Outcome::Unknown => "unknown",
            }),
            server: operation.server.map(|id| id.0 as f64),
        }
    });
    views.collect()
}
