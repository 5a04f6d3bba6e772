package node

import (
	"fmt"
	"time"

	"quorum/sim"
)

// A storm of requests grows over many steps, and would take minutes to reach a limit of package sim.
const (
	stormWindow time.Duration = 100 * time.Millisecond
	// A server may send mostRequests within that time, and more for each command so far, because a solution may keep a
	// goroutine for each command and peer that tries again and again.
	mostRequests, requestsPerCommand int = 5000, 200
)

// traffic counts the requests of the window that ends at a time.
type traffic struct {
	windowEnd          time.Duration
	requests, commands int
}

func (n *Node) countRequest() {
	sim.CountEffect()
	t := &n.traffic
	if n.Time() >= t.windowEnd {
		t.windowEnd, t.requests = n.Time()+stormWindow, 0
	}
	if t.requests++; t.requests > mostRequests+requestsPerCommand*t.commands {
		sim.Abort(sim.Blocked, fmt.Sprintf("has sent over %d requests within %v, the last", t.requests-1, stormWindow),
			"Does each reply cause several new requests? Does a loop send without waiting?")
	}
}
