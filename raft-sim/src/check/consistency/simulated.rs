//! The history of the clients of a run.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::history::{Act, History, Model, Operation, Status};
use super::value::Value;
use crate::model::event::Outcome;
use crate::parts::client::{self, OperationKind};

impl History {
    /// Builds the client history of a run from its operations, given in the order of their calls. An operation's id is
    /// its position in that list; clients are numbered as [`clients_of`] lists them.
    ///
    /// Times are in microseconds. Simultaneous events are placed a microsecond apart, in the order in which they
    /// happened, so a call that follows a reply at the same simulated time is ordered after it.
    ///
    /// The history includes reads of every mode, even local ones, which guarantee nothing. A `sync` has no key and is
    /// omitted. A retried write is one operation, from its first call to its last return. A pending operation has an
    /// unknown outcome.
    pub fn of<'a>(name: impl Into<String>, operations: impl IntoIterator<Item = &'a client::Operation>) -> Self {
        let (mut clients, mut moments) = (BTreeMap::new(), Vec::new());
        let mut history = Self::new(name, Model::Kv);
        for (id, operation) in (0..).zip(operations) {
            let next = clients.len() as u64;
            let client = *clients.entry(&*operation.client).or_insert(next);
            let Some(act) = act(&operation.kind) else { continue };
            let status = match operation.outcome() {
                Some(Outcome::Ok) => Status::Ok,
                Some(Outcome::Fail) => Status::Fail,
                Some(Outcome::Unknown) | None => Status::Unknown,
            };
            // An operation with an unknown outcome has no return time.
            let returned = operation.returned.filter(|_| status != Status::Unknown).map(|(time, _)| time.0);
            let (key, call, at) = (operation.key.clone(), operation.called_at.0, history.operations.len());
            moments.push((operation.called, at, false));
            moments.extend(returned.map(|_| (operation.ended, at, true)));
            history.operations.push(Operation { id, client, key, act, call, returned, status });
        }
        moments.sort_unstable();
        let mut next = 0;
        for (_, at, is_return) in moments {
            let operation = &mut history.operations[at];
            let time = operation.returned.as_mut().filter(|_| is_return).unwrap_or(&mut operation.call);
            *time = next.max(*time);
            next = *time + 1;
        }
        history
    }
}

/// The names of the clients of some operations, in the order in which they first call.
pub fn clients_of<'a>(operations: impl IntoIterator<Item = &'a client::Operation>) -> Vec<Arc<str>> {
    let mut seen = BTreeSet::new();
    let clients = operations.into_iter().map(|operation| &operation.client);
    clients.filter(|client| seen.insert(&***client)).cloned().collect()
}

/// The request and its result. `None` for an operation without a key.
fn act(kind: &OperationKind) -> Option<Act> {
    let value = |text: &Option<Arc<str>>| text.clone().map_or(Value::Null, Value::Text);
    Some(match kind {
        OperationKind::Get { result, .. } => Act::Read(value(result)),
        OperationKind::Put { value } => Act::Write(Value::Text(value.clone())),
        OperationKind::Append { value } => Act::Append(value.clone()),
        OperationKind::Cas { expected, value: new, matched } => {
            // Without a response it may have succeeded.
            Act::Cas { expected: value(expected), new: Value::Text(new.clone()), swapped: matched.unwrap_or(true) }
        }
        OperationKind::Delete => Act::Delete,
        OperationKind::Sync => return None,
    })
}
