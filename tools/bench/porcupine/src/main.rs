//! The peer of `raft-sim/examples/checker_speed.rs`: checks one of its `history-jsonl` files with porcupine-rs.
//!
//! Prints `Ok`, `Illegal` or `Unknown`, and the milliseconds that the check took without reading the file.

use std::collections::BTreeMap;
use std::error::Error;
use std::sync::Arc;
use std::time::{Duration, Instant};

use porcupine_rs::{Model, Operation, check_operations_timeout};
use serde::Deserialize;
use serde_json::Value;

/// The search caches every state that it visits, so a longer limit needs many gigabytes.
const TIME_LIMIT: Duration = Duration::from_secs(5);

#[derive(Deserialize)]
struct Line {
    op: String,
    key: Arc<str>,
    #[serde(default)]
    value: Value,
    #[serde(default)]
    result: Value,
    call: i64,
    #[serde(rename = "return")]
    returned: Option<i64>,
    status: String,
}

/// The value of a key. An unset key is the empty text.
type Text = Arc<str>;

#[derive(Clone, Debug)]
enum Request {
    Read(Text),
    Write(Text),
    Append(Text),
    Cas { expected: Text, new: Text, swapped: bool },
}

#[derive(Clone)]
struct Store;

impl Model for Store {
    type State = Text;
    type Op = (Arc<str>, Request);
    type Metadata = ();

    fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
        let mut by_key = BTreeMap::<&str, Vec<_>>::new();
        for operation in history {
            by_key.entry(&operation.op.0).or_default().push(operation.clone());
        }
        by_key.into_values().collect()
    }

    fn init() -> Text {
        Text::default()
    }

    fn step(state: &Text, (_, request): &Self::Op) -> (bool, Text) {
        match request {
            Request::Read(value) => (value == state, state.clone()),
            Request::Write(value) => (true, value.clone()),
            Request::Append(value) => (true, format!("{state}{value}").into()),
            Request::Cas { expected, new, swapped } => {
                (*swapped == (expected == state), if *swapped { new } else { state }.clone())
            }
        }
    }
}

fn text(value: &Value) -> Text {
    match value {
        Value::Null => Text::default(),
        Value::String(text) => text.as_str().into(),
        other => other.to_string().into(),
    }
}

/// `None` for a read without a result, which constrains nothing. A write of unknown outcome never returns.
fn operation(line: Line) -> Result<Option<Operation<Store>>, String> {
    let request = match (line.op.as_str(), line.status.as_str()) {
        ("read" | "get", "unknown") => return Ok(None),
        ("read" | "get", "ok") => Request::Read(text(&line.result)),
        ("write" | "put", "ok" | "unknown") => Request::Write(text(&line.value)),
        ("append", "ok" | "unknown") => Request::Append(text(&line.value)),
        ("cas", "ok") => {
            Request::Cas { expected: text(&line.value[0]), new: text(&line.value[1]), swapped: line.result != false }
        }
        (op, status) => return Err(format!("the benchmark has no {op} with status {status}")),
    };
    let return_time = line.returned.filter(|_| line.status == "ok").unwrap_or(i64::MAX);
    Ok(Some(Operation { client_id: None, call_time: line.call, return_time, op: (line.key, request), metadata: None }))
}

fn main() -> Result<(), Box<dyn Error>> {
    let file = std::fs::read_to_string(std::env::args().nth(1).ok_or("name a history-jsonl file")?)?;
    let mut history = Vec::new();
    for line in file.lines().skip(1) {
        history.extend(operation(serde_json::from_str(line)?)?);
    }
    let start = Instant::now();
    let verdict = check_operations_timeout(&history, TIME_LIMIT);
    println!("{verdict:?} {}", start.elapsed().as_secs_f64() * 1e3);
    Ok(())
}
