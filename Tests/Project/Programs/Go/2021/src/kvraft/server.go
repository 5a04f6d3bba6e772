// Package kvraft is a store in the style of MIT's Lab 3 of 2021. Its handlers wait on channels, and its snapshots are
// maps in gob.
package kvraft

import (
	"bytes"
	"sync"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raft"
)

type state struct {
	Values map[string]string
	Last   map[int64]int
}

type outcome struct {
	op    Op
	value string
}

type KVServer struct {
	mu      sync.Mutex
	rf      *raft.Raft
	state   state
	applied int
	waiting map[int]chan outcome
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	labgob.Register(Op{})
	applyCh := make(chan raft.ApplyMsg)
	kv := &KVServer{waiting: map[int]chan outcome{}, rf: raft.Make(servers, me, persister, applyCh)}
	kv.restore(persister.ReadSnapshot())
	go func() {
		for message := range applyCh {
			if message.SnapshotValid {
				kv.install(message)
			} else if kv.apply(message) && maxraftstate != -1 && persister.RaftStateSize() >= maxraftstate {
				var buffer bytes.Buffer
				labgob.NewEncoder(&buffer).Encode(kv.state)
				kv.rf.Snapshot(message.CommandIndex, buffer.Bytes())
			}
		}
	}()
	return kv
}

func (kv *KVServer) restore(snapshot []byte) {
	kv.state = state{map[string]string{}, map[int64]int{}}
	labgob.NewDecoder(bytes.NewBuffer(snapshot)).Decode(&kv.state)
}

func (kv *KVServer) install(message raft.ApplyMsg) {
	if kv.rf.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot) {
		kv.restore(message.Snapshot)
		kv.applied = message.SnapshotIndex
	}
}

func (kv *KVServer) apply(message raft.ApplyMsg) bool {
	if message.CommandIndex <= kv.applied {
		return false
	}
	kv.applied = message.CommandIndex
	op := message.Command.(Op)
	if op.Kind != "Get" && op.Sequence > kv.state.Last[op.Client] {
		if kv.state.Last[op.Client] = op.Sequence; op.Kind == "Put" {
			delete(kv.state.Values, op.Key)
		}
		kv.state.Values[op.Key] += op.Value
	}
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if waiter := kv.waiting[kv.applied]; waiter != nil {
		delete(kv.waiting, kv.applied)
		waiter <- outcome{op, kv.state.Values[op.Key]}
	}
	return true
}

func (kv *KVServer) Execute(op *Op, reply *Reply) {
	waiter := make(chan outcome, 1)
	kv.mu.Lock()
	index, _, isLeader := kv.rf.Start(*op)
	if isLeader {
		kv.waiting[index] = waiter
	}
	kv.mu.Unlock()
	if !isLeader {
		return
	}
	select {
	case result := <-waiter:
		if reply.IsDone = result.op == *op; reply.IsDone && op.Kind == "Get" {
			reply.Value = result.value
		}
	case <-time.After(400 * time.Millisecond):
	}
}
