//go:build go1.24

// Follows one server's fields, and checks its term and vote.

package labrpc

import (
	"reflect"
	"slices"
	"unsafe"
)

// An incarnation is a server from one start to its crash.
type incarnation struct {
	id            int
	raft          reflect.Value
	mutex         unsafe.Pointer
	crashed       bool
	active        bool // it has sent or received a request, so it has loaded its persistent state
	hasCampaigned bool
	state         serverState
	checked       *serverState // until it is active, the last state before the crash
	highestTerm   int
	highestCommit int
	promised      promises
	drawn         drawnState
}

type serverState struct {
	term, vote, commitIndex int
	entries                 []logEntry
	offsets                 []int // the values of raftFields.offsets
	firstIndex              int   // what the first entry says its index is
}

// promises holds what a server has told others, which must survive a crash.
type promises struct {
	term       int // of its last vote or accepted entry
	leaderTerm int // the highest of any leader that has reached it
	index      int // the last entry that it accepted from that leader
}

// A stateChange is a step from one state to the next.
type stateChange struct {
	server      *incarnation
	before, now serverState
	kept        int // the number of leading slice elements that are untouched
	restarted   bool
}

func startIncarnation(id int, raft reflect.Value) *incarnation {
	server := &incarnation{id: id, raft: raft}
	if mutex := reflect.Indirect(watched.fields.mutex.in(raft)); mutex.IsValid() {
		server.mutex = mutex.Addr().UnsafePointer()
	}
	if previous := watched.servers[id]; previous != nil {
		server.checked = previous.checked
		server.promised = previous.promised
	}
	watched.servers[id] = server
	server.observe()
	return server
}

func (server *incarnation) running() bool {
	return !server.crashed && watched.fields.dead.number(server.raft) <= 0
}

// isLocked relies on the first bit of a Mutex, which is also the first field of an RWMutex.
func (server *incarnation) isLocked() bool {
	return server.mutex != nil && *(*int32)(server.mutex)&1 != 0
}

func (server *incarnation) read() stateChange {
	fields := watched.fields
	change := stateChange{server: server, before: server.state}
	change.now = serverState{
		term:        fields.term.number(server.raft),
		vote:        fields.vote.number(server.raft),
		commitIndex: fields.commitIndex.number(server.raft),
		firstIndex:  unknown,
	}
	for _, offset := range fields.offsets {
		change.now.offsets = append(change.now.offsets, max(offset.number(server.raft), 0))
	}
	if slice := fields.log.in(server.raft); slice.IsValid() && slice.Len() > 0 && len(watched.readings) > 0 {
		change.now.entries, change.kept = fields.entry.copy(slice, server.state.entries)
		if first := reflect.Indirect(slice.Index(0)); first.IsValid() {
			change.now.firstIndex = fields.entry.index.number(first)
		}
	}
	return change
}

func (change stateChange) touchesLog() bool {
	return change.kept < max(len(change.before.entries), len(change.now.entries)) ||
		change.before.firstIndex != change.now.firstIndex || !slices.Equal(change.before.offsets, change.now.offsets)
}

// observe runs when the server's mutex is about to be released.
func (server *incarnation) observe() { server.update(server.read()) }

// observeIfUnlocked finds changes that the mutex did not cover. An unlock may then show half of a change.
func (server *incarnation) observeIfUnlocked() {
	if server.isLocked() {
		return
	}
	change := server.read()
	if server.active && change.touchesLog() {
		dropReadings("the log changed while the server's mutex was not held", func(*logReading) bool { return true })
	}
	server.update(change)
}

func (server *incarnation) update(change stateChange) {
	server.state = change.now
	server.highestTerm = max(server.highestTerm, change.now.term)
	server.highestCommit = max(server.highestCommit, change.now.commitIndex)
	traceState(server)
	if server.active {
		change.check()
	}
}

func (server *incarnation) activate() {
	if server.active {
		return
	}
	server.observeIfUnlocked()
	server.active = true
	beforeCrash := server.checked
	server.checked = &server.state
	if beforeCrash != nil {
		stateChange{server: server, before: *beforeCrash, now: server.state, restarted: true}.check()
		return
	}
	dropReadings("the log or the commit index does not start at 0", func(reading *logReading) bool {
		return server.state.commitIndex > 0 || reading.view(server.state).last() > 0
	})
}

func (change stateChange) check() {
	change.checkTermAndVote()
	if change.restarted || change.touchesLog() || change.now.commitIndex != change.before.commitIndex {
		dropReadings("the index of the log's first entry is unclear", change.contradicts)
		for _, reading := range watched.readings {
			reading.check(change)
		}
	}
}

func (change stateChange) checkTermAndVote() {
	id := change.server.id
	before := change.before
	now := change.now
	if now.term == unknown {
		return
	}
	if promised := change.server.promised.term; change.restarted && now.term < promised {
		termFindings.add(change.finding("term-not-persisted", 0), "S%d restarted in term %d, after it had voted or accepted entries in term %d.", id, now.term, promised)
	}
	if !change.restarted && now.term < before.term {
		termFindings.add(change.finding("term-decreased", 0), "The term of S%d went back from %d to %d.", id, before.term, now.term)
	}
	if now.term != before.term || now.vote == before.vote || now.vote >= 0 {
		return
	}
	if granted, voted := watched.history.votes[serverTerm{id, now.term}]; voted && granted == before.vote {
		termFindings.add(change.finding("vote-forgotten", 0), "S%d forgot its vote for S%d in term %d%s.", id, granted, now.term, change.occasion())
	}
}

func (change stateChange) finding(kind string, index int) finding {
	found := finding{Kind: kind, Server: change.server.id, Term: change.now.term, Index: index}
	if change.restarted {
		found.Function = "Make"
	}
	return found
}

func (change stateChange) occasion() string {
	if change.restarted {
		return " when it restarted"
	}
	return ""
}

// checkRequest compares the fields with a request that the server is sending.
func (server *incarnation) checkRequest(rpc *exchange) {
	if rpc.kind == otherRequest {
		return
	}
	server.hasCampaigned = server.hasCampaigned || rpc.kind == requestVote
	term := watched.fields.term.number(server.raft)
	if rpc.isFromLeader() && term != unknown && rpc.term > max(term, server.highestTerm) {
		watched.fields.term = nil
		turnOff(termChecks, "the term field disagrees with the lab's RPCs")
		dropReadings("the term could not be read", func(*logReading) bool { return true })
	}
	// A request may have been built long ago. It still describes the log only while its sender leads in that term.
	if rpc.kind != appendEntries || term != rpc.term || server.state.term != rpc.term || !watched.history.leads(server.id, rpc.term) {
		return
	}
	// Whoever holds the mutex may have built the request from a change that has not been observed yet.
	state := server.state
	if server.isLocked() {
		change := server.read()
		if change.touchesLog() || change.now.commitIndex != state.commitIndex {
			return
		}
	}
	dropReadings("no way to index the log agrees with the lab's AppendEntries", func(reading *logReading) bool {
		return rpc.leaderCommit > server.highestCommit || !reading.agrees(state, rpc)
	})
	for _, reading := range watched.readings {
		reading.checkLeader(server)
	}
}

// hear releases the server from its promise, since a later leader may overwrite its entries.
func (promised *promises) hear(rpc *exchange) {
	if rpc.kind != requestVote && rpc.term > promised.leaderTerm {
		promised.leaderTerm = rpc.term
		promised.index = 0
	}
}

func (server *incarnation) rememberReply(rpc *exchange) {
	if !rpc.accepted || rpc.isStale() || server.state.term != rpc.term {
		return
	}
	if rpc.kind == requestVote || rpc.lastEntry != nil {
		server.promised.term = rpc.term
	}
	if rpc.lastEntry != nil && rpc.term == server.promised.leaderTerm && len(watched.readings) > 0 {
		if index := rpc.logIndex + rpc.entries; watched.readings[0].view(server.state).holds(index, *rpc.lastEntry) {
			server.promised.index = max(server.promised.index, index)
		}
	}
}
