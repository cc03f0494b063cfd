package raft

import (
	"os"
	"sync"
)

type IndexedEntry struct {
	Index, Term int32
	Cmd         interface{}
}

type Store struct {
	entries []Entry
	base    uint64
}

// labIndex converts an index of the scripts, which count from 1, to the style under test.
func labIndex(index int) int {
	if os.Getenv("STYLE") == "counted from 0" {
		return index - 1
	}
	return index
}

// inStyle returns a Raft that shows the puppet's log in one of the ways that labs store it.
func inStyle(style string, p *puppet) interface{} {
	switch style {
	case "indexed":
		type Raft struct {
			*puppet
			logs []*IndexedEntry
		}
		raft := &Raft{puppet: p}
		p.store = func() {
			raft.logs = nil
			for i, entry := range p.from(p.trimmed) {
				raft.logs = append(raft.logs, &IndexedEntry{int32(p.trimmed + i), int32(entry.Term), entry.Command})
			}
		}
		return raft
	case "nested", "first index":
		type Raft struct {
			*puppet
			log *Store
		}
		raft := &Raft{puppet: p}
		p.store = func() { raft.log = &Store{p.from(p.trimmed), uint64(p.trimmed)} }
		if style == "first index" {
			p.store = func() { raft.log = &Store{p.from(p.trimmed + 1), uint64(p.trimmed + 1)} }
		}
		return raft
	case "own names":
		type Raft struct {
			*puppet
			commitMu sync.Mutex
			journal  []Entry
			cut      int
		}
		raft := &Raft{puppet: p}
		p.store = func() { raft.journal, raft.cut = p.from(p.trimmed), p.trimmed }
		return raft
	case "map":
		type Raft struct {
			*puppet
			log map[int]Entry
		}
		p.store = func() {}
		return &Raft{puppet: p}
	}
	type Raft struct {
		*puppet
		log               []Entry
		lastIncludedIndex int
	}
	raft := &Raft{puppet: p}
	p.store = func() {
		raft.log = p.from(p.trimmed)
		raft.lastIncludedIndex = labIndex(p.trimmed)
		switch {
		case style == "no dummy", style == "counted from 0", style == "dummy at first" && p.trimmed > 0:
			raft.log = raft.log[1:]
		case style == "hidden offset":
			raft.lastIncludedIndex = 0
		case style == "two dummies":
			raft.log = append([]Entry{{}}, raft.log...)
		}
	}
	return raft
}
