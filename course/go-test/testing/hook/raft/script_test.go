package raft

import (
	"os"
	"testing"
	"time"
)

// begin leaves S0 as leader of term 1. All servers have committed 4 entries, and have a snapshot of 2.
func begin() {
	electS0()
	for index := 1; index <= 4; index++ {
		s[0].add()
		s[0].copyTo(1, 2)
		for _, server := range s {
			server.commit(index)
			if index == 2 {
				server.Snapshot(2)
			}
		}
	}
}

func electS0() {
	for id := range s {
		start(id, 0, -1, 0)
	}
	s[0].campaign(1, 1, 2)
}

func replicateToS1() {
	s[0].add()
	s[0].copyTo(1)
}

func refuse(args *AppendArgs, times int, pause time.Duration) {
	for i := 0; i < times; i++ {
		s[0].call(1, "AppendEntries", args, false, func() {})
		time.Sleep(pause)
	}
}

// countLateVote leaves S1 as candidate of term 3. The only vote that it has received is for term 2.
func countLateVote() {
	s[1].set(func() { s[1].enter(2, 1) })
	s[1].call(0, "RequestVote", &VoteArgs{Term: 2}, true, func() {
		s[0].enter(2, 1)
		s[1].set(func() { s[1].enter(3, 1) })
		s[1].call(2, "RequestVote", &VoteArgs{Term: 3}, false, func() {})
	})
	s[2].campaign(3, 0)
}

// The names of faults are the kinds of finding that they cause.
var scripts = map[string]func(){
	"correct": func() {
		// Refused heartbeats, a short burst of refusals, and pre-votes for two servers.
		refuse(&AppendArgs{Term: 1}, 40, time.Second)
		refuse(s[0].request(), 40, time.Millisecond)
		s[1].call(0, "RequestVote", &VoteArgs{2, true}, true, func() {})
		s[2].call(0, "RequestVote", &VoteArgs{2, true}, true, func() {})
		// A later leader overwrites an entry, while a request with that entry is still to be sent.
		s[0].add()
		late := s[0].request()
		s[1].campaign(2, 2, 2)
		s[1].add()
		s[1].copyTo(0)
		s[0].call(2, "AppendEntries", late, false, func() {})
		// The majority includes a server that has crashed, and whose old goroutines go on.
		crashed := s[0]
		start(0, 2, 0, 2, 1, 1, 1, 1, 2)
		crashed.keep(2)
		s[1].commit(5)
		s[1].copyTo(0, 2)
		s[1].Snapshot(5)
		// A leader loses an entry that it never sent.
		s[1].add()
		start(1, 2, 1, 5, 1, 1, 1, 1, 2)
		s[1].campaign(3, 0)
		s[1].copyTo(0)
		s[1].Kill()
		network.Cleanup()
		// Without a snapshot, a leader sends each entry alone. Its first uncommitted entry is overwritten.
		electS0()
		for index := 1; index <= 5; index++ {
			s[0].add()
			s[0].copyAfter(index-1, 1)
			s[0].commit(index)
		}
		s[0].add()
		s[1].campaign(2, 2)
		s[1].add()
		s[1].copyAfter(5, 0)
		s[1].commit(6)
		s[0].commit(6)
		network.Cleanup()
		begin()
	},
	"retracted": func() {
		s[1].keep(3)
		refuse(&AppendArgs{Term: 1, PrevLogIdx: 9, Entries: s[0].from(4)}, 1, 0)
	},
	"unlocked": func() {
		s[1].terms = s[1].terms[:3]
		s[1].store()
		s[1].call(0, "RequestVote", &VoteArgs{Term: 1}, false, func() {})
	},
	"endless refusals": func() { refuse(s[0].request(), 3000, 0) },
	"two-leaders": func() {
		s[1].campaign(2)
		s[2].campaign(2)
		s[1].copyTo(0)
		s[2].copyTo(0)
	},
	"late vote, first leader": func() {
		countLateVote()
		s[1].copyTo(0)
		s[2].copyTo(0)
	},
	"late vote, second leader": func() {
		countLateVote()
		s[2].copyTo(0)
		s[1].copyTo(0)
	},
	"commit without the mutex": func() {
		s[1].commitIndex = 3
		s[1].set(func() {})
	},
	"success without storing": func() {
		s[0].add()
		s[0].call(2, "AppendEntries", s[0].request(), true, func() {})
		s[0].commit(5)
	},
	"integer vote": func() { s[0].peers[1].Call("Raft.IntegerVote", &VoteArgs{Term: 1}, &IntegerReply{}) },
	"no mutex":     startWithoutMutex,
	"unelected-leader": func() {
		s[1].campaign(2, 0)
		s[0].copyTo(2)
	},
	"two-votes": func() {
		s[1].campaign(2, 0)
		s[2].campaign(2, 0)
	},
	"repeated-refusal": func() { refuse(s[0].request(), 30, 100*time.Millisecond) },
	"term-decreased":   func() { s[1].set(func() { s[1].currentTerm = 0 }) },
	"term-not-persisted": func() {
		start(1, 0, -1, 2, 1, 1, 1, 1)
		s[0].copyTo(1)
	},
	"entry-not-persisted": func() {
		start(1, 1, 0, 2, 1, 1, 1)
		s[0].copyTo(1)
	},
	"accepted-entry-removed": func() {
		replicateToS1()
		s[1].keep(4)
	},
	"committed-entry-removed": func() { s[1].keep(3) },
	"commit-without-majority": func() {
		s[0].add()
		s[0].commit(5)
	},
	"conflicting-commit": func() {
		s[0].add()
		s[1].campaign(2, 2)
		s[1].add()
		s[1].copyTo(2)
		s[1].commit(5)
		s[0].commit(5)
	},
	"leader-lacks-entry": func() {
		replicateToS1()
		s[0].commit(5)
		s[2].campaign(2, 1)
		s[2].copyTo(1)
	},
	"vote-forgotten": func() { s[1].set(func() { s[1].votedFor = -1 }) },
	"old-term-commit": func() {
		s[0].add()
		s[0].campaign(2, 1)
		s[0].copyTo(1)
		s[0].commit(5)
	},
	"commit-decreased": func() { s[1].commit(3) },
}

func TestScript(t *testing.T) {
	begin()
	scripts[os.Getenv("SCRIPT")]()
}
