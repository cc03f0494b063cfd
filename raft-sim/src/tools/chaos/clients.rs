//! The client operations of a trial.

use super::Chaos;
use crate::base::random::Stream;
use crate::model::action::{Action, ReadName};
use crate::model::client_config::OperationMix;
use crate::model::event::Outcome;
use crate::parts::server::Server;
use crate::world::raft::World;

/// The keys that clients ask about.
pub(super) const KEYS: [&str; 3] = ["k0", "k1", "k2"];

/// The mixes of writes that a seed may draw; reads are drawn with the faults. Puts are in all of them, so that values stay
/// short.
const MIXES: [OperationMix; 5] = [
    OperationMix { put: 1, ..OperationMix::NONE },
    OperationMix { put: 3, cas: 1, ..OperationMix::NONE },
    OperationMix { put: 1, append: 4, ..OperationMix::NONE },
    OperationMix { put: 2, cas: 2, delete: 1, ..OperationMix::NONE },
    OperationMix { put: 2, append: 2, cas: 2, delete: 1, ..OperationMix::NONE },
];

/// Draws the mix of writes for a seed.
pub(super) fn draw(stream: &mut Stream) -> OperationMix {
    MIXES[stream.between(0, MIXES.len() as u64 - 1) as usize]
}

impl Chaos {
    pub(super) fn read(&mut self, server: Option<u64>) -> Action {
        // Session reads use the writing clients, so that they test read-your-writes.
        let in_session = self.mix.reads == ReadName::Session;
        let client = if in_session { format!("c{}", self.below(3)) } else { format!("r{}", self.below(2)) };
        let key = KEYS[self.below(KEYS.len())].into();
        if in_session && self.clients.happens(200) {
            return Action::ClientSync { client, server };
        }
        Action::ClientRead { client, key, server, mode: self.mix.reads }
    }

    /// Draws a write. Every value is unique, so each write can be traced. A client whose last write has an unknown
    /// outcome retries that instead.
    pub(super) fn write(&mut self, world: &World, server: Option<u64>) -> Action {
        self.commands += 1;
        let client = format!("c{}", self.below(3));
        let key = KEYS[self.below(KEYS.len())].to_owned();
        let last = world.unanswered_write(&client).ok();
        let last = last.and_then(|id| world.operations().get(id.0 as usize));
        if last.is_some_and(|operation| matches!(operation.returned, Some((_, Outcome::Unknown)))) {
            return Action::ClientRetry { client, server };
        }
        let (value, OperationMix { put, append, cas, delete, .. }) = (self.commands.to_string(), self.mix.operations);
        let chosen = self.clients.between(1, (put + append + cas + delete).into()) as u32;
        // Expect the value of a random server, which is sometimes current and sometimes stale.
        let at = self.clients.between(1, world.servers().len() as u64);
        if chosen <= put {
            Action::ClientWrite { client, key, value, server }
        } else if chosen <= put + append {
            Action::ClientAppend { client, key, value: format!("{value};"), server }
        } else if chosen <= put + append + cas {
            let state = world.server_with_id(at).ok().map(Server::state);
            let expected = state.and_then(|mut state| state.find(|(known, _)| *known == key));
            let expected = expected.map(|(_, value)| value.to_owned());
            Action::ClientCas { client, key, expected, value, server }
        } else {
            Action::ClientDelete { client, key, server }
        }
    }
}
