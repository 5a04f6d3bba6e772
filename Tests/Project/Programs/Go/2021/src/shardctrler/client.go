package shardctrler

import (
	"math/rand"
	"time"

	"6.824/labrpc"
	"6.824/replica"
)

type Clerk struct {
	servers          []*labrpc.ClientEnd
	id               int64
	sequence, leader int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk { return &Clerk{servers: servers, id: rand.Int63()} }

func (ck *Clerk) Join(groups map[int][]string) { ck.perform(Op{Kind: "Join", Joining: groups}) }
func (ck *Clerk) Leave(groups []int)           { ck.perform(Op{Kind: "Leave", Leaving: groups}) }
func (ck *Clerk) Move(shard, group int)        { ck.perform(Op{Kind: "Move", Shard: shard, Group: group}) }
func (ck *Clerk) Query(number int) Config      { return ck.perform(Op{Kind: "Query", Num: number}) }

func (ck *Clerk) perform(op Op) Config {
	ck.sequence++
	op.Client, op.Sequence = ck.id, ck.sequence
	for attempt := 1; ; attempt++ {
		var reply Reply
		if replica.Call(ck.servers[ck.leader], "ShardCtrler.Perform", &op, &reply) && reply.IsDone {
			return reply.Config
		}
		if ck.leader = (ck.leader + 1) % len(ck.servers); attempt%len(ck.servers) == 0 {
			time.Sleep(50 * time.Millisecond)
		}
	}
}
