// Package replica has what the shard controller and the sharded store share: the way through Raft and back.
package replica

import (
	"math/rand"
	"sync"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raft"
)

type Command struct {
	ID      int64
	Request interface{}
}

// A Machine's methods are called with the replica's lock.
type Machine interface {
	Execute(request interface{}) interface{}
	Snapshot() []byte
	Restore([]byte)
}

type Replica struct {
	sync.Mutex
	Raft    *raft.Raft
	waiting map[int64]chan interface{}
}

func Start(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int, machine Machine) *Replica {
	labgob.Register(Command{})
	applyCh := make(chan raft.ApplyMsg)
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		machine.Restore(snapshot)
	}
	r := &Replica{Raft: raft.Make(servers, me, persister, applyCh), waiting: map[int64]chan interface{}{}}
	go func() {
		applied := 0
		for message := range applyCh {
			r.Lock()
			if message.SnapshotValid && r.Raft.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot) {
				applied = message.SnapshotIndex
				machine.Restore(message.Snapshot)
			} else if message.CommandValid && message.CommandIndex > applied {
				applied = message.CommandIndex
				command := message.Command.(Command)
				if result, waiter := machine.Execute(command.Request), r.waiting[command.ID]; waiter != nil {
					waiter <- result
				}
				if maxraftstate != -1 && persister.RaftStateSize() >= maxraftstate {
					r.Raft.Snapshot(applied, machine.Snapshot())
				}
			}
			r.Unlock()
		}
	}()
	return r
}

// Submit returns nil if it does not know the result.
func (r *Replica) Submit(request interface{}) interface{} {
	command, waiter := Command{rand.Int63(), request}, make(chan interface{}, 1)
	r.Lock()
	r.waiting[command.ID] = waiter
	r.Unlock()
	defer func() {
		r.Lock()
		defer r.Unlock()
		delete(r.waiting, command.ID)
	}()
	if _, _, isLeader := r.Raft.Start(command); isLeader {
		select {
		case result := <-waiter:
			return result
		case <-time.After(500 * time.Millisecond):
		}
	}
	return nil
}

// Call is labrpc's, but gives up after a second. The reply is valid only if it returns true.
func Call(end *labrpc.ClientEnd, method string, args, reply interface{}) bool {
	done := make(chan bool, 1)
	go func() { done <- end.Call(method, args, reply) }()
	select {
	case ok := <-done:
		return ok
	case <-time.After(time.Second):
		return false
	}
}
