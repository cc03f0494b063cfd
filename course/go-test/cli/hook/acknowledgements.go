//go:build go1.24

// Notes a follower that acknowledges entries without storing them. A correct leader then commits without a majority.

package labrpc

import (
	"fmt"
	"reflect"
	"slices"
)

// An unstoredAck is a successful reply for the entries up to index, from a server whose log ended at lastIndex.
type unstoredAck struct {
	server                 *incarnation
	term, index, lastIndex int
	handler                sourcePlace
}

// checkAcknowledgement notes only what all readings of the log agree on.
func (server *incarnation) checkAcknowledgement(rpc *exchange, handler reflect.Value) {
	if !rpc.accepted || rpc.isStale() || rpc.lastEntry == nil || server.state.term != rpc.term || len(watched.readings) == 0 {
		return
	}
	index := rpc.logIndex + rpc.entries
	lastIndex := watched.readings[0].view(server.state).last()
	disagrees := func(reading *logReading) bool { return reading.view(server.state).last() != lastIndex }
	if lastIndex < index && !slices.ContainsFunc(watched.readings, disagrees) {
		watched.unstored = append(watched.unstored, unstoredAck{server, rpc.term, index, lastIndex, placeOfHandler(rpc.method, handler)})
	}
}

// explainMinority names a follower that acknowledged the finding's entry and still lacks it. The sentence is empty if none did.
func (reading *logReading) explainMinority(found finding, entry logEntry) (follower *int, sentence string) {
	for _, ack := range slices.Backward(watched.unstored) {
		if ack.term == found.Term && ack.lastIndex < found.Index && found.Index <= ack.index && !reading.view(ack.server.state).holds(found.Index, entry) {
			return &ack.server.id, fmt.Sprintf(" S%d had acknowledged entry %d while its log ended at %d, in %s (%s:%d).",
				ack.server.id, found.Index, ack.lastIndex, ack.handler.Function, ack.handler.SourceFile, ack.handler.Line)
		}
	}
	return nil, ""
}
