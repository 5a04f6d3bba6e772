package shardgrp

import (
	"time"

	"6.5840/kvsrv1/rpc"
	tester "6.5840/tester1"
)

// A Clerk calls any group, and remembers each one's leader.
type Clerk struct {
	clnt    *tester.Clnt
	leaders map[string]int
	// HasDoubt is set by each attempt that may have been executed without an answer.
	HasDoubt bool
}

func MakeClerk(clnt *tester.Clnt) *Clerk { return &Clerk{clnt: clnt, leaders: map[string]int{}} }

// Try asks each server once, because the group may be gone.
func (ck *Clerk) Try(servers []string, request Request) (Reply, bool) {
	for range servers {
		var reply Reply
		if ck.clnt.Call(servers[ck.leaders[servers[0]]], "KVServer.Execute", &request, &reply) && reply.Err != rpc.ErrWrongLeader {
			return reply, true
		}
		ck.leaders[servers[0]], ck.HasDoubt = (ck.leaders[servers[0]]+1)%len(servers), true
	}
	time.Sleep(50 * time.Millisecond)
	return Reply{}, false
}
