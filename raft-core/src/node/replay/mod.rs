//! To learn the protocol, skip this folder, and read every question to `self.replay` as false.
//!
//! A stored run must replay exactly, so a node can behave as an earlier release did. Each method of `self.replay` names one
//! deviation of such a release, and all of them are false for a new node.

mod legacy;
mod revision;

pub(super) use revision::Replay;
pub use revision::Revision;
