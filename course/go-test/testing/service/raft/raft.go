// Package raft has servers that do what a test says, and that accept every request.
package raft

import (
	"sync"

	"lab/labrpc"
)

type Entry struct {
	Term    int
	Command interface{}
}

type AppendArgs struct {
	Term, PrevLogIndex int
	Entries            []Entry
}

type Reply struct {
	Term    int
	Success bool
}

type Raft struct {
	mu                                     sync.Mutex
	peers                                  []*labrpc.ClientEnd
	me, currentTerm, votedFor, commitIndex int
	log                                    []Entry
}

func Make(peers []*labrpc.ClientEnd, me int) *Raft {
	return &Raft{peers: peers, me: me, currentTerm: 1, log: []Entry{{}}}
}

func (r *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.log = append(r.log[:args.PrevLogIndex+1], args.Entries...)
	*reply = Reply{r.currentTerm, true}
}

func (r *Raft) send(args *AppendArgs) {
	r.peers[(r.me+1)%len(r.peers)].Call("Raft.AppendEntries", args, &Reply{})
}

// Replicate appends a command, and sends the given copy of it to the next server.
func (r *Raft) Replicate(command, sent interface{}) {
	r.send(&AppendArgs{Term: r.currentTerm, PrevLogIndex: len(r.log) - 1})
	r.mu.Lock()
	args := &AppendArgs{r.currentTerm, len(r.log) - 1, []Entry{{r.currentTerm, sent}}}
	r.log = append(r.log, Entry{r.currentTerm, command})
	r.mu.Unlock()
	r.send(args)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.commitIndex = len(r.log) - 1
}

func (r *Raft) Overwrite(index int, command interface{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.log[index].Command = command
}
