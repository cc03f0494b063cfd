//! Every limit of a simulation, in one place, with the error it gives.

pub use super::time::MAX_TIME_MS;
use super::time::Time;

/// Most servers in a cluster: code `tooManyServers`.
pub const MAX_SERVERS: usize = 25;
/// Most messages in flight. Further messages are dropped, and an event reports each.
pub const MAX_MESSAGES: usize = 20_000;
/// Most steps in one script: code `invalidScenario`.
pub const MAX_SCRIPT_STEPS: usize = 10_000;
/// Most variants of a scenario: code `invalidScenario`.
pub const MAX_VARIANTS: usize = 100;
/// Longest scenario in bytes: code `tooLarge`.
pub const MAX_SCENARIO_BYTES: usize = 4 << 20;
/// Longest recording in bytes: code `tooLarge`.
pub const MAX_RECORDING_BYTES: usize = 16 << 20;
/// Longest command, key, value, note or name in bytes: code `tooLarge`. An append that would make a value longer fails.
pub const MAX_TEXT_BYTES: usize = 8_192;
/// Most branches of a timeline: code `tooManyBranches`.
pub const MAX_BRANCHES: usize = 1_000;
/// Deepest nesting of a condition: code `invalidScenario`.
pub const MAX_CONDITION_DEPTH: usize = 16;
/// Largest seed: the largest integer that JavaScript holds exactly. Code `outOfRange`.
pub const MAX_SEED: u64 = (1 << 53) - 1;
/// Most trials of one sweep; split a larger one into shards: code `outOfRange`.
pub const MAX_SWEEP_TRIALS: u64 = 100_000_000;
/// Highest configurable rate of one kind of fault, per simulated minute: code `outOfRange`.
pub const MAX_FAULTS_PER_MINUTE: u32 = 6_000;
/// Most violations that are kept. Later ones are dropped.
pub const MAX_VIOLATIONS: usize = 200;
/// Most requests per second of the built-in load: code `outOfRange`.
pub const MAX_LOAD_PER_SECOND: f64 = 100_000.0;
/// Most clients of the built-in load: code `outOfRange`. An open loop that needs more skips operations.
pub const MAX_LOAD_CLIENTS: u32 = 1_000;
/// Most keys of the built-in load: code `outOfRange`.
pub const MAX_LOAD_KEYS: u32 = 1_000;
/// Largest weight of an operation of the built-in load: code `outOfRange`.
pub const MAX_LOAD_WEIGHT: u32 = 1_000_000;
/// Most automatic retries of a client operation: code `outOfRange`.
pub const MAX_CLIENT_RETRIES: u32 = 1_000;
/// Slowest and fastest clock, in thousandths of real time: code `outOfRange`.
pub const CLOCK_RATE_PERMILLE: core::ops::RangeInclusive<u32> = 1..=100_000;
/// Longest client history in bytes: code `tooLarge`.
pub const MAX_HISTORY_BYTES: usize = 64 << 20;
/// Most operations in a history: code `tooLarge`.
pub const MAX_HISTORY_OPERATIONS: usize = 1_000_000;
/// Longest value in a history in bytes: code `tooLarge`.
pub const MAX_HISTORY_VALUE_BYTES: usize = 1 << 20;
/// Deepest nesting of a history in EDN: code `invalidHistory`.
pub const MAX_HISTORY_DEPTH: usize = 128;
/// Furthest that a clock can be set forward or back at once, in milliseconds: code `outOfRange`.
pub const MAX_CLOCK_JUMP_MS: i64 = 60_000;
/// Shortest up or down period of a flapping link: code `outOfRange`.
pub const MIN_FLAP: Time = Time(1_000);
/// Most servers whose states are explored, spares included: code `tooManyServers`.
pub const MAX_EXPLORED_SERVERS: usize = 5;
/// Highest bound on one kind of event in an exploration: code `outOfRange`.
pub const MAX_EXPLORED_BUDGET: u32 = 15;
/// Most items in an exploration's `start`, and most steps of one `settle`: code `tooLarge`.
pub const MAX_EXPLORED_START: usize = 1_000;
/// Most states that an exploration keeps: code `outOfRange`.
pub const MAX_EXPLORED_STATES: u32 = 50_000_000;
/// Most memory that the program `raft-sim` takes for one run, in bytes; it then stops with exit code 2.
pub const MAX_RUN_BYTES: usize = 2 << 30;
/// Longest trace that is read, in bytes: code `tooLarge`.
pub const MAX_TRACE_BYTES: usize = 256 << 20;
/// Most steps of a recording or a trace that is replayed (code `outOfRange`), and of a script that the program
/// `raft-sim` runs.
pub const MAX_TRACE_STEPS: u32 = 10_000_000;
/// Longest Mermaid diagram in bytes; Mermaid itself refuses more than 50,000 characters. What follows is left out, with a note
/// that says so.
pub const MAX_MERMAID_BYTES: usize = 48_000;
/// Longest label in a diagram, in characters; the rest is cut.
pub const MAX_LABEL_CHARS: usize = 120;
/// Most clients in a ShiViz log or a Mermaid diagram, whose size grows with each: code `outOfRange`.
pub const MAX_DRAWN_CLIENTS: usize = 200;
/// Most points of a measured series; beyond that, windows become twice as long.
pub const MAX_METRIC_POINTS: usize = 1_000;
/// Largest amount that a condition can name, in the unit of its metric: code `invalidScenario`.
pub const MAX_AMOUNT: f64 = 1e12;
/// Most search steps for a condition on the client history. Beyond it the condition is false.
pub const MAX_CONDITION_STEPS: u64 = 1_000_000;
