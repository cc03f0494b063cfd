//! An operator replaces one server after another: removes it, wipes it, adds it as a learner, and promotes it. Meanwhile the
//! leader takes commands, compacts its log and is sometimes cut off, and messages arrive late and twice.

use std::collections::BTreeMap;

use raft_core::{Entry, Event, LogIndex, MembershipChange, Message, NodeId, Revision, Term};
use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::harness::{Cluster, Server};

const SEEDS: u64 = 40;
const VOTERS: u64 = 3;
const REPLACEMENTS: u64 = 6;
const TICKS_PER_TURN: u64 = 10;
/// A trial ends after so many turns, even if a replacement is stuck.
const MAX_TURNS: u64 = 2_000;
/// The most turns that a late message takes, and the turns for which a leader is cut off.
const LATE_TURNS: u64 = 40;
/// A `match_index` that is wrong for so many turns, which are a second, is not about to be corrected.
const LASTING_TURNS: u64 = 100;

/// Reusing an id is unsafe, so this checks only the leader's progress.
#[test]
fn no_match_index_is_beyond_the_log_of_a_server_that_is_added_again() {
    for seed in 0..SEEDS {
        let trial = Trial::run(seed, Revision::LATEST, Ids::Reused);
        assert_eq!((trial.longest_wrong_turns, trial.replaced), (0, REPLACEMENTS), "seed {seed}");
    }
}

/// Goal: the trials detect the fault of revision 5.
#[test]
fn revision_5_keeps_a_match_index_beyond_the_log() {
    assert!((0..SEEDS).any(|seed| Trial::run(seed, Revision::V5, Ids::Reused).longest_wrong_turns >= LASTING_TURNS));
}

#[test]
fn replacing_servers_under_new_ids_is_safe() {
    for seed in 0..SEEDS {
        let trial = Trial::run(seed, Revision::LATEST, Ids::New);
        assert_eq!(trial.violations, [""; 0], "seed {seed}");
        assert_eq!((trial.longest_wrong_turns, trial.replaced), (0, REPLACEMENTS), "seed {seed}");
    }
}

/// The id under which a wiped server returns.
#[derive(Clone, Copy)]
enum Ids {
    Reused,
    New,
}

/// What the operator asks for, until a leader has committed it.
#[derive(Clone, Copy)]
enum Stage {
    Remove(NodeId),
    AddLearner(NodeId),
    Promote(NodeId),
}

struct Trial {
    cluster: Cluster,
    random: Pcg32,
    revision: Revision,
    ids: Ids,
    turn: u64,
    /// Messages, each with the turn in which it arrives.
    in_flight: Vec<(u64, Message)>,
    /// The server that is cut off, and until which turn.
    isolated: (NodeId, u64),
    stage: Stage,
    replaced: u64,
    /// For how many turns in a row a `match_index` has been beyond its follower's log.
    wrong_turns: u64,
    longest_wrong_turns: u64,
    leaders: BTreeMap<Term, u64>,
    applied: BTreeMap<LogIndex, Entry>,
    violations: Vec<String>,
}

impl Trial {
    fn run(seed: u64, revision: Revision, ids: Ids) -> Self {
        let voters = (1..=VOTERS).map(|id| Server::new(id, VOTERS));
        let servers = voters.chain((VOTERS + 1..=VOTERS + REPLACEMENTS).map(Server::spare));
        let mut trial = Self {
            cluster: Cluster::of(servers.map(|server| configured(server, revision))),
            random: Pcg32::new(seed, 0),
            revision,
            ids,
            turn: 0,
            in_flight: Vec::new(),
            isolated: (NodeId(1), 0),
            stage: Stage::Remove(NodeId(1 + seed % VOTERS)),
            replaced: 0,
            wrong_turns: 0,
            longest_wrong_turns: 0,
            leaders: BTreeMap::new(),
            applied: BTreeMap::new(),
            violations: Vec::new(),
        };
        while trial.replaced < REPLACEMENTS && trial.turn < MAX_TURNS {
            trial.turn += 1;
            for id in trial.running() {
                trial.cluster.tick(id, TICKS_PER_TURN);
            }
            if let Some(leader) = trial.leader() {
                trial.use_leader(leader);
                trial.operate(leader);
            }
            trial.exchange_messages();
            trial.check_progress();
            trial.check_safety();
        }
        trial
    }

    fn running(&self) -> Vec<u64> {
        self.cluster.ids().into_iter().filter(|&id| self.cluster.server(id).is_up()).collect()
    }

    /// The leader of the highest term. An earlier one cannot know what has become of its followers.
    fn leader(&self) -> Option<u64> {
        let term_of = |id: u64| self.cluster.node(id).current_term();
        let latest = self.running().into_iter().map(term_of).max();
        self.cluster.leaders().into_iter().find(|&id| Some(term_of(id)) == latest)
    }

    fn use_leader(&mut self, leader: u64) {
        if self.percent(20) {
            let command = self.turn.to_string();
            self.cluster.act(leader, |server| server.propose(&command).1);
        }
        if self.percent(1) {
            self.cluster.act(leader, |server| server.compact(server.node().last_applied().0).1);
        }
        if self.isolated.1 < self.turn && self.percent(1) {
            self.isolated = (NodeId(leader), self.turn + LATE_TURNS);
        }
    }

    fn operate(&mut self, leader: u64) {
        let node = self.cluster.node(leader);
        let committed = node.log().configuration_at(node.commit_index()).clone();
        let change = match self.stage {
            Stage::Remove(id) if committed.is_member(id) => MembershipChange::Remove(id),
            Stage::AddLearner(id) if !committed.is_member(id) => MembershipChange::AddLearner(id),
            Stage::Promote(id) if !committed.is_voter(id) => MembershipChange::AddVoter(id),
            Stage::Remove(id) => {
                self.stage = Stage::AddLearner(self.wipe(id));
                return;
            }
            Stage::AddLearner(id) => {
                self.stage = Stage::Promote(id);
                return;
            }
            Stage::Promote(_) => {
                self.replaced += 1;
                self.stage = Stage::Remove(committed.voters()[self.below(VOTERS) as usize]);
                return;
            }
        };
        // A change that is refused or lost is asked for again.
        self.cluster.act(leader, |server| server.change(&change).1);
    }

    /// Returns the id of the empty server.
    fn wipe(&mut self, id: NodeId) -> NodeId {
        match self.ids {
            Ids::Reused => {
                *self.cluster.server_mut(id.0) = configured(Server::spare(id.0), self.revision);
                id
            }
            Ids::New => {
                self.cluster.crash(id.0);
                NodeId(VOTERS + self.replaced + 1)
            }
        }
    }

    fn exchange_messages(&mut self) {
        let (isolated, until) = self.isolated;
        while let Some(message) = self.cluster.network.pop_front() {
            if self.turn < until && [message.from, message.to].contains(&isolated) {
                continue;
            }
            if self.percent(20) {
                let arrival = self.turn + self.below(LATE_TURNS);
                self.in_flight.push((arrival, message.clone()));
            }
            let delay = if self.percent(5) { self.below(LATE_TURNS) } else { 0 };
            self.in_flight.push((self.turn + delay, message));
        }
        for (_, message) in self.in_flight.extract_if(.., |(arrival, _)| *arrival <= self.turn) {
            if self.cluster.server(message.to.0).is_up() {
                self.cluster.act(message.to.0, |server| server.step(message));
            }
        }
    }

    fn check_progress(&mut self) {
        let progress = self.leader().map_or(&[][..], |leader| self.cluster.node(leader).progress());
        let last_index = |id: NodeId| self.cluster.server(id.0).disk.log.last_index();
        let is_wrong = progress.iter().any(|peer| peer.match_index() > last_index(peer.id()));
        self.wrong_turns = if is_wrong { self.wrong_turns + 1 } else { 0 };
        self.longest_wrong_turns = self.longest_wrong_turns.max(self.wrong_turns);
    }

    /// Checks the properties of Figure 3 that one server cannot keep by itself.
    fn check_safety(&mut self) {
        for id in self.running() {
            let server = self.cluster.server_mut(id);
            for event in server.events.drain(..) {
                match event {
                    Event::BecameLeader { term } if self.leaders.insert(term, id).is_some() => {
                        self.violations.push(format!("S{id} is the second leader of term {term}"));
                    }
                    Event::EntriesTruncated { first, committed: true, .. } => {
                        self.violations.push(format!("S{id} truncates the committed entry {first}"));
                    }
                    _ => {}
                }
            }
            for committed in server.applied.drain(..) {
                if *self.applied.entry(committed.index).or_insert_with(|| committed.entry.clone()) != committed.entry {
                    self.violations.push(format!("S{id} applies another entry {}", committed.index));
                }
            }
        }
        if let Some((leader, (&index, entry))) = self.leader().zip(self.applied.last_key_value()) {
            let log = self.cluster.node(leader).log();
            if index > log.last_included_index() && log.entry(index) != Some(entry) {
                self.violations.push(format!("the leader S{leader} lacks the committed entry {index}"));
            }
        }
    }

    fn below(&mut self, limit: u64) -> u64 {
        u64::from(self.random.next_u32()) % limit
    }

    fn percent(&mut self, chance: u64) -> bool {
        self.below(100) < chance
    }
}

/// The server with a revision, and with snapshots of several chunks.
fn configured(server: Server, revision: Revision) -> Server {
    server.options(|options| options.max_snapshot_chunk_bytes = 128).revision(revision)
}
