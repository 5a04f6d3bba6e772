// Package shardcfg has the names of MIT's package that a solution needs, and one that the tests must leave out.
package shardcfg

import (
	"encoding/json"
	"hash/fnv"
	"testing"

	tester "6.5840/tester1"
)

const (
	NShards             = 12
	Gid1    tester.Tgid = 1
)

type ShardConfig struct {
	Num    int
	Shards [NShards]tester.Tgid
	Groups map[tester.Tgid][]string
}

func Key2Shard(key string) int {
	hash := fnv.New32a()
	hash.Write([]byte(key))
	return int(hash.Sum32() % NShards)
}

func FromString(text string) (config *ShardConfig) {
	json.Unmarshal([]byte(text), &config)
	return config
}

func (c *ShardConfig) String() string {
	text, _ := json.Marshal(c)
	return string(text)
}

func (c *ShardConfig) CheckConfig(t *testing.T) { t.Parallel() }
