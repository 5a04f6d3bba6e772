#!/usr/bin/env bash
# The known bugs of the later labs are found in MIT's Go too. Each is named after an entry of Tests/LAB/Bugs.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/go-setup.sh
export LAB_RACES=0
use_current_go || true

# bug NAME FILE: makes `mine` a fresh copy of the design that has this file, for `change`.
bug() {
    echo "$1:"
    holds "it is a known bug" test -n "$(compgen -G "$kit/Tests/*/Bugs/$1*")"
    if [ -f "$designs/2025/src/$2" ]; then copy 2025; else copy 2021; fi
    file=mine/src/$2
}

# --- MIT2

bug newer-version-is-accepted kvsrv1/server.go
change 'args.Version != found.Version' 'args.Version > found.Version'
fails wrongValue testReliablePut 1
bug server-remembers-puts kvsrv1/server.go
change '*reply = kv.table.Put(*args)' '*reply = kv.table.Put(*args); kv.puts = append(kv.puts, *args)'
change 'table Table' 'table Table; puts []rpc.PutArgs'
fails memoryGrows testMemPutManyClientsReliable 1
bug resent-put-reports-wrong-version kvsrv1/client.go
change 'return rpc.ErrMaybe' ''
fails notLinearizable testUnreliableNet
bug maybe-counts-as-acquired kvsrv1/lock/lock.go
change 'version) == rpc.OK' 'version) != rpc.ErrVersion'
fails twoHolders testManyClientsUnreliable 10
says "last put before it acquired"
bug maybe-counts-as-refused kvsrv1/lock/lock.go
change 'holder == lk.id || ' ''
fails lockUnavailable testOneClientUnreliable 10

# --- MIT4

bug request-ids-restart-at-zero kvraft1/rsm/rsm.go
change 'Op{rand.Int63(), request}' 'Op{atomic.AddInt64(&requests, 1), request}'
change '"math/rand"' '"sync/atomic"'
echo 'var requests int64' >>"$file"
fails wrongResponse testRestartSubmit
bug only-the-leader-executes kvraft1/rsm/rsm.go
change 'op := message.Command.(Op)' 'op := message.Command.(Op); if _, isLeader := rsm.rf.GetState(); !isLeader { continue }'
fails replicaLags MIT4ATests.StateMachineTests/testBasic 1
bug a-deposed-leader-keeps-its-calls kvraft1/rsm/rsm.go
change ' && turn < 10' ''
change 'current == term' 'current >= term'
fails unanswered testLeaderPartition
bug a-snapshot-has-the-previous-index kvraft1/rsm/rsm.go
change 'Snapshot(message.CommandIndex,' 'Snapshot(message.CommandIndex-1,'
fails replicasDiverge MIT4CTests.SnapshotTests/testSnapshot
bug the-store-is-not-restored kvraft1/server.go
change 'labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.table)' ''
fails notLinearizable MIT4CTests.SnapshotTests/testSnapshotRecover
bug leader-reads-locally kvraft1/server.go
change '{ kv.submit(*args, reply) }' \
    '{ if _, isLeader := kv.rsm.Raft().GetState(); isLeader { *reply = kv.table.Get(args.Key) } else { reply.Err = rpc.ErrWrongLeader } }'
fails notLinearizable testSearchReplicatedStore
bug clerk-never-says-maybe kvraft1/client.go
change 'return rpc.ErrMaybe' ''
fails notLinearizable MIT4BTests.StoreTests/testUnreliable

# --- MIT5

bug frozen-shard-answers-gets shardkv1/shardgrp/server.go
change 'case !shard.IsServed:' 'case !shard.IsServed && (r.Kind == "Put" || shard.Table == nil):'
fails notLinearizable testDelayedDeletion
holds "no hint rests on the shards that a group serves, which are unknown" lacks "not serve"
bug deletion-keeps-the-data shardkv1/shardgrp/server.go
change 'shard.Table = nil' ''
fails stateTooLarge testDeleteBasic 1
bug second-installation-overwrites shardkv1/shardgrp/server.go
change 'r.Num > shard.Num' 'r.Num >= shard.Num'
fails notLinearizable testSearchRivalControllers 10
bug doubt-is-forgotten-at-the-next-group shardkv1/client.go
change 'time.Sleep(50 * time.Millisecond)' 'time.Sleep(50 * time.Millisecond); ck.groups.HasDoubt = false'
fails notLinearizable testSearchMoves 10
bug new-controller-completes-nothing shardkv1/shardctrler/shardctrler.go
change '{ sck.complete(sck.read("next")) }' '{}'
fails changeIncomplete testRecoverCtrler 1

# --- Lab 4A

bug rebalancing-in-a-dictionarys-order shardctrler/server.go
change 'sort.Ints(groups)' ''
fails configurationsDiffer testSameConfigurationOnAllServers 1
bug leave-changes-history shardctrler/server.go
change 'delete(next.Groups, group)' 'delete(next.Groups, group); delete(latest.Groups, group)'
fails configurationsDiffer Lab4ATests.ShardMasterTests/testBasic 1
bug rebalancing-favours-low-numbers shardctrler/server.go
change 'return counts[groups[i]] > counts[groups[j]]' 'return false'
fails needlessMoves testMinimalTransfers 1
bug master-remembers-no-requests shardctrler/server.go
change 'sc.last[op.Client] = op.Sequence' ''
fails unexpectedCommit testRepeatedMovesUndoNothing

# --- Lab 4B

bug duplicate-table-stays-behind shardkv/server.go
change 'Transfer{next.Num, shard, s.Shards[shard],' 'Transfer{next.Num, shard, Shard{Values: s.Shards[shard].Values},'
fails wrongValue testUnreliable2 10
bug clerk-numbers-each-attempt shardkv/client.go
change 'op := Op{' 'ck.sequence++; op := Op{'
fails wrongValue testConcurrent3
bug execution-checks-only-ownership shardkv/server.go
change 'if !isHeld || kv.state' 'if !isHeld { shard = Shard{}.copied() }; if kv.state'
fails notLinearizable testJoinLeave
bug configurations-are-skipped shardkv/server.go
change 'ctrler.Query(next); config.Num == next' 'ctrler.Query(-1); config.Num >= next'
change 'r.Num == s.Config.Num+1' 'r.Num > s.Config.Num'
fails unanswered testSeveralConfigurationsBehind 1
bug hand-over-tried-once shardkv/server.go
change 'delete(kv.isSending, receipt)' ''
fails unanswered testRestartInAMigration 3
