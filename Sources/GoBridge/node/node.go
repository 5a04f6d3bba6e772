// Package node does for one server of a solution what MIT's tester does: it calls Make, carries its RPCs, holds its
// persister, and reads its applyCh.
package node

import (
	"reflect"
	"time"
	"unsafe"

	"quorum/mit/labrpc"
	"quorum/race"
	"quorum/sim"
)

// Outside receives what a server does.
type Outside interface {
	Send(to, call int, message []byte)
	Save(Disk)
	// Apply returns whether the service must wait for DidConsume before it reads on.
	Apply(Applied) bool
}

// Disk is what a persister holds.
type Disk struct{ State, Snapshot []byte }

// Solution has the functions by which MIT's tester reaches a solution. Those of the store may be invalid.
type Solution struct {
	Make, StartKVServer, MakeClerk reflect.Value
	Edition                        Edition
	// counters has the result of findCounters, once a clerk has started.
	counters map[string]int64
}

// Node is one incarnation of a server or a clerk. For the race detector, its address puts the tests' calls after Make,
// and each operation of a clerk after the previous one.
type Node struct {
	*sim.Server
	ID int
	// Raft, Store and clerk are what Make, StartKVServer and MakeClerk have returned, if they were called.
	Raft, Store, clerk reflect.Value
	solution           *Solution
	outside            Outside
	calls              map[int]*call
	// lastCall is the number of the latest call.
	lastCall int
	traffic  traffic
	// firstOperation waits until MakeClerk has returned.
	firstOperation func()
	service        service
	// nextProbe is when CheckProgress may call GetState again.
	nextProbe time.Duration
}

// Start calls the solution's Make. The goroutines that Make has started have not run yet, unless it waits for them.
func Start(server *sim.Server, solution *Solution, id, size int, disk Disk, outside Outside) *Node {
	n := &Node{Server: server, ID: id, solution: solution, outside: outside, calls: map[int]*call{}}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, solution.Make.Type().In(3).Elem()), 0)
	arguments := []reflect.Value{n.ends(size), reflect.ValueOf(id), n.persister(disk), applyCh}
	n.startService(applyCh)
	n.invoke("Make()", func() {
		sim.Initialise(false)
		n.Raft = reflect.ValueOf(solution.Make.Call(arguments)[0].Interface())
		race.Release(n)
	})
	n.service.wake()
	return n
}

func (n *Node) ends(count int) reflect.Value {
	ends := make([]*labrpc.ClientEnd, count)
	for to := range ends {
		to := to
		ends[to] = labrpc.NewClientEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
	}
	return reflect.ValueOf(ends)
}

func (n *Node) persister(disk Disk) reflect.Value {
	persister := reflect.New(n.solution.Make.Type().In(2).Elem())
	state, snapshot := bytesIn(persister, "raftstate"), bytesIn(persister, "snapshot")
	*state, *snapshot = disk.State, disk.Snapshot
	n.OnSave = func() { n.outside.Save(Disk{*state, *snapshot}) }
	return persister
}

// bytesIn returns an unexported field of the solution's own Persister. The builder has checked that it exists.
func bytesIn(persister reflect.Value, name string) *[]byte {
	return (*[]byte)(unsafe.Pointer(persister.Elem().FieldByName(name).UnsafeAddr()))
}

// invoke runs a call that must return without time passing.
func (n *Node) invoke(name string, function func()) {
	if g := n.Finish(name, function, n.hurryService); g != nil {
		n.FailWaiting("did not return from "+name+", which must not wait for a peer or a timer", g)
	}
}

// Submit calls Start, and passes its results to a function. That happens before Submit returns, unless IsResultKnown
// has allowed otherwise.
func (n *Node) Submit(command string, take func(index, term int, isLeader bool)) {
	n.traffic.commands++
	n.invoke("Start()", func() {
		race.Acquire(n)
		sim.NoteInterruptions()
		take(n.Raft.Interface().(starter).Start(command))
	})
}

// Status starts a goroutine that passes the results of GetState to a function.
func (n *Node) Status(take func(term int, isLeader bool)) {
	n.Go(statusCall, func() {
		race.Acquire(n)
		sim.NoteInterruptions()
		take(n.Raft.Interface().(starter).GetState())
	})
}

type starter interface {
	Start(command any) (int, int, bool)
	GetState() (int, bool)
}

// IsLeader asks GetState outside the run. There is no answer if that would have to wait.
func (n *Node) IsLeader() (isLeader, hasAnswered bool) {
	defer func() { _ = recover() }()
	n.Inspect(func() { _, isLeader = n.Raft.Interface().(starter).GetState() })
	return isLeader, true
}
