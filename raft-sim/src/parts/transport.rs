//! Moves messages through a [`Network`]: latency, loss, duplication, flapping links, and the user's actions on them.

use raft_core::NodeId;

use super::network::{Addressed, Flap, InFlight, Network, Slot};
use super::server::Status;
use crate::base::limits::MAX_MESSAGES;
use crate::base::random::Streams;
use crate::base::time::Time;
use crate::model::action::Action;
use crate::model::config::NetworkConfig;
use crate::model::event::{EventId, Loss, MessageId};

/// The state that the transport borrows from its world.
pub(crate) struct Context<'a, M> {
    pub(crate) now: Time,
    pub(crate) config: &'a NetworkConfig,
    pub(crate) network: &'a mut Network<M>,
    pub(crate) streams: &'a mut Streams,
}

/// A network event, which each world records in its own event type.
pub(crate) enum Traffic<'a, M> {
    Sent(MessageId, &'a M),
    Duplicated(MessageId, &'a M),
    Lost(MessageId, &'a M, Loss),
    /// The flapping link to this server went down.
    LinkBroke(NodeId),
    /// The flapping link to this server came back up.
    LinkRecovered(NodeId),
}

/// Carries messages of type `M`. A world supplies its event log, its scheduler and its servers through the required methods;
/// the provided methods are the network behaviour that all worlds share.
pub(crate) trait Transport<M: Addressed + Clone> {
    fn context(&mut self) -> Context<'_, M>;

    /// Records an event at `server`.
    fn record(&mut self, server: NodeId, cause: Option<EventId>, traffic: Traffic<'_, M>) -> EventId;

    /// Schedules a call of [`Transport::flap`].
    fn schedule_flap(&mut self, time: Time, from: NodeId, to: NodeId, since: EventId);

    /// Schedules a call of [`Transport::arrive`].
    fn schedule_arrival(&mut self, time: Time, id: MessageId, slot: Slot);

    /// Cancels a scheduled arrival, if it is still pending.
    fn cancel_arrival(&mut self, time: Time, id: MessageId);

    /// Whether a server can take a message. One that is busy counts as paused.
    fn receiver_status(&self, id: NodeId) -> Status;

    /// Records the delivery of a message and hands it to its receiver, which is up.
    fn receive(&mut self, message: InFlight<M>);

    /// Sends a message. Every message draws the same random numbers, whatever the settings.
    fn send(&mut self, message: M, cause: Option<EventId>) {
        let id = self.context().network.allocate_id();
        let sent_event = self.record(message.from(), cause, Traffic::Sent(id, &message));
        let Context { now, config, network, streams } = self.context();
        let link = network.link(message.from(), message.to());
        let (shortest, longest) = link.latency.unwrap_or(config.latency_ms);
        let latency = Time(streams.latency.between(shortest.0, longest.0));
        let is_doomed = streams.loss.happens(link.loss_permille.unwrap_or(config.loss_permille));
        let is_duplicated = streams.duplicate.happens(link.duplicate_permille.unwrap_or(config.duplicate_permille));
        let arrives_at = (!config.manual).then(|| now.after(latency));
        // A message that will be lost is not duplicated.
        let copy = (is_duplicated && !is_doomed).then(|| message.clone());
        self.put_in_flight(InFlight {
            id,
            message,
            sent_at: now,
            arrives_at,
            is_at_door: false,
            sent_event,
            is_doomed,
        });
        if let Some(copy) = copy {
            self.duplicate(copy, sent_event, arrives_at.map(|time| time.after(Time(latency.0 / 2))));
        }
    }

    /// Puts a copy of a message in flight and returns its id.
    fn duplicate(&mut self, message: M, cause: EventId, arrives_at: Option<Time>) -> MessageId {
        let Context { now: sent_at, network, .. } = self.context();
        let id = network.allocate_id();
        let sent_event = self.record(message.from(), Some(cause), Traffic::Duplicated(id, &message));
        self.put_in_flight(InFlight {
            id,
            message,
            sent_at,
            arrives_at,
            is_at_door: false,
            sent_event,
            is_doomed: false,
        });
        id
    }

    /// Adds a message to the network, or drops it if the network is full.
    fn put_in_flight(&mut self, message: InFlight<M>) {
        let network = self.context().network;
        if network.len() >= MAX_MESSAGES {
            return self.record_loss(&message, Some(message.sent_event), Loss::Full);
        }
        let (id, arrives_at) = (message.id, message.arrives_at);
        let slot = network.insert(message);
        if let Some(time) = arrives_at {
            self.schedule_arrival(time, id, slot);
        }
    }

    /// Removes a message from the network.
    fn take_out(&mut self, slot: Slot) -> Option<InFlight<M>> {
        let message = self.context().network.remove(slot)?;
        if let Some(time) = message.arrives_at {
            self.cancel_arrival(time, message.id);
        }
        Some(message)
    }

    fn record_loss(&mut self, lost: &InFlight<M>, cause: Option<EventId>, loss: Loss) {
        self.record(lost.message.to(), cause, Traffic::Lost(lost.id, &lost.message, loss));
    }

    /// A message reaches the end of its link. A held link keeps it, but only once.
    fn arrive(&mut self, slot: Slot) {
        let network = self.context().network;
        if network.get(slot).is_some_and(|message| message.is_at_door) || !network.hold_if_link_held(slot) {
            self.deliver(slot);
        }
    }

    /// Delivers a message, loses it, or leaves it waiting for a paused receiver.
    fn deliver(&mut self, slot: Slot) {
        let Some(message) = self.take_out(slot) else { return };
        let (from, to) = (message.message.from(), message.message.to());
        let loss = if message.is_doomed {
            Loss::Chance
        } else if self.context().network.link(from, to).is_cut {
            Loss::Cut
        } else {
            match self.receiver_status(to) {
                Status::Up => return self.receive(message),
                Status::Crashed => Loss::Crashed,
                Status::Paused => {
                    self.context().network.insert(InFlight { arrives_at: None, is_at_door: true, ..message });
                    return;
                }
            }
        };
        self.record_loss(&message, Some(message.sent_event), loss);
    }

    /// Changes when a message arrives; `None` holds it.
    fn reschedule(&mut self, slot: Slot, arrives_at: Option<Time>) {
        let Some(message) = self.context().network.get_mut(slot) else { return };
        message.is_at_door = false;
        let id = message.id;
        if let Some(time) = std::mem::replace(&mut message.arrives_at, arrives_at) {
            self.cancel_arrival(time, id);
        }
        if let Some(time) = arrives_at {
            self.schedule_arrival(time, id, slot);
        }
    }

    /// Lets a message arrive now. A link that has already held it does not hold it again.
    fn release(&mut self, slot: Slot) {
        let Context { now, network, .. } = self.context();
        let was_held =
            network.get(slot).is_some_and(|one| network.has_held(one.message.from(), one.message.to(), one.id));
        self.reschedule(slot, Some(now));
        if let Some(message) = self.context().network.get_mut(slot) {
            message.is_at_door = was_held;
        }
    }

    /// Loses the messages that were waiting for a server that has crashed.
    fn drop_waiting(&mut self, server: NodeId, cause: Option<EventId>) {
        for slot in self.context().network.waiting_at(server) {
            if let Some(lost) = self.take_out(slot) {
                self.record_loss(&lost, cause, Loss::Crashed);
            }
        }
    }

    /// Toggles a flapping link and schedules its next change.
    fn flap(&mut self, from: NodeId, to: NodeId) {
        let Context { now, network, .. } = self.context();
        let Some((is_cut, flap)) = network.flap(from, to) else { return };
        self.record(from, Some(flap.since), if is_cut { Traffic::LinkBroke(to) } else { Traffic::LinkRecovered(to) });
        self.schedule_flap(now.after(flap.lasts(is_cut)), from, to, flap.since);
    }

    /// Applies an action on a message or on links, which was recorded as `event`. Returns the message that it affected or created.
    fn act_on_network(&mut self, action: &Action, event: EventId) -> Option<MessageId> {
        let Context { now, network, .. } = self.context();
        match action {
            Action::Deliver { message }
            | Action::Drop { message }
            | Action::Duplicate { message }
            | Action::Delay { message, .. }
            | Action::Hold { message }
            | Action::Release { message } => {
                let slot = network.select(message).ok()?;
                return self.act_on_message(action, slot);
            }
            Action::Flap { a, b, up_ms, down_ms, one_way } => {
                for (from, to) in
                    network.begin_flap(*a, *b, *one_way, Flap { up: *up_ms, down: *down_ms, since: event })
                {
                    self.schedule_flap(now.after(*up_ms), from, to, event);
                }
            }
            _ => {
                for slot in network.act(action) {
                    self.reschedule(slot, Some(now));
                }
            }
        }
        None
    }

    fn act_on_message(&mut self, action: &Action, slot: Slot) -> Option<MessageId> {
        let Context { now, network, .. } = self.context();
        let message = network.get_mut(slot)?;
        let id = message.id;
        match action {
            // Manual delivery overrides random loss.
            Action::Deliver { .. } => {
                message.is_doomed = false;
                self.deliver(slot);
            }
            Action::Drop { .. } => {
                let lost = self.take_out(slot)?;
                self.record_loss(&lost, Some(lost.sent_event), Loss::Dropped);
            }
            Action::Duplicate { .. } => {
                let (copy, sent_event) = (message.message.clone(), message.sent_event);
                let arrives_at = if message.is_at_door { Some(now) } else { message.arrives_at };
                let (from, to) = (copy.from(), copy.to());
                let copy_id = self.duplicate(copy, sent_event, arrives_at);
                self.context().network.hold_duplicate(from, to, id, copy_id);
                return Some(copy_id);
            }
            Action::Delay { ms, .. } => {
                let time = message.arrives_at.unwrap_or(now).after(*ms);
                self.reschedule(slot, Some(time));
            }
            Action::Hold { .. } => self.reschedule(slot, None),
            _ => self.release(slot),
        }
        Some(id)
    }
}
