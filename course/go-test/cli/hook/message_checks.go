//go:build go1.24

// The checks that need only the messages.

package labrpc

import (
	"os"
	"reflect"
)

const (
	refusalsToReport = 30
	refusalsToStop   = 2000
	// A follower may refuse for a moment, such as while its service installs a snapshot.
	refusingMicros  = 1_000_000
	stoppedExitCode = 3
)

type messageHistory struct {
	leaders   map[int]int // by term
	campaigns map[serverTerm]bool
	votes     map[serverTerm]int
	elections map[serverTerm]*election
	refusals  map[link]map[[3]int]*refusalStreak // by term, prevLogIndex and prevLogTerm, since the last success
}

type serverTerm struct{ server, term int }

type refusalStreak struct {
	count       int
	first, last int64
}

func newMessageHistory() messageHistory {
	return messageHistory{map[int]int{}, map[serverTerm]bool{}, map[serverTerm]int{}, map[serverTerm]*election{}, map[link]map[[3]int]*refusalStreak{}}
}

func (history messageHistory) leads(server, term int) bool {
	leader, known := history.leaders[term]
	return known && leader == server
}

func (history messageHistory) checkRequest(rpc *exchange) {
	sender := rpc.from.id
	if rpc.kind == requestVote {
		history.campaigns[serverTerm{sender, rpc.term}] = true
		history.startElection(sender, rpc.term)
	}
	if !rpc.isFromLeader() {
		return
	}
	if election := history.elections[serverTerm{sender, rpc.term}]; election != nil {
		election.isOver = true
	}
	leader, known := history.leaders[rpc.term]
	switch {
	case history.isUnelected(sender, rpc.term):
		messageFindings.add(finding{Kind: "unelected-leader", Server: sender, Term: rpc.term},
			"S%d sent %s with term %d, in which it had not requested votes.", sender, rpc.method, rpc.term)
	case !known:
		history.leaders[rpc.term] = sender
	case leader == sender:
	case history.lacksMajority(sender, rpc.term):
		history.reportMinority(sender, leader, rpc.term)
	case history.lacksMajority(leader, rpc.term):
		history.reportMinority(leader, sender, rpc.term)
	default:
		messageFindings.add(finding{Kind: "two-leaders", Server: sender, Term: rpc.term, Other: &leader},
			"S%d sent %s as leader of term %d, in which S%d had already acted as leader.", sender, rpc.method, rpc.term, leader)
	}
}

// isUnelected needs another server's campaign in that term, which shows that the lab's RequestVote is understood.
func (history messageHistory) isUnelected(server, term int) bool {
	if history.campaigns[serverTerm{server, term}] || !watched.servers[server].hasCampaigned {
		return false
	}
	for other := range watched.servers {
		if history.campaigns[serverTerm{other, term}] {
			return true
		}
	}
	return false
}

func (history messageHistory) checkVote(rpc *exchange, handler reflect.Value) {
	if rpc.kind != requestVote || !rpc.accepted || rpc.isStale() {
		return
	}
	key := serverTerm{rpc.to, rpc.term}
	if earlier, voted := history.votes[key]; voted && earlier != rpc.from.id {
		messageFindings.add(finding{Kind: "two-votes", Server: rpc.to, Term: rpc.term, Other: &rpc.from.id, sourcePlace: placeOfHandler(rpc.method, handler)},
			"S%d granted its vote in term %d to S%d, and then to S%d.", rpc.to, rpc.term, earlier, rpc.from.id)
	}
	history.votes[key] = rpc.from.id
}

// checkProgress counts only requests that the leader sent after it had received the previous refusal.
func (history messageHistory) checkProgress(rpc *exchange) {
	history.countVote(rpc)
	if rpc.kind != appendEntries || rpc.isStale() || rpc.replyTerm == unknown || rpc.logIndex == unknown {
		return
	}
	if rpc.accepted {
		delete(history.refusals, rpc.link)
	}
	// Some labs neither set nor read the result of a heartbeat.
	if !rpc.refused || rpc.entries == 0 {
		return
	}
	if history.refusals[rpc.link] == nil {
		history.refusals[rpc.link] = map[[3]int]*refusalStreak{}
	}
	key := [3]int{rpc.term, rpc.logIndex, rpc.logTerm}
	streak := history.refusals[rpc.link][key]
	if streak == nil {
		streak = &refusalStreak{first: rpc.sentAt}
		history.refusals[rpc.link][key] = streak
	}
	if rpc.sentAt < streak.last {
		return
	}
	streak.count++
	streak.last = simulatedMicros()
	if streak.count >= refusalsToReport && streak.last-streak.first >= refusingMicros || streak.count >= refusalsToStop {
		messageFindings.add(finding{Kind: "repeated-refusal", Server: rpc.from.id, Term: rpc.term, Index: max(rpc.logIndex, 0), Other: &rpc.to},
			"S%d refused %s from S%d with prevLogIndex %d in term %d, %d times without a success in between.",
			rpc.to, rpc.method, rpc.from.id, rpc.logIndex, rpc.term, streak.count)
	}
	if streak.count >= refusalsToStop {
		traceLine("stop", jsonLine{"reason": "repeated-refusal"})
		os.Exit(stoppedExitCode)
	}
}
