// Package node does for one server or client of a solution what MIT's tester does: it starts that node, carries its
// RPCs, holds its persister, and calls its methods or reads its applyCh.
package node

import (
	"reflect"
	"time"
	"unsafe"

	"quorum/mit/labrpc"
	"quorum/race"
	"quorum/sim"
)

// Outside receives what a node does.
type Outside interface {
	Send(to Address, call int, message []byte)
	Save(Disk)
	// Apply returns whether the service must wait for DidConsume before it reads on.
	Apply(Applied) bool
	// Reach says that the tests' state machine has a new state: after a request, or after a snapshot if that is "".
	Reach(state int64, request string)
}

// Nowhere ignores all that a node does.
type Nowhere struct{}

func (Nowhere) Send(Address, int, []byte) {}
func (Nowhere) Save(Disk)                 {}
func (Nowhere) Apply(Applied) bool        { return false }
func (Nowhere) Reach(int64, string)       {}

// An Address has the name of a machine, or else the number of a peer in the server's own Raft group.
type Address struct {
	Name string
	Peer int
}

// Disk is what a persister holds.
type Disk struct{ State, Snapshot []byte }

// Node is one incarnation of a server or a client. For the race detector, its address puts the tests' calls after its
// start, and each operation of a client after the previous one.
type Node struct {
	*sim.Server
	ID int
	// Raft is valid once the node has one. Instance is the server or the client that its Kind has made.
	Raft, Instance reflect.Value
	// kind is nil for a Raft alone.
	kind *Kind
	// receivers has the values besides Raft whose methods are RPC handlers.
	receivers []reflect.Value
	solution  *Solution
	outside   Outside
	calls     map[int]*call
	// lastCall is the number of the latest call.
	lastCall int
	traffic  traffic
	// postponed has the requests and operations that wait until Instance has been made.
	postponed []func()
	service   service
	locks     map[string]*lock
	ordinal   int
	// nextProbe is when CheckProgress may call GetState again.
	nextProbe time.Duration
}

func newNode(server *sim.Server, solution *Solution, id int, outside Outside) *Node {
	return &Node{Server: server, ID: id, solution: solution, outside: outside, calls: map[int]*call{}}
}

// Start calls the solution's Make. The goroutines that Make has started have not run yet, unless it waits for them.
func Start(server *sim.Server, solution *Solution, id, size int, disk Disk, outside Outside) *Node {
	n := newNode(server, solution, id, outside)
	message := solution.function(makeRaft).Type().In(3).Elem()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, message), 0)
	n.startService(applyCh)
	n.invoke("Make()", func() {
		sim.Initialise(solution.Packages["raft"])
		n.Raft = reflect.ValueOf(n.apply(makeRaft, n.peers(size), id, disk, applyCh).Interface())
		race.Release(n)
	})
	n.service.wake()
	return n
}

func (n *Node) end(to Address) *labrpc.ClientEnd {
	return labrpc.NewClientEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
}

func (n *Node) peers(count int) []*labrpc.ClientEnd {
	ends := make([]*labrpc.ClientEnd, count)
	for peer := range ends {
		ends[peer] = n.end(Address{Peer: peer})
	}
	return ends
}

func (n *Node) persister(t reflect.Type, disk Disk) reflect.Value {
	persister := reflect.New(t.Elem())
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
