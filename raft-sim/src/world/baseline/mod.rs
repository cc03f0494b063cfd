//! Baseline designs for comparison: simpler than Raft, with weaker guarantees.
//!
//! Three ways to replicate data. Each is a small sans-IO node that receives requests, messages and the time, and
//! returns messages and replies:
//!
//! - `write_all`: a fixed primary answers a write when every server has it. One server down stops all writes.
//! - `async_primary`: the primary replies at once and replicates later. A failover loses acknowledged writes.
//! - `quorum`: no primary; a write goes to W of N servers, and a read asks R of N.
//!
//! They run in their own [`BaselineWorld`]. Raft's [`World`](crate::World) and its checker are built around terms,
//! logs, disks, snapshots and membership, none of which exist here. Making these optional would add a branch to every
//! function on the fast path, for three designs of a hundred lines each.
//!
//! Everything that is independent of the design is shared: the network and its links, the random streams, the actions,
//! the clients with their loads, redirects and retries, the scripts, the consistency checkers, the metrics, and the
//! [`Timeline`](crate::Timeline). A timeline needs only the [`Simulation`](crate::Simulation) trait, so seeking,
//! branches, recordings and links work as they do for Raft.

mod act;
mod async_primary;
mod clients;
mod conditions;
mod event;
mod node;
mod quorum;
mod replies;
mod simulation;
mod tally;
mod text;
mod transport;
mod write_all;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use raft_core::{NodeId, SharedVec};

use crate::base::error::SimError;
use crate::base::hash::PortableHasher;
use crate::base::random::Streams;
use crate::base::reasons;
use crate::base::time::Time;
use crate::check::consistency::History;
use crate::model::config::ClusterConfig;
pub use crate::model::design::Design;
use crate::model::event::{Event, EventId, MessageId, OperationId};
use crate::parts::client::{self, ClientTally, Clients, Operation, load, requests};
use crate::parts::network::{InFlight, Link, Network, Slot};
use crate::parts::server::Status;
use crate::parts::transport::Transport;
use crate::scenario::Scenario;
use crate::world::metrics::Metrics;
use crate::world::script_runner::{self, Cursor};
pub use event::{BaselineEnvelope, BaselineEventKind, BaselineMessage, MessageName};
use node::{Effects, Node};
pub use node::{Epoch, NodeEvent, Refusal, Version};
pub use replies::{QuorumReplies, VersionedValue};
use tally::Freshness;
pub use tally::{Tally, missed_writes};

/// A cluster of a baseline design and its environment at one moment.
///
/// Disks write at once and lose nothing, and clocks are exact, because these designs fail for other reasons.
#[derive(Clone)]
pub struct BaselineWorld {
    config: Arc<ClusterConfig>,
    now: Time,
    step: u32,
    next_event: u32,
    servers: Vec<BaselineServer>,
    network: Network<BaselineMessage>,
    /// Messages by when they arrive.
    arrivals: BTreeMap<(Time, MessageId), Slot>,
    streams: Streams,
    /// Scheduled client and link events, by time and then in the order in which they were scheduled.
    agenda: BTreeMap<(Time, u32), Due>,
    planned: u32,
    clients: Clients,
    script: Cursor,
    freshness: Freshness,
    stale_reads: u32,
    /// Every write that was overwritten by a concurrent write.
    lost_writes: BTreeSet<(Arc<str>, Version)>,
    replies: Vec<QuorumReplies>,
    /// Measures the run, if the scenario has a condition on a metric.
    metrics: Option<Box<Metrics>>,
    trace: PortableHasher,
    /// The event that caused the current step.
    trigger: Option<EventId>,
    out: Vec<Event<BaselineEventKind>>,
}

/// One server of a baseline design.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BaselineServer {
    id: NodeId,
    node: Node,
    is_crashed: bool,
    is_paused: bool,
}

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Due {
    Client(client::Due),
    /// A flapping link goes down or up. The event is the one that started the flapping.
    Flap(NodeId, NodeId, EventId),
}

/// What the next step is.
enum Next {
    Script,
    Arrival(Slot),
    Agenda,
    GiveUp(OperationId),
    Timer(NodeId),
}

impl BaselineWorld {
    /// The start of a scenario. Fails if its design is Raft.
    pub fn new(scenario: &Scenario) -> Result<Self, SimError> {
        let config = Arc::new(scenario.cluster.clone());
        config.validate()?;
        if config.design.is_raft() {
            return Err(reasons::needs_raft_world().at("design").at("cluster"));
        }
        let count = config.servers as u64;
        let server =
            |id| BaselineServer { id, node: Node::new(id, count, &config.design), is_crashed: false, is_paused: false };
        let mut world = Self {
            now: Time(0),
            step: 0,
            next_event: 0,
            servers: (1..=count).map(NodeId).map(server).collect(),
            network: Network::new(config.servers),
            arrivals: BTreeMap::new(),
            streams: Streams::new(config.seed.unwrap_or_default()),
            agenda: BTreeMap::new(),
            planned: 0,
            clients: Clients::new(&config, config.seed.unwrap_or_default(), scenario.refuses_when_not_listening()),
            script: Cursor::new(scenario.script.clone().into(), scenario.rule),
            freshness: Freshness::default(),
            stale_reads: 0,
            lost_writes: BTreeSet::new(),
            replies: Vec::new(),
            metrics: scenario.is_measured().then(|| Box::new(Metrics::of_contrast(Metrics::WINDOW))),
            trace: PortableHasher::default(),
            trigger: None,
            out: Vec::new(),
            config,
        };
        load::start(&mut world);
        script_runner::update(&mut world);
        Ok(world)
    }

    fn next(&self) -> Option<(Time, Next)> {
        let script = self.script.due().map(|time| (time, Next::Script));
        let arrival = self.arrivals.first_key_value().map(|((time, _), slot)| (*time, Next::Arrival(*slot)));
        let agenda = self.agenda.first_key_value().map(|((time, _), _)| (*time, Next::Agenda));
        let give_up = self.clients.first_deadline().map(|(time, id)| (time, Next::GiveUp(id)));
        let timers = self.servers.iter().filter(|server| server.status() == Status::Up);
        let timers = timers.filter_map(|server| Some((server.node.deadline()?, Next::Timer(server.id))));
        // On a tie, the first in this list wins.
        [script, arrival, agenda, give_up].into_iter().flatten().chain(timers).min_by_key(|(time, _)| *time)
    }

    fn take_step(&mut self, next: &Next) {
        match *next {
            Next::Script => script_runner::run(self),
            Next::Arrival(slot) => {
                self.arrivals.pop_first();
                self.arrive(slot);
            }
            Next::Agenda => match self.agenda.pop_first() {
                Some((_, Due::Client(due))) => client::handle(self, due),
                Some((_, Due::Flap(from, to, _))) => self.flap(from, to),
                None => {}
            },
            Next::GiveUp(id) => requests::give_up(self, id),
            Next::Timer(id) => {
                let now = self.now;
                self.with_node(id, |node, effects| node.tick(now, effects));
            }
        }
    }

    fn begin_step(&mut self, time: Time) {
        self.now = self.now.max(time);
        self.step += 1;
        self.trigger = None;
    }

    fn finish_step(&mut self, out: &mut Vec<Event<BaselineEventKind>>) {
        if let Some(mut metrics) = self.metrics.take() {
            metrics.observe_contrast(self, &self.out);
            self.metrics = Some(metrics);
        }
        if self.script.is_waiting() {
            script_runner::update(self);
        }
        while self.agenda.first_key_value().is_some_and(|(_, due)| !self.is_live(due)) {
            self.agenda.pop_first();
        }
        out.append(&mut self.out);
    }

    /// Whether a scheduled event is still relevant.
    fn is_live(&self, due: &Due) -> bool {
        match due {
            Due::Client(due) => self.clients.is_live(due),
            Due::Flap(from, to, since) => self.network.link(*from, *to).flap.is_some_and(|flap| flap.since == *since),
        }
    }

    fn schedule(&mut self, time: Time, due: Due) {
        self.planned += 1;
        self.agenda.insert((time, self.planned), due);
    }

    fn server(&self, id: NodeId) -> &BaselineServer {
        &self.servers[id.0 as usize - 1]
    }

    /// Calls a node and carries out its effects.
    fn with_node(&mut self, id: NodeId, call: impl FnOnce(&mut Node, &mut Effects)) {
        let mut effects = Effects::default();
        call(&mut self.servers[id.0 as usize - 1].node, &mut effects);
        let mut cause = self.trigger;
        for node_event in effects.events {
            if let NodeEvent::Conflict { key, lost, .. } = &node_event
                && !self.lost_writes.insert((key.clone(), *lost))
            {
                // Another server already reported this conflict.
                continue;
            }
            cause = Some(self.event(Some(id), self.trigger, BaselineEventKind::Happened(node_event)));
        }
        for (request, from, reply) in effects.counted {
            self.note_reply(id, request, from, reply);
        }
        for (to, body) in effects.messages {
            self.send(BaselineMessage { from: id, to, body }, cause);
        }
        for (request, reply) in effects.answers {
            self.answer(request, reply, cause);
        }
    }

    /// Appends to the event stream; returns the id of the new event.
    fn event(&mut self, server: Option<NodeId>, cause: Option<EventId>, kind: BaselineEventKind) -> EventId {
        let event = Event::new(self.now, self.step, cause, server, kind);
        event.hash(&mut self.trace);
        self.out.push(event);
        let id = EventId(self.next_event);
        self.next_event += 1;
        id
    }
}

/// Accessors.
impl BaselineWorld {
    /// The initial configuration.
    pub const fn config(&self) -> &Arc<ClusterConfig> {
        &self.config
    }

    /// The current simulated time.
    pub const fn now(&self) -> Time {
        self.now
    }

    /// Number of steps so far.
    pub const fn steps(&self) -> u32 {
        self.step
    }

    /// Number of events so far.
    pub const fn events(&self) -> u32 {
        self.next_event
    }

    /// The servers, in the order of their ids.
    pub fn servers(&self) -> &[BaselineServer] {
        &self.servers
    }

    /// The server with an id.
    pub fn server_with_id(&self, id: u64) -> Result<&BaselineServer, SimError> {
        self.network.check_server(id)?;
        Ok(self.server(NodeId(id)))
    }

    /// The messages in flight, oldest first.
    pub fn messages(&self) -> Vec<&InFlight<BaselineMessage>> {
        self.network.in_order()
    }

    /// The state of the link from one server to another.
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        self.network.link(from, to)
    }

    /// The operations of all clients, in the order of their calls.
    pub const fn operations(&self) -> &SharedVec<Operation> {
        self.clients.operations()
    }

    /// The client history so far.
    pub fn history(&self) -> History {
        History::of("run", self.operations().iter())
    }

    /// The clients' counts of redirects, retries, timeouts and shed operations so far.
    pub const fn client_tally(&self) -> &ClientTally {
        self.clients.tally()
    }

    /// What was measured up to the last step, if the scenario has a condition on a metric.
    fn metrics(&self) -> Option<&Metrics> {
        self.metrics.as_deref()
    }

    /// The counts of stale reads and conflicts so far.
    pub fn tally(&self) -> Tally {
        Tally { stale_reads: self.stale_reads, conflicts: self.lost_writes.len() as u32 }
    }

    /// The script and its progress.
    pub const fn script(&self) -> &Cursor {
        &self.script
    }

    /// A hash of everything that happened; equal on every machine.
    pub fn trace_hash(&self) -> u64 {
        self.trace.finish()
    }

    /// A hash of all state that can affect the future; equal on every machine.
    pub fn state_hash(&self) -> u64 {
        let mut hasher = PortableHasher::default();
        (self.now, self.step, self.next_event, self.network.next_id).hash(&mut hasher);
        self.servers.hash(&mut hasher);
        for message in self.network.in_order() {
            message.hash(&mut hasher);
        }
        let ids = || self.servers.iter().map(|server| server.id);
        ids().flat_map(|a| ids().map(move |b| (a, b))).for_each(|(a, b)| self.network.link(a, b).hash(&mut hasher));
        self.streams.hash(&mut hasher);
        let live = self.agenda.iter().filter(|(_, due)| self.is_live(due));
        live.for_each(|((time, _), due)| (time, due).hash(&mut hasher));
        self.clients.hash(&mut hasher);
        (self.script.position(), self.stale_reads).hash(&mut hasher);
        self.lost_writes.hash(&mut hasher);
        hasher.finish()
    }
}

impl BaselineServer {
    /// The identity of the server.
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Whether it runs.
    pub const fn status(&self) -> Status {
        match (self.is_crashed, self.is_paused) {
            (true, _) => Status::Crashed,
            (_, true) => Status::Paused,
            _ => Status::Up,
        }
    }

    /// The keys and values that it has, in order.
    pub fn state(&self) -> impl Iterator<Item = (Arc<str>, Arc<str>)> {
        self.node.values().into_iter()
    }

    /// Its value of a key.
    pub fn value(&self, key: &str) -> Option<Arc<str>> {
        self.node.values().remove(key)
    }

    /// The epoch and primary that it knows of; `None` in a design without a primary.
    pub const fn epoch(&self) -> Option<Epoch> {
        self.node.epoch()
    }

    /// Whether it is not crashed and considers itself primary.
    pub fn is_primary(&self) -> bool {
        !self.is_crashed && self.epoch().is_some_and(|epoch| epoch.primary == self.id)
    }
}
