//! What a seed stands for. Times are in milliseconds, which are also ticks, and servers are numbered from 0.

use std::ops::RangeInclusive;

use raft_core::Options;
use rand_core::Rng;
use rand_pcg::Pcg32;

/// Bytes of a full AppendEntries. All limits are small multiples of it, so that a few hundred entries reach them.
pub(crate) const BATCH: usize = 32 << 10;
/// Server 0 leads by then.
pub(crate) const FAULT_START: u64 = 300;

#[derive(Debug)]
pub(crate) struct Plan {
    pub(crate) seed: u64,
    /// For each server. A link has the lower bandwidth of its two ends.
    pub(crate) bytes_per_ms: Vec<u64>,
    pub(crate) latency: u64,
    pub(crate) disk_latency: u64,
    pub(crate) window_bytes: usize,
    pub(crate) window_messages: usize,
    pub(crate) entry_bytes: usize,
    /// Time between two writes. They take at most a quarter of the slowest link.
    pub(crate) write_interval: u64,
    /// When clients propose until the leader refuses.
    pub(crate) bursts: Vec<u64>,
    /// Applied entries after which a server compacts its log.
    pub(crate) compact_every: u64,
    pub(crate) snapshot_bytes: usize,
    /// How long a state machine takes to load a snapshot.
    pub(crate) restore_time: u64,
    /// Whether the server does nothing else meanwhile, as with a driver that has one thread.
    pub(crate) restore_blocks: bool,
    pub(crate) fault: Fault,
    pub(crate) fault_end: u64,
}

#[derive(Debug)]
pub(crate) enum Fault {
    /// Only the bursts.
    None,
    Loss {
        permille: u64,
    },
    /// A follower crashes, and restarts when the fault ends.
    Outage {
        server: usize,
    },
    /// The disks of a minority hang. No link is cut within some majority of the other servers.
    HungDisks {
        servers: Vec<usize>,
        cuts: Vec<(usize, usize)>,
    },
    /// All disks are equally slow.
    SlowDisks {
        latency: u64,
    },
    /// A follower's state machine may also hang for the whole time.
    SlowStateMachines {
        servers: Vec<usize>,
        time_per_entry: u64,
    },
}

impl Plan {
    pub(crate) fn draw(seed: u64) -> Self {
        let mut random = Random::new(seed, 0);
        let size = random.pick(&[3, 3, 5]);
        // A full message may take longer than a heartbeat interval, as one of 1 MiB does at 100 Mbit/s. No rule helps if it takes
        // longer than an election timeout.
        let slow = BATCH as u64 / random.pick(&[1, 4, 10, 30, 60, 85]);
        let mut bytes_per_ms = vec![random.pick(&[slow, slow, BATCH as u64]); size];
        bytes_per_ms[random.below(size)] = slow;
        let entry_bytes = random.pick(&[BATCH / 8, BATCH / 4, BATCH / 2]);
        let write_interval = (4 * entry_bytes as u64).div_ceil(slow).max(10);
        let (fault, duration) = Fault::draw(&mut random, size, write_interval);
        Self {
            seed,
            bytes_per_ms,
            latency: random.within(1..=10),
            disk_latency: random.within(0..=5),
            window_bytes: BATCH * random.pick(&[4, 8]),
            window_messages: random.pick(&[16, 64]),
            entry_bytes,
            write_interval,
            bursts: (0..random.within(0..=2)).map(|_| FAULT_START + random.within(0..=500) - 50).collect(),
            compact_every: random.pick(&[10, 50, 200]),
            snapshot_bytes: BATCH * random.pick(&[1, 4]),
            restore_time: random.pick(&[0, 100, 600]),
            restore_blocks: random.pick(&[false, true]),
            fault,
            fault_end: FAULT_START + duration,
        }
    }

    pub(crate) fn size(&self) -> usize {
        self.bytes_per_ms.len()
    }

    pub(crate) fn options(&self) -> Options {
        Options {
            max_append_bytes: BATCH,
            max_inflight_bytes: self.window_bytes,
            max_inflight_messages: self.window_messages,
            max_uncommitted_bytes: 8 * BATCH,
            max_command_bytes: BATCH,
            max_apply_bytes: BATCH,
            max_snapshot_chunk_bytes: BATCH / 2,
            max_snapshot_bytes: 64 * BATCH,
            ..Options::default()
        }
    }

    /// How long the slowest link takes to carry so many bytes.
    pub(crate) fn link_time(&self, bytes: usize) -> u64 {
        bytes as u64 / self.bytes_per_ms.iter().min().expect("there are servers")
    }
}

impl Fault {
    /// A fault and its duration.
    fn draw(random: &mut Random, size: usize, write_interval: u64) -> (Self, u64) {
        let mut servers: Vec<usize> = (0..size).collect();
        (1..size).for_each(|at| servers.swap(at, random.below(at + 1)));
        let (minority, majority) = servers.split_at(size / 2);
        let victims = minority[..=random.below(minority.len())].to_vec();
        match random.below(10) {
            0 => (Self::None, 3_000),
            1 => (Self::Loss { permille: random.pick(&[2, 10]) }, 3_000),
            2 | 3 => (Self::Outage { server: 1 + random.below(size - 1) }, random.pick(&[100, 280, 280, 1_000, 3_000])),
            4 => (Self::HungDisks { servers: victims, cuts: Vec::new() }, 4_000),
            5 | 6 => {
                let mut cuts: Vec<_> = (0..size).flat_map(|a| (0..a).map(move |b| (a, b))).collect();
                cuts.retain(|(a, b)| !(majority.contains(a) && majority.contains(b)) && random.below(3) == 0);
                (Self::HungDisks { servers: victims, cuts }, 6_000)
            }
            7 => (Self::SlowDisks { latency: random.pick(&[40, 140, 200, 400]) }, 3_000),
            _ => {
                let servers = if random.below(4) == 0 { servers.clone() } else { victims };
                let hangs = !servers.contains(&0) && random.below(3) == 0;
                let time_per_entry = if hangs { 4_000 } else { (write_interval * random.within(2..=10)).min(100) };
                (Self::SlowStateMachines { servers, time_per_entry }, 4_000)
            }
        }
    }
}

pub(crate) struct Random(Pcg32);

impl Random {
    pub(crate) fn new(seed: u64, stream: u64) -> Self {
        Self(Pcg32::new(seed, stream))
    }

    pub(crate) fn below(&mut self, end: usize) -> usize {
        self.0.next_u32() as usize % end
    }

    fn within(&mut self, range: RangeInclusive<u64>) -> u64 {
        range.start() + u64::from(self.0.next_u32()) % (range.end() - range.start() + 1)
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }
}
