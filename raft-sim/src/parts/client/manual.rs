//! Client operations that users and scripts request.

use raft_core::{LogIndex, NodeId};

use super::service::Service;
use super::{Clients, OperationKind, calls};
use crate::base::error::SimError;
use crate::base::limits::MAX_TEXT_BYTES;
use crate::base::reasons;
use crate::model::action::Action;
use crate::model::event::OperationId;

/// Performs a client action. Returns its operation, and the entry's index if a server accepted a command immediately.
pub(crate) fn act(world: &mut impl Service, action: &Action) -> Option<(OperationId, Option<LogIndex>)> {
    let server = action.server().map(NodeId);
    if let Action::ClientRetry { client, .. } = action {
        let operation = world.clients().unanswered_write(client).ok()?;
        return Some((operation, calls::retry(world, operation, server)));
    }
    let (client, key, kind) = operation_of(action)?;
    let operation = world.clients().next_operation();
    Some((operation, calls::ask(world, client, key, kind, server)))
}

/// The client, key and operation of an action.
fn operation_of(action: &Action) -> Option<(&str, &str, OperationKind)> {
    Some(match action {
        Action::ClientWrite { client, key, value, .. } => {
            (client, key, OperationKind::Put { value: value.as_str().into() })
        }
        Action::ClientAppend { client, key, value, .. } => {
            (client, key, OperationKind::Append { value: value.as_str().into() })
        }
        Action::ClientCas { client, key, expected, value, .. } => {
            let (expected, value) = (expected.as_deref().map(Into::into), value.as_str().into());
            (client, key, OperationKind::Cas { expected, value, matched: None })
        }
        Action::ClientDelete { client, key, .. } => (client, key, OperationKind::Delete),
        Action::ClientRead { client, key, mode, .. } => (client, key, OperationKind::Get { mode: *mode, result: None }),
        Action::ClientSync { client, .. } => (client, "", OperationKind::Sync),
        _ => return None,
    })
}

/// Rejects an invalid client action.
pub(crate) fn check(clients: &Clients, action: &Action) -> Result<(), SimError> {
    let check_key = |key: &str| {
        check_length(key)?;
        // These characters are separators in the command encoding.
        if key.is_empty() || key.contains(|character: char| character == '=' || character.is_control()) {
            return Err(reasons::bad_key());
        }
        Ok(())
    };
    match action {
        Action::ClientWrite { client, key, value, .. } | Action::ClientAppend { client, key, value, .. } => {
            clients.check_name(client)?;
            check_length(value)?;
            check_key(key)
        }
        Action::ClientCas { client, key, expected, value, .. } => {
            clients.check_name(client)?;
            check_length(expected.as_deref().unwrap_or_default())?;
            check_length(value)?;
            check_key(key)
        }
        Action::ClientRead { client, key, .. } | Action::ClientDelete { client, key, .. } => {
            clients.check_name(client)?;
            check_key(key)
        }
        Action::ClientSync { client, .. } => clients.check_name(client),
        Action::ClientRetry { client, .. } => {
            clients.check_name(client)?;
            clients.unanswered_write(client).map(drop)
        }
        _ => Ok(()),
    }
}

/// Rejects a text that exceeds the length limit.
pub(crate) fn check_length(text: &str) -> Result<(), SimError> {
    if text.len() > MAX_TEXT_BYTES {
        return Err(reasons::text_too_large(text.len(), MAX_TEXT_BYTES));
    }
    Ok(())
}
