//go:build go1.24

// These files are added to the lab's labrpc, whose functions course/go-test/cli/hook.mjs makes call the ones below.
// Only one goroutine runs at a time, and the checks neither block nor lock, so they cannot change a run.

package labrpc

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unsafe"
)

// A cluster is all that is known about the servers of one network.
type cluster struct {
	servers  []*incarnation // the latest of each server, running or crashed
	names    []any          // of the servers, in a service's test
	targets  map[any]any    // the name of the server behind each ClientEnd
	links    map[any]link   // by the name of the ClientEnd
	enabled  map[any]bool
	down     map[[2]int]bool
	inFlight map[int]*exchange
	fields   *raftFields
	history  messageHistory
	readings []*logReading // those that no RPC has contradicted
	unstored []unstoredAck
}

type link struct {
	from *incarnation
	to   int
}

var (
	watched     = newCluster()
	lastRequest int
)

func newCluster() *cluster {
	return &cluster{
		targets:  map[any]any{},
		links:    map[any]link{},
		enabled:  map[any]bool{},
		down:     map[[2]int]bool{},
		inFlight: map[int]*exchange{},
		history:  newMessageHistory(),
	}
}

func init() {
	runtime.SimOnUnlock(func(mutex unsafe.Pointer) {
		for _, server := range watched.servers {
			if server != nil && server.mutex == mutex && server.running() {
				server.observe()
			}
		}
	})
}

func hookService(receiver any) {
	raft := reflect.Indirect(reflect.ValueOf(receiver))
	if hasSeveralGroups || raft.Kind() != reflect.Struct || !raft.CanAddr() || raft.Type().Name() != "Raft" {
		return
	}
	if watched.fields == nil {
		watched.fields = findRaftFields(raft.Type())
		watched.readings = possibleReadings(watched.fields)
		publishFindings()
	}
	id := watched.fields.me.number(raft)
	peers := watched.fields.peers.in(raft)
	if !peers.IsValid() || id < 0 || id >= peers.Len() {
		return
	}
	if !joinGroup(peers) {
		stopWatching()
		return
	}
	for len(watched.servers) < peers.Len() {
		watched.servers = append(watched.servers, nil)
	}
	crash(id)
	traceEvent("start", jsonLine{"server": id})
	server := startIncarnation(id, raft)
	for to := range peers.Len() {
		if end := (*ClientEnd)(peers.Index(to).UnsafePointer()); end != nil {
			watched.links[end.endname] = link{server, to}
			hookEnable(end.endname, watched.enabled[end.endname])
		}
	}
}

func hookDelete(name any) { crash(serverID(name)) }

func crash(id int) {
	for _, server := range watched.servers {
		if server != nil && server.id == id && !server.crashed {
			server.crashed = true
			traceEvent("crash", jsonLine{"server": id})
		}
	}
}

func hookEnable(endName any, up bool) {
	watched.enabled[endName] = up
	link, known := watched.links[endName]
	if !known || link.from.id == link.to || watched.servers[link.from.id] != link.from {
		return
	}
	if pair := [2]int{link.from.id, link.to}; watched.down[pair] == up {
		watched.down[pair] = !up
		traceEvent("link", jsonLine{"from": pair[0], "to": pair[1], "up": up})
	}
}

// A test that makes a second network starts from term 0 again.
func hookCleanup() {
	for _, server := range watched.servers {
		if server != nil {
			server.crashed = true
		}
	}
	settleFindings()
	watched = newCluster()
}

// Call appends the request's number to the method's name, which reaches the handler in every layout and adds no counted bytes.
func (end *ClientEnd) Call(method string, args any, reply any) bool {
	link, known := watched.links[end.endname]
	if hasSeveralGroups && lastRequest == 0 && strings.HasPrefix(method, "Raft.") {
		lastRequest++
		traceLine("active", jsonLine{})
	}
	if !known {
		delayClient(method)
	}
	if !known || !link.from.running() {
		return end.unhookedCall(method, args, reply)
	}
	lastRequest++
	id := lastRequest
	if id == 1 {
		traceLine("active", jsonLine{})
	}
	rpc := readRequest(link, method, args)
	watched.inFlight[id] = rpc
	rpc.from.activate()
	rpc.from.observeIfUnlocked()
	watched.history.checkRequest(rpc)
	rpc.from.checkRequest(rpc)
	traceRequest(id, rpc)
	ok := end.unhookedCall(method+"#"+strconv.Itoa(id), args, reply)
	delete(watched.inFlight, id)
	if hasSeveralGroups {
		return ok
	}
	traceEvent("return", jsonLine{"id": id, "ok": ok})
	if ok && rpc.from.running() {
		watched.history.checkProgress(rpc)
	}
	return ok
}

func hookMethodName(numbered string) string {
	name, _, _ := strings.Cut(numbered, "#")
	return name
}

// The values are the receiver, the arguments and the reply.
func hookHandler(numbered string, handler reflect.Value, values []reflect.Value) {
	_, number, _ := strings.Cut(numbered, "#")
	id, _ := strconv.Atoi(number)
	rpc := watched.inFlight[id]
	if rpc == nil || watched.servers[rpc.to] == nil {
		handler.Call(values)
		return
	}
	server := watched.servers[rpc.to]
	server.promised.hear(rpc)
	isCurrent := values[0].Kind() == reflect.Pointer && values[0].Pointer() == server.raft.UnsafeAddr()
	if isCurrent && server.running() {
		server.activate()
		traceEvent("deliver", jsonLine{"id": id})
	}
	handler.Call(values)
	if isCurrent && server.running() {
		server.observeIfUnlocked()
		rpc.readReply(values[2].Elem())
		traceReply(id, rpc)
		watched.history.checkVote(rpc, handler)
		server.rememberReply(rpc)
		server.checkAcknowledgement(rpc, handler)
	}
}
