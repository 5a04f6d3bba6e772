// Package kvraft is the replicated store of MIT's Lab 4 of 2025.
package kvraft

import (
	"bytes"

	"6.5840/kvraft1/rsm"
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

type KVServer struct {
	rsm   *rsm.RSM
	table kvsrv.Table
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	if gid != Gid {
		panic("the store is not in MIT's group")
	}
	labgob.Register(rsm.Op{})
	labgob.Register(rpc.GetArgs{})
	labgob.Register(rpc.PutArgs{})
	kv := &KVServer{table: kvsrv.Table{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

func (kv *KVServer) DoOp(request any) any {
	if args, isPut := request.(rpc.PutArgs); isPut {
		return kv.table.Put(args)
	}
	return kv.table.Get(request.(rpc.GetArgs).Key)
}

func (kv *KVServer) Snapshot() []byte {
	var buffer bytes.Buffer
	labgob.NewEncoder(&buffer).Encode(kv.table)
	return buffer.Bytes()
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.table = kvsrv.Table{}
	labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.table)
}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.Reply) { kv.submit(*args, reply) }
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.Reply) { kv.submit(*args, reply) }

func (kv *KVServer) submit(request any, reply *rpc.Reply) {
	var response any
	if reply.Err, response = kv.rsm.Submit(request); reply.Err == rpc.OK {
		*reply = response.(rpc.Reply)
	}
}
