#!/usr/bin/env bash
# `labs --go` tests the services of MIT's labs, and whole repositories. The designs in the folder Go are correct.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/go-setup.sh
export LAB_RACES=0
use_current_go || true

# --- A whole repository

copy 2025
expect 0 "in MIT's labs of 2025" labs test --go mine
says "begun of MIT's labs of 2025: Lab 2, kvsrv1; Lab 3, Raft; Lab 4, kvraft1; Lab 5, shardkv1."
says "Lab 1, MapReduce stays with MIT's own tester Lab 2, kvsrv1 MIT2: 100 of 100 points, 12 of 12 tests"
says "Lab 4, kvraft1 MIT4: 97 of 97 points, 32 of 32 tests Lab 5, shardkv1 MIT5: 100 of 100 points, 27 of 27 tests"
says "which shards a group serves (MIT5A.5, MIT5A.12)"
says "Left out: testShutdown"
expect 2 "MIT4 (its Lab 4, kvraft1), MIT5 (its Lab 5, shardkv1)" labs test Lab4 --go mine
expect 2 "Quorum's Lab5 is only for Swift. This looks like MIT's edition of 2025." labs test Lab5 --go mine

# The first lab needs no Raft. A lab that is still the skeleton is not tested, and a report ends the command.
rm -r mine/src/{raft1,shardkv1}
file=mine/src/kvsrv1/lock/lock.go
sed -i '/^func (lk \*Lock) Acquire/,/^}/c func (lk *Lock) Acquire() {}\nvar _, _ = time.Second, rpc.OK' "$file"
file=mine/src/kvsrv1/client.go
change 'return rpc.ErrMaybe' ''
expect 1 "What is wrong in testUnreliableNet" labs test --go mine/src/kvsrv1/lock
says "Lab 2, kvsrv1 MIT2A: "
says "Lab 3, Raft not begun Lab 4, kvraft1 not begun"

# --- The forms of 2026, IDs from a counter or from a common module, and a line of a panic

copy 2025
file=mine/src/kvsrv1/server.go
change 'StartKVServer(' 'StartKVServer(_ *tester.TesterClnt, '
sed -i 's/\[\]tester.IService/[]any/' mine/src/kv*1/server.go
file=mine/src/kvraft1/rsm/rsm.go
change 'applyCh := make' 'maxraftstate = tester.MaxRaftState; applyCh := make'
change '"math/rand"' '"github.com/google/uuid"'
change 'rand.Int63()' 'int64(uuid.New().ID())'
file=mine/src/kvsrv1/lock/lock.go
change 'func (lk *Lock) Acquire() {' 'func (lk *Lock) Acquire() { lk.id = time.Duration(atomic.AddInt64(&locks, 1)).String()'
change '"time"' '"sync/atomic"; "time"'
echo 'var locks int64' >>"$file"
expect 0 "3 of 3 tests" labs test 'testManyClientsReliable|MIT4C.*(testSnapshot|testSnapshotSize)$' --go mine
file=mine/src/kvraft1/client.go
change '"KVServer.Get"' '"KVServer.get"'
fails crashed MIT4BTests.StoreTests/testBasic 1
says 'got a call of "KVServer.get", which names none of its RPC handlers'
change 'servers []string) kvtest' 'servers []string, _ int) kvtest'
expect 2 "need func MakeClerk(*Clnt, []string)" labs test MIT4B --go mine
expect 0 "1 of 1" labs test testRestartReplay --go mine

# Many students let a new leader append a no-op, once they are past MIT's tests of Raft.
copy 2025
change 'go rf.heartbeats(rf.currentTerm)' \
    'rf.log = append(rf.log, Entry{rf.currentTerm, nil}); rf.persist(); go rf.heartbeats(rf.currentTerm)'
file=mine/src/kvraft1/rsm/rsm.go
change 'op := message.Command.(Op)' 'op, isOp := message.Command.(Op); if !isOp { continue }'
expect 0 "all: 6 of 6 points, 2 of 2 tests" labs test 'MIT4[BC].*test(PersistPartition|SnapshotRPC)$' --go mine

# A clerk may take the controller as an interface.
file=mine/src/shardkv1/client.go
sed -i 's/\*shardctrler.ShardCtrler/interface{ Query() *shardcfg.ShardConfig }/; /shardkv1\/shardctrler"/d' "$file"
expect 0 "1 of 1 test" labs test testStaticOneShardGroup --go mine

# A service's races are found too.
if command -v gcc >/dev/null; then
    copy 2025
    file=mine/src/kvsrv1/server.go
    change $'kv.mu.Lock()\n\tdefer kv.mu.Unlock()\n\t*reply = kv.table.Get' '*reply = kv.table.Get'
    LAB_RACES=1 expect 0 "races with the read at kvsrv1/server.go" labs test testPutConcurrentReliable --go mine
fi

# --- The sharded store up to 2024

copy 2021
expect 0 "270 of 270" labs test Lab4 --go mine/src/shardkv
says "(4B.3, 4B.4, 4B.22, 4B.24)"
says "Left out: testAnotherNumberOfShards, testManyAdministrators, testManyClientsComeAndGo"
says "Lab 4 demands more than MIT"
mkdir mine/src/kvsrv
expect 2 "edition of 2024. Write Lab2 (its Lab 3, Raft), Lab3 (its Lab 4, kvraft)" labs test MIT4 --go mine

# What MIT leaves undefined or optional costs its own tests, and never caps the lab.
file=mine/src/shardctrler/server.go
change ' if next.Groups[op.Group] != nil && 0 <= op.Shard && op.Shard < NShards' ''
file=mine/src/shardkv/server.go
change ' && heir != 0 {' ' {'
change 'if heir != 0 {' '{'
change 'if !isHeld || ' 'if !isHeld || !kv.isComplete() || '
expect 1 "Demands that MIT does not make, in 3 tests" labs test \
    'Lab4A.*(testBasic|testRequestsNameWhatIsNotThere)|testTheLastGroupLeaves|testChallenge2Unaffected' --go mine
says "Unsafe behaviour: none found."
holds "the lab is not capped" lacks "capped"

# A server may wait for the controller before it makes its Raft, and need not keep a Config.
copy 2021
file=mine/src/shardkv/server.go
change 'kv.Restore(nil)' 'kv.Restore(nil); ctrler.Query(0)'
change 'State struct {' 'Own shardctrler.Config; type State struct {'
change 'Config shardctrler.Config' 'Config Own'
change 's.Config = next' 's.Config = Own(next)'
expect 0 "3 of 3 tests" labs test 'Lab4B.*(testConcurrent3|testAMasterIsDown|testAShardComesTwice)' --go mine
# A pattern selects only this edition's labs.
expect 0 "all: 8 of 8 points, 2 of 2 tests" labs test 'testBasic$' --go mine
says "labs test 'Lab3A|Lab4A' --go"
# A controller may finish a configuration in place, while it refuses clients.
file=mine/src/shardctrler/server.go
change 'next.rebalance()' \
    'sc.configs = append(sc.configs, next); sc.replica.Raft.GetState(); sc.configs[next.Num].rebalance(); return Config{}'
change 'reply *Reply) {' 'reply *Reply) { if _, isLeader := sc.replica.Raft.GetState(); !isLeader { return }'
expect 0 "1 of 1 test" labs test testSearchConfigurations --go mine
# A controller whose configurations cannot be found is not judged.
change 'configs []Config' 'all *[]*[]Config'
change 'configs: []Config{{}}' 'all: &[]*[]Config{{{}}}'
sed -i 's/sc\.configs/(*(*sc.all)[0])/g' "$file"
fails "not judged" testMulti 1
says "Keep them all in a slice of Config"
