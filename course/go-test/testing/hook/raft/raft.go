// Package raft has scripted servers. They decide nothing: a test sets their fields and dictates their replies.
package raft

import (
	"fmt"
	"os"
	"sync"

	"lab/labrpc"
)

type Entry struct {
	Term    int
	Command interface{}
}

type VoteArgs struct {
	Term    int
	PreVote bool
}

type AppendArgs struct {
	Term, PrevLogIdx, LeaderCommit int
	Entries                        []Entry
}

type RenamedArgs struct {
	Term, LastLogIndex, LeaderCommit int
	Entries                          []Entry
}

type Reply struct {
	Term    int
	Success bool
}

type IntegerReply struct{ Term, VoteGranted int }

type puppet struct {
	mu                                     sync.Mutex
	peers                                  []*labrpc.ClientEnd
	me, currentTerm, votedFor, commitIndex int

	terms   []int // of every entry from index 1 on
	trimmed int
	store   func() // writes terms and trimmed in the style of log under test
	answer  bool
	effect  func()
	service *labrpc.Service
}

func (p *puppet) unlock() {
	p.store()
	p.mu.Unlock()
}

func (p *puppet) set(change func()) {
	p.mu.Lock()
	defer p.unlock()
	change()
}

func (p *puppet) Snapshot(index int)                        { p.set(func() { p.trimmed = index }) }
func (p *puppet) Kill()                                     { p.set(func() { p.currentTerm = 0 }) }
func (p *puppet) RequestVote(_ *VoteArgs, reply *Reply)     { p.respond(reply) }
func (p *puppet) AppendEntries(_ *AppendArgs, reply *Reply) { p.respond(reply) }

func (p *puppet) AppendRenamed(_ *RenamedArgs, reply *Reply) { p.respond(reply) }

func (p *puppet) IntegerVote(*VoteArgs, *IntegerReply) {}

func (p *puppet) respond(reply *Reply) {
	p.set(p.effect)
	*reply = Reply{p.currentTerm, p.answer}
}

func (p *puppet) from(first int) (entries []Entry) {
	for index := first; index <= len(p.terms); index++ {
		if index == 0 {
			entries = append(entries, Entry{})
		} else {
			entries = append(entries, Entry{p.terms[index-1], 100 + index})
		}
	}
	return entries
}

var (
	network labrpc.Network
	s       [3]*puppet
	ends    int
	// The layout of 2026 replaces this, to start each server in a process.
	launch = func(id int, register func()) { register() }
)

// start crashes the server if it runs, and starts it with the given persistent state.
func start(id, term, vote, trimmed int, terms ...int) {
	if os.Getenv("LAYOUT") < "2025" {
		network.DeleteServer(id)
	} else {
		network.DeleteServer(fmt.Sprint("server-0-", id))
	}
	p := &puppet{me: id, currentTerm: term, votedFor: vote, commitIndex: labIndex(0), trimmed: trimmed, terms: terms}
	for i := range s {
		to := i
		ends++
		p.peers = append(p.peers, labrpc.NewEnd(fmt.Sprint(ends), func() *labrpc.Service { return s[to].service }))
		network.Enable(fmt.Sprint(ends), true)
	}
	raft := inStyle(os.Getenv("STYLE"), p)
	p.store()
	launch(id, func() { p.service = labrpc.MakeService(raft) })
	s[id] = p
}

func startWithoutMutex() {
	type Raft struct {
		peers                     []*labrpc.ClientEnd
		me, currentTerm, votedFor int
	}
	network.Cleanup()
	labrpc.MakeService(&Raft{})
}

func (p *puppet) call(to int, method string, args interface{}, answer bool, effect func()) {
	if usual, ok := args.(*AppendArgs); ok && os.Getenv("RENAMED") != "" {
		method, args = "AppendRenamed", &RenamedArgs{usual.Term, usual.PrevLogIdx, usual.LeaderCommit, usual.Entries}
	}
	s[to].answer = answer
	s[to].effect = effect
	p.peers[to].Call("Raft."+method, args, &Reply{})
}

func (p *puppet) campaign(term int, voters ...int) {
	p.set(func() { p.enter(term, p.me) })
	p.call((p.me+1)%3, "RequestVote", &VoteArgs{Term: term}, false, func() {})
	for _, id := range voters {
		p.call(id, "RequestVote", &VoteArgs{Term: term}, true, func() { s[id].enter(term, p.me) })
	}
}

func (p *puppet) enter(term, vote int) {
	p.currentTerm = term
	p.votedFor = vote
}

func (p *puppet) request() *AppendArgs { return p.requestAfter(p.trimmed) }

func (p *puppet) requestAfter(index int) *AppendArgs {
	return &AppendArgs{p.currentTerm, labIndex(index), p.commitIndex, p.from(index + 1)}
}

func (p *puppet) copyTo(followers ...int) { p.copyAfter(p.trimmed, followers...) }

func (p *puppet) copyAfter(index int, followers ...int) {
	for _, id := range followers {
		p.call(id, "AppendEntries", p.requestAfter(index), true, func() {
			s[id].currentTerm = p.currentTerm
			s[id].terms = append([]int{}, p.terms...)
		})
	}
}

func (p *puppet) add()             { p.set(func() { p.terms = append(p.terms, p.currentTerm) }) }
func (p *puppet) keep(count int)   { p.set(func() { p.terms = p.terms[:count] }) }
func (p *puppet) commit(index int) { p.set(func() { p.commitIndex = labIndex(index) }) }
