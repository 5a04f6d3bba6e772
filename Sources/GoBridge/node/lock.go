package node

import (
	"reflect"

	"quorum/sim"
)

// A lock's gets and puts must be in the tests' history. So the lock does not call the clerk itself: the operation
// returns what the lock asks for, the tests perform that, and the operation resume brings the result.
type lock struct {
	// instance is invalid until MakeLock has returned.
	instance reflect.Value
	// outcomes has an ask, or nothing when Acquire or Release has returned.
	outcomes chan ask
	// asked is the ask that the tests are performing.
	asked ask
}

type ask struct {
	operation *Operation
	answer    chan Operation
}

// spareLock lets findCounters make a lock and acquire it. Either step may take an ID from a counter.
var spareLock *Kind = &Kind{Service: "lock", make: func(n *Node, _ Setup) reflect.Value {
	stored, version := "", uint64(0)
	instance := n.makeLock("lock", func(operation, _, value string, expected uint64) (string, uint64, string) {
		switch {
		case operation == "put" && expected == version:
			stored, version = value, version+1
		case version == 0:
			return "", 0, "ErrNoKey"
		case operation == "put":
			return "", 0, "ErrVersion"
		}
		return stored, version, "OK"
	})
	n.method(instance, "Acquire")
	return instance
}}

// useLock performs acquire, release or resume.
func (n *Node) useLock(o Operation) Result {
	if !n.solution.Has("lock") {
		sim.Abort(sim.Misuse, "is to use a lock, but the solution has no package kvsrv1/lock", "Test MIT2A instead.")
	} else if n.locks == nil {
		n.locks = map[string]*lock{}
		sim.Initialise(without(n.solution.Packages["lock"], n.solution.Packages["kvsrv1"]))
		// A client has several locks, and acquires them many times.
		n.advanceCounters(n.solution.counters[spareLock], 100_000*n.ordinal)
	}
	l := n.locks[o.Lock]
	if l == nil {
		l = &lock{outcomes: make(chan ask)}
		n.locks[o.Lock] = l
	}
	if o.Operation == "resume" {
		sim.To(l.asked.answer).Send(o)
	} else {
		sim.Go(func() {
			// MakeLock may use the clerk too, so it waits for the first call.
			if !l.instance.IsValid() {
				l.instance = n.makeLock(o.Lock, l.ask)
			}
			n.method(l.instance, map[string]string{"acquire": "Acquire", "release": "Release"}[o.Operation])
			sim.To(l.outcomes).Send(ask{})
		})
	}
	l.asked = sim.Receive(l.outcomes)
	return Result{Asks: l.asked.operation}
}

// A clerk performs a get or a put, and returns a value, a version and MIT's name of the error.
type clerk = func(operation, key, value string, version uint64) (string, uint64, string)

// LockClerk is MIT's IKVClerk, with the solution's types of a version and of an error.
type LockClerk[Version ~uint64, Err ~string] struct{ perform clerk }

func NewLockClerk[Version ~uint64, Err ~string](perform clerk) *LockClerk[Version, Err] {
	return &LockClerk[Version, Err]{perform}
}

func (c *LockClerk[Version, Err]) Get(key string) (string, Version, Err) {
	value, version, err := c.perform("get", key, "", 0)
	return value, Version(version), Err(err)
}

func (c *LockClerk[Version, Err]) Put(key, value string, version Version) Err {
	_, _, err := c.perform("put", key, value, uint64(version))
	return Err(err)
}

func (n *Node) makeLock(name string, perform clerk) reflect.Value {
	return n.apply("lock.MakeLock", n.apply("lock.clerk", perform), name)
}

func (l *lock) ask(operation, key, value string, version uint64) (string, uint64, string) {
	// No key reaches a version that the protocol cannot spell.
	if version >= 1<<53 {
		version = 1<<53 - 1
	}
	a := ask{&Operation{Operation: operation, Key: key, Value: value, Version: version}, make(chan Operation, 1)}
	sim.To(l.outcomes).Send(a)
	answer := sim.Receive(a.answer)
	for err, result := range resultsByError {
		if result == answer.Result {
			return answer.Value, answer.Version, err
		}
	}
	panic("the tests have resumed a lock without a result")
}

func without(all, others []string) (rest []string) {
	isOther := map[string]bool{}
	for _, other := range others {
		isOther[other] = true
	}
	for _, item := range all {
		if !isOther[item] {
			rest = append(rest, item)
		}
	}
	return rest
}
