//! Compares raft-core with tikv's `raft` on one loop: N nodes in memory, a batch of commands per round, every message
//! delivered, every write handed out and acknowledged, every committed entry handed out and applied.
//!
//! `cargo run --release -p raft-bench` prints markdown. `-- quick` takes a tenth of the time.
//! `-- links` measures only how a follower catches up over a slow link.
//! `-- profile ours 5 1` runs one side alone for some seconds, for a profiler.
//! `-- repetition NAME NODES BATCH ENTRIES` is how the program calls itself for each timed repetition.

mod allocations;
mod calls;
mod links;
mod ours;
mod spread;
mod theirs;

use std::hint::black_box;
use std::process::{Command, Stdio};

use cpu_time::ThreadTime;

use allocations::Counting;
use spread::spread;

#[global_allocator]
static ALLOCATOR: Counting = Counting::new();

/// Bytes of each command.
const PAYLOAD: [u8; 16] = *b"set key=value 16";

/// How many entries a log holds before it is weighed, and how many it then gains. It is a multiple of each batch, and just
/// below a power of two. So a log that doubles its capacity does that once while it is weighed, and ends almost full.
const WEIGHED_ENTRIES: usize = 7_936;

/// A cluster whose server 1 leads, with nothing on its way.
trait Cluster {
    const NAME: &'static str;

    fn start(nodes: u64) -> Self;

    /// Proposes a batch of commands and delivers messages until none is left.
    fn round(&mut self, batch: usize);

    /// Entries that the leader's state machine has applied.
    fn applied(&self) -> u64;

    /// Messages delivered so far.
    fn messages(&self) -> u64;
}

/// One follower alone, whose election timer never runs out.
trait Idle {
    fn start() -> Self;
    fn tick(&mut self);
}

/// What one repetition measured.
#[derive(Clone, Copy, Default)]
struct Sample {
    entries_per_second: f64,
    messages_per_entry: f64,
    ns_per_message: f64,
}

impl Sample {
    /// The form in which a repetition's process prints its result.
    fn to_line(self) -> String {
        format!("{} {} {}", self.entries_per_second, self.messages_per_entry, self.ns_per_message)
    }

    fn from_line(line: &str) -> Option<Self> {
        let mut numbers = line.split_whitespace().map(|word| word.parse().ok());
        Some(Self {
            entries_per_second: numbers.next()??,
            messages_per_entry: numbers.next()??,
            ns_per_message: numbers.next()??,
        })
    }
}

/// What is done once, as it does not vary.
#[derive(Clone, Copy, Default)]
struct Weight {
    allocations_per_entry: f64,
    bytes_per_entry: f64,
}

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words[..] {
        [] | ["--bench"] => compare(11, 60_000),
        ["quick"] => compare(3, 20_000),
        ["calls"] => calls::compare(11),
        ["links"] => links::compare(),
        ["profile", side, nodes, batch] => {
            let (nodes, batch) = (nodes.parse().expect("a number of nodes"), batch.parse().expect("a batch size"));
            match side {
                "ours" => profile::<ours::Ours>(nodes, batch),
                _ => profile::<theirs::Tikv>(nodes, batch),
            }
        }
        ["repetition", name, nodes, batch, entries] => {
            let measure = match name {
                ours::Ours::NAME => measure::<ours::Ours>,
                theirs::Tikv::NAME => measure::<theirs::Tikv>,
                theirs::TikvLazyCommit::NAME => measure::<theirs::TikvLazyCommit>,
                _ => return eprintln!("no crate is named {name}"),
            };
            let (nodes, batch) = (nodes.parse().expect("a number of nodes"), batch.parse().expect("a batch size"));
            println!("{}", measure(nodes, batch, entries.parse().expect("a number of entries")).to_line());
        }
        _ => eprintln!("usage: raft-bench [quick | calls | links | profile ours|tikv NODES BATCH]"),
    }
}

fn compare(repetitions: usize, entries: usize) {
    println!(
        "| nodes | batch | crate | entries/s | ratio | messages/entry | ns/message | allocations/entry | bytes/entry and node |"
    );
    println!("|---|---|---|---|---|---|---|---|---|");
    for nodes in [3, 5, 7] {
        for batch in [1, 64, 256] {
            let entries = if batch == 1 { entries } else { 4 * entries };
            let mut samples = [const { Vec::new() }; 3];
            // Interleaved, so that whatever disturbs the machine disturbs all.
            for _ in 0..repetitions {
                samples[0].push(measure_in_new_process::<ours::Ours>(nodes, batch, entries));
                samples[1].push(measure_in_new_process::<theirs::Tikv>(nodes, batch, entries));
                samples[2].push(measure_in_new_process::<theirs::TikvLazyCommit>(nodes, batch, entries));
            }
            let weights = [
                weigh::<ours::Ours>(nodes, batch),
                weigh::<theirs::Tikv>(nodes, batch),
                weigh::<theirs::TikvLazyCommit>(nodes, batch),
            ];
            let names = [ours::Ours::NAME, theirs::Tikv::NAME, theirs::TikvLazyCommit::NAME];
            for ((name, side), weight) in names.iter().zip(&samples).zip(weights) {
                let ratio = spread(
                    samples[0].iter().zip(side).map(|(our, their)| our.entries_per_second / their.entries_per_second),
                );
                let of = |field: fn(&Sample) -> f64| spread(side.iter().map(field));
                println!(
                    "| {nodes} | {batch} | {name} | {:.0} | {ratio:.2} | {:.2} | {:.0} | {:.2} | {:.0} |",
                    of(|sample| sample.entries_per_second),
                    side[0].messages_per_entry,
                    of(|sample| sample.ns_per_message),
                    weight.allocations_per_entry,
                    weight.bytes_per_entry,
                );
            }
        }
    }
    println!(
        "\n`ratio` is how many times faster raft-core is: the median of the ratios of neighbouring repetitions. Time is CPU time of the thread.\n"
    );
    println!("| one node | raft-core | tikv raft |\n|---|---|---|");
    let idle: (Vec<f64>, Vec<f64>) =
        (0..repetitions).map(|_| (idle_tick::<ours::IdleFollower>(), idle_tick::<theirs::IdleFollower>())).unzip();
    println!("| idle tick of a follower, ns | {:.1} | {:.1} |", spread(idle.0.into_iter()), spread(idle.1.into_iter()));
    let ((our_size, our_heap), (their_size, their_heap)) = (ours::fresh_node_bytes(), theirs::fresh_node_bytes());
    println!("| bytes of a fresh node, struct + heap | {our_size} + {our_heap} | {their_size} + {their_heap} |");
    calls::compare(repetitions);
    links::compare();
}

/// Within one process, the allocator keeps some of the memory that the previous repetition freed. One side would then
/// find its pages mapped while the other pays for page faults, which can double a ratio.
fn measure_in_new_process<C: Cluster>(nodes: u64, batch: usize, entries: usize) -> Sample {
    let output = Command::new(std::env::current_exe().expect("a running program has a path"))
        .args(["repetition", C::NAME, &nodes.to_string(), &batch.to_string(), &entries.to_string()])
        .stderr(Stdio::inherit())
        .output()
        .expect("this program can start itself");
    Sample::from_line(&String::from_utf8_lossy(&output.stdout)).expect("a repetition prints its sample")
}

fn measure<C: Cluster>(nodes: u64, batch: usize, entries: usize) -> Sample {
    let mut cluster = C::start(nodes);
    for _ in 0..100 {
        cluster.round(batch);
    }
    let (applied, messages) = (cluster.applied(), cluster.messages());
    let start = ThreadTime::now();
    for _ in 0..entries / batch {
        cluster.round(batch);
    }
    let seconds = start.elapsed().as_secs_f64();
    let (applied, messages) = ((cluster.applied() - applied) as f64, (cluster.messages() - messages) as f64);
    Sample {
        entries_per_second: applied / seconds,
        messages_per_entry: messages / applied,
        ns_per_message: seconds * 1e9 / messages,
    }
}

fn weigh<C: Cluster>(nodes: u64, batch: usize) -> Weight {
    let mut cluster = C::start(nodes);
    for _ in 0..WEIGHED_ENTRIES / batch {
        cluster.round(batch);
    }
    let applied = cluster.applied();
    let counted = ALLOCATOR.count(|| {
        for _ in 0..WEIGHED_ENTRIES / batch {
            cluster.round(batch);
        }
    });
    let applied = (cluster.applied() - applied) as f64;
    Weight {
        allocations_per_entry: counted.allocations as f64 / applied,
        bytes_per_entry: counted.bytes_kept as f64 / applied / nodes as f64,
    }
}

fn idle_tick<I: Idle>() -> f64 {
    const TICKS: u32 = 2_000_000;
    let mut node = I::start();
    let start = ThreadTime::now();
    for _ in 0..TICKS {
        black_box(&mut node).tick();
    }
    start.elapsed().as_secs_f64() * 1e9 / f64::from(TICKS)
}

fn profile<C: Cluster>(nodes: u64, batch: usize) {
    let start = ThreadTime::now();
    while start.elapsed().as_secs() < 5 {
        let sample = measure::<C>(nodes, batch, 100_000.max(batch));
        println!("{:.0} entries/s, {:.0} ns/message", sample.entries_per_second, sample.ns_per_message);
    }
}
