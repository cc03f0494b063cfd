//! The mark of a modified Raft in what leaves the playground.

use raft_sim::consistency::History;
use raft_sim::export::Format;
use raft_sim::{Action, ClusterConfig, RuleName, Time, Timeline};
use serde_json::Value;

fn small() -> Timeline {
    let mut timeline = Timeline::of_cluster(ClusterConfig::of(3, 1)).unwrap();
    timeline.act(&Action::Timeout { server: 1 }).unwrap();
    timeline.advance_to(Time::of_ticks(90), usize::MAX);
    let write = Action::ClientWrite { client: "alice".into(), key: "x".into(), value: "1".into(), server: None };
    timeline.act(&write).unwrap();
    timeline.advance_to(Time::of_ticks(150), usize::MAX);
    timeline
}

fn text(timeline: &Timeline, format: Format) -> String {
    timeline.export_text(format).unwrap()
}

/// Goal: a run in which a safeguard was off, if only for a while, says so in every format that people read, where its readers pass
/// over it; no other run does, not even one without a habit of the world around Raft.
#[test]
fn a_modified_raft_is_marked() {
    let marked = |timeline: &Timeline, format| text(timeline, format).contains("without persist");
    let mut modified = small();
    let switch = |on| Action::SetRule { rule: RuleName::PersistVote, on };
    modified.act(&switch(false)).unwrap();
    modified.act(&switch(true)).unwrap();
    let plain = small();
    for format in Format::ALL.into_iter().filter(|format| *format != Format::TraceJson) {
        assert!(marked(&modified, format), "{}", format.name());
        assert!(!text(&plain, format).contains("modified Raft"), "{}", format.name());
    }
    let odd = Timeline::of_cluster(ClusterConfig::of(3, 1).without(RuleName::GroupCommit)).unwrap();
    assert!(!text(&odd, Format::Mermaid).contains("modified"));

    let second = |format| text(&modified, format).lines().nth(1).unwrap().to_owned();
    assert_eq!(second(Format::Mermaid), "  %% modified Raft: without persist-vote");
    assert_eq!(second(Format::Edn), "; modified Raft: without persist-vote");
    for format in [Format::HistoryJsonl, Format::Edn] {
        let history = History::parse(&text(&modified, format)).unwrap();
        assert_eq!(history.name, "free (modified Raft: without persist-vote)");
        assert_eq!(history.operations, History::parse(&text(&plain, format)).unwrap().operations);
    }
    // ShiViz looks for its expression from match to match, which needs a brace on the first line of each.
    let log = text(&modified, Format::ShiViz);
    let mark = "# modified Raft: without persist-vote\n";
    assert_eq!(log.split_inclusive('\n').nth(2), Some(mark));
    assert!(log.replacen(mark, "", 1).starts_with(&text(&plain, Format::ShiViz)));
    let lines: Vec<Value> =
        text(&modified, Format::Tla).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(lines[0].get("event").is_none() && lines[1..].iter().all(|line| line["event"].is_object()));
    assert!(lines.is_sorted_by_key(|line| line["ts"].as_u64()));
}
