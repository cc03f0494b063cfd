//! All four stages in Rust, in place of `src/node.rs` of a new project.
//! The section numbers (§) are those of the extended Raft paper.

use std::collections::{BTreeMap, BTreeSet};

use crate::Context;
use crate::types::*;

const MIN_ELECTION_MS: f64 = 150.0;
const MAX_ELECTION_MS: f64 = 300.0;
const HEARTBEAT_MS: f64 = 50.0;

pub struct Raft {
    pub ctx: Context,
    pub role: Role,
    pub current_term: Term,
    pub voted_for: Option<ServerId>,
    /// The entries after the snapshot.
    pub log: Vec<Entry>,
    pub commit_index: Index,
    pub snapshot: Snapshot,
    last_applied: Index,
    /// On a candidate: who voted for it. A set, because a reply can arrive twice.
    votes: BTreeSet<ServerId>,
    /// On a leader.
    progress: BTreeMap<ServerId, Progress>,
}

/// What the leader knows about one follower's log.
#[derive(Clone, Copy)]
struct Progress {
    next_index: Index,
    match_index: Index,
}

impl Raft {
    pub fn new(ctx: Context, saved: Saved) -> Raft {
        let index = saved.snapshot.index;
        ctx.restore(index, &saved.snapshot.data);
        let raft = Raft {
            ctx,
            role: Role::Follower,
            current_term: saved.current_term,
            voted_for: saved.voted_for,
            log: saved.log,
            commit_index: index,
            snapshot: saved.snapshot,
            last_applied: index,
            votes: BTreeSet::new(),
            progress: BTreeMap::new(),
        };
        raft.reset_election_timer();
        raft
    }

    pub fn on_timer(&mut self, name: &str) {
        match name {
            "election" => self.start_election(),
            _ => self.send_heartbeats(),
        }
    }

    pub fn on_message(&mut self, from: ServerId, message: Message) {
        // A higher term in any message, request or reply, ends this server's term (§5.1).
        if message.term() > self.current_term {
            self.enter_term(message.term());
        }
        let is_current = message.term() == self.current_term;
        let leads = is_current && self.role == Role::Leader;
        match message {
            Message::RequestVote(request) => self.on_request_vote(from, request),
            Message::AppendEntries(request) => self.on_append_entries(from, request),
            Message::InstallSnapshot(request) => self.on_install_snapshot(from, request),
            Message::RequestVoteReply(reply) if is_current && reply.vote_granted => {
                self.count_vote(from)
            }
            Message::AppendEntriesReply(reply) if leads => {
                self.on_append_entries_reply(from, reply)
            }
            Message::InstallSnapshotReply(reply) if leads => {
                self.record_match(from, reply.match_index)
            }
            _ => {}
        }
    }

    pub fn on_propose(&mut self, command: Command) {
        if self.role != Role::Leader {
            return;
        }
        self.log.push(Entry {
            term: self.current_term,
            command,
        });
        self.persist();
        self.replicate_to_all();
    }

    pub fn on_compact(&mut self, index: Index, data: Data) {
        self.save_snapshot(Snapshot {
            index,
            term: self.term_at(index),
            data,
        });
    }

    // Elections (§5.2)

    fn reset_election_timer(&self) {
        let ms = MIN_ELECTION_MS + self.ctx.random() * (MAX_ELECTION_MS - MIN_ELECTION_MS);
        self.ctx.set_timer("election", ms);
    }

    fn enter_term(&mut self, term: Term) {
        if self.role == Role::Leader {
            self.ctx.clear_timer("heartbeat");
            self.reset_election_timer();
        }
        self.role = Role::Follower;
        self.current_term = term;
        self.voted_for = None;
        self.persist();
    }

    fn start_election(&mut self) {
        self.role = Role::Candidate;
        self.current_term += 1;
        self.voted_for = Some(self.ctx.id);
        self.persist();
        self.votes = BTreeSet::from([self.ctx.id]);
        self.reset_election_timer();
        let request = RequestVote {
            term: self.current_term,
            last_log_index: self.last_index(),
            last_log_term: self.term_at(self.last_index()),
        };
        for peer in self.ctx.peers() {
            self.ctx.send(peer, request.clone());
        }
    }

    fn on_request_vote(&mut self, from: ServerId, request: RequestVote) {
        let term = self.current_term;
        // The election restriction (§5.4.1): the later last term wins, and then the longer log.
        let own = (self.term_at(self.last_index()), self.last_index());
        let is_up_to_date = (request.last_log_term, request.last_log_index) >= own;
        let can_vote = self.voted_for.unwrap_or(from) == from;
        let vote_granted = request.term == term && can_vote && is_up_to_date;
        if vote_granted {
            self.voted_for = Some(from);
            self.persist();
            self.reset_election_timer();
        }
        self.ctx.send(from, RequestVoteReply { term, vote_granted });
    }

    fn count_vote(&mut self, from: ServerId) {
        self.votes.insert(from);
        if self.role != Role::Candidate || !self.is_majority(self.votes.len()) {
            return;
        }
        self.role = Role::Leader;
        self.ctx.clear_timer("election");
        let start = Progress {
            next_index: self.last_index() + 1,
            match_index: 0,
        };
        self.progress = self
            .ctx
            .peers()
            .into_iter()
            .map(|peer| (peer, start))
            .collect();
        self.send_heartbeats();
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.ctx.peers().len() + 1
    }

    // Replication (§5.3)

    fn send_heartbeats(&self) {
        self.replicate_to_all();
        self.ctx.set_timer("heartbeat", HEARTBEAT_MS);
    }

    fn replicate_to_all(&self) {
        for peer in self.ctx.peers() {
            self.replicate_to(peer);
        }
    }

    /// Sends everything that a follower has not acknowledged, and so also what was lost.
    fn replicate_to(&self, peer: ServerId) {
        let prev_log_index = self.progress[&peer].next_index - 1;
        if prev_log_index < self.snapshot.index {
            let request = InstallSnapshot {
                term: self.current_term,
                last_included_index: self.snapshot.index,
                last_included_term: self.snapshot.term,
                data: self.snapshot.data.clone(),
            };
            return self.ctx.send(peer, request);
        }
        let request = AppendEntries {
            term: self.current_term,
            prev_log_index,
            prev_log_term: self.term_at(prev_log_index),
            entries: self.log[prev_log_index - self.snapshot.index..].to_vec(),
            leader_commit: self.commit_index,
        };
        self.ctx.send(peer, request);
    }

    fn on_append_entries(&mut self, from: ServerId, request: AppendEntries) {
        let mut reply = AppendEntriesReply {
            term: self.current_term,
            ..Default::default()
        };
        let mut index = request.prev_log_index;
        if !self.follow(request.term) || !self.has_entry(index, request.prev_log_term) {
            reply.conflict_index = index.min(self.last_index() + 1);
            return self.ctx.send(from, reply);
        }
        // Truncate only at a conflict: a delayed request must not remove later entries.
        let has_entries = !request.entries.is_empty();
        for entry in request.entries {
            index += 1;
            if !self.has_entry(index, entry.term) {
                self.log.truncate(index - self.snapshot.index - 1);
                self.log.push(entry);
            }
        }
        if has_entries {
            self.persist();
        }
        // Entries after the request may be left over from another leader.
        self.commit_up_to(request.leader_commit.min(index));
        (reply.success, reply.match_index) = (true, index);
        self.ctx.send(from, reply);
    }

    /// Accepts the sender of a request as the leader, unless its term is an earlier one.
    fn follow(&mut self, term: Term) -> bool {
        if term < self.current_term {
            return false;
        }
        self.role = Role::Follower;
        self.reset_election_timer();
        true
    }

    fn on_append_entries_reply(&mut self, from: ServerId, reply: AppendEntriesReply) {
        let Progress {
            next_index,
            match_index,
        } = self.progress[&from];
        if reply.success {
            self.record_match(from, reply.match_index);
        } else if (match_index + 1..next_index).contains(&reply.conflict_index) {
            // Any other refusal is delayed or duplicated.
            self.progress.insert(
                from,
                Progress {
                    next_index: reply.conflict_index,
                    match_index,
                },
            );
            self.replicate_to(from);
        }
    }

    fn record_match(&mut self, peer: ServerId, index: Index) {
        if index <= self.progress[&peer].match_index {
            return;
        }
        self.progress.insert(
            peer,
            Progress {
                next_index: index + 1,
                match_index: index,
            },
        );
        // Only an entry of the current term is committed by counting its copies (§5.4.2).
        let copies = 1 + self
            .progress
            .values()
            .filter(|other| other.match_index >= index)
            .count();
        if index > self.commit_index
            && self.term_at(index) == self.current_term
            && self.is_majority(copies)
        {
            self.commit_up_to(index);
        }
    }

    fn commit_up_to(&mut self, index: Index) {
        self.commit_index = self.commit_index.max(index);
        while self.last_applied < self.commit_index {
            self.last_applied += 1;
            self.ctx
                .apply(self.last_applied, &self.entry_at(self.last_applied).command);
        }
    }

    // Snapshots (§7)

    fn on_install_snapshot(&mut self, from: ServerId, request: InstallSnapshot) {
        let mut reply = InstallSnapshotReply {
            term: self.current_term,
            match_index: 0,
        };
        let index = request.last_included_index;
        if self.follow(request.term) {
            // A delayed snapshot would move the state machine back.
            if index > self.commit_index {
                self.save_snapshot(Snapshot {
                    index,
                    term: request.last_included_term,
                    data: request.data,
                });
                (self.commit_index, self.last_applied) = (index, index);
                self.ctx.restore(index, &self.snapshot.data);
            }
            reply.match_index = index;
        }
        self.ctx.send(from, reply);
    }

    fn save_snapshot(&mut self, snapshot: Snapshot) {
        // Entries that follow a matching entry stay: the leader may already have counted them.
        if self.has_entry(snapshot.index, snapshot.term) {
            self.log.drain(..snapshot.index - self.snapshot.index);
        } else {
            self.log.clear();
        }
        self.snapshot = snapshot;
        self.persist();
    }

    fn persist(&self) {
        self.ctx
            .persist(self.current_term, self.voted_for, &self.log, &self.snapshot);
    }

    // The log, by Raft's indexes

    fn last_index(&self) -> Index {
        self.snapshot.index + self.log.len()
    }

    fn entry_at(&self, index: Index) -> &Entry {
        &self.log[index - self.snapshot.index - 1]
    }

    fn term_at(&self, index: Index) -> Term {
        if index == self.snapshot.index {
            self.snapshot.term
        } else {
            self.entry_at(index).term
        }
    }

    /// Entries inside the snapshot are committed, so they match those of the current leader.
    fn has_entry(&self, index: Index, term: Term) -> bool {
        index < self.snapshot.index || (index <= self.last_index() && self.term_at(index) == term)
    }
}
