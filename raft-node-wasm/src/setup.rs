//! Starting a node from its options and its stored writes.

use raft_core::{Configuration, Node, NodeId, NodeSetup, Options, Persisted, Ticks};
use rand::TryRng as _;
use rand::rngs::SysRng;
use serde::Deserialize;

use crate::error::{Error, Result};
use crate::log::{JsWrite, ids};
use crate::storage;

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
        let node = Node::new(setup, self.persisted()?)?;
        // A node that has run with these options must be able to restart with them.
        if self.writes.is_empty() {
            self.check_new_node(node.options())?;
        }
        Ok(node)
    }

    /// Refuses options that raft-core accepts, but that are unlikely to be what the caller meant.
    fn check_new_node(&self, options: &Options) -> Result<()> {
        for (name, list) in [("voters", &self.voters), ("learners", &self.learners)] {
            let list = ids(list);
            if let Some((_, id)) = list.iter().enumerate().find(|(at, id)| list[..*at].contains(id)) {
                return Err(Error::invalid(format_args!("options.{name} lists node {id} twice")));
            }
        }
        let timeout = options.election_timeout_min;
        let is_deliberate = self.election_timeout_min.is_some() && self.election_timeout_max.is_some();
        if timeout == options.election_timeout_max && !is_deliberate && self.voters.len() > 1 {
            return Err(Error::invalid(format_args!(
                "electionTimeoutMin and electionTimeoutMax are both {timeout}, one of them by default, so nodes that \
                 tick together would split every vote; set both, such as to {timeout} and {}",
                2 * timeout.0
            )));
        }
        Ok(())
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
        storage::replay(Configuration::new(ids(&self.voters), ids(&self.learners)), &self.writes)
    }
}
