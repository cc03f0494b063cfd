//! The state of all clients of a world.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use raft_core::{LogIndex, NodeId, SharedVec};

use super::manual::check_length;
use super::service::Due;
use super::{ClientProgress, ClientTally, Operation, Pending, Session, Wait, Workload};
use crate::base::error::SimError;
use crate::base::random::Stream;
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::client_config::ClientsConfig;
use crate::model::config::ClusterConfig;
use crate::model::event::{EventId, OperationId, Outcome};

/// The name prefix of the load's clients.
const LOAD_CLIENT: &str = "load-";

/// The clients of one world.
#[derive(Clone, Debug)]
pub(crate) struct Clients {
    /// What they asked for, in the order of their calls.
    pub(super) operations: SharedVec<Operation>,
    /// The operations that await a reply, ordered by deadline.
    pub(super) pending: Vec<Pending>,
    /// The operations that are backing off before another attempt.
    pub(super) backing_off: Vec<Pending>,
    /// Requests queued at a paused or busy server.
    pub(super) queued: Vec<(NodeId, OperationId, u32, EventId)>,
    /// Whether such a server instead refuses a client without latency, as it does in the stored runs of earlier versions.
    pub(super) refuses_when_not_listening: bool,
    pub(super) next_request: u32,
    pub(super) sessions: Vec<Session>,
    /// The random stream for client latency; `None` if there is no latency.
    pub(super) travel: Option<Stream>,
    /// The clients of the load, unless it is a plain open loop of puts.
    pub(super) workload: Option<Workload>,
    pub(super) load_interval: Option<Time>,
    pub(super) tally: ClientTally,
}

impl Clients {
    pub(crate) fn new(config: &ClusterConfig, seed: u64, refuses_when_not_listening: bool) -> Self {
        let load = &config.load;
        let is_plain = load.is_plain() && config.clients == ClientsConfig::default();
        Self {
            operations: SharedVec::new(),
            pending: Vec::new(),
            backing_off: Vec::new(),
            queued: Vec::new(),
            refuses_when_not_listening,
            next_request: 0,
            sessions: Vec::new(),
            travel: config.clients.is_distant().then(|| Stream::new(seed, 11)),
            workload: (load.is_any() && !is_plain).then(|| Workload::new(load, seed)),
            load_interval: Time::from_ms(1_000.0 / load.requests_per_second).filter(|_| load.requests_per_second > 0.0),
            tally: ClientTally::default(),
        }
    }

    /// The operations of all clients, in the order of their calls.
    pub(crate) const fn operations(&self) -> &SharedVec<Operation> {
        &self.operations
    }

    pub(crate) fn operation(&self, id: OperationId) -> Option<&Operation> {
        self.operations.get(id.0 as usize)
    }

    /// The number of the operation that is called next.
    pub(crate) const fn next_operation(&self) -> OperationId {
        OperationId(self.operations.len() as u32)
    }

    /// The operations that await a reply, ordered by deadline.
    pub(crate) fn pending(&self) -> &[Pending] {
        &self.pending
    }

    /// The counts of redirects, retries, timeouts and shed operations so far.
    pub(crate) const fn tally(&self) -> &ClientTally {
        &self.tally
    }

    /// The next operation to time out, and when.
    pub(crate) fn first_deadline(&self) -> Option<(Time, OperationId)> {
        self.pending.first().map(|first| (first.deadline, first.operation))
    }

    /// The call event of the oldest operation in progress.
    pub(crate) fn oldest_call(&self) -> Option<EventId> {
        let under_way = self.pending.iter().chain(&self.backing_off).map(|pending| pending.operation).min()?;
        self.operation(under_way).map(|operation| operation.called)
    }

    /// Whether a scheduled event is still relevant.
    pub(crate) fn is_live(&self, due: &Due) -> bool {
        let is_among = |operations: &[Pending], operation: OperationId, request: u32| {
            operations.iter().any(|pending| pending.is(operation, request))
        };
        match *due {
            Due::Load(_) | Due::Call(_) | Due::Request(..) => true,
            Due::Reply(operation, request, _) => is_among(&self.pending, operation, request),
            Due::TryAgain(operation, request) => is_among(&self.backing_off, operation, request),
        }
    }

    /// A client's last write, if its outcome is unknown.
    pub(crate) fn unanswered_write(&self, client: &str) -> Result<OperationId, SimError> {
        let mut operations = self.operations.iter().enumerate().rev();
        let last = operations.find(|(_, operation)| &*operation.client == client && operation.is_write());
        match last {
            None => Err(reasons::nothing_to_retry(client)),
            Some((_, Operation { returned: Some((_, Outcome::Ok | Outcome::Fail)), .. })) => {
                Err(reasons::write_completed(client))
            }
            Some((id, _)) => Ok(OperationId(id as u32)),
        }
    }

    /// Rejects a client name that is invalid or reserved for the load.
    pub(super) fn check_name(&self, client: &str) -> Result<(), SimError> {
        check_length(client)?;
        if client.contains(char::is_control) {
            return Err(reasons::bad_client_name());
        }
        if self.workload.is_some() && client.starts_with(LOAD_CLIENT) {
            return Err(reasons::reserved_client(client));
        }
        Ok(())
    }

    /// The client that waits for the answer to a request.
    pub(crate) fn waiting(&mut self, operation: OperationId, request: u32) -> Option<&mut Pending> {
        self.pending.iter_mut().find(|pending| pending.is(operation, request))
    }

    /// A server has taken a request and will answer it, if its client still waits.
    pub(crate) fn wait_for(&mut self, server: NodeId, operation: OperationId, request: u32, wait: Wait) {
        if let Some(pending) = self.waiting(operation, request) {
            pending.server = Some(server);
            pending.wait = wait;
            self.update(operation, |operation| operation.server = Some(server));
        }
    }

    /// The index up to which the client of an operation has seen the state.
    pub(crate) fn seen_by(&self, operation: &Operation) -> LogIndex {
        self.sessions[operation.session as usize].seen
    }

    /// How far each client has seen the log, in the order of their first calls.
    pub(crate) fn progress(&self) -> impl Iterator<Item = ClientProgress<'_>> {
        self.sessions.iter().zip(0..).map(|(session, number)| {
            let mut waiting = self.pending.iter().filter(|pending| matches!(pending.wait, Wait::Applied { .. }));
            let own =
                waiting.find(|pending| self.operation(pending.operation).is_some_and(|read| read.session == number));
            ClientProgress { client: &session.client, seen: session.seen, waits_at: own.and_then(|read| read.server) }
        })
    }

    /// The number of a client's session, which begins now if it has none.
    pub(super) fn session(&mut self, client: &str) -> u32 {
        let known = self.sessions.iter().position(|session| &*session.client == client);
        known.map_or_else(|| self.begin_session(client.into()), |at| at as u32)
    }

    fn begin_session(&mut self, client: Arc<str>) -> u32 {
        self.sessions.push(Session { client, serial: 0, seen: LogIndex(0), leader: None, arrival: Time(0) });
        self.sessions.len() as u32 - 1
    }

    pub(super) fn session_of(&mut self, operation: OperationId) -> Option<&mut Session> {
        let session = self.operation(operation)?.session;
        self.sessions.get_mut(session as usize)
    }

    /// Adds a client to the load; returns its number there.
    pub(super) fn add_worker(&mut self) -> u32 {
        let number = self.workload.as_ref().map_or(0, Workload::workers);
        let session = self.session(&format!("{LOAD_CLIENT}{}", number + 1));
        self.workload.as_mut().map_or(0, |workload| workload.add(session))
    }

    /// Adds a pending operation, keeping the order of deadlines.
    pub(super) fn await_answer(&mut self, pending: Pending) {
        let at = self.pending.partition_point(|other| other.deadline <= pending.deadline);
        self.pending.insert(at, pending);
    }

    /// A client has seen the state after an entry.
    pub(super) fn saw(&mut self, id: OperationId, index: LogIndex) {
        if let Some(session) = self.session_of(id) {
            session.seen = session.seen.max(index);
        }
    }

    pub(super) fn update(&mut self, id: OperationId, update: impl FnOnce(&mut Operation)) {
        if let Some(mut operation) = self.operation(id).cloned() {
            update(&mut operation);
            self.operations.set(id.0 as usize, operation);
        }
    }

    /// How long a request or an answer travels.
    pub(super) fn travel_time(&mut self, (shortest, longest): (Time, Time)) -> Time {
        self.travel.as_mut().map_or(Time(0), |stream| Time(stream.between(shortest.0, longest.0)))
    }
}

impl Hash for Clients {
    /// Hashes all state that can affect the future.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.operations, &self.pending, &self.sessions).hash(state);
        if !self.sessions.is_empty() {
            (self.next_request, &self.backing_off, &self.queued, &self.travel, &self.workload).hash(state);
        }
    }
}
