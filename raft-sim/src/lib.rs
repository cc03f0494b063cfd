//! A deterministic simulation of a Raft cluster: network, disks, clocks, clients and checkers.
//!
//! A run is a function of a configuration, a seed and the actions applied to it. [`World`] is the state of a run at one
//! step and computes the next one. [`Timeline`] seeks to any step and keeps every branch. [`Scenario`] is a run as
//! data.
//!
//! ```
//! use raft_sim::{Action, ClusterConfig, Condition, Timeline};
//!
//! let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 42))?;
//! let has_leader = Condition::Leader { server: None, term: None };
//! assert!(timeline.run_until(&has_leader, 10_000));
//! let leader = timeline.world().leader().expect("the condition holds").id();
//! timeline.act(&Action::Crash { server: leader.0, lose_unsynced: true })?;
//! timeline.run_until(&has_leader, 10_000);
//! timeline.seek(0)?;                                        // any moment can be visited again
//! assert!(timeline.world().leader().is_none());
//! # Ok::<(), raft_sim::SimError>(())
//! ```
//!
//! The source has one-way layers, and each imports only those before it: `base`, `model`, `parts`, `check`, `scenario`, `world`,
//! `timeline`, `tools`, `cli`. Code in the crate imports by layer path; the re-exports here are the public API.
#![forbid(unsafe_code)]

mod base;
mod check;
mod model;
mod parts;
mod scenario;
mod timeline;
mod tools;
mod world;

pub use base::error::{ErrorCode, SimError};
pub use base::hash::PortableHasher;
pub use base::jsonc::strip_jsonc;
pub use base::limits;
pub use base::packing::Packed;
#[doc(hidden)]
pub use base::reasons;
pub use base::reasons::Reason;
pub use base::suggest::closest_name;
pub use base::time::Time;
pub use check::consistency;
pub use check::invariants::{Fact, Invariant, Violation};
pub use check::metrics::{Amount, MetricName, MetricsReport, Series, Total};
pub use model::action::{ActOutcome, Action, KindName, Membership, MessagePattern, MessageSelector, Pick, ReadName};
pub use model::client_config::{ClientsConfig, LoadConfig, OperationMix};
pub use model::command::{command_serial, command_text};
pub use model::config::{ClusterConfig, DiskConfig, NetworkConfig, OptionsConfig};
pub use model::design::Design;
pub use model::event::{
    AppliedAction, Envelope, Event, EventId, EventKind, Level, Loss, MessageId, OperationId, Outcome, Refusal,
};
pub use model::rules::{RuleName, RuleSet, WorldRule};
pub use model::values;
pub use parts::client::{ClientProgress, ClientTally, Operation, OperationKind};
pub use parts::network::{Flap, InFlight, Link};
pub use parts::server::{Server, Status};
pub use parts::state_machine::SessionRow;
#[doc(hidden)]
pub use scenario::arguments;
pub use scenario::condition::{Condition, OutcomeName, RoleName, StatusName};
pub use scenario::expected_violation::ExpectedViolation;
pub use scenario::script::{ScriptStep, Text};
pub use scenario::{Run, Scenario, Variant};
pub use timeline::incremental_parser::IncrementalParser;
pub use timeline::{Branch, BranchId, Recording, Replay, Timeline};
pub use tools::explorer::{Bounds, Counterexample, Explorer, ExplorerConfig, ExplorerProgress, SetupStep, Verdict};
pub use tools::scenario_runner::ScenarioRunner;
pub use tools::{chaos, export, logs, shrink, sweep};
pub use world::baseline;
pub use world::baseline::BaselineWorld;
pub use world::metrics::Metrics;
pub use world::raft::{FoundViolation, World};
pub use world::script_runner::{Cursor, Expected};
pub use world::simulation::{Marker, Simulation};

/// The health monitor: checks behaviour that users expect but safety does not guarantee.
///
/// Some rules of Raft protect no data but keep the cluster available or efficient. The monitor watches the events of a
/// run and reports violated health properties. Each property holds under its stated assumptions, not under arbitrary
/// faults.
pub mod health {
    pub use crate::check::health::HealthProperty;
    pub use crate::world::raft::health_monitor::{HealthMonitor, HealthViolation};
}
