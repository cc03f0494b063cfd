//! The calls and returns of each client in order of time.

use std::collections::BTreeMap;

use super::history::{Operation, Status};

/// A call or a return. A return precedes all later calls, but not a call at the same time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Moment {
    Call,
    Return,
}

/// The events of each client in order of time: all calls, and the returns of successful operations.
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
