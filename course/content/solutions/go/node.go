// All four stages in Go, in place of node.go of a new project.
// The section numbers (§) are those of the extended Raft paper.

package main

const (
	minElectionMs = 150
	maxElectionMs = 300
	heartbeatMs   = 50
)

type Raft struct {
	ctx         Context
	Role        Role
	CurrentTerm int
	VotedFor    int
	// Log has the entries after the snapshot.
	Log         []Entry
	CommitIndex int
	Snapshot    Snapshot
	lastApplied int
	// On a candidate: who voted for it. A set, because a reply can arrive twice.
	votes map[int]bool
	// On a leader, by follower.
	nextIndex, matchIndex map[int]int
}

func NewRaft(ctx Context, saved Saved) *Raft {
	r := &Raft{ctx: ctx, Role: Follower, CurrentTerm: saved.CurrentTerm, VotedFor: saved.VotedFor, Log: saved.Log}
	r.Snapshot = saved.Snapshot
	r.restoreSnapshot()
	r.resetElectionTimer()
	return r
}

func (r *Raft) OnTimer(name string) {
	if name == "election" {
		r.startElection()
	} else {
		r.sendHeartbeats()
	}
}

func (r *Raft) OnMessage(from int, message Message) {
	// A higher term in any message, request or reply, ends this server's term (§5.1).
	if message.SenderTerm() > r.CurrentTerm {
		r.enterTerm(message.SenderTerm())
	}
	isCurrent := message.SenderTerm() == r.CurrentTerm
	switch m := message.(type) {
	case RequestVote:
		r.onRequestVote(from, m)
	case AppendEntries:
		r.onAppendEntries(from, m)
	case InstallSnapshot:
		r.onInstallSnapshot(from, m)
	case RequestVoteReply:
		if isCurrent && r.Role == Candidate && m.VoteGranted {
			r.countVote(from)
		}
	case AppendEntriesReply:
		if isCurrent && r.Role == Leader {
			r.onAppendEntriesReply(from, m)
		}
	case InstallSnapshotReply:
		if isCurrent && r.Role == Leader {
			r.recordMatch(from, m.MatchIndex)
		}
	}
}

func (r *Raft) OnPropose(command Command) {
	if r.Role != Leader {
		return
	}
	r.Log = append(r.Log, Entry{Term: r.CurrentTerm, Command: command})
	r.persist()
	r.replicateToAll()
}

func (r *Raft) OnCompact(index int, data Data) {
	r.saveSnapshot(Snapshot{Index: index, Term: r.termAt(index), Data: data})
}

// Elections (§5.2)

func (r *Raft) resetElectionTimer() {
	r.ctx.SetTimer("election", minElectionMs+r.ctx.Random()*(maxElectionMs-minElectionMs))
}

func (r *Raft) enterTerm(term int) {
	if r.Role == Leader {
		r.ctx.ClearTimer("heartbeat")
		r.resetElectionTimer()
	}
	r.Role, r.CurrentTerm, r.VotedFor = Follower, term, NoVote
	r.persist()
}

func (r *Raft) startElection() {
	r.Role, r.CurrentTerm, r.VotedFor = Candidate, r.CurrentTerm+1, r.ctx.ID()
	r.persist()
	r.votes = map[int]bool{r.ctx.ID(): true}
	r.resetElectionTimer()
	for _, peer := range r.ctx.Peers() {
		r.ctx.Send(peer, RequestVote{Term: r.CurrentTerm, LastLogIndex: r.lastIndex(), LastLogTerm: r.termAt(r.lastIndex())})
	}
}

func (r *Raft) onRequestVote(from int, request RequestVote) {
	// The election restriction (§5.4.1): the later last term wins, and then the longer log.
	lastTerm := r.termAt(r.lastIndex())
	isUpToDate := request.LastLogTerm > lastTerm || request.LastLogTerm == lastTerm && request.LastLogIndex >= r.lastIndex()
	canVote := r.VotedFor == NoVote || r.VotedFor == from
	granted := request.Term == r.CurrentTerm && canVote && isUpToDate
	if granted {
		r.VotedFor = from
		r.persist()
		r.resetElectionTimer()
	}
	r.ctx.Send(from, RequestVoteReply{Term: r.CurrentTerm, VoteGranted: granted})
}

func (r *Raft) countVote(from int) {
	r.votes[from] = true
	if !r.isMajority(len(r.votes)) {
		return
	}
	r.Role = Leader
	r.ctx.ClearTimer("election")
	r.nextIndex, r.matchIndex = map[int]int{}, map[int]int{}
	for _, peer := range r.ctx.Peers() {
		r.nextIndex[peer] = r.lastIndex() + 1
	}
	r.sendHeartbeats()
}

func (r *Raft) isMajority(count int) bool {
	return 2*count > len(r.ctx.Peers())+1
}

// Replication (§5.3)

func (r *Raft) sendHeartbeats() {
	r.replicateToAll()
	r.ctx.SetTimer("heartbeat", heartbeatMs)
}

// The order of a map is random, but seeded, so a run still repeats.
func (r *Raft) replicateToAll() {
	for peer := range r.nextIndex {
		r.replicateTo(peer)
	}
}

// replicateTo sends everything that a follower has not acknowledged, and so also what was lost.
func (r *Raft) replicateTo(peer int) {
	prev, s := r.nextIndex[peer]-1, r.Snapshot
	if prev < s.Index {
		r.ctx.Send(peer, InstallSnapshot{Term: r.CurrentTerm, LastIncludedIndex: s.Index, LastIncludedTerm: s.Term, Data: s.Data})
		return
	}
	r.ctx.Send(peer, AppendEntries{
		Term:         r.CurrentTerm,
		PrevLogIndex: prev,
		PrevLogTerm:  r.termAt(prev),
		Entries:      r.Log[prev-s.Index:],
		LeaderCommit: r.CommitIndex,
	})
}

func (r *Raft) onAppendEntries(from int, request AppendEntries) {
	index := request.PrevLogIndex
	if !r.follow(request.Term) || !r.hasEntry(index, request.PrevLogTerm) {
		r.ctx.Send(from, AppendEntriesReply{Term: r.CurrentTerm, ConflictIndex: min(index, r.lastIndex()+1)})
		return
	}
	// Truncate only at a conflict: a delayed request must not remove later entries.
	for _, entry := range request.Entries {
		index++
		if !r.hasEntry(index, entry.Term) {
			r.Log = append(r.Log[:index-r.Snapshot.Index-1], entry)
		}
	}
	if len(request.Entries) > 0 {
		r.persist()
	}
	// Entries after the request may be left over from another leader.
	r.commitUpTo(min(request.LeaderCommit, index))
	r.ctx.Send(from, AppendEntriesReply{Term: r.CurrentTerm, Success: true, MatchIndex: index})
}

// follow accepts the sender of a request as the leader, unless its term is an earlier one.
func (r *Raft) follow(term int) bool {
	if term < r.CurrentTerm {
		return false
	}
	r.Role = Follower
	r.resetElectionTimer()
	return true
}

func (r *Raft) onAppendEntriesReply(from int, reply AppendEntriesReply) {
	if reply.Success {
		r.recordMatch(from, reply.MatchIndex)
	} else if reply.ConflictIndex > r.matchIndex[from] && reply.ConflictIndex < r.nextIndex[from] {
		// Any other refusal is delayed or duplicated.
		r.nextIndex[from] = reply.ConflictIndex
		r.replicateTo(from)
	}
}

func (r *Raft) recordMatch(peer, index int) {
	if index <= r.matchIndex[peer] {
		return
	}
	r.matchIndex[peer], r.nextIndex[peer] = index, index+1
	copies := 1
	for _, match := range r.matchIndex {
		if match >= index {
			copies++
		}
	}
	// Only an entry of the current term is committed by counting its copies (§5.4.2).
	if index > r.CommitIndex && r.termAt(index) == r.CurrentTerm && r.isMajority(copies) {
		r.commitUpTo(index)
	}
}

func (r *Raft) commitUpTo(index int) {
	r.CommitIndex = max(r.CommitIndex, index)
	for r.lastApplied < r.CommitIndex {
		r.lastApplied++
		r.ctx.Apply(r.lastApplied, r.entryAt(r.lastApplied).Command)
	}
}

// Snapshots (§7)

func (r *Raft) onInstallSnapshot(from int, request InstallSnapshot) {
	if !r.follow(request.Term) {
		r.ctx.Send(from, InstallSnapshotReply{Term: r.CurrentTerm})
		return
	}
	// A delayed snapshot would move the state machine back.
	if request.LastIncludedIndex > r.CommitIndex {
		r.saveSnapshot(Snapshot{Index: request.LastIncludedIndex, Term: request.LastIncludedTerm, Data: request.Data})
		r.restoreSnapshot()
	}
	r.ctx.Send(from, InstallSnapshotReply{Term: r.CurrentTerm, MatchIndex: request.LastIncludedIndex})
}

func (r *Raft) saveSnapshot(snapshot Snapshot) {
	// Entries that follow a matching entry stay: the leader may already have counted them.
	if r.hasEntry(snapshot.Index, snapshot.Term) {
		r.Log = r.Log[snapshot.Index-r.Snapshot.Index:]
	} else {
		r.Log = nil
	}
	r.Snapshot = snapshot
	r.persist()
}

func (r *Raft) restoreSnapshot() {
	r.CommitIndex, r.lastApplied = r.Snapshot.Index, r.Snapshot.Index
	r.ctx.Restore(r.Snapshot.Index, r.Snapshot.Data)
}

func (r *Raft) persist() {
	r.ctx.Persist(Saved{CurrentTerm: r.CurrentTerm, VotedFor: r.VotedFor, Log: r.Log, Snapshot: r.Snapshot})
}

// The log, by Raft's indexes

func (r *Raft) lastIndex() int {
	return r.Snapshot.Index + len(r.Log)
}

func (r *Raft) entryAt(index int) Entry {
	return r.Log[index-r.Snapshot.Index-1]
}

func (r *Raft) termAt(index int) int {
	if index == r.Snapshot.Index {
		return r.Snapshot.Term
	}
	return r.entryAt(index).Term
}

// Entries inside the snapshot are committed, so they match those of the current leader.
func (r *Raft) hasEntry(index, term int) bool {
	return index < r.Snapshot.Index || index <= r.lastIndex() && r.termAt(index) == term
}
