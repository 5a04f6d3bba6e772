package node

import (
	"fmt"
	"hash/crc32"
	"time"

	"quorum/sim"
)

// A storm of requests grows over many steps, and would take minutes to reach a limit of package sim.
const (
	stormWindow time.Duration = 100 * time.Millisecond
	// A server may send mostRequests within that time, and more for each command so far, because a solution may keep a
	// goroutine for each command and peer that tries again and again.
	mostRequests, requestsPerCommand int = 5000, 200
	// Within that time, a peer may answer the same request mostRepeats times, and more for each command so far. One
	// goroutine that never sleeps gets about 32 answers.
	mostRepeats, repeatsPerCommand int = 300, 35
)

// traffic counts the requests of the window that ends at a time.
type traffic struct {
	windowEnd          time.Duration
	requests, commands int
	// answers counts the requests that were both sent and answered in the window.
	answers map[sentRequest]int
}

// A sentRequest is equal to another that had the same contents and went to the same peer in the same window.
type sentRequest struct {
	to        Address
	length    int
	checksum  uint32
	windowEnd time.Duration
}

func (n *Node) countRequest(to Address, request []byte) sentRequest {
	sim.CountEffect()
	t := &n.traffic
	if n.Time() >= t.windowEnd {
		t.windowEnd, t.requests, t.answers = n.Time()+stormWindow, 0, map[sentRequest]int{}
	}
	if t.requests++; t.requests > mostRequests+requestsPerCommand*t.commands {
		sim.Abort(sim.Blocked, fmt.Sprintf("has sent over %d requests within %v, the last", t.requests-1, stormWindow),
			"Does each reply cause several new requests? Does a loop send without waiting?")
	}
	return sentRequest{to, len(request), crc32.ChecksumIEEE(request), t.windowEnd}
}

// countAnswer stops a livelock of retries. Each heartbeat adds only one retry to it, so the limit on all requests would
// be reached after minutes. A client rightly repeats its request until there is a leader.
func (n *Node) countAnswer(request sentRequest, name string) {
	t := &n.traffic
	if request.to.Name != "" || request.windowEnd != t.windowEnd {
		return
	}
	t.answers[request]++
	if most := mostRepeats + repeatsPerCommand*t.commands; t.answers[request] > most {
		excess := fmt.Sprintf("has sent peer %d the same %s over %d times within %v", request.to.Peer, name, most, stormWindow)
		sim.Abort(sim.Blocked, excess+" and got a reply each time, the last",
			"Does a retry differ from the request that was rejected? Is each reply decoded into a new variable?")
	}
}
