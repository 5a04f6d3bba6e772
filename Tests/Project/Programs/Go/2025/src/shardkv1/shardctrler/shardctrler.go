// Package shardctrler is the controller of MIT's sharded store of 2025. The key "next" has the latest configuration
// that a controller has claimed, and the key "current" the latest that is complete. Each one's version is its number.
package shardctrler

import (
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

type ShardCtrler struct {
	store  kvtest.IKVClerk
	groups *shardgrp.Clerk
}

func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{kvsrv.MakeClerk(clnt, tester.ServerName(tester.GRP0, 0)), shardgrp.MakeClerk(clnt)}
}

func (sck *ShardCtrler) read(key string) *shardcfg.ShardConfig {
	text, _, _ := sck.store.Get(key)
	return shardcfg.FromString(text)
}

func (sck *ShardCtrler) write(key string, config *shardcfg.ShardConfig) {
	sck.store.Put(key, config.String(), rpc.Tversion(config.Num-1))
}

func (sck *ShardCtrler) Query() *shardcfg.ShardConfig { return sck.read("current") }

func (sck *ShardCtrler) InitConfig(config *shardcfg.ShardConfig) {
	sck.write("next", config)
	sck.write("current", config)
}

func (sck *ShardCtrler) InitController() { sck.complete(sck.read("next")) }

func (sck *ShardCtrler) ChangeConfigTo(next *shardcfg.ShardConfig) {
	sck.write("next", next)
	sck.complete(sck.read("next")) // which may be a rival's
}

func (sck *ShardCtrler) complete(next *shardcfg.ShardConfig) {
	current := sck.Query()
	if current.Num+1 != next.Num {
		return
	}
	for shard, heir := range next.Shards {
		owner := current.Shards[shard]
		if owner == heir {
			continue
		}
		step := func(servers []string, kind string, table kvsrv.Table) (kvsrv.Table, bool) {
			for {
				request := shardgrp.Request{Kind: kind, Shard: shard, Num: next.Num, Table: table}
				if reply, isAnswered := sck.groups.Try(servers, request); isAnswered {
					return reply.Table, true
				} else if sck.Query().Num >= next.Num {
					return nil, false
				}
			}
		}
		table, isDone := step(current.Groups[owner], "Freeze", nil)
		if isDone {
			_, isDone = step(next.Groups[heir], "Install", table)
		}
		if isDone {
			_, isDone = step(current.Groups[owner], "Delete", nil)
		}
		if !isDone {
			return
		}
	}
	sck.write("current", next)
}
