//! The start and end of client operations.

use std::sync::Arc;

use raft_core::{LogIndex, NodeId};

use super::service::{Note, Service};
use super::{Operation, OperationKind, Reply, Session, load, requests};
use crate::model::event::{EventId, OperationId, Outcome};
use crate::parts::state_machine::Answer;

/// Starts an operation at the given server, or at whichever one serves clients. Returns the entry's index if a server
/// accepted a command immediately. The result is stored in the operation when it arrives.
pub(crate) fn ask(
    world: &mut impl Service,
    client: &str,
    key: &str,
    kind: OperationKind,
    at: Option<NodeId>,
) -> Option<LogIndex> {
    let session = world.clients_mut().session(client);
    let operation = call(world, session, key.into(), kind);
    requests::start(world, operation, at, false)
}

/// Retries a write. If no server accepts the retry, the outcome of the first attempt stays unknown.
pub(crate) fn retry(world: &mut impl Service, id: OperationId, at: Option<NodeId>) -> Option<LogIndex> {
    let clients = world.clients_mut();
    clients.pending.retain(|pending| pending.operation != id);
    clients.backing_off.retain(|pending| pending.operation != id);
    clients.update(id, |operation| operation.returned = None);
    requests::start(world, id, at, true)
}

/// Records the call of an operation, which becomes the cause of the following events.
pub(super) fn call(world: &mut impl Service, session: u32, key: Arc<str>, kind: OperationKind) -> OperationId {
    let id = world.clients().next_operation();
    let trigger = *world.trigger();
    let called = world.record_client_event(None, trigger, Note::Called(id));
    *world.trigger() = Some(called);
    let called_at = world.time();
    let clients = world.clients_mut();
    let Session { client, serial, .. } = &mut clients.sessions[session as usize];
    *serial += u64::from(kind.is_write());
    let serial = if kind.is_write() { *serial } else { 0 };
    let client = Arc::clone(client);
    let (returned, ended, server) = (None, EventId::default(), None);
    clients.operations.push(Operation {
        client,
        key,
        kind,
        serial,
        session,
        called_at,
        called,
        returned,
        ended,
        server,
    });
    world.was_called(id);
    id
}

/// Handles the reply to a client's request.
pub(super) fn on_reply(world: &mut impl Service, id: OperationId, reply: Reply) {
    let has_sessions = world.has_sessions();
    let clients = world.clients_mut();
    match reply {
        Reply::Written { index, answer: answer @ (Answer::Done | Answer::Mismatch) } => {
            clients.saw(id, index);
            record_match(world, id, answer == Answer::Done);
            end(world, id, Outcome::Ok);
        }
        // With sessions, an earlier attempt got the same answer, unless the state machine has forgotten it.
        Reply::Written { answer, .. } => {
            let may_have_executed =
                clients.pending.iter().find(|pending| pending.operation == id).is_some_and(|p| p.may_have_executed);
            let is_certain = !may_have_executed || has_sessions && answer == Answer::TooLong;
            end(world, id, if is_certain { Outcome::Fail } else { Outcome::Unknown });
        }
        Reply::Value { value, seen } => {
            clients.saw(id, seen);
            clients.update(id, |operation| {
                if let OperationKind::Get { result, .. } = &mut operation.kind {
                    *result = value;
                }
            });
            end(world, id, Outcome::Ok);
        }
        Reply::Synced { seen } => {
            clients.saw(id, seen);
            end(world, id, Outcome::Ok);
        }
        Reply::Overwritten => requests::try_again(world, id, None, false),
        Reply::Refused { leader } => requests::try_again(world, id, leader, false),
        Reply::Lost => requests::try_again(world, id, None, true),
    }
}

/// Ends an operation. An unanswered read counts as failed, because it changed nothing.
pub(super) fn end(world: &mut impl Service, id: OperationId, outcome: Outcome) {
    let (now, trigger) = (world.time(), *world.trigger());
    let clients = world.clients_mut();
    if let Some(at) = clients.pending.iter().position(|pending| pending.operation == id) {
        clients.pending.remove(at);
    }
    let is_read = clients.operation(id).is_some_and(|operation| !operation.is_write());
    let outcome = if is_read && outcome == Outcome::Unknown { Outcome::Fail } else { outcome };
    let event = world.record_client_event(None, trigger, Note::Returned(id, outcome));
    world.clients_mut().update(id, |operation| {
        operation.returned = Some((now, outcome));
        operation.ended = event;
    });
    world.has_ended(id, outcome, event);
    load::on_operation_end(world, id, outcome);
}

/// Records whether a compare-and-set matched.
fn record_match(world: &mut impl Service, id: OperationId, has_matched: bool) {
    let is_cas = |operation: &Operation| matches!(operation.kind, OperationKind::Cas { .. });
    // Most writes are not compare-and-sets, and updating an operation copies it.
    if world.clients().operation(id).is_some_and(is_cas) {
        world.clients_mut().update(id, |operation| {
            if let OperationKind::Cas { matched, .. } = &mut operation.kind {
                *matched = Some(has_matched);
            }
        });
    }
}
