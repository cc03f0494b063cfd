//! Registers that no value is written to twice, judged by sorting instead of searching (after Gibbons and Korach 1997).
//!
//! A write stands next to the answers that saw its value in every legal order: together they are a *cluster*. One cluster must
//! come before another if something in it returned before something in the other was called: if its first return is earlier
//! than the other's last call. Where two clusters must each come before the other, there is no order. Where only one must, its
//! first return and its last call add up to less than those of the other (add the two inequalities). So the order of these sums
//! is legal if any order is.

use super::history::{Act, History, Model, Operation, Status};
use super::value::Value;

/// When something returns that may take effect at any time.
const NEVER: u64 = u64::MAX;

/// A write, or an answer that saw a value.
struct Touch<'a> {
    value: &'a Value,
    is_answer: bool,
    call: u64,
    returned: u64,
    source: u32,
}

/// What has to do with one value: its write, then the answers.
struct Cluster<'a> {
    touches: &'a [Touch<'a>],
    /// Whether the value was there at first.
    is_first: bool,
    first_return: u64,
    last_call: u64,
}

/// A legal order of the operations on one key. `None`: there is none, or it cannot be told in this way.
pub(super) fn order(history: &History, sources: &[u32]) -> Option<Vec<u32>> {
    let mut touches = touches(history, sources)?;
    touches.sort_unstable_by_key(|touch| (touch.value, touch.is_answer, touch.call));
    let clusters = touches.chunk_by(|a, b| a.value == b.value);
    let clusters: Option<Vec<_>> = clusters.map(|touches| Cluster::of(touches, &history.initial)).collect();
    let mut clusters = clusters?;
    clusters.sort_by_key(Cluster::place);
    let mut latest_call = 0;
    for cluster in &clusters {
        if cluster.first_return < latest_call {
            return None;
        }
        latest_call = latest_call.max(cluster.last_call);
    }
    // What nobody knows of and nobody saw need not have taken effect.
    clusters.retain(|cluster| cluster.first_return != NEVER);
    Some(clusters.iter().flat_map(|cluster| cluster.touches).map(|touch| touch.source).collect())
}

/// What matters, if there are only reads and writes.
fn touches<'a>(history: &'a History, sources: &[u32]) -> Option<Vec<Touch<'a>>> {
    if history.model == Model::KvAppend {
        return None;
    }
    let mut touches = Vec::with_capacity(sources.len());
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
        touches.push(Touch { value, is_answer, call: *call, returned, source });
    }
    Some(touches)
}

impl<'a> Cluster<'a> {
    /// `None` if the value was written twice or never, or seen before it was written.
    fn of(touches: &'a [Touch<'a>], initial: &Value) -> Option<Self> {
        let is_first = touches[0].value == initial;
        let writes = touches.iter().take_while(|touch| !touch.is_answer).count();
        let first_return = touches.iter().map(|touch| touch.returned).min()?;
        let last_call = touches.iter().map(|touch| touch.call).max()?;
        let is_sound = if is_first { writes == 0 } else { writes == 1 && touches[0].call <= first_return };
        is_sound.then_some(Self { touches, is_first, first_return, last_call })
    }

    /// Where it stands among the others: by the sum, what was there at first before everything.
    fn place(&self) -> (bool, u128) {
        (!self.is_first, u128::from(self.first_return) + u128::from(self.last_call))
    }
}
