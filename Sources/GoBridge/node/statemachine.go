package node

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"reflect"

	"quorum/codec"
	"quorum/sim"
)

// A stateMachine is what the tests give to MakeRSM. Its state is a hash of the requests that it has executed. The tests
// execute the same requests on a service of their own, and know which of its states each hash stands for.
type stateMachine struct {
	node  *Node
	state int64
}

// Request and Response can be compared with ==, as those of MIT's tester can.
type (
	Request  struct{ Text string }
	Response struct{ State int64 }
)

func makeStateMachine(n *Node, s Setup) reflect.Value {
	for _, value := range []any{n.solution.Names["rsm.Op"], Request{}, Response{}} {
		if value != nil {
			codec.Register(value)
		}
	}
	return n.apply("rsm.MakeRSM", n.peers(s.Size), s.ID, s.Disk, s.MaxRaftState, &stateMachine{node: n})
}

func (m *stateMachine) DoOp(request any) any {
	r, isRequest := request.(Request)
	if !isRequest {
		sim.Abort(sim.Crashed, fmt.Sprintf("passed a value of type %T to DoOp()", request),
			"DoOp() takes only what was passed to Submit(). Is that unwrapped from its Op? Are no-ops skipped?")
	}
	hash := fnv.New64a()
	hash.Write(append(m.Snapshot(), r.Text...))
	// The protocol's integers have 53 bits, and 0 is the initial state.
	m.state = int64(hash.Sum64()>>12) + 1
	m.report(r.Text)
	return Response{m.state}
}

func (m *stateMachine) Snapshot() []byte {
	snapshot := make([]byte, 8)
	binary.BigEndian.PutUint64(snapshot, uint64(m.state))
	return snapshot
}

func (m *stateMachine) Restore(snapshot []byte) {
	if len(snapshot) != 8 || binary.BigEndian.Uint64(snapshot) >= 1<<53 {
		sim.Abort(sim.Crashed, fmt.Sprintf("passed %d bytes to Restore() that Snapshot() has not returned", len(snapshot)),
			"Is Restore() called only if there is a snapshot, and with just the state machine's part of it?")
	}
	m.state = int64(binary.BigEndian.Uint64(snapshot))
	m.report("")
}

func (m *stateMachine) report(request string) {
	if sim.IsActive() {
		m.node.outside.Reach(m.state, request)
	}
}

func submit(n *Node, o Operation) Result {
	results := n.method(n.Instance, "Submit", Request{o.Request})
	if results[0].String() != "OK" {
		return Result{Result: "wrongLeader"}
	}
	response, isResponse := results[1].Interface().(Response)
	if !isResponse {
		sim.Abort(sim.Crashed, fmt.Sprintf("returned OK and a value of type %T from Submit()", results[1].Interface()),
			"Does Submit() return what DoOp() has returned, and ErrWrongLeader if its request was not executed?")
	}
	return Result{Result: "ok", State: response.State}
}
