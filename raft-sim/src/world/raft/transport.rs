//! Connects the Raft world to the shared transport.

use raft_core::{Message, NodeId};

use super::{Due, World};
use crate::base::time::Time;
use crate::model::event::{Envelope, EventId, EventKind, MessageId};
use crate::parts::network::{InFlight, Slot};
use crate::parts::server::Status;
use crate::parts::transport::{Context, Traffic, Transport};

impl Transport<Message> for World {
    fn context(&mut self) -> Context<'_, Message> {
        Context { now: self.now, config: &self.config.network, network: &mut self.network, streams: &mut self.streams }
    }

    fn record(&mut self, server: NodeId, cause: Option<EventId>, traffic: Traffic<'_, Message>) -> EventId {
        let kind = match traffic {
            Traffic::Sent(id, message) => EventKind::Sent(Envelope::of(id, message)),
            Traffic::Duplicated(id, message) => EventKind::Duplicated(Envelope::of(id, message)),
            Traffic::Lost(id, message, loss) => EventKind::Lost(Envelope::of(id, message), loss),
            Traffic::LinkBroke(to) => EventKind::LinkBroke(to),
            Traffic::LinkRecovered(to) => EventKind::LinkRecovered(to),
        };
        self.event(Some(server), cause, kind)
    }

    fn schedule_flap(&mut self, time: Time, from: NodeId, to: NodeId, since: EventId) {
        self.schedule(time, Due::Flap(from, to, since));
    }

    fn schedule_arrival(&mut self, time: Time, id: MessageId, slot: Slot) {
        self.schedule(time, Due::Deliver(slot, id));
    }

    fn cancel_arrival(&mut self, _: Time, _: MessageId) {
        // The agenda skips an arrival that no longer matches its message: see `World::is_live`.
    }

    fn receiver_status(&self, id: NodeId) -> Status {
        match self.server(id) {
            server if server.node.is_none() => Status::Crashed,
            server if server.is_responsive() => Status::Up,
            _ => Status::Paused,
        }
    }

    fn receive(&mut self, InFlight { id, mut message, sent_event, .. }: InFlight) {
        let to = message.to;
        self.fire_due_timers(to);
        self.trigger = Some(self.event(Some(to), Some(sent_event), EventKind::Delivered(Envelope::of(id, &message))));
        if !self.config.unchecked {
            self.checker.delivered(&message, &self.servers[to.0 as usize - 1]);
        }
        self.inject_message(&mut message);
        self.with_node(to, |node| node.step(message));
    }
}
