//! Runs 2,000 steps of five servers once their log has reached a length, for a tool that counts instructions:
//!
//! `valgrind --tool=callgrind --toggle-collect='step_cost::measured' target/debug/examples/step_cost 100000`

use std::error::Error;

use raft_sim::{ClusterConfig, LoadConfig, Timeline};

const STEPS: u32 = 2_000;

fn main() -> Result<(), Box<dyn Error>> {
    let length: u64 = std::env::args().nth(1).ok_or("name the length of the log")?.parse()?;
    let load = LoadConfig::open(2_000.0);
    let mut timeline = Timeline::of_cluster(ClusterConfig { load, ..ClusterConfig::of(5, 1) })?;
    while timeline.world().nodes().all(|node| node.log().last_index().0 < length) {
        timeline.step();
    }
    measured(&mut timeline);
    Ok(())
}

#[inline(never)]
fn measured(timeline: &mut Timeline) {
    (0..STEPS).for_each(|_| _ = timeline.step());
}
