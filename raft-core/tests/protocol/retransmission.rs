//! Entries and snapshot chunks are sent again only when a reply shows that they are missing.

use raft_core::{Message, MessageKind, NodeId, ProgressState, Rpc};

use crate::harness::{Cluster, on_link};

fn led_by_1() -> Cluster {
    let mut cluster = Cluster::new(3).options(|options| options.max_snapshot_chunk_bytes = 4);
    cluster.elect(1);
    cluster
}

/// Lets heartbeat intervals pass at S1 while messages to S3 stay in the network.
fn heartbeats_without_3(cluster: &mut Cluster, count: usize) {
    for _ in 0..count {
        cluster.heartbeat(1);
        while cluster.deliver(|message| message.to != NodeId(3)) {}
    }
}

/// The entries and snapshot bytes in those of `messages` that go to S3.
fn payload_to_3<'a>(messages: impl IntoIterator<Item = &'a Message>) -> usize {
    let payload = |message: &Message| match &message.rpc {
        Rpc::AppendEntries(append) => append.entries.len(),
        Rpc::InstallSnapshot(install) => install.data.len(),
        _ => 0,
    };
    messages.into_iter().filter(|message| message.to == NodeId(3)).map(payload).sum()
}

/// A cluster in which the first chunk of a snapshot is on its way to S3, and the size of that snapshot.
fn sending_a_snapshot() -> (Cluster, usize) {
    let mut cluster = led_by_1();
    cluster.isolate(&[3]);
    let index = cluster.propose(1, "a long command");
    cluster.heartbeats(1, 1);
    cluster.compact(1, index.0);
    cluster.heal();
    cluster.delivered.clear();
    while cluster.node(1).progress()[1].state() != ProgressState::Snapshot {
        cluster.heartbeat(1);
        while cluster.deliver(|message| message.kind() != MessageKind::InstallSnapshot) {}
    }
    let size = cluster.server(1).state_at(index).len();
    (cluster, size)
}

#[test]
fn entries_queued_on_a_slow_link_are_sent_once() {
    let mut cluster = led_by_1();
    cluster.delivered.clear();
    for command in ["a", "b", "c"] {
        cluster.propose(1, command);
        heartbeats_without_3(&mut cluster, 4);
    }
    cluster.settle();
    assert_eq!(payload_to_3(&cluster.delivered), 3);
    assert_eq!(cluster.node(1).progress()[1].match_index(), cluster.node(1).log().last_index());
}

#[test]
fn a_lost_acknowledgement_costs_no_entry() {
    let mut cluster = led_by_1();
    let index = cluster.propose(1, "a");
    cluster.deliver_one(MessageKind::AppendEntries, 1, 3);
    cluster.drop_all(on_link(3, 1));
    cluster.delivered.clear();
    cluster.heartbeats(1, 2);
    assert_eq!((cluster.node(1).progress()[1].match_index(), payload_to_3(&cluster.delivered)), (index, 0));
}

/// Goal: the replies to what left before the probe, accepted or rejected, do not make the leader go back again.
#[test]
fn one_loss_costs_one_retransmission() {
    let mut cluster = led_by_1();
    cluster.propose(1, "lost");
    cluster.drop_all(on_link(1, 3));
    cluster.delivered.clear();
    cluster.propose(1, "a");
    heartbeats_without_3(&mut cluster, 1);
    cluster.propose(1, "b");
    cluster.settle();
    assert_eq!(payload_to_3(&cluster.delivered), 2 + 3);
    assert_eq!(cluster.node(1).progress()[1].match_index(), cluster.node(1).log().last_index());
}

#[test]
fn a_silent_follower_is_probed_with_empty_messages() {
    let mut cluster = Cluster::new(3);
    cluster.crash(3);
    cluster.elect(1);
    cluster.propose(1, "a");
    heartbeats_without_3(&mut cluster, 10);
    assert_eq!((cluster.network.len(), payload_to_3(&cluster.network)), (10, 0));
    cluster.restart(3);
    cluster.settle();
    assert_eq!(cluster.server(3).commands(), ["a"]);
}

#[test]
fn chunks_queued_on_a_slow_link_are_sent_once() {
    let (mut cluster, size) = sending_a_snapshot();
    for _ in 0..size {
        heartbeats_without_3(&mut cluster, 2);
        for _ in 0..cluster.network.len() {
            cluster.deliver(on_link(1, 3));
        }
    }
    assert_eq!((cluster.server(3).restored.len(), payload_to_3(&cluster.delivered)), (1, size));
}

#[test]
fn a_lost_chunk_is_sent_again_after_the_next_heartbeat() {
    let (mut cluster, size) = sending_a_snapshot();
    cluster.network.clear();
    cluster.heartbeats(1, 1);
    assert_eq!((cluster.server(3).restored.len(), payload_to_3(&cluster.delivered)), (1, size));
}
