// Package kvsrv is the single server of MIT's Lab 2 of 2025.
package kvsrv

import (
	"sync"

	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// Table has the state of all three stores.
type Table map[string]rpc.Reply

func (t Table) Get(key string) rpc.Reply {
	if found, exists := t[key]; exists {
		return found
	}
	return rpc.Reply{Err: rpc.ErrNoKey}
}

func (t Table) Put(args rpc.PutArgs) rpc.Reply {
	if found, exists := t[args.Key]; !exists && args.Version > 0 {
		return rpc.Reply{Err: rpc.ErrNoKey}
	} else if args.Version != found.Version {
		return rpc.Reply{Err: rpc.ErrVersion}
	}
	t[args.Key] = rpc.Reply{Value: args.Value, Version: args.Version + 1, Err: rpc.OK}
	return rpc.Reply{Err: rpc.OK}
}

type KVServer struct {
	mu    sync.Mutex
	table Table
}

func StartKVServer(_ []*labrpc.ClientEnd, _ tester.Tgid, _ int, _ *tester.Persister) []tester.IService {
	return []tester.IService{&KVServer{table: Table{}}}
}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.table.Get(args.Key)
}

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.table.Put(*args)
}
