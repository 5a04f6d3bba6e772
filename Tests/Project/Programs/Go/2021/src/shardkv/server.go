// Package shardkv is the sharded store of MIT's Lab 4 of 2021, with both challenges. The old owner pushes each shard.
package shardkv

import (
	"bytes"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raft"
	"6.824/replica"
	"6.824/shardctrler"
)

type Op struct {
	Kind, Key, Value string
	Client           int64
	Sequence         int
}

type Reply struct {
	IsDone bool
	Value  string
}

type Shard struct {
	Values map[string]string
	Last   map[int64]int
}

// A Transfer gives a shard to the group that owns it in a configuration.
type Transfer struct {
	Num, Shard int
	Data       Shard
	Servers    []string
}

// A Receipt says that a transfer has arrived.
type Receipt struct{ Num, Shard int }

type State struct {
	Config shardctrler.Config
	// Holders has the last group that has owned each shard, and Shards those that this group holds.
	Holders  [shardctrler.NShards]int
	Shards   map[int]Shard
	Outgoing map[Receipt]Transfer
}

type ShardKV struct {
	replica *replica.Replica
	gid     int
	makeEnd func(string) *labrpc.ClientEnd
	state   State
	// isSending has the transfers for which this server has a goroutine.
	isSending map[Receipt]bool
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate, gid int,
	ctrlers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *ShardKV {
	for _, request := range []interface{}{Op{}, Transfer{}, Receipt{}, shardctrler.Config{}} {
		labgob.Register(request)
	}
	ctrler := shardctrler.MakeClerk(ctrlers)
	kv := &ShardKV{gid: gid, makeEnd: makeEnd, isSending: map[Receipt]bool{}}
	kv.Restore(nil)
	kv.replica = replica.Start(servers, me, persister, maxraftstate, kv)
	go kv.whileLeading(func(term int) { kv.poll(ctrler) })
	ledTerm := 0
	go kv.whileLeading(func(term int) {
		// Until a leader commits an entry of its own, it does not know its group's state.
		if term != ledTerm && kv.replica.Submit(Receipt{}) != nil {
			ledTerm = term
		}
		kv.startTransfers()
	})
	return kv
}

func (kv *ShardKV) whileLeading(work func(term int)) {
	for ; ; time.Sleep(80 * time.Millisecond) {
		if term, isLeader := kv.replica.Raft.GetState(); isLeader {
			work(term)
		}
	}
}

func (kv *ShardKV) poll(ctrler *shardctrler.Clerk) {
	kv.replica.Lock()
	next, isComplete := kv.state.Config.Num+1, kv.isComplete()
	kv.replica.Unlock()
	if !isComplete {
		return
	}
	if config := ctrler.Query(next); config.Num == next {
		kv.replica.Submit(config)
	}
}

func (kv *ShardKV) isComplete() bool {
	for shard, owner := range kv.state.Config.Shards {
		if _, isHeld := kv.state.Shards[shard]; owner == kv.gid && !isHeld {
			return false
		}
	}
	return true
}

func (kv *ShardKV) startTransfers() {
	kv.replica.Lock()
	defer kv.replica.Unlock()
	for receipt, transfer := range kv.state.Outgoing {
		if !kv.isSending[receipt] {
			kv.isSending[receipt] = true
			go kv.send(receipt, transfer)
		}
	}
}

func (kv *ShardKV) send(receipt Receipt, transfer Transfer) {
	for _, name := range transfer.Servers {
		var reply Reply
		if replica.Call(kv.makeEnd(name), "ShardKV.Install", &transfer, &reply) && reply.IsDone {
			kv.replica.Submit(receipt)
			break
		}
	}
	kv.replica.Lock()
	defer kv.replica.Unlock()
	delete(kv.isSending, receipt)
}

func (kv *ShardKV) Perform(op *Op, reply *Reply) { *reply, _ = kv.replica.Submit(*op).(Reply) }

func (kv *ShardKV) Install(transfer *Transfer, reply *Reply) {
	kv.replica.Lock()
	isEarly := transfer.Num > kv.state.Config.Num
	kv.replica.Unlock()
	if !isEarly {
		*reply, _ = kv.replica.Submit(*transfer).(Reply)
	}
}

func (kv *ShardKV) Execute(request interface{}) interface{} {
	s := &kv.state
	switch r := request.(type) {
	case Op:
		return kv.use(r)
	case shardctrler.Config:
		if r.Num == s.Config.Num+1 && kv.isComplete() {
			kv.reconfigure(r)
		}
	case Transfer:
		if _, isHeld := s.Shards[r.Shard]; r.Num == s.Config.Num && !isHeld {
			s.Shards[r.Shard] = r.Data.copied()
		}
		return Reply{IsDone: r.Num <= s.Config.Num}
	case Receipt:
		delete(s.Outgoing, r)
	}
	return Reply{}
}

func (kv *ShardKV) use(op Op) Reply {
	shard, isHeld := kv.state.Shards[key2shard(op.Key)]
	if !isHeld || kv.state.Config.Shards[key2shard(op.Key)] != kv.gid {
		return Reply{}
	} else if op.Kind == "Get" {
		return Reply{true, shard.Values[op.Key]}
	}
	if op.Sequence > shard.Last[op.Client] {
		if shard.Last[op.Client] = op.Sequence; op.Kind == "Put" {
			delete(shard.Values, op.Key)
		}
		shard.Values[op.Key] += op.Value
	}
	return Reply{IsDone: true}
}

func (kv *ShardKV) reconfigure(next shardctrler.Config) {
	s := &kv.state
	for shard, heir := range next.Shards {
		if holder := s.Holders[shard]; holder == 0 && heir == kv.gid {
			s.Shards[shard] = Shard{}.copied()
		} else if holder == kv.gid && heir != kv.gid && heir != 0 {
			s.Outgoing[Receipt{next.Num, shard}] = Transfer{next.Num, shard, s.Shards[shard], next.Groups[heir]}
			delete(s.Shards, shard)
		}
		if heir != 0 {
			s.Holders[shard] = heir
		}
	}
	s.Config = next
}

func (s Shard) copied() Shard {
	result := Shard{map[string]string{}, map[int64]int{}}
	for key, value := range s.Values {
		result.Values[key] = value
	}
	for client, sequence := range s.Last {
		result.Last[client] = sequence
	}
	return result
}

func (kv *ShardKV) Snapshot() []byte {
	var buffer bytes.Buffer
	labgob.NewEncoder(&buffer).Encode(kv.state)
	return buffer.Bytes()
}

func (kv *ShardKV) Restore(snapshot []byte) {
	kv.state = State{Shards: map[int]Shard{}, Outgoing: map[Receipt]Transfer{}}
	labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.state)
	for index, shard := range kv.state.Shards {
		kv.state.Shards[index] = shard.copied()
	}
}
