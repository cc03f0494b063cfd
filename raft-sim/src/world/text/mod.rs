//! Events and messages as data, and in the sentences of the catalog.

pub(crate) mod values;

use std::fmt;

use crate::model::event::{Envelope, Event};
use crate::model::wording;
use crate::world::raft::World;

impl Event {
    /// What happened, in one sentence. The page shows the same one.
    pub fn sentence(&self, world: &World) -> String {
        wording::event(self.name(), self.server(), &self.values(world))
    }
}

impl fmt::Display for Envelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&wording::render("{>message}", &self.values()))
    }
}
