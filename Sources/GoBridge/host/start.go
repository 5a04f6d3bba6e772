package host

import (
	"time"

	"quorum/node"
	"quorum/reading"
	"quorum/sim"
)

var delayChances []float64 = []float64{1.0 / 32, 1.0 / 8, 1.0 / 3}

func (s *server) start(e *event) {
	machine := sim.NewServer(s.now, e.Seed)
	machine.DelayChance = delayChances[e.Seed%uint64(len(delayChances))]
	// A client has no state that the invariants read, and a server has none until it has started.
	machine.IsAsReported = func() bool { return true }
	if s.wantsVariables = e.WantsVariables; s.wantsVariables {
		machine.Note = func(text string) { s.notes.begin("log").text("text", text).json("isAside", []byte("true")).end() }
	}
	s.size, s.waitsForService = e.Servers, true
	s.disk = copyOf(e)
	s.reported.state = reading.State{Role: "follower", VotedFor: -1}
	kind := node.Kinds[e.Kind]
	s.kind, s.hasRaft = e.Kind, kind == nil || kind.HasRaft
	s.Node = &node.Node{Server: machine}
	switch {
	case kind == nil && !s.solution.Has("raft"):
		// The tests start a Raft to learn what the program says about itself.
		s.hasRaft = false
	case kind == nil:
		s.Node = node.Start(machine, s.solution, e.ID, e.Servers, copyOf(e), s)
	case !s.solution.Has(kind.Service):
		s.Fail(sim.Failure{
			Kind: sim.Misuse, Text: "cannot be started, because " + s.absent[kind.Service] + ".",
			Advice: "To test the labs that you have begun, run labs test with --go, and name no lab.",
		})
	case e.Kind == "master" && s.layout.HidesConfigs:
		s.Fail(sim.Failure{
			Kind: sim.NotJudged, Text: "keeps its configurations where the tests cannot find them.",
			Advice: "Keep them all in a slice of Config within the server, as MIT's skeleton does in configs.",
		})
	default:
		s.startKind(kind, e)
	}
	if s.hasRaft {
		s.HasChanged, s.IsAsReported = s.hasNews, s.isAsReported
	}
}

func copyOf(e *event) node.Disk {
	return node.Disk{State: append([]byte(nil), e.Bytes...), Snapshot: append([]byte(nil), e.SnapshotBytes...)}
}

func (s *server) startKind(kind *node.Kind, e *event) {
	setup := node.Setup{
		ID: e.ID, Size: e.Servers, MaxRaftState: -1, Group: e.Group, Disk: copyOf(e), Addresses: e.Addresses, Ordinal: e.Ordinal,
	}
	if e.MaxRaftState != nil {
		setup.MaxRaftState = *e.MaxRaftState
	}
	// Nodes start at the same instant, and many take an ID from the clock. A server's must not go back in a restart.
	if s.Skew = time.Duration(e.Seed % uint64(time.Second)); !kind.IsClient() {
		s.Skew = time.Duration(100*e.Group+e.ID) * time.Microsecond
	}
	s.Node = node.StartKind(s.Server, s.solution, kind, setup, s)
	if !s.hasRaft || s.Raft.IsValid() || s.Failure != nil {
		return
	}
	// The server waits before it makes its Raft. Until then, the invariants must see what that Raft will restore.
	spare := node.Start(sim.NewServer(0, 0), s.solution, e.ID, e.Servers, copyOf(e), node.Nowhere{})
	if s.Failure = spare.Failure; s.Failure == nil {
		s.restored.state, s.restored.log = s.layout.Read(spare)
	}
	spare.Kill()
}
