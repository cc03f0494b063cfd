//! `trace-json`: every event of a run, and the recording that reproduces it.
//!
//! Each event has its own line, so a long trace can be streamed and two traces can be diffed.

use std::io::Write;

use serde::Serialize;
use serde_json::Value;

use super::trace_items::{TracedEvent, of_operation, of_violation};
use super::{ExportError, json};
use crate::model::event::EventId;
use crate::timeline::Timeline;
use crate::world::raft::World;

/// The value of the `format` field.
pub(super) const FORMAT: &str = "raft-playground-trace";
/// The version of traces that this build writes and reads.
pub(super) const VERSION: u32 = 1;

pub(super) fn write(timeline: &Timeline, out: &mut dyn Write) -> Result<(), ExportError> {
    let world = timeline.world();
    writeln!(out, "{{\"format\":\"{FORMAT}\",\"version\":{VERSION},\"seed\":{},", world.seed())?;
    writeln!(out, "\"generator\":\"raft-sim {}\",", env!("CARGO_PKG_VERSION"))?;
    writeln!(out, "\"run\":{},", json(&timeline.record_present()))?;
    let events = timeline.events(EventId(0), usize::MAX);
    list(out, "events", events.map(|(id, event)| TracedEvent::new(id, &event).with_text(&event, world)))?;
    list(out, "operations", operations(world))?;
    list(out, "violations", violations(world))?;
    writeln!(out, "\"end\":{}}}", end(world))?;
    Ok(())
}

/// The clients' operations and their results.
pub(super) fn operations(world: &World) -> impl Iterator<Item = Value> {
    world.operations().iter().enumerate().map(|(id, operation)| of_operation(id, operation))
}

/// The violated invariants.
pub(super) fn violations(world: &World) -> impl Iterator<Item = Value> {
    world.violations().iter().map(of_violation)
}

/// The counters and hashes at the end of the run.
pub(super) fn end(world: &World) -> Value {
    serde_json::json!({
        "steps": world.steps(),
        "events": world.events(),
        "timeMs": world.now(),
        "traceHash": format!("{:016x}", world.trace_hash()),
        "stateHash": format!("{:016x}", world.state_hash()),
    })
}

fn list<T: Serialize>(out: &mut dyn Write, name: &str, items: impl Iterator<Item = T>) -> Result<(), ExportError> {
    write!(out, "\"{name}\":[")?;
    let mut separator = "\n";
    for item in items {
        write!(out, "{separator}{}", json(&item))?;
        separator = ",\n";
    }
    writeln!(out, "],")?;
    Ok(())
}
