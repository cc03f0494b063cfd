//! The properties that a run is checked against, and the checkers that need no world.

pub mod consistency;
pub(crate) mod health;
pub(crate) mod invariants;
pub(crate) mod liveness;
pub(crate) mod metrics;
