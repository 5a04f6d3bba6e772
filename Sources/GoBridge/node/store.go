package node

import (
	"reflect"
	"unsafe"

	"quorum/race"
	"quorum/sim"
)

// StartStore calls the solution's StartKVServer, whose own goroutine reads applyCh.
func StartStore(server *sim.Server, solution *Solution, id, size, maxRaftState int, disk Disk, outside Outside) *Node {
	n := &Node{Server: server, ID: id, solution: solution, outside: outside, calls: map[int]*call{}}
	arguments := []reflect.Value{n.ends(size), reflect.ValueOf(id), n.persister(disk), reflect.ValueOf(maxRaftState)}
	n.invoke("StartKVServer()", func() {
		sim.Initialise(true)
		n.Store = solution.StartKVServer.Call(arguments)[0]
		race.Release(n)
		if n.Raft = fieldOfType(n.Store, solution.Make.Type().Out(0), 3); !n.Raft.IsValid() {
			sim.Abort(sim.NotJudged, "has no field with its Raft when StartKVServer() returns",
				"Keep the result of raft.Make in the KVServer, as MIT's skeleton does in kv.rf.")
		}
	})
	return n
}

// fieldOfType returns the first value of a type that is not nil, within so many levels of fields.
func fieldOfType(v reflect.Value, t reflect.Type, depth int) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v.IsValid() && v.Type() == t && !v.IsZero() {
		return v
	}
	if v = reflect.Indirect(v); depth == 0 || v.Kind() != reflect.Struct || !v.CanAddr() {
		return reflect.Value{}
	}
	for index := 0; index < v.NumField(); index++ {
		// Otherwise reflect would not call the methods of an unexported field.
		field := reflect.NewAt(v.Field(index).Type(), unsafe.Pointer(v.Field(index).UnsafeAddr())).Elem()
		if found := fieldOfType(field, t, depth-1); found.IsValid() {
			return found
		}
	}
	return reflect.Value{}
}

// StartClerk calls the solution's MakeClerk. The ordinal is the number of clerks that were made before.
func StartClerk(server *sim.Server, solution *Solution, size int, ordinal int, outside Outside) *Node {
	if solution.counters == nil {
		solution.counters = findCounters(solution, size)
	}
	n := &Node{Server: server, solution: solution, outside: outside, calls: map[int]*call{}}
	n.Go(makeClerkCall, func() {
		sim.Initialise(true)
		n.advanceCounters(ordinal)
		n.clerk = solution.MakeClerk.Call([]reflect.Value{n.ends(size)})[0]
		if race.Release(n); n.firstOperation != nil {
			n.firstOperation()
		}
	})
	return n
}

type clerk interface {
	Get(key string) string
	Put(key, value string)
	Append(key, value string)
}

// Operate starts a goroutine for a clerk's operation, and passes its result to a function.
func (n *Node) Operate(operation, key, value string, finish func(result string)) {
	perform := func() {
		race.Acquire(n)
		result := ""
		switch ck := n.clerk.Interface().(clerk); operation {
		case "get":
			result = ck.Get(key)
		case "put":
			ck.Put(key, value)
		default:
			ck.Append(key, value)
		}
		race.Release(n)
		finish(result)
	}
	// MakeClerk may wait, for example to register the client.
	if !n.clerk.IsValid() {
		n.firstOperation = perform
		return
	}
	n.Go(operationCall, perform)
}
