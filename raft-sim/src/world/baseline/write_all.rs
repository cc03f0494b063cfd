//! Synchronous replication: the primary waits for every server.
//!
//! S1 is always the primary. It numbers every write, sends it to all servers, and replies when all have stored it.
//! Every server has every acknowledged write, so nothing is lost while one disk survives, and any server can serve
//! reads. But one unresponsive server stops all writes, and so does the loss of the primary.
//!
//! Reads at the primary are linearizable, because it alone decides the order. A read at another server sees every
//! acknowledged write, but it may see a write in progress that a later read elsewhere does not.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use raft_core::NodeId;

use super::node::{
    Body, Effects, RESEND, Refusal, Request, RequestId, Store, Version, Versioned, found, keep_newest, written,
};
use crate::base::time::Time;
use crate::parts::state_machine::Answer;

/// The fixed primary.
pub(super) const PRIMARY: NodeId = NodeId(1);

/// A server of this design.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct WriteAll {
    id: NodeId,
    servers: u64,
    /// On disk.
    store: Store,
    /// The number of the last write; at the primary, on disk.
    counter: u64,
    /// The writes that somebody has not confirmed; at the primary, in memory.
    unfinished: BTreeMap<RequestId, Unfinished>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Unfinished {
    key: Arc<str>,
    copy: Versioned,
    /// Who has not confirmed it. Never empty.
    missing: BTreeSet<NodeId>,
    resend_at: Time,
}

impl WriteAll {
    pub(super) const fn new(id: NodeId, servers: u64) -> Self {
        Self { id, servers, store: Store::new(), counter: 0, unfinished: BTreeMap::new() }
    }

    pub(super) fn request(
        &mut self,
        id: RequestId,
        request: Request,
        now: Time,
        effects: &mut Effects,
    ) -> Result<(), Refusal> {
        let before = self.store.get(&request.key).and_then(|copy| copy.value.clone());
        if !request.kind.is_write() {
            effects.answers.push((id, found(before)));
            return Ok(());
        }
        if self.id != PRIMARY {
            return Err(Refusal::NotPrimary);
        }
        let value = match request.change(before.as_deref()) {
            Ok(value) => value,
            Err(why) => {
                effects.answers.push((id, written(why)));
                return Ok(());
            }
        };
        let key = request.key;
        self.counter += 1;
        let version = Version { counter: self.counter, writer: self.id };
        let copy = Versioned { value, version, seen: vec![self.counter] };
        keep_newest(&mut self.store, &key, copy.clone(), effects);
        let missing: BTreeSet<_> = (1..=self.servers).map(NodeId).filter(|&peer| peer != self.id).collect();
        if missing.is_empty() {
            effects.answers.push((id, written(Answer::Done)));
            return Ok(());
        }
        let write = Unfinished { key, copy, missing, resend_at: now.after(RESEND) };
        write.send(id, effects);
        self.unfinished.insert(id, write);
        Ok(())
    }

    pub(super) fn receive(&mut self, from: NodeId, body: Body, effects: &mut Effects) {
        match body {
            Body::Store { request, key, copy } => {
                keep_newest(&mut self.store, &key, copy, effects);
                effects.messages.push((from, Body::Stored { request }));
            }
            Body::Stored { request } => {
                let Some(write) = self.unfinished.get_mut(&request) else { return };
                write.missing.remove(&from);
                if write.missing.is_empty() {
                    self.unfinished.remove(&request);
                    effects.answers.push((request, written(Answer::Done)));
                }
            }
            Body::Fetch { .. } | Body::Fetched { .. } | Body::Mirror { .. } => {}
        }
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        self.unfinished.values().map(|write| write.resend_at).min()
    }

    pub(super) fn tick(&mut self, now: Time, effects: &mut Effects) {
        for (id, write) in self.unfinished.iter_mut().filter(|(_, write)| write.resend_at <= now) {
            write.resend_at = now.after(RESEND);
            write.send(*id, effects);
        }
    }

    pub(super) fn crash(&mut self) {
        self.unfinished.clear();
    }

    pub(super) const fn store(&self) -> &Store {
        &self.store
    }
}

impl Unfinished {
    fn send(&self, request: RequestId, effects: &mut Effects) {
        for peer in &self.missing {
            effects.messages.push((*peer, Body::Store { request, key: self.key.clone(), copy: self.copy.clone() }));
        }
    }
}
