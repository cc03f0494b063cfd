//! The assumptions of every trial, wherever its actions come from. No protocol survives lying disks on a quorum.

use raft_core::NodeId;

use crate::model::action::{Action, Membership};
use crate::parts::server::Server;
use crate::world::raft::World;

/// The action, adjusted to respect the assumptions; `None` if it must be skipped.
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

/// Only servers that were never voters get a lying disk.
pub(super) fn may_lie(server: u64, world: &World) -> bool {
    server > world.config().servers as u64 && !world.nodes().any(|node| node.configuration().is_voter(NodeId(server)))
}

pub(super) fn lies(world: &World, server: u64) -> bool {
    world.server_with_id(server).is_ok_and(Server::disk_lies)
}

/// A server with a lying disk must not lose power, so its crashes keep their pending writes.
pub(super) fn spare_liars(action: &mut Action, world: &World) {
    if let Action::Crash { server, .. } | Action::Tear { server, .. } = *action
        && lies(world, server)
    {
        *action = Action::Crash { server, lose_unsynced: false };
    }
}
