package shardkv

import (
	"math/rand"
	"time"

	"6.824/labrpc"
	"6.824/replica"
	"6.824/shardctrler"
)

func key2shard(key string) int {
	if key == "" {
		return 0
	}
	return int(key[0]) % shardctrler.NShards
}

type Clerk struct {
	ctrler   *shardctrler.Clerk
	makeEnd  func(string) *labrpc.ClientEnd
	config   shardctrler.Config
	leaders  map[int]int
	id       int64
	sequence int
}

func MakeClerk(ctrlers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *Clerk {
	return &Clerk{ctrler: shardctrler.MakeClerk(ctrlers), makeEnd: makeEnd, leaders: map[int]int{}, id: rand.Int63()}
}

func (ck *Clerk) Get(key string) string    { return ck.perform("Get", key, "") }
func (ck *Clerk) Put(key, value string)    { ck.perform("Put", key, value) }
func (ck *Clerk) Append(key, value string) { ck.perform("Append", key, value) }

func (ck *Clerk) perform(kind, key, value string) string {
	ck.sequence++
	for ; ; ck.config = ck.ctrler.Query(-1) {
		op := Op{kind, key, value, ck.id, ck.sequence}
		group := ck.config.Shards[key2shard(key)]
		servers := ck.config.Groups[group]
		for range servers {
			var reply Reply
			if replica.Call(ck.makeEnd(servers[ck.leaders[group]%len(servers)]), "ShardKV.Perform", &op, &reply) && reply.IsDone {
				return reply.Value
			}
			ck.leaders[group]++
		}
		time.Sleep(80 * time.Millisecond)
	}
}
