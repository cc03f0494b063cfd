//go:build go1.24

// Counts the votes that reach each candidate, to tell which of two leaders of a term had no majority.

package labrpc

import (
	"fmt"
	"slices"
	"strings"
)

// An election holds what a candidate received in one term, until its first request as leader.
type election struct {
	voters         []string
	lateVotes      []string // granted for an earlier term
	isOver         bool
	hasUnreadReply bool
	place          sourcePlace
}

func (history messageHistory) startElection(candidate, term int) {
	if key := (serverTerm{candidate, term}); history.elections[key] == nil {
		history.elections[key] = &election{place: currentPlace(callWrapper)}
	}
}

// countVote runs when a reply has reached the sender of the request.
func (history messageHistory) countVote(rpc *exchange) {
	if rpc.kind != requestVote || rpc.refused || rpc.to == rpc.from.id {
		return
	}
	voter := fmt.Sprint("S", rpc.to)
	if own := history.elections[serverTerm{rpc.from.id, rpc.term}]; own != nil && !own.isOver && !slices.Contains(own.voters, voter) {
		own.voters = append(own.voters, voter)
		own.hasUnreadReply = own.hasUnreadReply || !rpc.accepted
	}
	term := rpc.from.state.term
	if current := history.elections[serverTerm{rpc.from.id, term}]; current != nil && !current.isOver && term > rpc.term && rpc.accepted {
		current.lateVotes = append(current.lateVotes, fmt.Sprintf("%s for term %d", voter, rpc.term))
	}
}

func (history messageHistory) lacksMajority(server, term int) bool {
	election := history.elections[serverTerm{server, term}]
	return election != nil && !election.hasUnreadReply && len(election.voters)+1 <= len(watched.servers)/2
}

func (history messageHistory) reportMinority(server, other, term int) {
	election := history.elections[serverTerm{server, term}]
	votes := "its own"
	if len(election.voters) > 0 {
		votes += ", and from " + strings.Join(election.voters, ", ")
	}
	late := ""
	if len(election.lateVotes) > 0 {
		late = " During that election, it also received votes of earlier terms: from " + strings.Join(election.lateVotes, ", from ") + "."
	}
	messageFindings.add(finding{Kind: "two-leaders", Server: server, Term: term, Other: &other, sourcePlace: election.place, Place: "election"},
		"S%d acted as leader of term %d with only %d of %d votes of that term (%s).%s S%d acted as leader of term %d too.",
		server, term, len(election.voters)+1, len(watched.servers), votes, late, other, term)
}
