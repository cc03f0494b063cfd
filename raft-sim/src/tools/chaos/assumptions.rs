//! What every trial takes for granted, whoever thinks of its actions: no protocol survives a disk that lies to a quorum.

use raft_core::NodeId;

use crate::model::action::{Action, Membership};
use crate::parts::server::Server;
use crate::world::raft::World;

/// The action as a trial may do it; `None`: not at all.
pub(super) fn fair(mut action: Action, world: &World) -> Option<Action> {
    spare_liars(&mut action, world);
    let is_fair = match &action {
        Action::SetDiskLies { server, on: true } => may_lie(*server, world),
        Action::ChangeMembership { change: Membership::AddVoter { add_voter }, .. } => !lies(world, *add_voter),
        Action::ChangeMembership { change: Membership::Replace { voters, .. }, .. } => {
            !voters.iter().any(|&id| lies(world, id))
        }
        _ => true,
    };
    is_fair.then_some(action)
}

/// Only the disk of a server that has never had a vote may lie.
pub(super) fn may_lie(server: u64, world: &World) -> bool {
    server > world.config().servers as u64 && !world.nodes().any(|node| node.configuration().is_voter(NodeId(server)))
}

pub(super) fn lies(world: &World, server: u64) -> bool {
    world.server_with_id(server).is_ok_and(Server::disk_lies)
}

/// A server whose disk lies must not lose power: so its crashes leave the disk alone.
pub(super) fn spare_liars(action: &mut Action, world: &World) {
    if let Action::Crash { server, .. } | Action::Tear { server, .. } = *action
        && lies(world, server)
    {
        *action = Action::Crash { server, lose_unsynced: false };
    }
}
