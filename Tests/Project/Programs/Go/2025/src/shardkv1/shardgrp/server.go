// Package shardgrp is a group of MIT's sharded store of 2025.
package shardgrp

import (
	"bytes"

	"6.5840/kvraft1/rsm"
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	tester "6.5840/tester1"
)

// A Request is a Get or a Put, or a Freeze, an Install or a Delete of a shard.
type Request struct {
	Kind       string
	Args       rpc.PutArgs
	Shard, Num int
	Table      kvsrv.Table
}

type Reply struct {
	rpc.Reply
	Table kvsrv.Table
}

type Shard struct {
	// Num is the last configuration that has moved the shard to this group or away.
	Num      int
	IsServed bool
	Table    kvsrv.Table
}

type KVServer struct {
	rsm    *rsm.RSM
	shards [shardcfg.NShards]Shard
}

func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	labgob.Register(rsm.Op{})
	labgob.Register(Request{})
	kv := &KVServer{}
	for index := range kv.shards {
		kv.shards[index].IsServed = gid == shardcfg.Gid1
	}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

func (kv *KVServer) DoOp(request any) any {
	r := request.(Request)
	shard, reply := &kv.shards[r.Shard], Reply{Reply: rpc.Reply{Err: rpc.OK}}
	switch {
	case r.Kind == "Freeze" && r.Num >= shard.Num:
		shard.Num, shard.IsServed, reply.Table = r.Num, false, copied(shard.Table)
	case r.Kind == "Install" && r.Num > shard.Num:
		*shard = Shard{r.Num, true, copied(r.Table)}
	case r.Kind == "Delete" && r.Num == shard.Num:
		shard.Table = nil
	case r.Kind != "Get" && r.Kind != "Put":
	case !shard.IsServed:
		reply.Err = rpc.ErrWrongGroup
	case r.Kind == "Get":
		reply.Reply = shard.Table.Get(r.Args.Key)
	default:
		if shard.Table == nil {
			shard.Table = kvsrv.Table{}
		}
		reply.Reply = shard.Table.Put(r.Args)
	}
	return reply
}

func copied(table kvsrv.Table) kvsrv.Table {
	result := kvsrv.Table{}
	for key, value := range table {
		result[key] = value
	}
	return result
}

func (kv *KVServer) Snapshot() []byte {
	var buffer bytes.Buffer
	labgob.NewEncoder(&buffer).Encode(kv.shards)
	return buffer.Bytes()
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.shards = [shardcfg.NShards]Shard{}
	labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.shards)
}

func (kv *KVServer) Execute(request *Request, reply *Reply) {
	var response any
	if reply.Err, response = kv.rsm.Submit(*request); reply.Err == rpc.OK {
		*reply = response.(Reply)
	}
}
