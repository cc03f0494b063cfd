//! Building blocks that know nothing about clusters: time, limits, errors, hashing, randomness, JSON and packing.

pub(crate) mod document;
pub(crate) mod error;
pub(crate) mod hash;
pub(crate) mod jsonc;
pub mod limits;
pub(crate) mod packing;
pub(crate) mod random;
pub mod reasons;
pub(crate) mod suggest;
pub(crate) mod time;
