// Package shardkv has the clerk of MIT's sharded store of 2025.
package shardkv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

type Clerk struct {
	sck    *shardctrler.ShardCtrler
	groups *shardgrp.Clerk
	config *shardcfg.ShardConfig
}

func MakeClerk(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) kvtest.IKVClerk {
	return &Clerk{sck, shardgrp.MakeClerk(clnt), sck.Query()}
}

func (ck *Clerk) call(kind string, args rpc.PutArgs) rpc.Reply {
	request := shardgrp.Request{Kind: kind, Args: args, Shard: shardcfg.Key2Shard(args.Key)}
	for ck.groups.HasDoubt = false; ; ck.config = ck.sck.Query() {
		reply, isAnswered := ck.groups.Try(ck.config.Groups[ck.config.Shards[request.Shard]], request)
		if isAnswered && reply.Err != rpc.ErrWrongGroup {
			return reply.Reply
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply := ck.call("Get", rpc.PutArgs{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	err := ck.call("Put", rpc.PutArgs{Key: key, Value: value, Version: version}).Err
	if err == rpc.ErrVersion && ck.groups.HasDoubt {
		return rpc.ErrMaybe
	}
	return err
}
