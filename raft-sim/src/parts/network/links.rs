//! Actions on links and their validation, the same in every world.

use raft_core::NodeId;

use super::{Addressed, Flap, Link, Network, Slot};
use crate::base::error::SimError;
use crate::base::reasons;
use crate::model::action::{Action, MessageSelector};
use crate::model::event::MessageId;

/// Validation.
impl<M: Addressed> Network<M> {
    /// Rejects an unknown server id.
    pub(crate) fn check_server(&self, id: u64) -> Result<(), SimError> {
        let count = self.servers;
        if (1..=count as u64).contains(&id) {
            return Ok(());
        }
        Err(reasons::no_such_server(id, count))
    }

    /// Rejects an invalid action on links or messages. Ignores other actions.
    pub(crate) fn check(&self, action: &Action) -> Result<(), SimError> {
        self.check_links(action)?;
        match action {
            Action::Drop { message }
            | Action::Duplicate { message }
            | Action::Delay { message, .. }
            | Action::Hold { message }
            | Action::Release { message } => self.select(message).map(drop),
            _ => Ok(()),
        }
    }

    /// Rejects links and groups that are invalid in any state.
    pub(crate) fn check_links(&self, action: &Action) -> Result<(), SimError> {
        match action {
            Action::Cut { a, b, .. }
            | Action::Reconnect { a, b, .. }
            | Action::HoldLink { a, b, .. }
            | Action::ReleaseLink { a, b, .. }
            | Action::Flap { a, b, .. } => self.check_pair(*a, *b),
            Action::Partition { groups } => self.check_groups(groups),
            Action::SetLatency { a, b, one_way, .. }
            | Action::SetLoss { a, b, one_way, .. }
            | Action::SetDuplication { a, b, one_way, .. } => self.check_ends(*a, *b, *one_way),
            _ => Ok(()),
        }
    }

    fn check_pair(&self, a: u64, b: u64) -> Result<(), SimError> {
        self.check_server(a)?;
        self.check_server(b)?;
        if a == b {
            return Err(reasons::link_to_itself(a));
        }
        Ok(())
    }

    /// Rejects endpoints that select neither one link nor all links.
    fn check_ends(&self, a: Option<u64>, b: Option<u64>, one_way: bool) -> Result<(), SimError> {
        match (a, b) {
            (None, None) if !one_way => Ok(()),
            (Some(a), Some(b)) => self.check_pair(a, b),
            _ => Err(reasons::one_end_of_link()),
        }
    }

    fn check_groups(&self, groups: &[Vec<u64>]) -> Result<(), SimError> {
        let mut seen = vec![false; self.servers];
        for &id in groups.iter().flatten() {
            self.check_server(id)?;
            if core::mem::replace(&mut seen[id as usize - 1], true) {
                return Err(reasons::server_in_two_groups(id));
            }
        }
        Ok(())
    }

    /// The selected message, or an error that says why there is none.
    pub(crate) fn select(&self, selector: &MessageSelector) -> Result<Slot, SimError> {
        self.find(selector).ok_or_else(|| match selector {
            MessageSelector::Id(id) => reasons::message_not_in_flight(id),
            MessageSelector::Fits(pattern) => reasons::no_matching_message(pattern),
        })
    }
}

/// Actions.
impl<M: Addressed> Network<M> {
    /// Applies an action to links, except flapping, which needs scheduling. Returns the released messages, which should
    /// arrive now in this order.
    #[must_use]
    pub(crate) fn act(&mut self, action: &Action) -> Vec<Slot> {
        match action {
            Action::Cut { a, b, one_way } => self.set_cut(*a, *b, *one_way, true),
            Action::Reconnect { a, b, one_way } => self.set_cut(*a, *b, *one_way, false),
            Action::Partition { groups } => self.partition(groups),
            Action::Heal => return self.heal(),
            Action::HoldLink { a, b, one_way } => self.hold_link(*a, *b, *one_way),
            Action::ReleaseLink { a, b, one_way } => return self.release_link(*a, *b, *one_way),
            Action::SetLatency { a, b, min_ms, max_ms, one_way } => {
                self.set_links(*a, *b, *one_way, |link| link.latency = Some((*min_ms, *max_ms)));
            }
            Action::SetLoss { a, b, permille, one_way } => {
                self.set_links(*a, *b, *one_way, |link| link.loss_permille = Some(*permille));
            }
            Action::SetDuplication { a, b, permille, one_way } => {
                self.set_links(*a, *b, *one_way, |link| link.duplicate_permille = Some(*permille));
            }
            _ => {}
        }
        Vec::new()
    }

    /// Changes one link, in one direction or both, or all links.
    fn set_links(&mut self, a: Option<u64>, b: Option<u64>, one_way: bool, mut set: impl FnMut(&mut Link)) {
        match (a, b) {
            (Some(a), Some(b)) => {
                for (from, to) in directions(a, b, one_way) {
                    set(self.link_mut(from, to));
                }
            }
            _ => self.links_mut().for_each(set),
        }
    }

    /// Cuts or reconnects a link, and stops its flapping.
    fn set_cut(&mut self, a: u64, b: u64, one_way: bool, is_cut: bool) {
        self.set_links(Some(a), Some(b), one_way, |link| {
            link.is_cut = is_cut;
            link.flap = None;
        });
    }

    /// Cuts every link that is not within a group. A server in no group is isolated.
    fn partition(&mut self, groups: &[Vec<u64>]) {
        let group_of = |id: u64| groups.iter().position(|group| group.contains(&id));
        let ids = 1..=self.servers as u64;
        for (a, b) in ids.clone().flat_map(|a| ids.clone().map(move |b| (a, b))) {
            let (group_a, group_b) = (group_of(a), group_of(b));
            if a != b && (group_a.is_none() || group_a != group_b) {
                self.set_cut(a, b, true, true);
            }
        }
    }

    /// Clears all link faults except latency, loss and duplication. Returns the released messages.
    fn heal(&mut self) -> Vec<Slot> {
        let mut held_ids = Vec::new();
        for link in self.links_mut() {
            link.is_cut = false;
            link.flap = None;
            held_ids.extend(link.held.take().unwrap_or_default());
        }
        self.waiting(&held_ids)
    }

    /// Makes a link hold the messages that would arrive over it.
    fn hold_link(&mut self, a: u64, b: u64, one_way: bool) {
        self.set_links(Some(a), Some(b), one_way, |link| {
            link.held.get_or_insert_default();
        });
    }

    /// Stops holding a link. Returns the released messages.
    fn release_link(&mut self, a: u64, b: u64, one_way: bool) -> Vec<Slot> {
        let mut held_ids = Vec::new();
        self.set_links(Some(a), Some(b), one_way, |link| held_ids.extend(link.held.take().unwrap_or_default()));
        self.waiting(&held_ids)
    }

    /// Holds an arriving message if its link is held. Returns whether it did.
    pub(crate) fn hold_if_link_held(&mut self, slot: Slot) -> bool {
        let Some((id, from, to)) = self.get(slot).map(|one| (one.id, one.message.from(), one.message.to())) else {
            return false;
        };
        let Some(held) = &mut self.link_mut(from, to).held else { return false };
        held.push(id);
        if let Some(message) = self.get_mut(slot) {
            message.arrives_at = None;
        }
        true
    }

    /// Whether a link has held this message, even if it was released by hand since.
    pub(crate) fn has_held(&self, from: NodeId, to: NodeId, id: MessageId) -> bool {
        self.link(from, to).held.as_ref().is_some_and(|held| held.contains(&id))
    }

    /// Holds the duplicate of a held message too, so that both are released together.
    pub(crate) fn hold_duplicate(&mut self, from: NodeId, to: NodeId, original: MessageId, copy: MessageId) {
        let Some(held) = &mut self.link_mut(from, to).held else { return };
        if let Some(at) = held.iter().position(|id| *id == original) {
            held.insert(at + 1, copy);
        }
    }

    /// Starts flapping, with the link up. Returns the affected directions; call [`Network::flap`] for each at every
    /// change.
    #[must_use]
    pub(crate) fn begin_flap(&mut self, a: u64, b: u64, one_way: bool, flap: Flap) -> Vec<(NodeId, NodeId)> {
        self.set_links(Some(a), Some(b), one_way, |link| {
            link.is_cut = false;
            link.flap = Some(flap);
        });
        directions(a, b, one_way).collect()
    }

    /// Toggles a flapping link. Returns whether it is now cut, and its flap settings.
    pub(crate) fn flap(&mut self, from: NodeId, to: NodeId) -> Option<(bool, Flap)> {
        let link = self.link_mut(from, to);
        let flap = link.flap?;
        link.is_cut = !link.is_cut;
        Some((link.is_cut, flap))
    }

    /// The held messages that are still waiting. An action may have rescheduled some in the meantime.
    fn waiting(&self, held_ids: &[MessageId]) -> Vec<Slot> {
        if held_ids.is_empty() {
            return Vec::new();
        }
        let slots = self.oldest_first(&|message| message.arrives_at.is_none() && !message.is_at_door);
        let id_in = |slot: &Slot| self.get(*slot).map(|message| message.id);
        let slot = |id: &MessageId| slots.binary_search_by_key(&Some(*id), id_in).ok().map(|at| slots[at]);
        held_ids.iter().filter_map(slot).collect()
    }
}

impl Flap {
    /// How long a link stays as it is now.
    pub(crate) const fn lasts(&self, is_cut: bool) -> crate::base::time::Time {
        if is_cut { self.down } else { self.up }
    }
}

fn directions(a: u64, b: u64, one_way: bool) -> impl Iterator<Item = (NodeId, NodeId)> {
    let (a, b) = (NodeId(a), NodeId(b));
    [(a, b), (b, a)].into_iter().take(if one_way { 1 } else { 2 })
}
