// Package node does for one server of a solution what MIT's tester does: it calls Make, carries its RPCs, holds its
// persister, and reads its applyCh.
package node

import (
	"reflect"
	"unsafe"

	"quorum/mit/labrpc"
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

// Node is one incarnation of a server.
type Node struct {
	*sim.Server
	ID int
	// Raft is what Make has returned.
	Raft    reflect.Value
	outside Outside
	calls   map[int]*call
	// lastCall is the number of the latest call.
	lastCall int
	service  service
}

// Start calls the solution's Make. The goroutines that Make has started have not run yet, unless it waits for them.
func Start(server *sim.Server, makeRaft reflect.Value, id, size int, disk Disk, outside Outside) *Node {
	n := &Node{Server: server, ID: id, outside: outside, calls: map[int]*call{}}
	peers := make([]*labrpc.ClientEnd, size)
	for to := range peers {
		to := to
		peers[to] = labrpc.NewClientEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
	}
	persister := reflect.New(makeRaft.Type().In(2).Elem())
	state, snapshot := bytesIn(persister, "raftstate"), bytesIn(persister, "snapshot")
	*state, *snapshot = disk.State, disk.Snapshot
	n.OnSave = func() { outside.Save(Disk{*state, *snapshot}) }
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	n.startService(applyCh)
	n.invoke("Make()", func() {
		sim.Initialise()
		arguments := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(id), persister, applyCh}
		n.Raft = reflect.ValueOf(makeRaft.Call(arguments)[0].Interface())
	})
	n.service.wake()
	return n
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

// methods caches the lookups by name, which are slow. The index is -1 if Raft has no such method.
var methods map[string]int = map[string]int{}

func (n *Node) method(name string) reflect.Value {
	index, isKnown := methods[name]
	if !isKnown {
		method, exists := n.Raft.Type().MethodByName(name)
		if index = method.Index; !exists {
			index = -1
		}
		methods[name] = index
	}
	if index < 0 {
		return reflect.Value{}
	}
	return n.Raft.Method(index)
}

// Submit calls Start.
func (n *Node) Submit(command string) (index, term int, isLeader bool) {
	n.invoke("Start()", func() { index, term, isLeader = n.Raft.Interface().(starter).Start(command) })
	return index, term, isLeader
}

// Status starts a goroutine that passes the results of GetState to a function.
func (n *Node) Status(take func(term int, isLeader bool)) {
	n.Go("GetState()", func() { take(n.Raft.Interface().(starter).GetState()) })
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
