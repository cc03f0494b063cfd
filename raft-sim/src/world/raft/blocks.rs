//! What is blocked at a server and why, as data.

use raft_core::{CommitBlock, Node, NodeId, ReadBlock};

use super::World;
use crate::model::values::{Value, Values};
use crate::world::text::values;

impl World {
    /// Why a leader does not commit its next entry; `None` if nothing waits or the server does not lead.
    pub fn commit_blocked(&self, server: NodeId) -> Option<Values> {
        let node = self.node(server)?;
        let block = node.commit_block()?;
        let missing = match block {
            CommitBlock::NoQuorum { index, .. } => node.voters_lacking(index),
            CommitBlock::OlderTerm { .. } => Vec::new(),
        };
        Some(values::commit(block).with("missing", Value::Servers(missing)))
    }

    /// What the leadership transfer at a server waits for; `None` if none is in progress.
    pub fn transfer_blocked(&self, server: NodeId) -> Option<Values> {
        Some(values::transfer(self.node(server)?.transfer_block()?))
    }

    /// What the oldest read at a server waits for; `None` if none waits.
    pub fn read_blocked(&self, server: NodeId) -> Option<Values> {
        let node = self.node(server)?;
        let block = node.read_block()?;
        let values = values::read(block);
        Some(match block {
            ReadBlock::NoQuorum { .. } => values.with("missing", Value::Servers(node.voters_unconfirmed())),
            _ => values,
        })
    }

    fn node(&self, server: NodeId) -> Option<&Node> {
        self.nodes().find(|node| node.id() == server)
    }
}
