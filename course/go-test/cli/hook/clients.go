//go:build go1.24

// Slows a service's busy clients. They send requests for a fixed time, and a real machine slows them as the log grows.
// Here computation takes no simulated time, so a correct lab would reach the limit on CPU time.

package labrpc

import (
	"strings"
	"time"
)

const (
	// The tests of speed need fewer.
	undelayedRequests = 2000
	delayStep         = 20 * time.Microsecond
	// The unreliable network delays a request by up to 27 ms.
	maxClientDelay = 25 * time.Millisecond
)

var clientRequests int

func delayClient(method string) {
	isService := hasSeveralGroups || len(watched.targets) > 0
	if !isService || strings.HasPrefix(method, "Raft.") {
		return
	}
	if clientRequests++; clientRequests > undelayedRequests {
		time.Sleep(min(time.Duration(clientRequests-undelayedRequests)*delayStep, maxClientDelay))
	}
}
