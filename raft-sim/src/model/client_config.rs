//! How clients behave and what they ask for, as data.

use serde::Serialize;
use serde_json::Value;

use crate::base::document::{FromJson, Object};
use crate::base::error::SimError;
use crate::base::limits::{MAX_CLIENT_RETRIES, MAX_LOAD_CLIENTS, MAX_LOAD_KEYS, MAX_LOAD_PER_SECOND, MAX_LOAD_WEIGHT};
use crate::base::reasons;
use crate::base::time::Time;
use crate::model::action::ReadName;

/// How clients talk to servers. By default requests take no time, go straight to the leader and are never retried.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(default))]
pub struct ClientsConfig {
    /// Shortest and longest latency between a client and a server. With the default of 0 to 0, a client knows who the
    /// leader is. Otherwise it asks the server that it believes to be leader, follows the hint in a refusal, and tries
    /// the next server after a timeout.
    #[cfg_attr(feature = "ts", tsify(optional, type = "[number, number]"))]
    pub latency_ms: (Time, Time),
    /// How long a client waits for an answer, redirects included. At least 1 ms. Default 2,000.
    #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
    pub timeout_ms: Time,
    /// How often a client retries a lost, refused or timed-out request in the same session. At most 1,000. Default 0:
    /// the outcome is reported as unknown.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub retries: u32,
    /// The backoff before a retry. It doubles each time, up to the timeout. Default 50.
    #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
    pub backoff_ms: Time,
}

impl Default for ClientsConfig {
    fn default() -> Self {
        Self { latency_ms: (Time(0), Time(0)), timeout_ms: Time(2_000_000), retries: 0, backoff_ms: Time(50_000) }
    }
}

impl ClientsConfig {
    /// Whether requests and answers take time.
    pub(crate) const fn is_distant(&self) -> bool {
        self.latency_ms.1.0 > 0
    }

    /// The backoff after this many failed tries. Never zero, so that time passes between tries.
    pub(crate) fn rest(&self, tries: u32) -> Time {
        let longer = self.backoff_ms.0.saturating_mul(1 << tries.min(20));
        Time(longer.min(self.timeout_ms.0).max(Time::TICK_US))
    }

    /// Checks every number against its range.
    pub(crate) fn validate(&self) -> Result<(), SimError> {
        if self.latency_ms.0 > self.latency_ms.1 {
            return Err(reasons::reversed_latency().at("clients.latencyMs"));
        }
        if self.timeout_ms < Time::of_ticks(1) {
            return Err(reasons::client_timeout().at("clients.timeoutMs"));
        }
        if self.retries > MAX_CLIENT_RETRIES {
            return Err(reasons::outside_range(0, MAX_CLIENT_RETRIES, self.retries).at("clients.retries"));
        }
        Ok(())
    }
}

/// The load that built-in clients generate. None by default.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(default))]
pub struct LoadConfig {
    /// An open loop: operations called per simulated second, whether or not earlier ones have ended. 0 to 100,000.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub requests_per_second: f64,
    /// A closed loop: the number of clients, each of which calls its next operation when the last has ended. At most
    /// 1,000, and 0 in an open loop.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub clients: u32,
    /// How long a client of a closed loop waits before its next operation. It calls at most one in a millisecond.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
    pub think_ms: Time,
    /// The mix of operations. Default: only puts.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub operations: OperationMix,
    /// Number of keys: 1 to 1,000. Default 8. After 256 appends a key is replaced by a new one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keys: Option<u32>,
    /// How gets are served. Session and local reads go to a fixed server for each client, whoever is leader.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub read_mode: ReadName,
    /// When the load starts.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
    pub start_ms: Time,
    /// When the load stops calling operations. Default: never.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
    pub end_ms: Option<Time>,
}

/// The relative weight of each operation: 0 to 1,000,000, at least one of them above 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[cfg_attr(test, schemars(default))]
pub struct OperationMix {
    /// Reads a key.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub get: u32,
    /// Sets a key to a new value.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub put: u32,
    /// Adds a new value to the end.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub append: u32,
    /// Compares and sets a key, expecting the value that a client of the load saw last.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub cas: u32,
    /// Unsets a key.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub delete: u32,
}

impl Default for OperationMix {
    fn default() -> Self {
        Self { put: 1, ..Self::NONE }
    }
}

impl OperationMix {
    /// All weights zero, as a base for a mix.
    pub const NONE: Self = Self { get: 0, put: 0, append: 0, cas: 0, delete: 0 };

    pub(crate) const fn weights(self) -> [u32; 5] {
        let Self { get, put, append, cas, delete } = self;
        [get, put, append, cas, delete]
    }
}

impl LoadConfig {
    /// An open loop of puts.
    pub fn open(requests_per_second: f64) -> Self {
        Self { requests_per_second, ..Self::default() }
    }

    /// A closed loop with this many clients.
    pub fn closed(clients: u32, operations: OperationMix) -> Self {
        Self { clients, operations, ..Self::default() }
    }

    /// Whether there is any load.
    pub(crate) fn is_any(&self) -> bool {
        self.clients > 0 || self.requests_per_second > 0.0
    }

    /// Whether it is only an open loop of puts.
    pub(crate) fn is_plain(&self) -> bool {
        self.clients == 0 && self.operations == OperationMix::default() && self.keys.is_none()
    }

    /// Whether operations may still be called at a time.
    pub(crate) fn lasts_until(&self, time: Time) -> bool {
        self.end_ms.is_none_or(|end| time <= end)
    }

    /// Checks every number against its range.
    pub(crate) fn validate(&self) -> Result<(), SimError> {
        if !(0.0..=MAX_LOAD_PER_SECOND).contains(&self.requests_per_second) {
            return Err(reasons::load_rate(MAX_LOAD_PER_SECOND, self.requests_per_second).at("load.requestsPerSecond"));
        }
        if self.clients > MAX_LOAD_CLIENTS {
            return Err(reasons::outside_range(0, MAX_LOAD_CLIENTS, self.clients).at("load.clients"));
        }
        if self.clients > 0 && self.requests_per_second > 0.0 {
            return Err(reasons::load_loop().at("load.clients"));
        }
        if self.operations.weights().iter().any(|weight| *weight > MAX_LOAD_WEIGHT) {
            return Err(reasons::above_maximum(MAX_LOAD_WEIGHT).at("load.operations"));
        }
        if self.operations == OperationMix::NONE {
            return Err(reasons::zero_weights().at("load.operations"));
        }
        if self.keys.is_some_and(|keys| !(1..=MAX_LOAD_KEYS).contains(&keys)) {
            return Err(reasons::outside_range(1, MAX_LOAD_KEYS, self.keys.unwrap_or_default()).at("load.keys"));
        }
        if self.end_ms.is_some_and(|end| end < self.start_ms) {
            return Err(reasons::load_ends_early().at("load.endMs"));
        }
        Ok(())
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl FromJson for ClientsConfig {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let mut object = Object::new(value)?;
        let default = Self::default();
        let config = Self {
            latency_ms: object.or("latencyMs", default.latency_ms)?,
            timeout_ms: object.or("timeoutMs", default.timeout_ms)?,
            retries: object.or("retries", default.retries)?,
            backoff_ms: object.or("backoffMs", default.backoff_ms)?,
        };
        object.finish()?;
        Ok(config)
    }
}

impl FromJson for LoadConfig {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let mut object = Object::new(value)?;
        let config = Self {
            requests_per_second: object.or("requestsPerSecond", 0.0)?,
            clients: object.or("clients", 0)?,
            think_ms: object.or("thinkMs", Time(0))?,
            operations: object.or("operations", OperationMix::default())?,
            keys: object.optional("keys")?,
            read_mode: object.or("readMode", ReadName::default())?,
            start_ms: object.or("startMs", Time(0))?,
            end_ms: object.optional("endMs")?,
        };
        object.finish()?;
        Ok(config)
    }
}

impl FromJson for OperationMix {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let mut object = Object::new(value)?;
        let mix = Self {
            get: object.or("get", 0)?,
            put: object.or("put", 0)?,
            append: object.or("append", 0)?,
            cas: object.or("cas", 0)?,
            delete: object.or("delete", 0)?,
        };
        object.finish()?;
        Ok(mix)
    }
}
