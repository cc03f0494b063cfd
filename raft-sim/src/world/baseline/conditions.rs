//! Evaluates the conditions that apply to the baseline world.

use raft_core::NodeId;

use super::tally::Tally;
use super::{BaselineServer, BaselineWorld};
use crate::model::action::MessagePattern;
use crate::parts::client::Operation;
use crate::parts::server::Status;
use crate::scenario::condition::{Condition, StatusName, TallyName};
use crate::world::raft::conditions::{count_ended, has_ended, is_within};

/// Whether a condition holds. One that the design does not support never does.
pub(super) fn holds(condition: &Condition, world: &BaselineWorld) -> bool {
    let running = || world.servers().iter().filter(|server| server.status() != Status::Crashed);
    match condition {
        // A paused primary is still a primary. Its epoch stands for the term.
        Condition::Leader { server, term } => running().any(|candidate| {
            candidate.is_primary()
                && server.is_none_or(|server| candidate.id() == NodeId(server))
                && term.is_none_or(|term| candidate.epoch().is_some_and(|epoch| epoch.number == term))
        }),
        Condition::State { server, key, value } => {
            let mut found = running().filter(|candidate| candidate.id() == NodeId(*server));
            found.any(|server| server.value(key).as_deref() == value.as_deref())
        }
        Condition::Read { client, value } => {
            let answers = world.operations().iter().filter(|operation| *operation.client == **client);
            let latest = answers.filter_map(Operation::answer).max_by_key(|&(time, _)| time);
            latest.is_some_and(|(_, answer)| answer == value.as_deref())
        }
        Condition::Message { from, to, at_least, at_most, .. } => {
            let pattern = MessagePattern { kind: None, from: *from, to: *to, pick: None };
            let messages = world.messages();
            let fitting = messages.iter().filter(|message| pattern.fits(&message.message));
            is_within(fitting.count(), *at_least, *at_most)
        }
        Condition::Status { server, status } => {
            let mut found = world.servers().iter().filter(|candidate| candidate.id() == NodeId(*server));
            found.any(|server| StatusName::from(server.status()) == *status)
        }
        Condition::Operation { client, number, outcome } => has_ended(world.operations(), client, *number, *outcome),
        Condition::Operations { client, outcome, at_least, at_most } => {
            let such = count_ended(world.operations(), client.as_deref(), *outcome);
            is_within(such, *at_least, *at_most)
        }
        Condition::Agree { servers } => {
            let is_meant = |server: &&BaselineServer| servers.is_empty() || servers.contains(&server.id().0);
            let all_run = servers.iter().all(|&id| running().any(|server| server.id().0 == id));
            let mut states = running().filter(is_meant).map(|server| server.state().collect::<Vec<_>>());
            all_run && states.next().is_none_or(|first| states.all(|state| state == first))
        }
        // Without a log, convergence means equal states.
        Condition::Converged => holds(&Condition::Agree { servers: Vec::new() }, world),
        Condition::Tally { of, at_least, at_most } => {
            let Tally { stale_reads, conflicts } = world.tally();
            let count = match of {
                TallyName::StaleReads => stale_reads,
                TallyName::Conflicts => conflicts,
            };
            is_within(count as usize, *at_least, *at_most)
        }
        Condition::History { level, holds } => world.history().satisfies(*level) == Some(*holds),
        Condition::Metric { name, server, at_least, at_most } => {
            let total = world.metrics().and_then(|metrics| metrics.total(*name, *server));
            total.is_some_and(|total| total.is_within(*at_least, *at_most))
        }
        Condition::Not { condition } => !holds(condition, world),
        Condition::All { conditions } => conditions.iter().all(|condition| holds(condition, world)),
        Condition::Any { conditions } => conditions.iter().any(|condition| holds(condition, world)),
        _ => false,
    }
}
