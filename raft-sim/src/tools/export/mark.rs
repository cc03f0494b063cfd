//! The mark of a run in which not every safeguard of Raft was on.

use raft_core::Rules;

use crate::model::action::Action;
use crate::model::event::{EventId, EventKind};
use crate::model::rules::RuleName;
use crate::timeline::Timeline;

/// `modified Raft: without persist-vote, majority`: the safeguards that were off at any time of what is exported. `None`: there
/// were none. Rules of the world around Raft do not count: without them it is still Raft.
pub(super) fn modified(timeline: &Timeline) -> Option<String> {
    let start = timeline.scenario().cluster.rules().raft;
    let switched = timeline.events(EventId(0), usize::MAX).filter_map(|(_, event)| match event.kind {
        EventKind::Acted(deed) => off_by(deed.action()),
        _ => None,
    });
    let off = switched.fold(start, Rules::without);
    let names: Vec<_> = off.off().map(raft_core::Rule::name).collect();
    (!names.is_empty()).then(|| format!("modified Raft: without {}", names.join(", ")))
}

fn off_by(action: &Action) -> Option<raft_core::Rule> {
    match action {
        Action::SetRule { rule, on: false } => RuleName::rule(*rule).ok(),
        _ => None,
    }
}
