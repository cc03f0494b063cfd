//! The simulated components that a world is assembled from.

pub(crate) mod client;
pub(crate) mod clock;
pub(crate) mod disk;
pub(crate) mod network;
pub(crate) mod server;
pub(crate) mod state_machine;
pub(crate) mod transport;
