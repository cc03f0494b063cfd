//! Writes that a release stored still restart a node.
//!
//! The core of 0.1.17 wrote `writes-0.1.17.tsv`; never regenerate it. Each line is one server of a cluster that started with the
//! voters 1, 2 and 3: a name, its id, its state after a restart, and its writes as postcard in hexadecimal.

use raft_core::{Configuration, NodeId, Persisted, Write};

use crate::harness::{Server, append, voters};

const FILES: &str = include_str!("writes-0.1.17.tsv");

fn decode(hex: &str) -> Write {
    let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("the fixture is hexadecimal");
    let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();
    postcard::from_bytes(&bytes).expect("the record is a write")
}

fn restart(id: u64, first: Configuration, writes: &[Write]) -> Server {
    let mut disk = Persisted::bootstrap(first);
    for write in writes {
        disk.apply(write);
    }
    Server::from_disk(id, disk)
}

fn describe(server: &Server) -> String {
    let node = server.node();
    let ids = |ids: &[NodeId]| ids.iter().map(|id| id.0).collect::<Vec<_>>();
    format!(
        "term {}, vote {:?}, state {:?}, log {:?} from {}, voters {:?}, learners {:?}",
        node.current_term(),
        node.voted_for().map(|id| id.0),
        server.commands(),
        server.terms(),
        node.log().first_index(),
        ids(node.configuration().voters()),
        ids(node.configuration().learners()),
    )
}

/// Goal: each server restarts with the state that it had. After its next write, edited first members change nothing.
#[test]
fn the_writes_of_a_release_restart() {
    assert_eq!(FILES.lines().count(), 7);
    for line in FILES.lines() {
        let [name, id, state, records] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let id = id.parse().unwrap();
        let mut writes: Vec<Write> = records.split(' ').map(decode).collect();
        let mut server = restart(id, Configuration::of_voters(voters(3)), &writes);
        assert_eq!(describe(&server), state, "{name}");

        server.slow_disk = true;
        let (log, term) = (server.node().log(), server.node().current_term().0 + 1);
        server.step(append(id % 3 + 1, id, term, (log.last_index().0, log.last_term().0), &[term], 0));
        writes.extend(server.unsynced.drain(..));
        let edited = restart(id, Configuration::of_voters([NodeId(id)]), &writes);
        assert_eq!(describe(&edited), describe(&server), "{name}");
    }
}
