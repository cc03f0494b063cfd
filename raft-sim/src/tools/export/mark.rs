//! The "modified Raft" mark of a run in which a rule was switched off.

use raft_core::Rules;

use crate::model::action::Action;
use crate::model::event::{EventId, EventKind};
use crate::model::rules::RuleName;
use crate::timeline::Timeline;

/// `modified Raft: without persist-vote, majority`: the rules of Raft that were off at any time of the run, if any.
/// If none of them is a safety rule, it reads `Raft without pre-vote`. Server optimisations such as group commit do not count.
pub(super) fn modified(timeline: &Timeline) -> Option<String> {
    let start = timeline.scenario().cluster.rules().raft;
    let switched = timeline.events(EventId(0), usize::MAX).filter_map(|(_, event)| match event.kind {
        EventKind::Acted(action) => switched_off(action.action()),
        _ => None,
    });
    let off = switched.fold(start, Rules::without);
    let names: Vec<_> = off.off().map(raft_core::Rule::name).collect();
    let kind = if off.off().any(raft_core::Rule::is_safety_rule) { "modified Raft:" } else { "Raft" };
    (!names.is_empty()).then(|| format!("{kind} without {}", names.join(", ")))
}

fn switched_off(action: &Action) -> Option<raft_core::Rule> {
    match action {
        Action::SetRule { rule, on: false } => RuleName::rule(*rule).ok(),
        _ => None,
    }
}
