//! Asynchronous replication: the primary replies first and replicates later.
//!
//! The primary acknowledges a write as soon as it stores it, and sends its whole state to the backups in rounds. When
//! it falls silent, a backup takes over, either after a timeout or on an operator's command. Writes that the old
//! primary acknowledged but did not replicate are lost. No majority is consulted, so a partitioned old primary keeps
//! serving clients. There are then two primaries until they hear from each other, and everything that the older one
//! accepted in the meantime is overwritten.

use std::sync::Arc;

use raft_core::NodeId;

use super::node::{Body, Effects, Epoch, NodeEvent, Refusal, Request, RequestId, Values, found, written};
use crate::base::time::Time;
use crate::parts::state_machine::Answer;

/// A server of this design.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct AsyncPrimary {
    id: NodeId,
    servers: u64,
    failover: Option<Time>,
    copy_every: Time,
    /// On disk.
    values: Arc<Values>,
    /// The latest epoch that it knows of, and its primary; on disk.
    epoch: Epoch,
    /// The last round of that epoch that it sent or received; on disk.
    round: u64,
    /// When the primary sends its next round, or when a backup times out.
    due: Time,
}

impl AsyncPrimary {
    pub(super) fn new(id: NodeId, servers: u64, failover: Option<Time>, copy_every: Time) -> Self {
        let epoch = Epoch { number: 1, primary: NodeId(1) };
        let values = Arc::new(Values::new());
        let mut node = Self { id, servers, failover, copy_every, values, epoch, round: 0, due: Time(0) };
        node.restart(Time(0));
        node
    }

    pub(super) fn request(&mut self, id: RequestId, request: Request, effects: &mut Effects) -> Result<(), Refusal> {
        if !self.is_primary() && !request.is_local() {
            return Err(Refusal::Backup);
        }
        let before = self.values.get(&request.key);
        let reply = if request.kind.is_write() {
            written(match request.change(before.map(|value| &**value)) {
                Ok(value) => {
                    self.store(request.key, value, effects);
                    Answer::Done
                }
                Err(why) => why,
            })
        } else {
            found(before.cloned())
        };
        effects.answers.push((id, reply));
        Ok(())
    }

    fn store(&mut self, key: Arc<str>, value: Option<Arc<str>>, effects: &mut Effects) {
        let values = Arc::make_mut(&mut self.values);
        match &value {
            Some(value) => values.insert(key.clone(), value.clone()),
            None => values.remove(&key),
        };
        effects.events.push(NodeEvent::Keeps { key, value, version: None });
    }

    pub(super) fn receive(&mut self, body: Body, now: Time, effects: &mut Effects) {
        let Body::Mirror { epoch, round, values } = body else { return };
        if (epoch, round) <= (self.epoch, self.round) {
            return;
        }
        if self.is_primary() {
            let differs = |(key, value): &(&Arc<str>, &Arc<str>)| values.get(*key) != Some(value);
            let lost = self.values.iter().filter(differs).count() as u32;
            effects.events.push(NodeEvent::SteppedDown { epoch, lost });
        }
        if self.values != values {
            effects.events.push(NodeEvent::Mirrored { epoch, round });
        }
        (self.epoch, self.round, self.values) = (epoch, round, values);
        self.restart(now);
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        (self.is_primary() || self.failover.is_some()).then_some(self.due)
    }

    pub(super) fn tick(&mut self, now: Time, effects: &mut Effects) {
        if self.due > now {
            return;
        }
        if self.is_primary() {
            self.copy(now, effects);
        } else if self.failover.is_some() {
            self.promote(now, effects);
        }
    }

    /// Becomes primary with its current data, without consulting any other server.
    pub(super) fn promote(&mut self, now: Time, effects: &mut Effects) {
        self.epoch = Epoch { number: self.epoch.number + 1, primary: self.id };
        self.round = 0;
        effects.events.push(NodeEvent::TookOver { epoch: self.epoch });
        self.copy(now, effects);
    }

    /// Restarts the timer: for the next round on the primary, for failover on a backup.
    pub(super) fn restart(&mut self, now: Time) {
        self.due = match self.failover {
            _ if self.is_primary() => now.after(self.copy_every),
            Some(timeout) => now.after(Time(timeout.0.saturating_mul(self.rank()))),
            None => now,
        };
    }

    pub(super) const fn epoch(&self) -> Epoch {
        self.epoch
    }

    pub(super) const fn values(&self) -> &Arc<Values> {
        &self.values
    }

    fn is_primary(&self) -> bool {
        self.epoch.primary == self.id
    }

    /// Starts the next round: sends the whole state to every backup.
    pub(super) fn copy(&mut self, now: Time, effects: &mut Effects) {
        self.round += 1;
        let (epoch, round, id) = (self.epoch, self.round, self.id);
        for peer in (1..=self.servers).map(NodeId).filter(|&peer| peer != id) {
            effects.messages.push((peer, Body::Mirror { epoch, round, values: self.values.clone() }));
        }
        self.due = now.after(self.copy_every);
    }

    /// Its position among the backups, from 1. It staggers their failover timeouts.
    fn rank(&self) -> u64 {
        self.id.0 - u64::from(self.epoch.primary < self.id)
    }
}
