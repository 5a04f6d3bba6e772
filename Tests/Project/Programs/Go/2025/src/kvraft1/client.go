package kvraft

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	leader  int
}

func MakeClerk(clnt *tester.Clnt, servers []string) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, servers: servers}
}

func (ck *Clerk) call(method string, args any) (rpc.Reply, bool) {
	for attempt := 1; ; attempt++ {
		var reply rpc.Reply
		if ck.clnt.Call(ck.servers[ck.leader], method, args, &reply) && reply.Err != rpc.ErrWrongLeader {
			return reply, attempt > 1
		}
		if ck.leader = (ck.leader + 1) % len(ck.servers); attempt%len(ck.servers) == 0 {
			time.Sleep(50 * time.Millisecond)
		}
	}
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
