//! Routing of requests: redirects, retries and timeouts.
//!
//! An operation fails only if no attempt was or ever will be executed: every attempt was refused, or its entry was
//! overwritten. An unanswered attempt makes the outcome unknown.

use raft_core::{LogIndex, NodeId};

use super::calls;
use super::service::{Due, Note, Service};
use super::{Pending, Reply, Wait};
use crate::model::event::{EventId, OperationId, Outcome};

/// A client sends its operation. `may_have_executed`: an earlier copy may have been taken.
pub(super) fn start(
    world: &mut impl Service,
    operation: OperationId,
    named: Option<NodeId>,
    may_have_executed: bool,
) -> Option<LogIndex> {
    let pending = Pending {
        operation,
        request: 0,
        named,
        server: None,
        wait: Wait::Request,
        deadline: world.time().after(world.settings().clients.timeout_ms),
        retries: 0,
        hops: 0,
        may_have_executed,
        sent: world.trigger().unwrap_or_default(),
    };
    send(world, pending)
}

/// Sends a request to the server that was named, or the one that its client believes to lead.
fn send(world: &mut impl Service, mut pending: Pending) -> Option<LogIndex> {
    let latency = world.settings().clients.latency_ms;
    let clients = world.clients_mut();
    let (operation, request, named, sent) = (pending.operation, clients.next_request, pending.named, pending.sent);
    clients.next_request += 1;
    pending.request = request;
    pending.wait = Wait::Request;
    if clients.travel.is_none() {
        clients.await_answer(pending);
        let Some(server) = named.or_else(|| world.server_for_clients()) else {
            calls::on_reply(world, operation, Reply::Refused { leader: None });
            return None;
        };
        return send_without_latency(world, server, operation, request, sent);
    }
    let server = named.unwrap_or_else(|| believed_leader(world, operation));
    pending.server = Some(server);
    let now = world.time();
    let clients = world.clients_mut();
    clients.await_answer(pending);
    let travel = clients.travel_time(latency);
    if let Some(session) = clients.session_of(operation) {
        session.arrival = session.arrival.max(now.after(travel));
        let arrival = session.arrival;
        world.plan(arrival, Due::Request(server, operation, request, sent));
    }
    None
}

/// A server takes the request in this step, unless it is not listening or has earlier requests to take first.
fn send_without_latency(
    world: &mut impl Service,
    server: NodeId,
    operation: OperationId,
    request: u32,
    sent: EventId,
) -> Option<LogIndex> {
    if world.clients().refuses_when_not_listening || !world.is_up(server) {
        return world.take_request(server, operation, request);
    }
    let is_earlier = |other: &Pending| other.request < request && other.server == Some(server);
    if !world.is_listening(server) {
        world.clients_mut().queued.push((server, operation, request, sent));
    } else if world.clients().pending.iter().any(|other| other.wait == Wait::Request && is_earlier(other)) {
        // The server has only just resumed, and its queued requests are on the agenda.
        world.plan(world.time(), Due::Request(server, operation, request, sent));
    } else {
        return world.take_request(server, operation, request);
    }
    world.clients_mut().waiting(operation, request)?.server = Some(server);
    None
}

/// A request reaches a server. It does so even if its client has given up.
pub(super) fn arrive(world: &mut impl Service, server: NodeId, operation: OperationId, request: u32, sent: EventId) {
    let is_up = world.is_up(server);
    if is_up && !world.is_listening(server) {
        // The request is queued until the server resumes: see `deliver_queued`.
        world.clients_mut().queued.push((server, operation, request, sent));
        return;
    }
    let cause = if is_up { world.record_client_event(Some(server), Some(sent), Note::Asked(operation)) } else { sent };
    *world.trigger() = Some(cause);
    world.take_request(server, operation, request);
}

/// Delivers the requests that were queued at a server.
pub(crate) fn deliver_queued(world: &mut impl Service, server: NodeId) {
    let now = world.time();
    let queued = core::mem::take(&mut world.clients_mut().queued);
    let (ready, remaining): (Vec<_>, Vec<_>) = queued.into_iter().partition(|(at, ..)| *at == server);
    world.clients_mut().queued = remaining;
    for (server, operation, request, sent) in ready {
        world.plan(now, Due::Request(server, operation, request, sent));
    }
}

/// Drops the connections to a crashed server. Its clients cannot know the outcome of their requests.
pub(crate) fn disconnect(world: &mut impl Service, server: NodeId) {
    let clients = world.clients_mut();
    let is_queued = |pending: &Pending, queued: &[(NodeId, OperationId, u32, EventId)]| {
        queued.iter().any(|(at, _, request, _)| *at == server && *request == pending.request)
    };
    let orphans = clients.pending.iter().filter(|pending| {
        pending.server == Some(server) && pending.wait.is_at_server() || is_queued(pending, &clients.queued)
    });
    let orphans: Vec<_> = orphans.map(|pending| (pending.operation, pending.request)).collect();
    clients.queued.retain(|(at, ..)| *at != server);
    for (operation, request) in orphans {
        reply(world, operation, request, Reply::Lost);
    }
}

/// Sends a server's reply, if the client is still waiting.
pub(crate) fn reply(world: &mut impl Service, operation: OperationId, request: u32, reply: Reply) {
    let trigger = *world.trigger();
    let latency = world.settings().clients.latency_ms;
    let clients = world.clients_mut();
    let is_distant = clients.travel.is_some();
    let Some(pending) = clients.waiting(operation, request) else { return };
    if !is_distant {
        return calls::on_reply(world, operation, reply);
    }
    let cause = trigger.unwrap_or(pending.sent);
    pending.wait = Wait::Reply(reply);
    let travel = clients.travel_time(latency);
    let time = world.time().after(travel);
    world.plan(time, Due::Reply(operation, request, cause));
}

/// An answer reaches its client.
pub(super) fn reply_arrives(world: &mut impl Service, operation: OperationId, request: u32, cause: EventId) {
    let Some(pending) = world.clients_mut().waiting(operation, request) else { return };
    if let Wait::Reply(reply) = &pending.wait {
        let reply = reply.clone();
        *world.trigger() = Some(cause);
        calls::on_reply(world, operation, reply);
    }
}

/// A client times out.
pub(crate) fn give_up(world: &mut impl Service, operation: OperationId) {
    world.clients_mut().tally.timeouts += 1;
    try_again(world, operation, None, true);
}

/// Handles a failed attempt: the client follows the hint, tries the next server, retries, or ends the operation.
/// `may_be_taken` means that, as far as the client knows, a server may have accepted the request.
pub(super) fn try_again(world: &mut impl Service, operation: OperationId, hint: Option<NodeId>, may_be_taken: bool) {
    let (now, servers, trigger) = (world.time(), world.server_count(), *world.trigger());
    let clients = world.clients_mut();
    let Some(at) = clients.pending.iter().position(|pending| pending.operation == operation) else { return };
    let mut pending = clients.pending.remove(at);
    pending.may_have_executed |= may_be_taken;
    let is_free = clients.travel.is_some() && pending.named.is_none();
    if let Some(leader) = hint.filter(|hint| is_free && Some(*hint) != pending.server)
        && u64::from(pending.hops) < servers
    {
        pending.hops += 1;
        redirect(world, &mut pending, leader);
        send(world, pending);
        return;
    }
    if is_free {
        let next = pending.server.map_or(1, |server| server.0 % servers + 1);
        set_believed_leader(world, operation, NodeId(next));
    }
    let config = &world.settings().clients;
    let (rest, retries) = (config.rest(pending.retries), config.retries);
    let keeps_searching = is_free && !may_be_taken && now.after(rest) < pending.deadline;
    if !keeps_searching && pending.retries == retries {
        let outcome = if pending.may_have_executed { Outcome::Unknown } else { Outcome::Fail };
        return calls::end(world, operation, outcome);
    }
    pending.retries += u32::from(!keeps_searching);
    pending.hops = 0;
    pending.wait = Wait::Backoff { is_retry: !keeps_searching };
    pending.sent = trigger.unwrap_or(pending.sent);
    world.plan(now.after(rest), Due::TryAgain(operation, pending.request));
    world.clients_mut().backing_off.push(pending);
}

/// A client's backoff ends and it tries again.
pub(super) fn end_backoff(world: &mut impl Service, operation: OperationId, request: u32) {
    let deadline = world.time().after(world.settings().clients.timeout_ms);
    let clients = world.clients_mut();
    let Some(at) = clients.backing_off.iter().position(|pending| pending.is(operation, request)) else { return };
    let mut pending = clients.backing_off.remove(at);
    if pending.wait == (Wait::Backoff { is_retry: true }) {
        pending.deadline = deadline;
        clients.tally.retries += 1;
        pending.sent = world.record_client_event(None, Some(pending.sent), Note::Resent(operation));
        *world.trigger() = Some(pending.sent);
    } else {
        *world.trigger() = Some(pending.sent);
        let next = believed_leader(world, operation);
        redirect(world, &mut pending, next);
    }
    send(world, pending);
}

fn redirect(world: &mut impl Service, pending: &mut Pending, server: NodeId) {
    world.clients_mut().tally.redirects += 1;
    set_believed_leader(world, pending.operation, server);
    let cause = world.trigger().unwrap_or(pending.sent);
    pending.sent = world.record_client_event(None, Some(cause), Note::Redirected(pending.operation, server));
    *world.trigger() = Some(pending.sent);
}

fn set_believed_leader(world: &mut impl Service, operation: OperationId, leader: NodeId) {
    if let Some(session) = world.clients_mut().session_of(operation) {
        session.leader = Some(leader);
    }
}

/// The server that a client believes to be leader. The first time it is a random guess.
fn believed_leader(world: &mut impl Service, operation: OperationId) -> NodeId {
    let last = world.server_count();
    let clients = world.clients_mut();
    if let Some(known) = clients.session_of(operation).and_then(|session| session.leader) {
        return known;
    }
    let guess = NodeId(clients.travel.as_mut().map_or(1, |stream| stream.between(1, last)));
    set_believed_leader(world, operation, guess);
    guess
}
