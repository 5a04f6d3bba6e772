package kvsrv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

type Clerk struct {
	clnt   *tester.Clnt
	server string
}

func MakeClerk(clnt *tester.Clnt, server string) kvtest.IKVClerk { return &Clerk{clnt, server} }

func (ck *Clerk) call(method string, args any) (reply rpc.Reply, wasResent bool) {
	for !ck.clnt.Call(ck.server, method, args, &reply) {
		wasResent = true
		time.Sleep(50 * time.Millisecond)
	}
	return reply, wasResent
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply, _ := ck.call("KVServer.Get", &rpc.GetArgs{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	reply, wasResent := ck.call("KVServer.Put", &rpc.PutArgs{Key: key, Value: value, Version: version})
	if wasResent && reply.Err == rpc.ErrVersion {
		return rpc.ErrMaybe
	}
	return reply.Err
}
