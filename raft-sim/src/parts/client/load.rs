//! The built-in load: open and closed loops.

use raft_core::NodeId;

use super::service::{Due, Service};
use super::{OperationKind, Workload, calls, requests};
use crate::base::limits::MAX_LOAD_CLIENTS;
use crate::base::time::Time;
use crate::model::event::{OperationId, Outcome};

/// Plans the first operations of the load.
pub(crate) fn start(world: &mut impl Service) {
    let (begin, count) = (world.settings().load.start_ms, world.settings().load.clients);
    if let Some(interval) = world.clients().load_interval {
        plan(world, begin.after(interval), 0);
    }
    for _ in 0..count {
        let worker = world.clients_mut().add_worker();
        world.plan(begin, Due::Call(worker));
    }
}

fn plan(world: &mut impl Service, time: Time, number: u32) {
    if world.settings().load.lasts_until(time) {
        world.plan(time, Due::Load(number));
    }
}

/// The next operation of an open loop.
pub(super) fn next(world: &mut impl Service, number: u32) {
    if let Some(interval) = world.clients().load_interval {
        plan(world, world.time().after(interval), number.wrapping_add(1));
    }
    let clients = world.clients_mut();
    let Some(workload) = &mut clients.workload else {
        let key = ["a", "b", "c", "d", "e", "f", "g", "h"][number as usize % 8];
        calls::ask(world, "load", key, OperationKind::Put { value: number.to_string().into() }, None);
        return;
    };
    // A client may have only one operation outstanding, because its session tracks one command at a time.
    let has_room = workload.workers() < MAX_LOAD_CLIENTS;
    match workload.take_idle() {
        Some(worker) => work(world, worker),
        None if has_room => {
            let worker = clients.add_worker();
            work(world, worker);
        }
        None => clients.tally.shed += 1,
    }
}

/// A client of the load calls its next operation.
pub(super) fn work(world: &mut impl Service, worker: u32) {
    let load = world.settings().load.clone();
    let Some(workload) = &mut world.clients_mut().workload else { return };
    let (key, kind) = workload.next(worker, &load);
    let session = workload.session_of(worker);
    let has_home = matches!(kind, OperationKind::Get { mode, .. } if Workload::has_home(mode));
    // Spares are excluded: they have no data until they join.
    let home = NodeId(u64::from(worker) % world.settings().servers as u64 + 1);
    let operation = calls::call(world, session, key, kind);
    requests::start(world, operation, has_home.then_some(home), false);
}

/// Handles the end of an operation. A client of the load records the result and becomes free.
pub(super) fn on_operation_end(world: &mut impl Service, id: OperationId, outcome: Outcome) {
    let now = world.time();
    let clients = world.clients_mut();
    let Some(workload) = &mut clients.workload else { return };
    let Some(operation) = clients.operations.get(id.0 as usize) else { return };
    let Some(worker) = workload.worker_of(operation.session) else { return };
    workload.learn(worker, &operation.kind, outcome);
    let called_at = operation.called_at;
    if world.settings().load.clients == 0 {
        if let Some(workload) = &mut world.clients_mut().workload {
            workload.set_idle(worker);
        }
        return;
    }
    let (load, config) = (&world.settings().load, &world.settings().clients);
    let rest = if outcome == Outcome::Ok { Time(0) } else { config.rest(0) };
    // Replies may be instant, so make sure that time passes.
    let earliest = called_at.after(Time::of_ticks(1));
    let time = now.after(load.think_ms.max(rest)).max(earliest);
    if load.lasts_until(time) {
        world.plan(time, Due::Call(worker));
    }
}
