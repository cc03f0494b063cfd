//! A follower that returns 20 MB behind, over a link of 100 Mbit/s that loses nothing. Time is simulated, so every run gives the
//! same figures.

use std::collections::VecDeque;

use crate::{ours, theirs};

const ENTRIES: u64 = 2_000;
const COMMAND_BYTES: usize = 10_000;
const BYTES_PER_MS: usize = 12_500;
const LATENCY_MS: usize = 1;
/// What a message and an entry count on the link, besides the commands. The same for both crates.
const MESSAGE_HEADER: usize = 50;
const ENTRY_HEADER: usize = 16;
/// A follower that has not caught up by then is given up.
const LIMIT_MS: usize = 20_000;

/// Three nodes, led by node 1, with ticks of 1 ms. Disks, state machines and all links but the one to node 3 take no time.
pub(crate) trait SlowLink {
    type Message;

    fn start() -> Self;
    fn propose_command(&mut self, command: &[u8]);
    fn deliver_to_third(&mut self, message: Self::Message);

    /// Ticks the first `nodes` nodes, delivers all messages among the others and returns those for node 3.
    fn tick(&mut self, nodes: usize) -> Vec<Self::Message>;

    /// The lengths of the commands in a message.
    fn commands(message: &Self::Message) -> Vec<usize>;

    /// Whether node 3 has the whole log of the leader.
    fn has_caught_up(&self) -> bool;
}

pub(crate) fn compare() {
    println!(
        "\n| 20 MB behind at 100 Mbit/s | bytes sent / bytes of the entries | time to catch up / time of the link |"
    );
    println!("|---|---|---|");
    row::<ours::Ours>("raft-core");
    row::<theirs::Tikv>("tikv raft");
}

fn row<C: SlowLink>(name: &str) {
    let (bytes, time) = catch_up::<C>();
    println!("| {name} | {bytes:.3} | {time:.3} |");
}

/// The bytes sent to the follower and the time that it takes, each over the least possible.
fn catch_up<C: SlowLink>() -> (f64, f64) {
    let mut cluster = C::start();
    for _ in 0..ENTRIES {
        cluster.propose_command(&[0; COMMAND_BYTES]);
        cluster.tick(2);
    }
    // Each message with the time at which it arrives. Times on the link are in units of the time that one byte takes.
    let mut link = VecDeque::new();
    let (mut now, mut sent, mut free_at) = (0, 0, 0);
    while !cluster.has_caught_up() {
        assert!(now < LIMIT_MS, "the follower does not catch up");
        now += 1;
        while let Some((_, message)) = link.pop_front_if(|(arrival, _)| *arrival <= now) {
            cluster.deliver_to_third(message);
        }
        for message in cluster.tick(3) {
            let bytes = MESSAGE_HEADER + C::commands(&message).iter().map(|len| ENTRY_HEADER + len).sum::<usize>();
            sent += bytes;
            free_at = free_at.max(now * BYTES_PER_MS) + bytes;
            link.push_back((free_at / BYTES_PER_MS + LATENCY_MS, message));
        }
    }
    let needed = ENTRIES as f64 * (ENTRY_HEADER + COMMAND_BYTES) as f64;
    (sent as f64 / needed, (now * BYTES_PER_MS) as f64 / needed)
}
