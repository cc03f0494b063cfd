//! `shiviz`: a log with vector clocks, for <https://bestchai.bitbucket.io/shiviz/>.
//!
//! Each event has two lines: its host and vector clock, then its time and description. Nothing depends on an event of
//! the network, since no server observes it; the delivery of a duplicate depends on the original send. The "modified
//! Raft" mark is a line that the regular expression does not match, so ShiViz skips it.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::Write;

use super::label::one_line;
use super::participants::{Host, Participants};
use super::{ExportError, json, mark};
use crate::model::event::{Event, EventId, EventKind};
use crate::timeline::Timeline;

/// The log parsing regular expression, ShiViz's default. It is the first line of the export.
pub const SHIVIZ_REGEX: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

pub(super) fn write(timeline: &Timeline, out: &mut dyn Write) -> Result<(), ExportError> {
    let world = timeline.world();
    let participants = Participants::of(world)?;
    let mut clocks = Clocks::new(timeline);
    // ShiViz takes line 1 of an uploaded file as the parser and line 2 as the delimiter between executions, here none.
    writeln!(out, "{SHIVIZ_REGEX}\n")?;
    if let Some(mark) = mark::modified(timeline) {
        writeln!(out, "# {mark}")?;
    }
    for (id, event) in timeline.events(EventId(0), usize::MAX) {
        let host = participants.host(world, &event);
        let mut clock = String::new();
        for (host, count) in clocks.tick(id, &event, host) {
            let separator = if clock.is_empty() { "" } else { "," };
            let _ = write!(clock, "{separator}{}:{count}", json(&host_name(*host, &participants)));
        }
        writeln!(out, "{} {{{clock}}}", host_name(host, &participants))?;
        writeln!(out, "{} {}", event.time, one_line(&event.sentence(world)))?;
    }
    Ok(())
}

/// A name without spaces. A client whose name is not simple gets its number, which cannot collide with a simple name.
fn host_name(host: Host, participants: &Participants) -> String {
    match host {
        Host::User => "user".into(),
        Host::Network => "network".into(),
        Host::Server(id) => format!("S{id}"),
        Host::Client(number) => {
            let name = &participants.clients()[number];
            let is_simple = name.len() <= 40
                && name.chars().all(|character| character.is_ascii_alphanumeric() || "-_.".contains(character));
            if is_simple { format!("client-{name}") } else { format!("client#{number}") }
        }
    }
}

type Clock = BTreeMap<Host, u32>;

/// The vector clocks of a run.
pub(super) struct Clocks {
    /// The clock of the last event on each host.
    latest: BTreeMap<Host, Clock>,
    /// The clocks of events that are the cause of an event still to come.
    kept: BTreeMap<EventId, Clock>,
    /// For each cause, the number of its effects still to come.
    dependents: BTreeMap<EventId, u32>,
}

impl Clocks {
    pub(super) fn new(timeline: &Timeline) -> Self {
        let mut dependents = BTreeMap::new();
        for (_, event) in timeline.events(EventId(0), usize::MAX) {
            if let Some(cause) = event.cause() {
                *dependents.entry(cause).or_default() += 1;
            }
        }
        Self { latest: BTreeMap::new(), kept: BTreeMap::new(), dependents }
    }

    /// The clock of the next event.
    pub(super) fn tick(&mut self, id: EventId, event: &Event, host: Host) -> &Clock {
        let cause = event.cause().and_then(|cause| self.of_cause(cause));
        let mut clock = self.latest.remove(&host).unwrap_or_default();
        for (&host, &count) in cause.iter().flatten() {
            let known = clock.entry(host).or_default();
            *known = count.max(*known);
        }
        *clock.entry(host).or_default() += 1;
        if self.dependents.contains_key(&id) {
            let is_seen = !matches!(event.kind, EventKind::Duplicated(_));
            self.kept.insert(id, if is_seen { clock.clone() } else { cause.unwrap_or_default() });
        }
        self.latest.entry(host).insert_entry(clock).into_mut()
    }

    fn of_cause(&mut self, cause: EventId) -> Option<Clock> {
        let dependents = self.dependents.get_mut(&cause)?;
        *dependents -= 1;
        if *dependents > 0 {
            return self.kept.get(&cause).cloned();
        }
        self.kept.remove(&cause)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;
    use crate::model::action::Action;
    use crate::model::config::ClusterConfig;

    /// Goal: one event's clock is below another's exactly if it happened before it. Method: compare with brute-force
    /// reachability in a run with losses, duplicates and clients.
    #[test]
    fn clocks_tell_what_happened_before() {
        let mut config = ClusterConfig::of(3, 5);
        config.network.loss_permille = 100;
        config.network.duplicate_permille = 200;
        let mut timeline = Timeline::of_cluster(config).expect("the cluster is sound");
        timeline.advance_to(Time::of_ticks(400), usize::MAX);
        let write = |client: &str| Action::ClientWrite {
            client: client.into(),
            key: "k".into(),
            value: "v".into(),
            server: None,
        };
        for client in ["a", "b", "a"] {
            timeline.act(&write(client)).expect("clients may always ask");
            timeline.advance_to(timeline.shown().after(Time::of_ticks(60)), usize::MAX);
        }
        let world = timeline.world();
        let participants = Participants::of(world).expect("they are few");
        let events: Vec<_> = timeline.events(EventId(0), usize::MAX).collect();
        let kinds = |name: &str| events.iter().filter(|(_, event)| event.name() == name).count();
        assert!(events.len() > 200 && kinds("lost") > 3 && kinds("duplicated") > 3 && kinds("called") == 3);

        let mut clocks = Clocks::new(&timeline);
        let (mut hosts, mut stamps) = (Vec::new(), Vec::new());
        for (id, event) in &events {
            let host = participants.host(world, event);
            stamps.push(clocks.tick(*id, event, host).clone());
            hosts.push(host);
        }
        assert!(clocks.kept.is_empty(), "no clock is kept longer than it is needed");

        let mut before: Vec<Vec<bool>> = Vec::new();
        for (at, (_, event)) in events.iter().enumerate() {
            let mut reached = vec![false; at];
            let mut reach = |from: usize| {
                reached[from] = true;
                before[from].iter().enumerate().filter(|(_, is)| **is).for_each(|(earlier, _)| reached[earlier] = true);
            };
            if let Some(last) = (0..at).rev().find(|&earlier| hosts[earlier] == hosts[at]) {
                reach(last);
            }
            let mut cause = event.cause();
            while let Some(id) = cause.filter(|id| matches!(events[id.0 as usize].1.kind, EventKind::Duplicated(_))) {
                cause = events[id.0 as usize].1.cause();
            }
            if let Some(id) = cause {
                reach(id.0 as usize);
            }
            before.push(reached);
        }
        for later in 0..events.len() {
            for earlier in 0..later {
                let own = hosts[earlier];
                let is_below = stamps[earlier][&own] <= stamps[later].get(&own).copied().unwrap_or_default();
                assert_eq!(is_below, before[later][earlier], "event {earlier} before event {later}");
            }
        }
    }
}
