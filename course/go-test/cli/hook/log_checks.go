//go:build go1.24

// The checks on logs and commit indexes, under one reading.

package labrpc

type committedEntry struct {
	logEntry
	server, inTerm int
}

func (reading *logReading) check(change stateChange) {
	if !reading.compacted && reading.view(change.now).snapshot > 0 {
		reading.compacted = true
		reading.agreements = 0
		traceReading()
	}
	reading.checkRemovals(change)
	if change.restarted {
		return
	}
	if change.now.commitIndex < change.before.commitIndex {
		reading.findings.add(change.finding("commit-decreased", change.before.commitIndex),
			"The commit index of S%d went back from %d to %d.", change.server.id, change.before.commitIndex, change.now.commitIndex)
	}
	// A snapshot may raise the commit index before it replaces the log.
	if change.now.commitIndex > change.before.commitIndex && !calledFrom(handlesSnapshot) {
		reading.checkCommit(change)
	}
}

func (reading *logReading) checkRemovals(change stateChange) {
	server := change.server
	before := reading.view(change.before)
	now := reading.view(change.now)
	first := now.snapshot + 1
	if now.snapshot == before.snapshot {
		first = max(first, now.snapshot+change.kept)
	}
	for index := first; index <= before.last(); index++ {
		if index <= now.last() && before.holds(index, now.at(index)) {
			continue
		}
		// A deposed leader may still overwrite a copy that was not part of the majority, so the server itself must know of the commit.
		committed, isCommitted := reading.committed[index]
		switch {
		case !change.restarted && isCommitted && index <= change.before.commitIndex && before.holds(index, committed.logEntry):
			reading.findings.add(change.finding("committed-entry-removed", index),
				"S%d removed entry %d from its log, although its commit index was %d.", server.id, index, change.before.commitIndex)
		case index <= server.promised.index && change.restarted:
			reading.findings.add(change.finding("entry-not-persisted", index),
				"S%d restarted without entry %d, which it had accepted from the leader of term %d.", server.id, index, server.promised.leaderTerm)
		case index <= server.promised.index:
			reading.findings.add(change.finding("accepted-entry-removed", index),
				"S%d removed entry %d, which it had accepted from the leader of term %d, before it heard from any later leader.", server.id, index, server.promised.leaderTerm)
		}
		return
	}
}

func (reading *logReading) checkCommit(change stateChange) {
	id := change.server.id
	view := reading.view(change.now)
	size := len(watched.servers)
	for index := max(change.before.commitIndex, view.snapshot) + 1; index <= min(change.now.commitIndex, view.last()); index++ {
		entry := view.at(index)
		if earlier, known := reading.committed[index]; known {
			if !entry.equals(earlier.logEntry) {
				reading.findings.add(change.finding("conflicting-commit", index),
					"S%d committed entry %d of term %d, but S%d had committed a different entry %d, of term %d.", id, index, entry.term, earlier.server, index, earlier.term)
				return
			}
			continue
		}
		copies := reading.copies(index, entry)
		if copies <= size/2 {
			found := change.finding("commit-without-majority", index)
			var cause string
			found.Other, cause = reading.explainMinority(found, entry)
			reading.findings.add(found, "S%d committed entry %d while it was in the log of only %d of %d servers.%s", id, index, copies, size, cause)
			return
		}
		reading.committed[index] = committedEntry{entry, id, change.now.term}
		// An entry that every server stores is safe to commit (§5.4.2).
		if index == change.now.commitIndex && entry.term < change.now.term && copies < size &&
			watched.history.leads(id, change.now.term) && !reading.hasReplicatedOwnEntry(view, change.now.term) {
			reading.findings.add(change.finding("old-term-commit", index),
				"S%d, the leader of term %d, committed entry %d of term %d before a majority stored an entry of its own term.", id, change.now.term, index, entry.term)
		}
	}
}

func (reading *logReading) hasReplicatedOwnEntry(view logView, term int) bool {
	for position, entry := range view.entries {
		if entry.term == term {
			return reading.copies(view.snapshot+position+1, entry) > len(watched.servers)/2
		}
	}
	return false
}

// copies includes crashed servers, with the log that they had.
func (reading *logReading) copies(index int, entry logEntry) (count int) {
	for _, server := range watched.servers {
		if server != nil && server.checked != nil && reading.view(*server.checked).holds(index, entry) {
			count++
		}
	}
	return count
}

// checkLeader checks Leader Completeness, at a leader's first AppendEntries.
func (reading *logReading) checkLeader(leader *incarnation) {
	term := leader.state.term
	if reading.elected[term] {
		return
	}
	reading.elected[term] = true
	view := reading.view(leader.state)
	missing := 0
	for index, committed := range reading.committed {
		if committed.inTerm < term && !view.holds(index, committed.logEntry) && (missing == 0 || index < missing) {
			missing = index
		}
	}
	if committed := reading.committed[missing]; missing > 0 {
		reading.findings.add(finding{Kind: "leader-lacks-entry", Server: leader.id, Term: term, Index: missing},
			"S%d acted as leader of term %d without entry %d, which S%d had committed in term %d.", leader.id, term, missing, committed.server, committed.inTerm)
	}
}
