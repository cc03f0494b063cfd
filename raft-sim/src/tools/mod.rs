//! Tools that drive simulations: fault injection, sweeps, shrinking, state exploration and export.

pub mod chaos;
pub(crate) mod explorer;
pub mod export;
pub mod logs;
pub(crate) mod scenario_runner;
pub mod shrink;
pub mod sweep;
#[cfg(test)]
mod typescript;
