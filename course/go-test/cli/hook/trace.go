//go:build go1.24

// Writes the trace: one JSON object on each line of the file RAFT_TRACE. The events that a drawing needs are written only
// with RAFT_EVENTS, and RAFT_LOG_STYLE then names the reading that an earlier run of the seed ended with.

package labrpc

import (
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strconv"
)

type jsonLine map[string]any

// A drawnState is what the trace has said about an incarnation so far.
type drawnState struct {
	values       jsonLine
	view         logView
	followerRole string // the first value of the role field
	messageTerm  int
}

var (
	traceFile, _ = os.Create(os.Getenv("RAFT_TRACE"))
	tracesEvents = os.Getenv("RAFT_EVENTS") != ""
	drawnStyle   = os.Getenv("RAFT_LOG_STYLE")
	leaderRole   = ""
)

func simulatedMicros() int64 { return runtime.SimNow() / 1000 }

func writeTrace(value any) {
	if text, err := json.Marshal(value); err == nil && traceFile != nil {
		traceFile.Write(append(text, '\n'))
	}
}

func traceLine(kind string, values jsonLine) {
	line := jsonLine{"type": kind, "time": simulatedMicros()}
	for name, value := range values {
		if value != any(unknown) {
			line[name] = value
		}
	}
	writeTrace(line)
}

func traceEvent(kind string, values jsonLine) {
	if tracesEvents {
		traceLine(kind, values)
	}
}

func traceReading() {
	fields := watched.fields
	read := map[string]*labField{"term": fields.term, "votedFor": fields.vote, "role": fields.role}
	line := jsonLine{"log": false, "off": checksOff}
	if len(watched.readings) > 0 {
		reading := watched.readings[0]
		inDoubt := slices.ContainsFunc(watched.readings, func(other *logReading) bool { return !other.isConfirmed() })
		wasUsed := slices.ContainsFunc(reading.findings, func(found finding) bool { return slices.Contains(published, found) })
		if !inDoubt || wasUsed {
			maps.Copy(read, map[string]*labField{"log": fields.log, "commitIndex": fields.commitIndex, "snapshotIndex": reading.offset})
			line["log"] = true
			line["logStyle"] = reading.style
		} else if unreadEntries != nil && !canReadEntries {
			line["off"] = append(slices.Clip(checksOff), *unreadEntries)
		}
	}
	names := jsonLine{}
	for meaning, field := range read {
		if field != nil {
			names[meaning] = field.name
		}
	}
	line["fields"] = names
	traceLine("reading", line)
}

func traceRequest(id int, rpc *exchange) {
	if !tracesEvents {
		return
	}
	if rpc.kind != otherRequest {
		rpc.from.drawn.messageTerm = max(rpc.from.drawn.messageTerm, rpc.term)
		traceState(rpc.from)
	}
	line := jsonLine{"id": id, "from": rpc.from.id, "to": rpc.to, "kind": rpc.kind, "method": rpc.method, "term": rpc.term, "fields": rpc.payload}
	switch rpc.kind {
	case requestVote:
		maps.Copy(line, jsonLine{"lastLogIndex": rpc.logIndex, "lastLogTerm": rpc.logTerm})
	case appendEntries:
		maps.Copy(line, jsonLine{"prevLogIndex": rpc.logIndex, "prevLogTerm": rpc.logTerm, "leaderCommit": rpc.leaderCommit, "entries": rpc.entries})
	case installSnapshot:
		maps.Copy(line, jsonLine{"lastIncludedIndex": rpc.logIndex, "lastIncludedTerm": rpc.logTerm})
	}
	traceLine("send", line)
}

func traceReply(id int, rpc *exchange) {
	if !tracesEvents {
		return
	}
	server := watched.servers[rpc.to]
	server.drawn.messageTerm = max(server.drawn.messageTerm, rpc.replyTerm)
	traceState(server)
	line := jsonLine{"id": id, "term": rpc.replyTerm, "fields": rpc.payload}
	if rpc.accepted || rpc.refused {
		line["ok"] = rpc.accepted
	}
	traceLine("reply", line)
}

// traceState writes what has changed.
func traceState(server *incarnation) {
	if !tracesEvents {
		return
	}
	drawn := &server.drawn
	term := server.state.term
	if term == unknown {
		term = drawn.messageTerm
	}
	values := jsonLine{"term": term, "role": server.role(term)}
	if vote := server.state.vote; vote >= 0 && vote < len(watched.servers) && term > 0 {
		values["votedFor"] = vote
	} else if vote != unknown {
		values["votedFor"] = -1
	}
	line := jsonLine{}
	for _, reading := range watched.readings {
		if reading.style == drawnStyle || drawnStyle == "" {
			view := reading.view(server.state)
			values["commitIndex"] = max(server.state.commitIndex, 0)
			values["snapshotIndex"] = view.snapshot
			if from, entries := view.since(drawn.view); len(entries) > 0 || from <= drawn.view.last() || drawn.values == nil {
				line["log"] = jsonLine{"from": from, "entries": entries}
			}
			drawn.view = view
			break
		}
	}
	for name, value := range values {
		if drawn.values[name] != value {
			line[name] = value
		}
	}
	drawn.values = values
	if len(line) > 0 {
		line["server"] = server.id
		line["function"] = currentPlace(lockWrapper).Function
		traceLine("state", line)
	}
}

// since returns the first index at which the logs differ, and the entries from there on.
func (view logView) since(before logView) (int, []jsonLine) {
	from := view.snapshot + 1
	for view.has(from) && before.has(from) && view.at(from).equals(before.at(from)) {
		from++
	}
	entries := []jsonLine{}
	for _, entry := range view.entries[from-view.snapshot-1:] {
		entries = append(entries, jsonLine{"term": entry.term, "command": entry.text()})
	}
	return from, entries
}

// role learns the lab's values: a server starts as follower, and the first to send AppendEntries is leader. No check uses it.
func (server *incarnation) role(term int) string {
	leads := watched.history.leads(server.id, term)
	field := watched.fields.role.in(server.raft)
	value := strconv.Itoa(watched.fields.role.number(server.raft))
	if field.Kind() == reflect.String {
		value = strconv.Quote(field.String())
	}
	if server.drawn.followerRole == "" {
		server.drawn.followerRole = value
	}
	if field.IsValid() && value == server.drawn.followerRole {
		return "follower"
	}
	if field.IsValid() && leads && leaderRole == "" {
		leaderRole = value
	}
	_, hasLeader := watched.history.leaders[term]
	switch {
	case leads || value == leaderRole:
		return "leader"
	case watched.history.campaigns[serverTerm{server.id, term}] && (field.IsValid() || !hasLeader):
		return "candidate"
	}
	return "follower"
}
