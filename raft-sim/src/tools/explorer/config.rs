//! The configuration of a search.

use litemap::LiteMap;

use raft_core::Rule;
use serde::Serialize;
use serde_json::Value;

use crate::base::document::{self, FromJson, Object};
use crate::base::error::SimError;
use crate::base::limits::{
    MAX_EXPLORED_BUDGET, MAX_EXPLORED_SERVERS, MAX_EXPLORED_START, MAX_EXPLORED_STATES, MAX_SCENARIO_BYTES,
};
use crate::base::reasons;
use crate::check::invariants::Invariant;
use crate::model::action::{Action, Membership, ReadName};
use crate::model::config::{ClusterConfig, NetworkConfig, OptionsConfig, SwitchedRules};
use crate::model::rules::{RuleName, RuleSet};

/// Rules that depend on time, which are off by default. No time passes in a search: an election may start at any
/// moment, which covers everything that a timer could do.
const TIME_RULES: [Rule; 4] = [Rule::RandomisedTimeout, Rule::PreVote, Rule::VoteStickiness, Rule::CheckQuorum];

/// I36 is a property of whole runs. I28 cannot be violated alone: servers acknowledge only applied entries, so a later
/// leader that lacks such an entry violates I4, and a different entry at its index violates I15.
const NOT_CHECKED: [Invariant; 2] = [Invariant::AckedDurability, Invariant::RestartEquivalence];

/// What to explore: a cluster, what may happen to it and how often, and which invariants to check.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct ExplorerConfig {
    /// Number of servers that vote from the start, numbered from 1. With the spares at most 5.
    pub servers: usize,
    /// Number of additional servers that are outside the cluster until they are added.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub spares: usize,
    /// Rules to switch on or off. The rules that depend on time are off by default: `randomised-timeout`, `pre-vote`,
    /// `vote-stickiness` and `check-quorum`.
    #[cfg_attr(feature = "ts", tsify(optional, type = "Partial<Record<RuleName, boolean>>"))]
    pub rules: LiteMap<RuleName, bool>,
    /// Limits on the number of each kind of event and on the size of a state.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub bounds: Bounds,
    /// The changes of membership that may be asked of a leader. By default each spare may be added, and each other server removed.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub changes: Vec<Membership>,
    /// Makes the completion of a sync a separate step. A crash before that step loses the unsynced writes.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub slow_disks: bool,
    /// How reads are served: `readIndex` (the default) or `lease`. No time passes in a search, so leases never expire.
    /// With `vote-stickiness` on, a server that has heard from a leader ignores vote requests indefinitely.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub reads: ReadName,
    /// States that differ only by a permutation of server ids count as one. On by default.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub symmetry: bool,
    /// Drops replies from a term older than the receiver's, which would ignore them anyway. On by default. Has no
    /// effect with slow disks or without `persist-term`, because a server's term can then decrease.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub drop_stale: bool,
    /// The invariants to check, by id (`I4`). Defaults to all that the explorer can check.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub invariants: Vec<String>,
    /// Actions to run before the search. They count neither as steps nor against the bounds.
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub start: Vec<SetupStep>,
}

/// One item of the setup that runs before the search.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(untagged)]
#[non_exhaustive]
pub enum SetupStep {
    /// An action: a timeout, heartbeat, delivery, drop, duplicate, proposal, read, crash, restart, snapshot, membership
    /// change or leadership transfer.
    Do(Action),
    /// `{"settle": true}`: delivers messages, oldest first, and completes syncs until nothing is pending. Messages to
    /// crashed servers are lost.
    Settle {
        /// Always true.
        settle: bool,
    },
}

/// Limits on the number of each kind of event (at most 15) and on the size of a state. States beyond them are not
/// visited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase", default)]
pub struct Bounds {
    /// Election timeouts. Default 2.
    pub timeouts: u32,
    /// Heartbeats. Default 0.
    pub heartbeats: u32,
    /// Commands. Default 1.
    pub proposals: u32,
    /// Linearizable reads, at servers that consider themselves leader. Default 0.
    pub reads: u32,
    /// Crashes; a crashed server may restart at any time. Default 0.
    pub crashes: u32,
    /// Lost messages. Default 0, since a message that is never delivered has the same effect.
    pub drops: u32,
    /// Duplicated messages. Default 0.
    pub duplicates: u32,
    /// Snapshots. Default 0.
    pub snapshots: u32,
    /// Changes of membership. Default 0.
    pub changes: u32,
    /// Leadership transfers. Default 0.
    pub transfers: u32,
    /// Highest term. Default 255.
    pub terms: u32,
    /// Maximum log length, including compacted entries. Default 255.
    pub entries: u32,
    /// Most messages in flight. Default 255.
    pub messages: u32,
    /// Maximum number of steps from the start. Default: unlimited.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", tsify(optional))]
    pub depth: Option<u32>,
    /// Maximum number of states, checked after each block of states. Default and upper limit 50,000,000.
    pub states: u32,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            timeouts: 2,
            heartbeats: 0,
            proposals: 1,
            reads: 0,
            crashes: 0,
            drops: 0,
            duplicates: 0,
            snapshots: 0,
            changes: 0,
            transfers: 0,
            terms: u8::MAX.into(),
            entries: u8::MAX.into(),
            messages: u8::MAX.into(),
            depth: None,
            states: MAX_EXPLORED_STATES,
        }
    }
}

impl Bounds {
    /// The name and bound of each counter, in the order of [`super::moves::Count`].
    pub(super) const fn counts(&self) -> [(&'static str, u32); 10] {
        [
            ("timeouts", self.timeouts),
            ("heartbeats", self.heartbeats),
            ("proposals", self.proposals),
            ("reads", self.reads),
            ("crashes", self.crashes),
            ("drops", self.drops),
            ("duplicates", self.duplicates),
            ("snapshots", self.snapshots),
            ("changes", self.changes),
            ("transfers", self.transfers),
        ]
    }
}

impl ExplorerConfig {
    /// A cluster of `servers` with the default bounds.
    pub fn of(servers: usize) -> Self {
        Self {
            servers,
            spares: 0,
            rules: LiteMap::new(),
            bounds: Bounds::default(),
            changes: Vec::new(),
            slow_disks: false,
            reads: ReadName::ReadIndex,
            symmetry: true,
            drop_stale: true,
            invariants: Vec::new(),
            start: Vec::new(),
        }
    }

    /// The same with a rule switched off.
    #[must_use]
    pub fn without(mut self, rule: impl Into<RuleName>) -> Self {
        self.rules.insert(rule.into(), false);
        self
    }

    /// Reads a document; errors name the JSON path.
    pub fn parse(json: &str) -> Result<Self, SimError> {
        let config: Self = document::parse(json, MAX_SCENARIO_BYTES)?;
        config.validate()?;
        Ok(config)
    }

    /// Checks every number against its range.
    pub fn validate(&self) -> Result<(), SimError> {
        let total = self.servers.saturating_add(self.spares);
        if self.servers == 0 || total > MAX_EXPLORED_SERVERS {
            return Err(reasons::explored_size(MAX_EXPLORED_SERVERS, total).at("servers"));
        }
        for (name, count) in self.bounds.counts() {
            if count > MAX_EXPLORED_BUDGET {
                return Err(reasons::above_maximum(MAX_EXPLORED_BUDGET).at(format!("bounds.{name}")));
            }
        }
        let (terms, entries, messages) = (self.bounds.terms, self.bounds.entries, self.bounds.messages);
        for (name, size) in [("terms", terms), ("entries", entries), ("messages", messages)] {
            if size > u8::MAX.into() {
                return Err(reasons::above_maximum(u8::MAX).at(format!("bounds.{name}")));
            }
        }
        if self.bounds.states > MAX_EXPLORED_STATES {
            return Err(reasons::above_maximum(MAX_EXPLORED_STATES).at("bounds.states"));
        }
        for (number, name) in self.invariants.iter().enumerate() {
            let error = match Invariant::ALL.iter().find(|invariant| invariant.id() == name) {
                None => reasons::no_such_invariant(name),
                Some(known) if NOT_CHECKED.contains(known) => reasons::invariant_not_explored(name),
                Some(_) => continue,
            };
            return Err(error.at(format!("invariants[{number}]")));
        }
        if let Some(rule) = self.rules.keys().find(|rule| rule.rule().is_err()) {
            return Err(reasons::rule_not_explored().at(format!("rules.{}", document_name(*rule))));
        }
        if self.rule_set().has(Rule::RandomisedTimeout) {
            return Err(reasons::explorer_has_no_time().at("rules.randomisedTimeout"));
        }
        if !matches!(self.reads, ReadName::ReadIndex | ReadName::Lease) {
            return Err(reasons::read_not_explored().at("reads"));
        }
        if self.start.len() > MAX_EXPLORED_START {
            return Err(reasons::too_many_items(MAX_EXPLORED_START).at("start"));
        }
        let is_known = |id: &u64| (1..=total as u64).contains(id);
        let named = self.changes.iter().enumerate().map(|(at, change)| (format!("changes[{at}]"), change.servers()));
        let done = self.start.iter().enumerate().filter_map(|(at, line)| match line {
            SetupStep::Do(action) => Some((format!("start[{at}]"), action.named_servers())),
            SetupStep::Settle { .. } => None,
        });
        let done = done.map(|(path, named)| (path, named.into_iter().map(|(_, id)| id).collect::<Vec<_>>()));
        for (path, servers) in named.chain(done) {
            if let Some(unknown) = servers.iter().find(|id| !is_known(id)) {
                return Err(reasons::no_such_server(unknown, total).at(path));
            }
        }
        Ok(())
    }

    /// Fills in the default membership changes.
    pub(super) fn complete(mut self) -> Self {
        if self.bounds.changes > 0 && self.changes.is_empty() {
            let (voters, total) = (self.servers as u64, (self.servers + self.spares) as u64);
            self.changes.extend((voters + 1..=total).map(|add_voter| Membership::AddVoter { add_voter }));
            self.changes.extend((1..=voters).map(|remove| Membership::Remove { remove }));
        }
        self
    }

    /// The rules that are on.
    pub(super) fn rule_set(&self) -> RuleSet {
        let defaults = TIME_RULES.iter().fold(RuleSet::default(), |rules, &rule| rules.set(rule.into(), false));
        self.rules.iter().fold(defaults, |rules, (&name, &on)| rules.set(name, on))
    }

    /// The invariants to check.
    pub(super) fn checked(&self) -> Vec<Invariant> {
        let is_checked = |invariant: &Invariant| {
            self.invariants.is_empty() || self.invariants.iter().any(|name| invariant.id() == name)
        };
        let all = Invariant::ALL.iter().copied().filter(|invariant| !NOT_CHECKED.contains(invariant));
        all.filter(is_checked).collect()
    }

    /// The equivalent cluster for a world, with manual message delivery and timers that never fire.
    pub(super) fn cluster(&self) -> ClusterConfig {
        const NEVER_MS: u32 = 10_000_000;
        let rules = self.rule_set();
        ClusterConfig {
            servers: self.servers,
            spares: self.spares,
            seed: Some(1),
            rules: RuleName::ALL.iter().filter(|&&rule| !rules.has(rule)).map(|&rule| (rule, false)).collect(),
            options: OptionsConfig {
                election_timeout_ms: Some((NEVER_MS, NEVER_MS)),
                heartbeat_ms: Some(NEVER_MS / 4),
                lease_drift_permille: (self.reads == ReadName::Lease).then_some(0),
                ..OptionsConfig::default()
            },
            network: NetworkConfig { manual: true, ..NetworkConfig::default() },
            ..ClusterConfig::default()
        }
    }
}

/// The JSON name of a rule.
fn document_name(rule: RuleName) -> String {
    serde_json::to_value(rule).ok().and_then(|name| name.as_str().map(str::to_owned)).unwrap_or_default()
}

impl FromJson for ExplorerConfig {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let mut object = Object::new(value)?;
        let config = Self {
            servers: object.required("servers")?,
            spares: object.or("spares", 0)?,
            rules: object.or("rules", SwitchedRules::default())?.0,
            bounds: object.or("bounds", Bounds::default())?,
            changes: object.or("changes", Vec::new())?,
            slow_disks: object.or("slowDisks", false)?,
            reads: object.or("reads", ReadName::ReadIndex)?,
            symmetry: object.or("symmetry", true)?,
            drop_stale: object.or("dropStale", true)?,
            invariants: object.or("invariants", Vec::new())?,
            start: object.or("start", Vec::new())?,
        };
        object.finish()?;
        Ok(config)
    }
}

impl FromJson for Bounds {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        let (mut object, default) = (Object::new(value)?, Self::default());
        let bounds = Self {
            timeouts: object.or("timeouts", default.timeouts)?,
            heartbeats: object.or("heartbeats", default.heartbeats)?,
            proposals: object.or("proposals", default.proposals)?,
            reads: object.or("reads", default.reads)?,
            crashes: object.or("crashes", default.crashes)?,
            drops: object.or("drops", default.drops)?,
            duplicates: object.or("duplicates", default.duplicates)?,
            snapshots: object.or("snapshots", default.snapshots)?,
            changes: object.or("changes", default.changes)?,
            transfers: object.or("transfers", default.transfers)?,
            terms: object.or("terms", default.terms)?,
            entries: object.or("entries", default.entries)?,
            messages: object.or("messages", default.messages)?,
            depth: object.optional("depth")?,
            states: object.or("states", default.states)?,
        };
        object.finish()?;
        Ok(bounds)
    }
}

impl FromJson for SetupStep {
    fn from_json(value: &Value) -> Result<Self, SimError> {
        if value.get("settle").is_none() {
            return Action::from_json(value).map(Self::Do);
        }
        let mut object = Object::new(value)?;
        let settle = object.required("settle")?;
        object.finish()?;
        if settle { Ok(Self::Settle { settle }) } else { Err(reasons::needs_true().at("settle")) }
    }
}
