// Package shardctrler is the controller of MIT's Lab 4 of 2021.
package shardctrler

import (
	"sort"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raft"
	"6.824/replica"
)

const NShards = 10

type Config struct {
	Num    int
	Shards [NShards]int
	Groups map[int][]string
}

type Op struct {
	Kind                        string
	Client                      int64
	Sequence, Num, Shard, Group int
	Joining                     map[int][]string
	Leaving                     []int
}

type Reply struct {
	IsDone bool
	Config Config
}

type ShardCtrler struct {
	replica *replica.Replica
	configs []Config
	last    map[int64]int
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister) *ShardCtrler {
	labgob.Register(Op{})
	sc := &ShardCtrler{configs: []Config{{}}, last: map[int64]int{}}
	sc.replica = replica.Start(servers, me, persister, -1, sc)
	return sc
}

func (sc *ShardCtrler) Perform(op *Op, reply *Reply) {
	reply.Config, reply.IsDone = sc.replica.Submit(*op).(Config)
}

func (sc *ShardCtrler) Snapshot() []byte { return nil }
func (sc *ShardCtrler) Restore([]byte)   {}

func (sc *ShardCtrler) Execute(request interface{}) interface{} {
	op, latest := request.(Op), sc.configs[len(sc.configs)-1]
	if op.Kind == "Query" && 0 <= op.Num && op.Num < latest.Num {
		return sc.configs[op.Num]
	} else if op.Kind == "Query" || op.Sequence <= sc.last[op.Client] {
		return latest
	}
	sc.last[op.Client] = op.Sequence
	next := Config{latest.Num + 1, latest.Shards, map[int][]string{}}
	for _, groups := range []map[int][]string{latest.Groups, op.Joining} {
		for group, servers := range groups {
			next.Groups[group] = servers
		}
	}
	for _, group := range op.Leaving {
		delete(next.Groups, group)
	}
	if op.Kind != "Move" {
		next.rebalance()
	} else if next.Groups[op.Group] != nil && 0 <= op.Shard && op.Shard < NShards {
		next.Shards[op.Shard] = op.Group
	}
	sc.configs = append(sc.configs, next)
	return Config{}
}

func (c *Config) rebalance() {
	var groups []int
	for group := range c.Groups {
		groups = append(groups, group)
	}
	sort.Ints(groups)
	counts := map[int]int{}
	for _, owner := range c.Shards {
		counts[owner]++
	}
	// The groups that have most keep the larger shares.
	sort.SliceStable(groups, func(i, j int) bool { return counts[groups[i]] > counts[groups[j]] })
	room := map[int]int{}
	for place, group := range groups {
		room[group] = (NShards + len(groups) - 1 - place) / len(groups)
	}
	var spare []int
	for shard, owner := range c.Shards {
		if room[owner]--; room[owner] < 0 {
			spare, c.Shards[shard] = append(spare, shard), 0
		}
	}
	for _, group := range groups {
		for ; room[group] > 0; room[group]-- {
			c.Shards[spare[0]], spare = group, spare[1:]
		}
	}
}
