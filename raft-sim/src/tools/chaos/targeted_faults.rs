//! Targeted faults: each waits for a particular protocol state and then injects a random fault.

use raft_core::{AppendOutcome, LogIndex, Message, MessageKind, Node, Rpc};

use super::{Chaos, Fault};
use crate::base::time::Time;
use crate::model::action::{Action, MessageSelector};
use crate::parts::server::{Server, Status};
use crate::world::raft::World;

/// Time between two checks of the trigger.
pub(super) const POLL_INTERVAL: Time = Time(1_000);
/// How long a targeted fault waits for its trigger.
pub(super) const TRIGGER_TIMEOUT: Time = Time(150_000);

/// The trigger of a targeted fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FaultTrigger {
    /// A leader has committed an entry, and no other server knows it yet.
    Committed,
    /// A leader has an entry that a minority of the others has.
    Appended,
    /// A leader has won and not committed anything yet.
    Elected,
    /// A vote is in flight.
    Voted,
    /// A leader has changed the membership, and the change is not committed.
    Reconfigured,
    /// A snapshot, or the reply to one, is in flight.
    Snapshotting,
    /// A read waits at a server.
    Reading,
    /// A leadership transfer is in progress.
    Transferring,
    /// Two servers consider themselves leader.
    TwoLeaders,
    /// An acknowledgement from an earlier term is in flight, or a message is held.
    Stale,
    /// An acknowledgement that lets the leader commit is in flight.
    Acknowledged,
    /// A message from an earlier term is held. This is the only trigger that was designed for one injected bug,
    /// `revived-ack`.
    Revived,
}

/// The target of a fault.
pub(super) struct Target {
    server: u64,
    /// A message from it, with its number and its receiver.
    message: Option<(u64, u64)>,
}

impl FaultTrigger {
    /// All of them.
    pub const ALL: &'static [Self] = &[
        Self::Committed,
        Self::Appended,
        Self::Elected,
        Self::Voted,
        Self::Reconfigured,
        Self::Snapshotting,
        Self::Reading,
        Self::Transferring,
        Self::TwoLeaders,
        Self::Stale,
        Self::Acknowledged,
        Self::Revived,
    ];

    /// The target, if the trigger condition holds.
    pub(super) fn target(self, world: &World) -> Option<Target> {
        let leaders = || {
            world
                .servers()
                .iter()
                .filter(|at| at.status() == Status::Up)
                .filter_map(Server::node)
                .filter(|node| node.role().is_leader())
        };
        let at = |node: &Node| Target { server: node.id().0, message: None };
        match self {
            Self::Committed => {
                let best_other = |leader: &Node| {
                    world
                        .nodes()
                        .filter(|node| node.id() != leader.id())
                        .map(Node::commit_index)
                        .max()
                        .unwrap_or_default()
                };
                leaders().find(|node| node.commit_index() > best_other(node).max(LogIndex(1))).map(at)
            }
            Self::Appended => {
                let holders = |leader: &Node| {
                    let (index, term) = (leader.log().last_index(), leader.log().last_term());
                    world.nodes().filter(|node| node.log().term_at(index) == Some(term)).count()
                };
                leaders()
                    .find(|node| {
                        let (holders, voters) = (holders(node), node.configuration().voters().len());
                        node.log().last_index() > node.commit_index() && holders > 1 && holders * 2 <= voters
                    })
                    .map(at)
            }
            Self::Elected => leaders().find(|node| !node.has_committed_in_term()).map(at),
            Self::Reconfigured => leaders().find(|node| node.log().configuration_index() > node.commit_index()).map(at),
            Self::TwoLeaders => {
                let newest = leaders().max_by_key(|node| node.current_term())?.id();
                leaders().find(|node| node.id() != newest).map(at)
            }
            Self::Reading => {
                let waits = |at: &&Server| at.status() == Status::Up && world.waiting_reads(at.id()) > 0;
                world.servers().iter().find(waits).map(|at| Target { server: at.id().0, message: None })
            }
            Self::Voted
            | Self::Snapshotting
            | Self::Transferring
            | Self::Stale
            | Self::Acknowledged
            | Self::Revived => {
                let term = world.nodes().map(Node::current_term).max().unwrap_or_default();
                let receiver = |message: &Message| leaders().find(|node| node.id() == message.to);
                let messages = world.messages();
                let wanted = messages.iter().find(|in_flight| match (self, in_flight.message.kind()) {
                    (Self::Voted, MessageKind::RequestVoteReply) => {
                        matches!(in_flight.message.rpc, Rpc::RequestVoteReply { granted: true, .. })
                    }
                    (Self::Snapshotting, MessageKind::InstallSnapshot | MessageKind::InstallSnapshotReply)
                    | (Self::Transferring, MessageKind::TimeoutNow) => true,
                    (Self::Acknowledged, MessageKind::AppendEntriesReply) => {
                        let Rpc::AppendEntriesReply { outcome: AppendOutcome::Accepted { match_index }, .. } =
                            in_flight.message.rpc
                        else {
                            return false;
                        };
                        let leads = |node: &Node| node.current_term() == in_flight.message.term;
                        receiver(&in_flight.message)
                            .is_some_and(|node| leads(node) && match_index > node.commit_index())
                    }
                    (Self::Revived, _) => in_flight.arrives_at.is_none() && in_flight.message.term < term,
                    (Self::Stale, MessageKind::AppendEntries | MessageKind::AppendEntriesReply) => {
                        in_flight.message.term < term || in_flight.arrives_at.is_none()
                    }
                    _ => false,
                })?;
                Some(Target { server: wanted.message.from.0, message: Some((wanted.id.0.into(), wanted.message.to.0)) })
            }
        }
    }
}

impl Chaos {
    /// The actions of a targeted fault whose trigger has fired.
    pub(super) fn inject_targeted(&mut self, trigger: FaultTrigger, target: &Target, world: &World) -> Vec<Action> {
        let server = target.server;
        let others: Vec<_> = world.servers().iter().map(|at| at.id().0).filter(|&id| id != server).collect();
        let partner = others.get(self.below(others.len().max(1))).copied();
        let alone = Action::Partition { groups: vec![others.clone()] };
        let crash = Action::Crash { server, lose_unsynced: true };
        let rest = others.iter().copied().filter(|&id| Some(id) != partner).collect();
        let with_partner = Action::Partition { groups: vec![std::iter::once(server).chain(partner).collect(), rest] };
        let campaign = partner.map(|server| Action::Timeout { server });
        let mut actions = match (self.below(8), target.message) {
            (0, _) => vec![crash],
            (1, _) => vec![crash, Action::Restart { server }],
            (2, _) => vec![alone.clone()],
            (3, _) => vec![with_partner],
            (4 | 5, Some((id, _))) => {
                let message = MessageSelector::Id(id);
                match self.below(4) {
                    0 => vec![Action::Hold { message }],
                    1 => vec![Action::Release { message }],
                    2 => {
                        let ms = Time::of_ticks(self.stream.between(1, self.mix.late_ms));
                        vec![Action::Delay { message, ms }]
                    }
                    _ => vec![Action::Duplicate { message: message.clone() }, Action::Hold { message }],
                }
            }
            (4, None) if self.pauses_servers() => vec![Action::Pause { server }],
            (6, _) => vec![alone.clone()].into_iter().chain(campaign).collect(),
            _ => vec![with_partner].into_iter().chain(campaign).collect(),
        };
        match trigger {
            // Write at another server before reading from the partitioned one.
            FaultTrigger::TwoLeaders | FaultTrigger::Reading | FaultTrigger::Transferring => {
                let write = self.write(world, None);
                let read = self.read(Some(server));
                actions.splice(0..0, [write]);
                actions.push(read);
            }
            FaultTrigger::Acknowledged => {
                let Some((id, leader)) = target.message else { return actions };
                actions = vec![Action::Hold { message: MessageSelector::Id(id) }];
                // Partition these two from the others.
                if self.stream.happens(500) {
                    let (pair, rest): (Vec<_>, Vec<_>) =
                        others.into_iter().chain([server]).partition(|id| [server, leader].contains(id));
                    let campaign = rest.first().map(|&server| Action::Timeout { server });
                    actions.extend([Action::Partition { groups: vec![pair, rest] }].into_iter().chain(campaign));
                }
            }
            FaultTrigger::Revived => {
                let Some((id, receiver)) = target.message else { return actions };
                let leads = |node: &Node| node.id().0 == receiver && node.role().is_leader();
                actions = if world.nodes().any(leads) {
                    let message = MessageSelector::Id(id);
                    vec![Action::Reconnect { a: server, b: receiver, one_way: true }, Action::Release { message }]
                } else {
                    // Make the receiver leader again, without the sender's knowledge.
                    vec![alone, Action::TransferLeadership { server: None, target: receiver }]
                };
            }
            FaultTrigger::Elected | FaultTrigger::Reconfigured => {
                let fault = [Fault::Promote, Fault::Remove, Fault::Demote, Fault::Replace][self.below(4)];
                let change = self
                    .change(fault, world)
                    .filter(|_| self.mix.weights.iter().any(|(fault, _)| *fault == Fault::Remove));
                actions.extend(change);
            }
            _ => {}
        }
        actions
    }

    /// Whether this mix pauses servers, which would break any lease.
    fn pauses_servers(&self) -> bool {
        self.mix.weights.iter().any(|(fault, _)| *fault == Fault::Pause)
    }
}
