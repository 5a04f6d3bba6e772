package node

import (
	"fmt"
	"reflect"

	"quorum/sim"
)

// Applied is a message from applyCh.
type Applied struct {
	Index int
	// Command is nil for a snapshot, and for a no-op.
	Command    any
	IsSnapshot bool
	Snapshot   []byte
	// Term is that of a snapshot.
	Term int
}

// As in MIT's tester, one goroutine both reads applyCh and calls Snapshot. So a Raft that holds its lock while it sends
// on applyCh deadlocks here too.
type service struct {
	news chan struct{}
	// unconsumed counts the messages that the tests' service has not finished with.
	unconsumed int
	// isHurried lets it read one more message all the same.
	isHurried      bool
	snapshots      []Applied
	isSnapshotting bool
	// installed is the index of the last snapshot that CondInstallSnapshot has accepted.
	installed int
}

const snapshotCall string = "Snapshot()"

type snapshotter interface{ Snapshot(int, []byte) }

// installer is part of the labs of 2021 and 2022.
type installer interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

func (s *service) isWaiting() bool { return s.unconsumed > 0 && !s.isSnapshotting }

func (s *service) wake() { sim.To(s.news).Offer(struct{}{}) }

func (n *Node) startService(applyCh reflect.Value) {
	s := &n.service
	s.news = make(chan struct{}, 1)
	n.Go(sim.Service, func() {
		for {
			if len(s.snapshots) > 0 {
				n.takeSnapshot()
			} else if s.unconsumed > 0 && !s.isHurried || !n.Raft.IsValid() && !s.isHurried {
				sim.Receive(s.news)
			} else if !n.read(applyCh) {
				applyCh = reflect.Zero(applyCh.Type())
			}
		}
	})
}

// read waits for a message or for news, and returns false if applyCh is closed.
func (n *Node) read(applyCh reflect.Value) bool {
	s := &n.service
	message := reflect.New(applyCh.Type().Elem()).Elem()
	receiving := sim.FromAny(applyCh, message)
	if sim.Select(false, receiving, &sim.From(s.news).Case) != 0 {
		return true
	}
	s.isHurried = false
	if applied, isValid := n.interpret(message); isValid && n.outside.Apply(applied) {
		s.unconsumed++
	}
	return receiving.OK
}

func (n *Node) interpret(message reflect.Value) (applied Applied, isValid bool) {
	s := &n.service
	if snapshot, isSnapshot := fieldOf[[]byte](message, "Snapshot"), fieldOf[bool](message, "SnapshotValid"); isSnapshot {
		index, term := fieldOf[int](message, "SnapshotIndex"), fieldOf[int](message, "SnapshotTerm")
		// Many solutions apply their empty snapshot when they start, which MIT's tester ignores.
		if len(snapshot) == 0 && index <= 0 {
			return applied, false
		}
		if n.Raft.IsValid() {
			if raft, asks := n.Raft.Interface().(installer); asks {
				if !n.asSnapshotCall(func() bool { return raft.CondInstallSnapshot(term, index, snapshot) }) {
					return applied, false
				}
				s.installed = index
			}
		}
		return Applied{Index: index, IsSnapshot: true, Snapshot: snapshot, Term: term}, true
	}
	index := fieldOf[int](message, "CommandIndex")
	// MIT's tester ignores a dummy entry at index 0, and commands that CondInstallSnapshot has overtaken.
	isValid = fieldOf[bool](message, "CommandValid") && (index > s.installed || index < 0)
	return Applied{Index: index, Command: fieldOf[any](message, "Command")}, isValid
}

func fieldOf[T any](message reflect.Value, name string) (value T) {
	if field := message.FieldByName(name); field.IsValid() {
		value, _ = field.Interface().(T)
	}
	return value
}

// CanSnapshot says whether the solution has the method Snapshot, which the labs have had since 2021.
func (n *Node) CanSnapshot() bool {
	_, exists := n.Raft.Interface().(snapshotter)
	return exists
}

// Snapshot lets the service call the solution's Snapshot before it reads on.
func (n *Node) Snapshot(index int, data []byte) {
	n.Enter()
	if !n.CanSnapshot() {
		n.Fail(sim.Failure{
			Kind:   sim.NotJudged,
			Text:   fmt.Sprintf("got a snapshot up to index %d, but has no method Snapshot(index int, snapshot []byte).", index),
			Advice: "MIT's Raft lab has had snapshots since 2021. Add that method, or leave out the tests that call it.",
		})
		return
	}
	n.service.snapshots = append(n.service.snapshots, Applied{Index: index, Snapshot: data})
	n.service.wake()
}

func (n *Node) takeSnapshot() {
	next := n.service.snapshots[0]
	n.service.snapshots = n.service.snapshots[1:]
	n.asSnapshotCall(func() bool {
		n.Raft.Interface().(snapshotter).Snapshot(next.Index, next.Snapshot)
		return true
	})
}

func (n *Node) asSnapshotCall(function func() bool) bool {
	sim.Rename(snapshotCall)
	n.service.isSnapshotting = true
	result := function()
	n.service.isSnapshotting = false
	sim.Rename(sim.Service)
	return result
}

// DidConsume says that the tests' service has finished with a message.
func (n *Node) DidConsume() {
	n.service.unconsumed--
	n.service.wake()
}

// hurryService is for a call that waits, perhaps behind a send on applyCh.
func (n *Node) hurryService() {
	if n.service.news != nil && !n.service.isHurried {
		n.service.isHurried = true
		n.service.wake()
	}
}
