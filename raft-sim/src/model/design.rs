//! Which design the servers of a document follow.

use serde::Serialize;
use serde_json::Value;

use crate::base::document::{FromJson, Object};
use crate::base::error::SimError;
use crate::base::reasons;
use crate::base::time::Time;

/// How often an asynchronous primary copies, unless a document says otherwise.
const COPY_EVERY: Time = Time(50_000);

/// The replication design. In JSON it is an object with a `type`, or just the name if no other field is needed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[non_exhaustive]
pub enum Design {
    /// Raft.
    #[default]
    Raft,
    /// A primary, S1, answers a write when every server has it.
    WriteAll,
    /// A primary, at first S1, answers at once and copies later.
    AsyncPrimary {
        /// How long the first backup waits for a silent primary before it takes over. The second waits twice as long,
        /// and so on. Default: no failover; an operator promotes a backup with the action `timeout`.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
        failover_ms: Option<Time>,
        /// Time from one round of copying to the next. Default 50.
        #[cfg_attr(feature = "ts", tsify(optional, type = "number"))]
        #[cfg_attr(test, schemars(default))]
        copy_ms: Time,
    },
    /// Read and write quorums; any server coordinates.
    Quorum {
        /// Number of servers that keep copies, from server 1 on: 1 to the number of servers. Default: all.
        #[cfg_attr(feature = "ts", tsify(optional))]
        #[cfg_attr(test, schemars(default))]
        n: u64,
        /// Number of them that must answer a read, 1 to `n`. Default: a majority.
        #[cfg_attr(feature = "ts", tsify(optional))]
        #[cfg_attr(test, schemars(default))]
        r: u64,
        /// Number of them that must confirm a write, 1 to `n`. Default: a majority.
        #[cfg_attr(feature = "ts", tsify(optional))]
        #[cfg_attr(test, schemars(default))]
        w: u64,
        /// A read first makes `w` servers store the value that it returns.
        #[serde(skip_serializing_if = "core::ops::Not::not")]
        #[cfg_attr(feature = "ts", tsify(optional))]
        #[cfg_attr(test, schemars(default))]
        write_back: bool,
    },
}

impl Design {
    /// Whether it is Raft.
    pub fn is_raft(&self) -> bool {
        *self == Self::Raft
    }

    /// The name in documents: `writeAll`.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Raft => "raft",
            Self::WriteAll => "writeAll",
            Self::AsyncPrimary { .. } => "asyncPrimary",
            Self::Quorum { .. } => "quorum",
        }
    }

    /// Checks every number against its range.
    pub(crate) fn validate(&self, servers: usize) -> Result<(), SimError> {
        match *self {
            Self::AsyncPrimary { copy_ms: Time(0), .. } => Err(reasons::zero_copy_interval().at("copyMs")),
            Self::AsyncPrimary { failover_ms: Some(timeout), copy_ms } if timeout <= copy_ms => {
                Err(reasons::failover_too_soon(copy_ms).at("failoverMs"))
            }
            Self::Raft | Self::WriteAll | Self::AsyncPrimary { .. } => Ok(()),
            Self::Quorum { n, .. } if n > servers as u64 => Err(reasons::too_many_copies(servers, n).at("n")),
            Self::Quorum { n: 0, .. } => Err(reasons::below_minimum(1).at("n")),
            Self::Quorum { n, r, w, .. } => {
                for (path, count) in [("r", r), ("w", w)] {
                    if !(1..=n).contains(&count) {
                        return Err(reasons::quorum_size(n, count).at(path));
                    }
                }
                Ok(())
            }
        }
    }

    /// Parses a design. Some defaults depend on the number of servers.
    pub(crate) fn read(value: &Value, servers: u64) -> Result<Self, SimError> {
        let named = Value::Object([("type".to_owned(), value.clone())].into_iter().collect());
        let mut object = Object::new(if value.is_string() { &named } else { value })?;
        let kind: String = object.required("type")?;
        let design = match kind.as_str() {
            "raft" => Self::Raft,
            "writeAll" => Self::WriteAll,
            "asyncPrimary" => Self::AsyncPrimary {
                failover_ms: object.optional("failoverMs")?,
                copy_ms: object.or("copyMs", COPY_EVERY)?,
            },
            "quorum" => {
                let n = object.or("n", servers)?;
                let majority = n / 2 + 1;
                Self::Quorum {
                    n,
                    r: object.or("r", majority)?,
                    w: object.or("w", majority)?,
                    write_back: object.or("writeBack", false)?,
                }
            }
            _ => {
                return Err(reasons::no_such_design(kind, "raft, writeAll, asyncPrimary, quorum").at("type"));
            }
        };
        object.finish()?;
        Ok(design)
    }
}

/// The raw JSON of a design, kept until the number of servers is known.
pub(crate) struct Unread(Value);

impl Unread {
    pub(crate) fn read(&self, servers: usize) -> Result<Design, SimError> {
        Design::read(&self.0, servers as u64)
    }
}

impl FromJson for Unread {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        Ok(Self(value.clone()))
    }
}

/// A design, or its name alone.
#[cfg(test)]
pub(crate) fn schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let whole = generator.subschema_for::<Design>();
    schemars::json_schema!({ "anyOf": [whole, { "enum": ["raft", "writeAll", "asyncPrimary", "quorum"] }] })
}
