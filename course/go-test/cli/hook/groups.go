//go:build go1.24

// Identifies servers by their names in the network. The checks follow one Raft group, and end if a second one starts.

package labrpc

import (
	"io"
	"reflect"
	"regexp"
	"slices"
	"strconv"
)

var (
	hasSeveralGroups bool
	lastNumber       = regexp.MustCompile(`\d+$`)
)

// hookConnect is called only in the tests of a service.
func hookConnect(endName, serverName any) { watched.targets[endName] = serverName }

// joinGroup says whether these peers are those of every earlier server.
func joinGroup(peers reflect.Value) bool {
	if len(watched.targets) == 0 {
		return true
	}
	for id := range peers.Len() {
		if id == len(watched.names) {
			watched.names = append(watched.names, nil)
		}
		if end := (*ClientEnd)(peers.Index(id).UnsafePointer()); end != nil {
			name := watched.targets[end.endname]
			if watched.names[id] != nil && watched.names[id] != name {
				return false
			}
			watched.names[id] = name
		}
	}
	return true
}

// serverID returns -1 for a server outside the group.
// In the tests of Raft, a server's name is its number or, since 2025, a string that ends in it.
func serverID(name any) int {
	if watched.names != nil {
		return slices.Index(watched.names, name)
	}
	switch name := name.(type) {
	case int:
		return name
	case string:
		if id, err := strconv.Atoi(lastNumber.FindString(name)); err == nil {
			return id
		}
	}
	return -1
}

// stopWatching also empties the trace, since the start of one group would be taken for the whole run.
func stopWatching() {
	hookCleanup()
	hasSeveralGroups = true
	traceFile.Truncate(0)
	traceFile.Seek(0, io.SeekStart)
	if lastRequest > 0 {
		traceLine("active", jsonLine{})
	}
	off := jsonLine{"checks": "all rules", "reason": "the test has several Raft groups"}
	traceLine("reading", jsonLine{"fields": jsonLine{}, "off": []jsonLine{off}})
}
