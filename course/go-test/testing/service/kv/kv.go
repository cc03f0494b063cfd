// Package kv is a service on the scripted Raft.
package kv

import (
	"fmt"

	"lab/labrpc"
	"lab/raft"
)

type Op struct {
	Request interface{}
	Shards  []int
	Reply   *string
	local   int
}

type Put struct{ Key string }

var network labrpc.Network

func serverName(group, id int) string { return fmt.Sprint("server-", group, "-", id) }

// startGroup starts three servers. The first commits four commands, whose copies differ as encoding makes them differ.
func startGroup(group int) (servers [3]*raft.Raft) {
	var services [3]*labrpc.Service
	for id := range servers {
		var peers []*labrpc.ClientEnd
		for i := range servers {
			to, end := i, fmt.Sprint(serverName(group, id), " to ", i)
			peers = append(peers, labrpc.NewEnd(end, func() *labrpc.Service { return services[to] }))
			network.Connect(end, serverName(group, to))
		}
		servers[id] = raft.Make(peers, id)
		services[id] = labrpc.MakeService(servers[id])
	}
	for _, key := range []string{"a", "b", "c", "d"} {
		servers[0].Replicate(Op{Put{key}, []int{}, new(string), 1}, Op{Request: Put{key}})
	}
	return servers
}
