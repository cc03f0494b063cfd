//! Connects the baseline world to the shared transport.

use raft_core::NodeId;

use super::{ContrastKind, ContrastMessage, ContrastWorld, Due};
use crate::base::time::Time;
use crate::model::event::{EventId, MessageId};
use crate::parts::network::{InFlight, Slot};
use crate::parts::server::Status;
use crate::parts::transport::{Context, Traffic, Transport};

impl Transport<ContrastMessage> for ContrastWorld {
    fn context(&mut self) -> Context<'_, ContrastMessage> {
        Context { now: self.now, config: &self.config.network, network: &mut self.network, streams: &mut self.streams }
    }

    fn record(&mut self, server: NodeId, cause: Option<EventId>, traffic: Traffic<'_, ContrastMessage>) -> EventId {
        let kind = match traffic {
            Traffic::Sent(id, message) => ContrastKind::Sent(message.envelope(id)),
            Traffic::Duplicated(id, message) => ContrastKind::Duplicated(message.envelope(id)),
            Traffic::Lost(id, message, loss) => ContrastKind::Lost(message.envelope(id), loss),
            Traffic::LinkBroke(to) => ContrastKind::LinkBroke(to),
            Traffic::LinkRecovered(to) => ContrastKind::LinkRecovered(to),
        };
        self.event(Some(server), cause, kind)
    }

    fn schedule_flap(&mut self, time: Time, from: NodeId, to: NodeId, since: EventId) {
        self.schedule(time, Due::Flap(from, to, since));
    }

    fn schedule_arrival(&mut self, time: Time, id: MessageId, slot: Slot) {
        self.arrivals.insert((time, id), slot);
    }

    fn cancel_arrival(&mut self, time: Time, id: MessageId) {
        self.arrivals.remove(&(time, id));
    }

    fn receiver_status(&self, id: NodeId) -> Status {
        self.server(id).status()
    }

    fn receive(&mut self, InFlight { id, message, sent_event, .. }: InFlight<ContrastMessage>) {
        let (now, from, to) = (self.now, message.from, message.to);
        self.trigger = Some(self.event(Some(to), Some(sent_event), ContrastKind::Delivered(message.envelope(id))));
        self.with_node(to, |node, effects| node.receive(from, message.body, now, effects));
    }
}
