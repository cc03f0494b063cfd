//! Clients call and are answered.

use std::sync::Arc;

use raft_core::{LogIndex, NodeId};

use super::service::{Note, Service};
use super::{Operation, OperationKind, Reply, Session, load, requests};
use crate::model::event::{EventId, OperationId, Outcome};
use crate::parts::state_machine::Answer;

/// A client asks for something, of a server that is named or of whoever serves clients. Returns the index of the entry if a
/// server took a command there and then; the answer may take a while, and stands in the operation.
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

/// A client sends a write again. That nobody takes it now does not tell what became of the first one.
pub(crate) fn retry(world: &mut impl Service, id: OperationId, at: Option<NodeId>) -> Option<LogIndex> {
    let clients = world.clients_mut();
    clients.pending.retain(|pending| pending.operation != id);
    clients.resting.retain(|pending| pending.operation != id);
    clients.update(id, |operation| operation.returned = None);
    requests::start(world, id, at, true)
}

/// Notes an operation. What follows, follows from its call.
pub(super) fn call(world: &mut impl Service, session: u32, key: Arc<str>, kind: OperationKind) -> OperationId {
    let id = world.clients().next_operation();
    let trigger = *world.trigger();
    let called = world.tell(None, trigger, Note::Called(id));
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

/// A client hears the answer to its request.
pub(super) fn hear(world: &mut impl Service, id: OperationId, reply: Reply) {
    let has_sessions = world.has_sessions();
    let clients = world.clients_mut();
    match reply {
        Reply::Written { index, answer: answer @ (Answer::Done | Answer::Mismatch) } => {
            clients.saw(id, index);
            tell_match(world, id, answer == Answer::Done);
            end(world, id, Outcome::Ok);
        }
        // An earlier copy got the same answer, unless nobody remembers.
        Reply::Written { answer, .. } => {
            let is_open = clients.pending.iter().find(|pending| pending.operation == id).is_some_and(|p| p.is_open);
            let is_certain = !is_open || has_sessions && answer == Answer::TooLong;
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
        Reply::Overwritten => requests::ask_again(world, id, None, false),
        Reply::Refused { leader } => requests::ask_again(world, id, leader, false),
        Reply::Lost => requests::ask_again(world, id, None, true),
    }
}

/// Tells a client how its operation ended. A read that was not answered has failed in any case: it changed nothing.
pub(super) fn end(world: &mut impl Service, id: OperationId, outcome: Outcome) {
    let (now, trigger) = (world.time(), *world.trigger());
    let clients = world.clients_mut();
    if let Some(at) = clients.pending.iter().position(|pending| pending.operation == id) {
        clients.pending.remove(at);
    }
    let is_read = clients.operation(id).is_some_and(|operation| !operation.is_write());
    let outcome = if is_read && outcome == Outcome::Unknown { Outcome::Fail } else { outcome };
    let event = world.tell(None, trigger, Note::Returned(id, outcome));
    world.clients_mut().update(id, |operation| {
        operation.returned = Some((now, outcome));
        operation.ended = event;
    });
    world.has_ended(id, outcome, event);
    load::go_on(world, id, outcome);
}

/// Tells a client whether its compare-and-set found what it expected.
fn tell_match(world: &mut impl Service, id: OperationId, has_matched: bool) {
    let is_cas = |operation: &Operation| matches!(operation.kind, OperationKind::Cas { .. });
    // Nearly all writes are others, and a change of an operation costs a copy.
    if world.clients().operation(id).is_some_and(is_cas) {
        world.clients_mut().update(id, |operation| {
            if let OperationKind::Cas { matched, .. } = &mut operation.kind {
                *matched = Some(has_matched);
            }
        });
    }
}
