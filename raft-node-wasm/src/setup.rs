//! Starting a node from its options and its stored writes.

use raft_core::{Configuration, Node, NodeId, NodeSetup, Options, Persisted, Ticks, Write};
use rand::TryRng as _;
use rand::rngs::SysRng;
use serde::Deserialize;

use crate::error::{Error, Result};
use crate::log::{JsWrite, ids};

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct JsSetup {
    id: f64,
    voters: Vec<f64>,
    learners: Vec<f64>,
    writes: Vec<JsWrite>,
    seed: Option<f64>,
    election_timeout_min: Option<f64>,
    election_timeout_max: Option<f64>,
    heartbeat_interval: Option<f64>,
    lease_drift_permille: Option<f64>,
    max_append_entries: Option<f64>,
    max_append_bytes: Option<f64>,
    max_inflight_messages: Option<f64>,
    max_inflight_bytes: Option<f64>,
    max_uncommitted_bytes: Option<f64>,
    max_command_bytes: Option<f64>,
    max_apply_bytes: Option<f64>,
    max_snapshot_chunk_bytes: Option<f64>,
    max_snapshot_bytes: Option<f64>,
    max_pending_reads: Option<f64>,
}

impl JsSetup {
    pub(crate) fn start(&self) -> Result<Node> {
        let seed = match self.seed {
            Some(seed) => seed as u64,
            None => SysRng.try_next_u64().map_err(|_| Error::invalid("there is no Web Crypto here; pass a seed"))?,
        };
        let setup = NodeSetup { options: self.options(), seed, ..NodeSetup::new(NodeId(self.id as u64)) };
        Ok(Node::new(setup, self.persisted()?)?)
    }

    fn options(&self) -> Options {
        let default = Options::default();
        let ticks = |value: Option<f64>, default| value.map_or(default, |value| Ticks(value as u64));
        let limit = |value: Option<f64>, default| value.map_or(default, |value| value as usize);
        Options {
            election_timeout_min: ticks(self.election_timeout_min, default.election_timeout_min),
            election_timeout_max: ticks(self.election_timeout_max, default.election_timeout_max),
            heartbeat_interval: ticks(self.heartbeat_interval, default.heartbeat_interval),
            lease_drift_permille: self.lease_drift_permille.map(|permille| permille as u32),
            max_append_entries: limit(self.max_append_entries, default.max_append_entries),
            max_append_bytes: limit(self.max_append_bytes, default.max_append_bytes),
            max_inflight_messages: limit(self.max_inflight_messages, default.max_inflight_messages),
            max_inflight_bytes: limit(self.max_inflight_bytes, default.max_inflight_bytes),
            max_uncommitted_bytes: limit(self.max_uncommitted_bytes, default.max_uncommitted_bytes),
            max_command_bytes: limit(self.max_command_bytes, default.max_command_bytes),
            max_apply_bytes: limit(self.max_apply_bytes, default.max_apply_bytes),
            max_snapshot_chunk_bytes: limit(self.max_snapshot_chunk_bytes, default.max_snapshot_chunk_bytes),
            max_snapshot_bytes: limit(self.max_snapshot_bytes, default.max_snapshot_bytes),
            max_pending_reads: limit(self.max_pending_reads, default.max_pending_reads),
        }
    }

    fn persisted(&self) -> Result<Persisted> {
        if self.voters.is_empty() {
            return Err(Error::invalid("options.voters must name at least one node"));
        }
        let mut persisted = Persisted::bootstrap(Configuration::new(ids(&self.voters), ids(&self.learners)));
        for (position, write) in self.writes.iter().enumerate() {
            let write = write.parse()?;
            if !continues(&persisted, &write) {
                let message = "does not continue the writes before it: one is missing or out of order";
                return Err(Error::new("invalidStorage", &format_args!("options.writes[{position}] {message}")));
            }
            persisted.apply(&write);
        }
        Ok(persisted)
    }
}

/// Whether `write` can be the next one: it does not lower the term, and its entries start inside the log or right after it.
fn continues(persisted: &Persisted, write: &Write) -> bool {
    let log = &persisted.log;
    let (lowest, highest) = match &write.snapshot {
        Some(snapshot) => (snapshot.last_included_index.next(), snapshot.last_included_index.next()),
        None => (log.first_index(), log.last_index().next()),
    };
    lowest >= log.first_index()
        && write.append.as_ref().is_none_or(|append| (lowest..=highest).contains(&append.first_index))
        && write.hard_state.is_none_or(|state| state.current_term >= persisted.hard_state.current_term)
}
