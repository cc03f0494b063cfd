//! What each client did, and what it knew by then.

use std::collections::BTreeMap;

use super::history::{Operation, Status};

/// What happens to an operation. All calls after a return know of it; one at the same time does not.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Moment {
    Call,
    Return,
}

/// The moments of each client in order of time: all calls, and the returns of what certainly took effect.
pub(super) fn walks<'a>(operations: &[&'a Operation]) -> Vec<Vec<(u64, Moment, &'a Operation)>> {
    let mut clients: BTreeMap<u64, Vec<_>> = BTreeMap::new();
    for one in operations {
        let end = one.returned.filter(|_| one.status == Status::Ok);
        let moments = [Some((one.call, Moment::Call, *one)), end.map(|end| (end, Moment::Return, *one))];
        clients.entry(one.client).or_default().extend(moments.into_iter().flatten());
    }
    for moments in clients.values_mut() {
        moments.sort_by_key(|(time, moment, _)| (*time, *moment));
    }
    clients.into_values().collect()
}
