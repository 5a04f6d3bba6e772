package node

import (
	"reflect"
	"unsafe"

	"quorum/mit/daemon"
	"quorum/race"
	"quorum/sim"
)

// StartKind makes a server or a client of a service. A service's own goroutine reads applyCh.
func StartKind(server *sim.Server, solution *Solution, kind *Kind, setup Setup, outside Outside) *Node {
	counters := solution.countersOf(kind, setup)
	if kind.Service == "kvsrv1" && solution.Has("lock") {
		solution.countersOf(spareLock, setup)
	}
	n := newNode(server, solution, setup.ID, outside)
	n.kind, n.ordinal = kind, setup.Ordinal
	n.OnMake = func(raft reflect.Value) {
		if kind.HasRaft && !n.Raft.IsValid() {
			n.Raft = reflect.ValueOf(raft.Interface())
		}
	}
	start := func() {
		n.initialise(setup)
		n.advanceCounters(counters, setup.Ordinal)
		n.adopt(kind.make(n, setup))
		race.Release(n)
		for _, work := range n.postponed {
			work()
		}
		n.postponed = nil
	}
	switch {
	case kind.IsClient():
		n.Go(startCall, start)
	case kind.start == "":
		n.Finish(startCall, start, func() {})
	default:
		n.invoke(kind.start, start)
	}
	return n
}

func (n *Node) initialise(setup Setup) {
	daemon.MaxRaftState = setup.MaxRaftState
	sim.Initialise(n.solution.Packages[n.kind.Service])
}

// adopt takes what a kind has made. Since 2025, that is a list of a server's parts, which may include its Raft.
func (n *Node) adopt(made reflect.Value) {
	parts := []reflect.Value{made}
	if made.Kind() == reflect.Slice {
		parts = nil
		for index := 0; index < made.Len(); index++ {
			parts = append(parts, made.Index(index))
		}
	}
	for _, part := range parts {
		if part = reflect.ValueOf(part.Interface()); !part.IsValid() || part.Kind() == reflect.Pointer && part.IsNil() {
			continue
		}
		if n.kind.HasRaft && !n.Raft.IsValid() {
			n.Raft = n.raftWithin(part, 3)
		}
		if !n.Raft.IsValid() || part.Type() != n.Raft.Type() {
			n.receivers = append(n.receivers, part)
		}
	}
	if len(n.receivers) == 0 {
		sim.Abort(sim.Misuse, "was not made, because the function that starts it has returned nil",
			"Return the new server or clerk, as MIT's skeleton does.")
	} else if n.kind.HasRaft && !n.Raft.IsValid() {
		sim.Abort(sim.NotJudged, "has no Raft that the tests can find",
			"Create it with raft.Make while the server starts, as MIT's skeleton does.")
	}
	n.Instance = n.receivers[0]
}

// raftWithin finds a Raft that another function than Make has made, within so many levels of fields.
func (n *Node) raftWithin(v reflect.Value, depth int) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v.Kind() == reflect.Pointer && !v.IsNil() && v.Type().Elem().PkgPath() == n.solution.raftPackage() {
		if _, isRaft := v.Interface().(starter); isRaft {
			return v
		}
	}
	if v = reflect.Indirect(v); depth == 0 || v.Kind() != reflect.Struct || !v.CanAddr() {
		return reflect.Value{}
	}
	for index := 0; index < v.NumField(); index++ {
		// Otherwise reflect would not call the methods of an unexported field.
		field := reflect.NewAt(v.Field(index).Type(), unsafe.Pointer(v.Field(index).UnsafeAddr())).Elem()
		if found := n.raftWithin(field, depth-1); found.IsValid() {
			return found
		}
	}
	return reflect.Value{}
}

func (s *Solution) raftPackage() string { return s.Packages["raft"][len(s.Packages["raft"])-1] }
