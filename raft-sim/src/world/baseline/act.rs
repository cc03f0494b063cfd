//! The actions of users, scripts and faults on the baseline world.

use raft_core::NodeId;

use super::{BaselineEventKind, BaselineServer, BaselineWorld};
use crate::base::error::SimError;
use crate::base::reasons;
use crate::model::action::{ActOutcome, Action, client_action, network_action};
use crate::model::wording::frozen;
use crate::parts::client::manual::{self, check_length};
use crate::parts::client::requests;
use crate::parts::server::Status;
use crate::parts::transport::Transport;
use crate::scenario::design_support;

impl BaselineWorld {
    /// Whether an action is possible now.
    pub(super) fn check_action(&self, action: &Action) -> Result<(), SimError> {
        design_support::check_action(&self.config.design, action)?;
        action.check_ranges()?;
        match action {
            Action::Deliver { message } => {
                let to = self.network.get(self.network.select(message)?).map(|message| message.message.to);
                to.map_or(Ok(()), |to| self.up(to.0).map(drop))
            }
            Action::Crash { server, .. } | Action::Pause { server } => self.up(*server).map(drop),
            Action::Timeout { server } => {
                if self.running(*server)?.is_primary() {
                    return Err(reasons::already_primary(server));
                }
                Ok(())
            }
            Action::Heartbeat { server } => {
                if self.running(*server)?.is_primary() {
                    return Ok(());
                }
                Err(reasons::not_primary(server))
            }
            Action::Restart { server } => match self.server_with_id(*server)?.status() {
                Status::Crashed => Ok(()),
                _ => Err(reasons::server_not_crashed(server)),
            },
            Action::Resume { server } => match self.server_with_id(*server)?.status() {
                Status::Paused => Ok(()),
                _ => Err(reasons::server_not_paused(server)),
            },
            client_action!(server) => {
                server.map_or(Ok(()), |server| self.network.check_server(server))?;
                manual::check(&self.clients, action)
            }
            Action::Note { text } => check_length(text),
            // Unsupported actions were rejected above.
            _ => self.network.check(action),
        }
    }

    /// Carries out an action that [`BaselineWorld::check_action`] allows.
    pub(super) fn carry_out_action(&mut self, action: &Action) -> ActOutcome {
        let server = action.server().map(NodeId);
        // The trace hash covers the frozen sentence, and the event keeps the one that users read.
        let event = self.event(server, self.trigger, BaselineEventKind::Acted(frozen::action(action).into()));
        if let Some(acted) = self.out.last_mut() {
            acted.kind = BaselineEventKind::Acted(action.to_string().into());
        }
        self.trigger = Some(event);
        let now = self.now;
        let mut outcome = ActOutcome { event, ..ActOutcome::default() };
        match action {
            network_action!() => outcome.message = self.act_on_network(action, event).map(|id| id.0),
            Action::Crash { server, .. } => self.crash(NodeId(*server)),
            Action::Restart { server } => {
                let id = NodeId(*server);
                self.server_mut(id).is_crashed = false;
                self.server_mut(id).node.restart(now);
                self.event(Some(id), self.trigger, BaselineEventKind::Restarted);
            }
            Action::Pause { server } => self.server_mut(NodeId(*server)).is_paused = true,
            Action::Resume { server } => {
                self.server_mut(NodeId(*server)).is_paused = false;
                requests::deliver_queued(self, NodeId(*server));
                if !self.config.network.manual {
                    for slot in self.network.waiting_at(NodeId(*server)) {
                        self.reschedule(slot, Some(now));
                    }
                }
            }
            Action::Timeout { server } => self.with_node(NodeId(*server), |node, out| node.promote(now, out)),
            Action::Heartbeat { server } => self.with_node(NodeId(*server), |node, out| node.copy(now, out)),
            client_action!(_server) => outcome.operation = manual::act(self, action).map(|(id, _)| id),
            _ => {}
        }
        outcome
    }

    fn crash(&mut self, id: NodeId) {
        let server = self.server_mut(id);
        server.is_crashed = true;
        server.is_paused = false;
        server.node.crash();
        self.event(Some(id), self.trigger, BaselineEventKind::Crashed);
        self.drop_waiting(id, self.trigger);
        requests::disconnect(self, id);
    }

    fn server_mut(&mut self, id: NodeId) -> &mut BaselineServer {
        &mut self.servers[id.0 as usize - 1]
    }

    fn up(&self, id: u64) -> Result<&BaselineServer, SimError> {
        let server = self.server_with_id(id)?;
        if server.is_crashed {
            return Err(reasons::server_crashed(id));
        }
        Ok(server)
    }

    fn running(&self, id: u64) -> Result<&BaselineServer, SimError> {
        let server = self.up(id)?;
        if server.is_paused {
            return Err(reasons::server_paused(id));
        }
        Ok(server)
    }
}
