package node

import (
	"fmt"
	"reflect"

	"quorum/race"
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

// An Edition says how MIT's tester of one year reads applyCh in the tests with snapshots.
type Edition struct {
	// CallsCondInstall holds in 2021 and 2022.
	CallsCondInstall bool
	// IsStrict holds from 2022 on. Such a tester fails a command that a snapshot has overtaken, a command at index 0,
	// and an empty snapshot.
	IsStrict bool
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
	// installed is the index of the last snapshot that CondInstallSnapshot has accepted, unless the edition is strict.
	installed int
	// takesSnapshots is false until the tests have said so, which they do after the first real message.
	takesSnapshots bool
	// These have come on applyCh, and only a test with snapshots minds.
	hasEmptySnapshot, hasCommandZero bool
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
			} else if s.takesSnapshots && n.solution.Edition.IsStrict && (s.hasEmptySnapshot || s.hasCommandZero) {
				n.refuseEmptyMessage()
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
		if len(snapshot) == 0 && index <= 0 {
			s.hasEmptySnapshot = true
			return applied, false
		}
		return Applied{Index: index, IsSnapshot: true, Snapshot: snapshot, Term: term}, n.installs(term, index, snapshot)
	}
	index := fieldOf[int](message, "CommandIndex")
	isCommand := fieldOf[bool](message, "CommandValid")
	s.hasCommandZero = s.hasCommandZero || isCommand && index == 0
	isValid = isCommand && (index > s.installed || index < 0)
	return Applied{Index: index, Command: fieldOf[any](message, "Command")}, isValid
}

// installs says whether the service takes a snapshot from applyCh.
func (n *Node) installs(term, index int, snapshot []byte) bool {
	if !n.solution.Edition.CallsCondInstall || !n.Raft.IsValid() {
		return true
	}
	raft, asks := n.Raft.Interface().(installer)
	if !asks {
		return true
	}
	isInstalled := n.asSnapshotCall(func() bool { return raft.CondInstallSnapshot(term, index, snapshot) })
	if isInstalled && !n.solution.Edition.IsStrict {
		n.service.installed = index
	}
	return isInstalled
}

// refuseEmptyMessage ends the server, unless CondInstallSnapshot turns its empty snapshot down.
func (n *Node) refuseEmptyMessage() {
	s := &n.service
	const fatal string = " on applyCh. Since 2022, that ends MIT's tests with snapshots."
	if s.hasCommandZero {
		n.Fail(sim.Failure{
			Kind: sim.Misuse, Text: "sent a command with index 0" + fatal,
			Advice: "Does the applier skip the log's dummy entry?",
		})
	} else if n.installs(0, 0, nil) {
		n.Fail(sim.Failure{
			Kind: sim.Misuse, Text: "sent an empty snapshot" + fatal,
			Advice: "Does a new server send a snapshot although it has none?",
		})
	}
	s.hasEmptySnapshot, s.hasCommandZero = false, false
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
	race.Acquire(n)
	sim.Rename(snapshotCall)
	sim.SetStale(true)
	n.service.isSnapshotting = true
	result := function()
	n.service.isSnapshotting = false
	sim.Rename(sim.Service)
	return result
}

// DidConsume says that the tests' service has finished with a message, and whether the test has snapshots.
func (n *Node) DidConsume(takesSnapshots bool) {
	n.service.unconsumed--
	n.service.takesSnapshots = takesSnapshots
	n.service.wake()
}

// hurryService is for a call that waits, perhaps behind a send on applyCh.
func (n *Node) hurryService() {
	if n.service.news != nil && !n.service.isHurried {
		n.service.isHurried = true
		n.service.wake()
	}
}
