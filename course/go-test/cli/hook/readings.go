//go:build go1.24

// Works out which index each element of the lab's log has. Every plausible reading is checked on its own until
// the lab contradicts it, and a finding counts only if all that remain are confirmed and have made it.

package labrpc

import (
	"slices"
	"strings"
)

const (
	termChecks = "term and vote"
	logChecks  = "log and commit index"
	// The number of requests with entries that must agree with a reading.
	agreementsNeeded = 3
)

type logReading struct {
	style      string
	offset     *labField
	view       func(serverState) logView
	compacted  bool // some server has a snapshot, so only logs with one can confirm the reading
	agreements int
	committed  map[int]committedEntry
	elected    map[int]bool // the terms whose leader has been checked
	findings   findingList
}

// A logView is a log with its indexes: the entries follow the snapshot's last index.
type logView struct {
	snapshot int
	entries  []logEntry
}

func (view logView) last() int             { return view.snapshot + len(view.entries) }
func (view logView) has(index int) bool    { return index > view.snapshot && index <= view.last() }
func (view logView) at(index int) logEntry { return view.entries[index-view.snapshot-1] }

func (view logView) holds(index int, entry logEntry) bool {
	return index <= view.snapshot || index <= view.last() && entry.equals(view.at(index))
}

func (state serverState) after(snapshot int, hasDummy bool) logView {
	if hasDummy && len(state.entries) > 0 {
		return logView{snapshot, state.entries[1:]}
	}
	return logView{snapshot, state.entries}
}

func possibleReadings(fields *raftFields) (readings []*logReading) {
	if fields.me == nil || fields.peers == nil {
		turnOff("all rules", "the Raft struct lacks the course's fields me and peers")
		return nil
	}
	if fields.term == nil {
		turnOffForField(termChecks, "no integer field is named like currentTerm", "term")
	} else if fields.vote == nil {
		turnOffForField("forgotten votes", "no integer field is named like votedFor", "votedFor")
	}
	var missing, meaning string
	switch {
	case fields.term == nil:
		missing = "the term could not be read"
	case fields.mutex == nil:
		missing, meaning = "the Raft struct has no sync.Mutex named mu", "mutex"
	case fields.entry == nil:
		missing, meaning = "no field named like log is a slice of entries with a term and a command", "log"
	case fields.commitIndex == nil:
		missing, meaning = "no integer field is named like commitIndex", "commitIndex"
	}
	if missing != "" {
		turnOffForField(logChecks, missing, meaning)
		return nil
	}
	add := func(style string, offset *labField, view func(serverState) logView) {
		readings = append(readings, &logReading{style: style, offset: offset, view: view, committed: map[int]committedEntry{}, elected: map[int]bool{}})
	}
	for i, offset := range fields.offsets {
		add("at "+offset.name, offset, func(state serverState) logView { return state.after(state.offsets[i], true) })
		add("after "+offset.name, offset, func(state serverState) logView { return state.after(state.offsets[i], false) })
		add("at 0 or after "+offset.name, offset, func(state serverState) logView { return state.after(state.offsets[i], state.offsets[i] == 0) })
		if name := strings.ToLower(offset.name); !strings.Contains(name, "snap") && !strings.Contains(name, "include") {
			add("real entry at "+offset.name, offset, func(state serverState) logView {
				isDummy := len(state.entries) > 0 && (state.offsets[i] == 0 || state.entries[0].command == nil)
				if isDummy {
					return state.after(state.offsets[i], true)
				}
				return state.after(max(state.offsets[i]-1, 0), false)
			})
		}
	}
	if fields.entry.index != nil {
		add("at its own index", nil, func(state serverState) logView { return state.after(max(state.firstIndex, 0), true) })
	}
	add("at 0", nil, func(state serverState) logView { return state.after(0, true) })
	add("at 1", nil, func(state serverState) logView { return state.after(0, false) })
	return readings
}

// dropReadings gives the reason if it drops the last reading.
func dropReadings(reason string, isWrong func(*logReading) bool) {
	wrong := map[*logReading]bool{}
	for _, reading := range watched.readings {
		if isWrong(reading) {
			wrong[reading] = true
		}
	}
	if len(wrong) == 0 {
		return
	}
	watched.readings = slices.DeleteFunc(watched.readings, func(reading *logReading) bool { return wrong[reading] })
	if len(watched.readings) == 0 {
		turnOff(logChecks, reason)
	}
	publishFindings()
}

// agrees compares a leader's log with an AppendEntries of its current term.
func (reading *logReading) agrees(state serverState, rpc *exchange) bool {
	view := reading.view(state)
	// Labs send all sorts of entries when nextIndex lies within the snapshot.
	if rpc.lastEntry == nil || rpc.logIndex < view.snapshot {
		return true
	}
	index := rpc.logIndex + rpc.entries
	if !view.holds(index, *rpc.lastEntry) {
		return false
	}
	if view.has(index) && (view.snapshot > 0 || !reading.compacted) {
		if reading.agreements++; reading.agreements == agreementsNeeded {
			publishFindings()
		}
	}
	return true
}

// contradicts says that a change of the log makes no sense under a reading.
func (change stateChange) contradicts(reading *logReading) bool {
	before := reading.view(change.before)
	now := reading.view(change.now)
	isTrimmed := change.kept < len(change.before.entries)
	switch {
	case change.restarted:
		// The snapshot's index may be restored later, by the service.
		return now.snapshot == 0 && before.snapshot > 0
	case len(change.now.entries) == 0 && reading.offset == nil && before.snapshot > 0:
		return true
	case len(change.before.entries) == 0 && now.snapshot == 0:
		// A log that starts empty has no dummy entry.
		return len(now.entries) < len(change.now.entries)
	case !isTrimmed:
		return now.snapshot != before.snapshot && len(before.entries) > 0
	case calledFrom(func(function string) bool { return function == "Snapshot" }):
		return now.last() != before.last()
	}
	// Entries that have moved within the slice were compacted, wherever that happened.
	hasMoved := now.last() != before.last() && len(now.entries) > 0 && len(before.entries) > 0 &&
		now.at(now.last()).equals(before.at(before.last())) && !before.holds(now.last(), now.at(now.last()))
	return hasMoved && now.last() < before.last() || now.snapshot == 0 && calledFrom(handlesSnapshot)
}

func handlesSnapshot(function string) bool {
	return strings.Contains(strings.ToLower(function), "snap")
}

// isConfirmed says whether the reading can be trusted now. The first snapshot puts it in doubt again.
func (reading *logReading) isConfirmed() bool { return reading.agreements >= agreementsNeeded }
