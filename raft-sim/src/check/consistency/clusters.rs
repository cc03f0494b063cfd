//! Checks a register whose written values are unique by sorting instead of searching (after Gibbons and Korach 1997).
//!
//! In every legal order, a write is directly followed by the reads of its value: together they are a *cluster*. Cluster
//! A must precede cluster B if A's first return is earlier than B's last call. If each must precede the other, no order
//! exists. If only A must precede B, A's first return plus its last call is less than that sum for B (add the two
//! inequalities). So the order of these sums is legal if any order is.

use super::history::{Act, History, Model, Operation, Status};
use super::value::Value;

/// The return time of an operation that may take effect at any time.
const NEVER: u64 = u64::MAX;

/// A write or a read.
struct Access<'a> {
    value: &'a Value,
    is_answer: bool,
    call: u64,
    returned: u64,
    source: u32,
}

/// The operations on one value: its write, then the reads.
struct Cluster<'a> {
    accesses: &'a [Access<'a>],
    /// Whether it is the initial value.
    is_first: bool,
    first_return: u64,
    last_call: u64,
}

/// A legal order of the operations on one key. `None` if there is none or this method does not apply.
pub(super) fn order(history: &History, sources: &[u32]) -> Option<Vec<u32>> {
    let mut accesses = accesses(history, sources)?;
    accesses.sort_unstable_by_key(|access| (access.value, access.is_answer, access.call));
    let clusters = accesses.chunk_by(|a, b| a.value == b.value);
    let clusters: Option<Vec<_>> = clusters.map(|accesses| Cluster::of(accesses, &history.initial)).collect();
    let mut clusters = clusters?;
    clusters.sort_by_key(Cluster::place);
    let mut latest_call = 0;
    for cluster in &clusters {
        if cluster.first_return < latest_call {
            return None;
        }
        latest_call = latest_call.max(cluster.last_call);
    }
    // A write with an unknown outcome that no read saw need not have taken effect.
    clusters.retain(|cluster| cluster.first_return != NEVER);
    Some(clusters.iter().flat_map(|cluster| cluster.accesses).map(|access| access.source).collect())
}

/// The operations that constrain the order. `None` unless all are reads and writes.
fn accesses<'a>(history: &'a History, sources: &[u32]) -> Option<Vec<Access<'a>>> {
    if history.model == Model::KvAppend {
        return None;
    }
    let mut accesses = Vec::with_capacity(sources.len());
    for &source in sources {
        let Operation { act, call, returned, status, .. } = &history.operations[source as usize];
        let (value, is_answer) = match act {
            Act::Read(value) => (value, true),
            Act::Write(value) => (value, false),
            _ => return None,
        };
        let returned = match status {
            Status::Ok => returned.filter(|end| *end < NEVER)?,
            Status::Unknown if !is_answer => NEVER,
            Status::Unknown | Status::Fail => continue,
        };
        accesses.push(Access { value, is_answer, call: *call, returned, source });
    }
    Some(accesses)
}

impl<'a> Cluster<'a> {
    /// `None` if the value was written twice or never, or read before it was written.
    fn of(accesses: &'a [Access<'a>], initial: &Value) -> Option<Self> {
        let is_first = accesses[0].value == initial;
        let writes = accesses.iter().take_while(|access| !access.is_answer).count();
        let first_return = accesses.iter().map(|access| access.returned).min()?;
        let last_call = accesses.iter().map(|access| access.call).max()?;
        let is_sound = if is_first { writes == 0 } else { writes == 1 && accesses[0].call <= first_return };
        is_sound.then_some(Self { accesses, is_first, first_return, last_call })
    }

    /// The sort key: the initial value first, then by the sum.
    fn place(&self) -> (bool, u128) {
        (!self.is_first, u128::from(self.first_return) + u128::from(self.last_call))
    }
}
