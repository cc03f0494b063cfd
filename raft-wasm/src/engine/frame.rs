//! What is drawn every frame, as one flat array of numbers.
//!
//! `www/src/engine/frame.ts` has the same fields and codes as public types. Its test compares them with these.

use raft_core::{Configuration, MessageKind, Node, NodeId, Progress, ProgressState, Role, Rpc, TransferBlock};
use raft_sim::{Envelope, InFlight, Server, Status, Time, Timeline, World};
use serde::Serialize;
use tsify::Tsify;

/// The names of the numbers of a frame, in order. A frame is the header, then a record for each server, then one for each
/// pair of servers (progress, row by row), one for each pair again (links), then one for each message in flight.
#[derive(Serialize, Tsify)]
pub(crate) struct FrameLayout {
    #[tsify(type = "string[]")]
    header: &'static [&'static str],
    #[tsify(type = "string[]")]
    server: &'static [&'static str],
    #[tsify(type = "string[]")]
    progress: &'static [&'static str],
    #[tsify(type = "string[]")]
    link: &'static [&'static str],
    #[tsify(type = "string[]")]
    message: &'static [&'static str],
    /// The kinds of message, in the order of their numbers.
    kinds: Vec<&'static str>,
}

impl Default for FrameLayout {
    fn default() -> Self {
        Self {
            header: HEADER,
            server: SERVER,
            progress: PROGRESS,
            link: LINK,
            message: MESSAGE,
            kinds: MessageKind::ALL.iter().map(|kind| kind.name()).collect(),
        }
    }
}

/// The moment that a timeline looks at.
pub(crate) fn encode(timeline: &Timeline) -> Vec<f64> {
    let world = timeline.world();
    let (count, messages) = (world.servers().len(), world.messages());
    let length = HEADER.len()
        + count * SERVER.len()
        + count * count * (PROGRESS.len() + LINK.len())
        + messages.len() * MESSAGE.len();
    let mut frame = Vec::with_capacity(length);
    push_header(&mut frame, timeline, messages.len());
    for server in world.servers() {
        push_server(&mut frame, timeline.shown(), server, world.configuration());
    }
    for (leader, peer) in pairs(world) {
        match leader.node().and_then(|node| node.progress().iter().find(|progress| progress.id() == peer.id())) {
            Some(progress) => push_progress(&mut frame, progress),
            None => frame.extend([0.0; PROGRESS.len()]),
        }
    }
    for (from, to) in pairs(world) {
        push_link(&mut frame, world, from.id(), to.id());
    }
    for message in messages {
        push_message(&mut frame, message);
    }
    debug_assert_eq!(frame.len(), length, "the frame has the records that its layout describes");
    frame
}

fn pairs(world: &World) -> impl Iterator<Item = (&Server, &Server)> {
    world.servers().iter().flat_map(|a| world.servers().iter().map(move |b| (a, b)))
}

/// Declares one kind of record from a list of `"name" => value`. `$names` becomes the list of the names, and `$push` a
/// function that appends the values to a frame in the same order.
macro_rules! record {
    (
        const $names:ident;
        fn $push:ident($($parameter:ident: $type:ty),*) {
            $(let $pattern:pat = $local:expr;)*
            $($name:literal => $value:expr,)*
        }
    ) => {
        const $names: &[&str] = &[$($name),*];

        fn $push(frame: &mut Vec<f64>, $($parameter: $type),*) {
            $(let $pattern = $local;)*
            frame.extend([$($value),*]);
        }
    };
}

record! {
    const HEADER;
    fn push_header(timeline: &Timeline, messages: usize) {
        let (world, branch) = (timeline.world(), timeline.branch());
        "timeMs" => timeline.shown().ms(),
        "step" => f64::from(world.steps()),
        "headStep" => f64::from(branch.head_step()),
        "endTimeMs" => branch.end_time().ms(),
        "nextTimeMs" => timeline.next_time().map_or(ABSENT, Time::ms),
        "branch" => timeline.current().0 as f64,
        "servers" => world.servers().len() as f64,
        "messages" => messages as f64,
        "events" => f64::from(world.events()),
        "violations" => world.violations().len() as f64,
        "rulesOff" => world.rules().off().count() as f64,
        "logVersion" => f64::from(world.log_version()),
        "clients" => world.operations().len() as f64,
        "joint" => f64::from(world.configuration().is_some_and(Configuration::is_joint)),
        "losses" => f64::from(world.losses()),
    }
}

record! {
    const SERVER;
    fn push_server(now: Time, server: &Server, configuration: Option<&Configuration>) {
        let (node, durable) = (server.node(), server.durable());
        let log = node.map_or(&durable.log, Node::log);
        let timer = Timer::of(server, now);
        "id" => server.id().0 as f64,
        "status" => status_code(server.status()),
        "role" => role_code(node.map_or(Role::Follower, Node::role)),
        "term" => node.map_or(durable.hard_state.current_term, Node::current_term).0 as f64,
        "votedFor" => id_or_zero(node.map_or(durable.hard_state.voted_for, Node::voted_for)),
        "leader" => id_or_zero(node.and_then(Node::leader)),
        "commitIndex" => node.map_or(0.0, |node| node.commit_index().0 as f64),
        "lastApplied" => node.map_or(0.0, |node| node.last_applied().0 as f64),
        "lastIndex" => log.last_index().0 as f64,
        "lastTerm" => log.last_term().0 as f64,
        "lastIncludedIndex" => log.last_included_index().0 as f64,
        "durableIndex" => server.durable_index().0 as f64,
        "timerKind" => timer.kind,
        "timerRemainingMs" => timer.remaining_ms,
        "timerTotalMs" => timer.total_ms,
        "clockRatePermille" => f64::from(server.clock_rate_permille()),
        "pendingWrites" => server.waiting_writes() as f64,
        "votesGranted" => f64::from(node.map_or(0, granted_votes)),
        "voters" => f64::from(bits(log.configuration().voters().iter().copied())),
        "member" => configuration.map_or(0.0, |configuration| member_bits(configuration, server.id())),
        "takingSnapshot" => f64::from(server.snapshot_begun().is_some()),
        "transferTarget" => id_or_zero(node.and_then(transfer_target)),
        "diskLatencyMs" => server.disk_latency().1.ms(),
        "diskLies" => f64::from(server.disk_lies()),
        "firstRetainedIndex" => server.first_retained_index().0 as f64,
        "keepsEntries" => f64::from(node.is_some_and(Node::keeps_entries)),
    }
}

record! {
    const PROGRESS;
    fn push_progress(progress: &Progress) {
        let (sent_bytes, total_bytes) = progress.snapshot_bytes().unwrap_or_default();
        "nextIndex" => progress.next_index().0 as f64,
        "matchIndex" => progress.match_index().0 as f64,
        "state" => progress_code(progress.state()),
        "inflight" => progress.inflight() as f64,
        "snapshotSent" => sent_bytes as f64,
        "snapshotTotal" => total_bytes as f64,
    }
}

record! {
    const LINK;
    fn push_link(world: &World, from: NodeId, to: NodeId) {
        let link = world.link(from, to);
        "cut" => f64::from(link.is_cut),
        "held" => f64::from(link.held.is_some()),
        "flapping" => f64::from(link.flap.is_some()),
    }
}

record! {
    const MESSAGE;
    fn push_message(message: &InFlight) {
        let envelope = Envelope::of(message.id, &message.message);
        "id" => f64::from(message.id.0),
        "kind" => f64::from(envelope.kind as u8),
        "from" => envelope.from.0 as f64,
        "to" => envelope.to.0 as f64,
        "term" => envelope.term.0 as f64,
        "sentMs" => message.sent_at.ms(),
        "arrivesMs" => message.arrives_at.map_or(ABSENT, Time::ms),
        "success" => envelope.success.map_or(ABSENT, f64::from),
        "entries" => f64::from(envelope.entries),
        "prevIndex" => envelope.index.0 as f64,
        "commit" => leader_commit(&message.message.rpc),
    }
}

/// The timer of a server that fires next.
struct Timer {
    kind: f64,
    remaining_ms: f64,
    total_ms: f64,
}

impl Timer {
    fn of(server: &Server, now: Time) -> Self {
        let (Some((at, total)), Some(node)) = (server.timer(), server.node()) else {
            return Self { kind: TIMER_NONE, remaining_ms: 0.0, total_ms: 0.0 };
        };
        let kind = if node.role().is_leader() { TIMER_HEARTBEAT } else { TIMER_ELECTION };
        Self { kind, remaining_ms: at.since(now).ms(), total_ms: total.ms() }
    }
}

const fn status_code(status: Status) -> f64 {
    match status {
        Status::Up => STATUS_UP,
        Status::Crashed => STATUS_CRASHED,
        Status::Paused => STATUS_PAUSED,
    }
}

const fn role_code(role: Role) -> f64 {
    match role {
        Role::Follower => ROLE_FOLLOWER,
        Role::PreCandidate => ROLE_PRE_CANDIDATE,
        Role::Candidate => ROLE_CANDIDATE,
        Role::Leader => ROLE_LEADER,
    }
}

const fn progress_code(state: ProgressState) -> f64 {
    match state {
        ProgressState::Probe => PROGRESS_PROBE,
        ProgressState::Replicate => PROGRESS_REPLICATE,
        ProgressState::Snapshot => PROGRESS_SNAPSHOT,
    }
}

/// What a server is in the cluster, as a sum of `MEMBER_` bits. It is 0 for a server that is no member.
fn member_bits(configuration: &Configuration, id: NodeId) -> f64 {
    let sets = [
        (configuration.voters(), MEMBER_VOTER),
        (configuration.voters_outgoing(), MEMBER_OUTGOING_VOTER),
        (configuration.learners(), MEMBER_LEARNER),
    ];
    // `sum` would give -0 for no bits.
    sets.iter().filter(|(ids, _)| ids.contains(&id)).fold(0.0, |sum, (_, bit)| sum + bit)
}

fn granted_votes(node: &Node) -> u32 {
    bits(node.votes().iter().filter(|(_, granted)| *granted).map(|(id, _)| *id))
}

fn transfer_target(node: &Node) -> Option<NodeId> {
    let (TransferBlock::LogBehind { target, .. } | TransferBlock::NoElection { target, .. }) = node.transfer_block()?;
    Some(target)
}

fn leader_commit(rpc: &Rpc) -> f64 {
    match rpc {
        Rpc::AppendEntries(append) => append.leader_commit.0 as f64,
        _ => 0.0,
    }
}

fn id_or_zero(id: Option<NodeId>) -> f64 {
    id.map_or(0.0, |id| id.0 as f64)
}

/// A set of servers; at most 25 of them fit a 32-bit number, which every JavaScript number holds.
fn bits(ids: impl Iterator<Item = NodeId>) -> u32 {
    ids.fold(0, |bits, id| bits | 1 << (id.0 - 1))
}

/// Stands for a time or a result that does not exist, where 0 is a valid value.
const ABSENT: f64 = -1.0;

const STATUS_UP: f64 = 0.0;
const STATUS_CRASHED: f64 = 1.0;
const STATUS_PAUSED: f64 = 2.0;

const ROLE_FOLLOWER: f64 = 0.0;
const ROLE_PRE_CANDIDATE: f64 = 1.0;
const ROLE_CANDIDATE: f64 = 2.0;
const ROLE_LEADER: f64 = 3.0;

const TIMER_NONE: f64 = 0.0;
const TIMER_ELECTION: f64 = 1.0;
const TIMER_HEARTBEAT: f64 = 2.0;

const MEMBER_VOTER: f64 = 1.0;
const MEMBER_OUTGOING_VOTER: f64 = 2.0;
const MEMBER_LEARNER: f64 = 4.0;

// A pair of servers without progress has 0 in every field.
const PROGRESS_PROBE: f64 = 1.0;
const PROGRESS_REPLICATE: f64 = 2.0;
const PROGRESS_SNAPSHOT: f64 = 3.0;
