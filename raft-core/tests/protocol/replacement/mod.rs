//! Replacing a server that has lost its disk (dissertation §3.8), while its earlier replies are still in the network.

mod seeded;

use raft_core::{
    Event, IgnoreReason, MembershipChange, MembershipError, Message, MessageKind, NodeId, Progress, ReadMode, Revision,
};

use crate::harness::{Cluster, Server, is, on_link};

/// Three voters and the spare S4. S1 leads, and has committed a command.
fn led_by_1(revision: Revision) -> Cluster {
    let servers = (1..=3).map(|id| Server::new(id, 3)).chain([Server::spare(4)]);
    let mut cluster = Cluster::of(servers.map(|server| server.revision(revision)));
    cluster.elect(1);
    cluster.propose(1, "a");
    cluster.settle();
    cluster
}

fn wipe(cluster: &mut Cluster, id: u64) {
    let revision = cluster.node(id).revision();
    *cluster.server_mut(id) = Server::spare(id).revision(revision);
}

/// A copy of the latest reply of this kind that S1 got from a server.
fn last_reply(cluster: &Cluster, kind: MessageKind, from: u64) -> Message {
    cluster.delivered.iter().rfind(|message| is(kind, from, 1)(message)).expect("the server has replied").clone()
}

fn progress_of(cluster: &Cluster, id: u64) -> &Progress {
    cluster.node(1).progress().iter().find(|peer| peer.id() == NodeId(id)).expect("the server is a member")
}

/// Removes S3, wipes it and adds it again, without a heartbeat in between. Then `late` arrives.
fn add_again_before(cluster: &mut Cluster, late: Message) {
    cluster.change(1, &MembershipChange::Remove(NodeId(3)));
    cluster.settle();
    wipe(cluster, 3);
    cluster.change(1, &MembershipChange::AddLearner(NodeId(3)));
    cluster.act(1, |leader| leader.step(late));
}

#[test]
fn a_server_that_is_added_again_catches_up_despite_a_late_acknowledgement() {
    for (revision, catches_up) in [(Revision::V5, false), (Revision::LATEST, true)] {
        for heartbeats in [0, 2] {
            let mut cluster = led_by_1(revision);
            cluster.heartbeats(1, heartbeats);
            let late = last_reply(&cluster, MessageKind::AppendEntriesReply, 3);
            add_again_before(&mut cluster, late);
            cluster.heartbeats(1, 5);
            assert_eq!(cluster.server(3).commands() == ["a"], catches_up, "{revision:?}, {heartbeats} heartbeats");
        }
    }
}

#[test]
fn a_late_reply_to_a_snapshot_is_ignored_too() {
    for (revision, match_index) in [(Revision::V5, 3), (Revision::LATEST, 0)] {
        let mut cluster = led_by_1(revision);
        cluster.isolate(&[3]);
        cluster.propose(1, "b");
        cluster.settle();
        cluster.compact(1, 3);
        cluster.heal();
        cluster.heartbeats(1, 3);
        let late = last_reply(&cluster, MessageKind::InstallSnapshotReply, 3);
        add_again_before(&mut cluster, late);
        assert_eq!(progress_of(&cluster, 3).match_index().0, match_index, "{revision:?}");
    }
}

/// Goal: such a reply is no sign of life either, and the leader says why it ignores it.
#[test]
fn a_reply_from_an_earlier_membership_changes_nothing() {
    let mut cluster = led_by_1(Revision::LATEST);
    cluster.heartbeats(1, 1);
    let late = last_reply(&cluster, MessageKind::AppendEntriesReply, 3);
    add_again_before(&mut cluster, late.clone());
    cluster.tick(1, 10);
    let before = cluster.node(1).clone();
    cluster.act(1, |leader| leader.step(late));
    assert_eq!(*cluster.node(1), before);
    let (from, kind, reason) = (NodeId(3), MessageKind::AppendEntriesReply, IgnoreReason::EarlierMembership);
    assert_eq!(cluster.server(1).events.last(), Some(&Event::MessageIgnored { from, kind, reason }));
}

/// Goal: a read is still confirmed if the round that it waits for is begun by the change, and not by heartbeats.
#[test]
fn a_read_can_share_the_round_of_the_change() {
    let mut cluster = led_by_1(Revision::LATEST);
    cluster.change_and_settle(1, &MembershipChange::Remove(NodeId(3)));
    cluster.act(1, |leader| {
        leader.run(|node| {
            node.read_index(raft_core::ReadId(7), ReadMode::ReadIndex).expect("S1 leads");
            node.propose_membership(&MembershipChange::AddLearner(NodeId(3))).expect("no change is pending");
        })
    });
    assert!(cluster.server(1).servable().is_empty());
    cluster.settle();
    assert_eq!(cluster.server(1).servable(), [(7, 3)]);
}

#[test]
fn replacing_a_server_by_a_new_id_sends_the_messages_of_revision_5() {
    let [old, new] = [Revision::V5, Revision::LATEST].map(|revision| {
        let mut cluster = led_by_1(revision);
        for change in [MembershipChange::Remove(NodeId(3)), MembershipChange::AddLearner(NodeId(4))] {
            cluster.change(1, &change);
            cluster.settle();
        }
        cluster.delivered
    });
    assert_eq!(old, new);
}

/// The learner S4 has caught up and is then wiped, which S1 has noticed. Also returns its last acknowledgement.
fn with_wiped_learner(revision: Revision) -> (Cluster, Message) {
    let mut cluster = led_by_1(revision);
    cluster.change_and_settle(1, &MembershipChange::AddLearner(NodeId(4)));
    let acknowledgement = last_reply(&cluster, MessageKind::AppendEntriesReply, 4);
    wipe(&mut cluster, 4);
    cluster.heartbeats(1, 2);
    assert!(progress_of(&cluster, 4).has_lost_entries());
    (cluster, acknowledgement)
}

fn is_promotion_refused(cluster: &Cluster) -> bool {
    let result = cluster.node(1).clone().propose_membership(&MembershipChange::AddVoter(NodeId(4)));
    matches!(result, Err(MembershipError::NotCaughtUp { .. }))
}

#[test]
fn a_learner_that_has_lost_entries_is_not_promoted() {
    for (revision, is_refused) in [(Revision::V5, false), (Revision::LATEST, true)] {
        let (mut cluster, late) = with_wiped_learner(revision);
        assert_eq!(is_promotion_refused(&cluster), is_refused, "{revision:?}");
        cluster.act(1, |leader| leader.step(late));
        assert_eq!(is_promotion_refused(&cluster), is_refused, "{revision:?}, after a late acknowledgement");
    }
}

#[test]
fn a_learner_that_a_snapshot_has_repaired_is_promoted() {
    let (mut cluster, _) = with_wiped_learner(Revision::LATEST);
    let index = cluster.propose(1, "b");
    cluster.drop_all(on_link(1, 4));
    cluster.settle();
    cluster.compact(1, index.0);
    cluster.heartbeats(1, 4);
    assert_eq!(cluster.server(4).commands(), ["a", "b"]);
    assert!(!is_promotion_refused(&cluster));
}
