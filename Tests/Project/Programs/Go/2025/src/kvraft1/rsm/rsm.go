// Package rsm is the replicated state machine of MIT's Lab 4 of 2025.
package rsm

import (
	"math/rand"
	"sync"
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	raft "6.5840/raft1"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type Op struct {
	ID      int64
	Request any
}

type StateMachine interface {
	DoOp(any) any
	Snapshot() []byte
	Restore([]byte)
}

type RSM struct {
	mu      sync.Mutex
	rf      raftapi.Raft
	waiting map[int64]chan any
}

func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM {
	applyCh := make(chan raftapi.ApplyMsg)
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		sm.Restore(snapshot)
	}
	rsm := &RSM{rf: raft.Make(servers, me, persister, applyCh), waiting: map[int64]chan any{}}
	go func() {
		for message := range applyCh {
			if message.SnapshotValid {
				sm.Restore(message.Snapshot)
				continue
			}
			op := message.Command.(Op)
			rsm.answer(op.ID, sm.DoOp(op.Request))
			if maxraftstate != -1 && persister.RaftStateSize() >= maxraftstate {
				rsm.rf.Snapshot(message.CommandIndex, sm.Snapshot())
			}
		}
	}()
	return rsm
}

func (rsm *RSM) Raft() raftapi.Raft { return rsm.rf }

func (rsm *RSM) answer(id int64, response any) {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	if waiter := rsm.waiting[id]; waiter != nil {
		delete(rsm.waiting, id)
		waiter <- response
	}
}

func (rsm *RSM) Submit(request any) (rpc.Err, any) {
	op, waiter := Op{rand.Int63(), request}, make(chan any, 1)
	rsm.mu.Lock()
	rsm.waiting[op.ID] = waiter
	rsm.mu.Unlock()
	defer rsm.answer(op.ID, nil)
	_, term, isLeader := rsm.rf.Start(op)
	for turn := 0; isLeader && turn < 10; turn++ {
		select {
		case response := <-waiter:
			return rpc.OK, response
		case <-time.After(100 * time.Millisecond):
			current, _ := rsm.rf.GetState()
			isLeader = current == term
		}
	}
	return rpc.ErrWrongLeader, nil
}
