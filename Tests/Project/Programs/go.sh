#!/usr/bin/env bash
# `labs --go` tests Rafts that were written for MIT's labs. The designs in the folder Go are correct, and each planted
# bug is one change to a copy.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/go-setup.sh
# go-races.sh tests the race detector.
export LAB_RACES=0

# --- Go's constructs keep their meaning, in each release

# compare VERSION: holds a copy of the folder language, with that go line, to what Go itself does.
compare() {
    rm -rf language && cp -R "$designs/language" language
    copy 2021
    sed -i "s/^go 1.*/go $1/" language/go.mod mine/src/go.mod
    # Its checks would make the runs of two releases differ.
    if [ "$1" = 1.18 ]; then rm language/library122.go; fi
    # With -trimpath, these commands share the compiled standard library with labs.
    (cd language && go run -trimpath ./generate "${GO_SEED:-${1#1.}}" "${GO_PROGRAMS:-25}" >generated.go)
    (cd language && expect 0 ok go test -trimpath -vet=off .)
    cp language/*.go mine/src/raft
    change 'go rf.loop(applyCh)' 'go rf.loop(applyCh); checkSimulated()'
    LAB_RESULTS=$work/go-$(release)-$1.jsonl LAB_SEEDS=3 expect 0 "1 of 1" labs test testPersist1 --go mine
}
language() {
    compare 1.18
    if [ "$(release)" -ge 22 ]; then compare 1.22; fi
}
language
(cd "$kit/Sources/GoBridge" && expect 0 ok go test -trimpath -vet=off ./builder ./codec ./host ./race ./reading)
# .ci/run names a second release.
if [ -n "${OTHER_GO:-}" ]; then
    if [ "$(release)" -lt 22 ]; then expect 2 "asks for Go 1.22" labs test Lab2A --go "$designs/2025"; fi
    first=$(release)
    PATH=$OTHER_GO:$PATH
    holds "the releases differ" test "$first" -ne "$(release)"
    language
    holds "both make the same runs" \
        cmp <(digests "$work/go-$first-1.18.jsonl") <(digests "$work/go-$(release)-1.18.jsonl")
else
    echo "skipped: OTHER_GO does not name the folder bin of a second release of Go"
fi

# --- The spelling of a loop does not change a run

copy 2021
LAB_RESULTS=$work/plain.jsonl expect 0 "1 of 1" labs test testUnreliableAgree --go mine
change $'\tfor {\n\t\tvar out' 'for turn := 0; rf.me >= 0; turn++ { var out'
change 'return rf.disk.Entries[index-rf.disk.Base.Index-1]' \
    'i := 0; for rf.disk.Entries[i].Index != index { i++ }; return rf.disk.Entries[i]'
change 'for ; rf.queued < index; rf.queued++ {' 'for { if rf.queued >= index { break }'
change 'CommandIndex: int(rf.committed)})' 'CommandIndex: int(rf.committed)}); rf.queued = rf.committed'
LAB_RESULTS=$work/respelt.jsonl expect 0 "1 of 1" labs test testUnreliableAgree --go mine
holds "the runs are the same" cmp <(digests "$work/plain.jsonl") <(digests "$work/respelt.jsonl")

# --- Other modules are found where the go command finds them

copy 2021
mkdir -p mine/pause mine/src/vendor/example.com/{tag,tag/internal/text}
printf 'module example.org/pause\n' >mine/pause/go.mod
printf 'package pause\nimport "time"\nfunc Long() { time.Sleep(time.Hour) }\n' >mine/pause/pause.go
printf 'package tag\nimport "example.com/tag/internal/text"\nconst Tag = text.Text\n' \
    >mine/src/vendor/example.com/tag/tag.go
printf 'package text\nconst Text = ""\n' >mine/src/vendor/example.com/tag/internal/text/text.go
printf 'require (\nexample.com/tag v1.0.0\nexample.org/pause v0.0.0\n)\nreplace example.org/pause => ../pause\n' \
    >>mine/src/go.mod
echo 'replace 6.824/labgob => ../labgob // left over, and not required' >>mine/src/go.mod
change '"context"' '"context"; "example.com/tag"; "example.org/pause"'
change 'go rf.loop(applyCh)' 'go rf.loop(applyCh); go pause.Long(); rf.role += tag.Tag'
expect 0 "1 of 1" labs test testInitialElection --go mine
rm -r mine/pause
expect 2 "which go.mod puts in mine/pause" labs test testInitialElection --go mine

# --- Correct designs are safe and live, in three layouts

for year in 2025 2021 2020; do
    copy "$year"
    before=$(find mine -printf '%p %T@\n')
    expect 0 "281 of 281" labs test Lab2 --go mine
    says "Left out: the tests of a cluster of one"
    holds "nothing is written to the folder" test "$before" = "$(find mine -printf '%p %T@\n')"
    if [ "$year" = 2020 ]; then break; fi
    expect 0 "MIT3D:" labs test MIT3D --go "$(dirname "$file")"
    holds "it is built only once" lacks "Built "
done
says "commitIndex rf.commitIndex+1"
expect 2 "has none of these tests" labs test testClusterOfOne --go mine
fails "not judged" testSnapshotBasic 1
says "has no method Snapshot"
says "Lab3B: not judged"

# A change of state that is under way is no violation, whether an event loop makes it or a goroutine with the lock.
passes_midway() { LAB_SEEDS=3 expect 0 "2 of 2" labs test 'Lab2.*(testRejoin|testOverlappingElections)$' --go mine; }
handshake='done := make(chan bool); go func() { done <- true }(); <-done'
for halves in "rf.disk.Term = term; $handshake; rf.disk.Vote = -1" "rf.disk.Term, rf.disk.Vote = term, -1; rf.persist(); $handshake"; do
    copy 2021
    change $'rf.disk.Term, rf.disk.Vote, rf.role = term, -1, "follower"\n\trf.persist()' "$halves"'; rf.role = "follower"; rf.persist()'
    passes_midway
done
copy 2025
change 'rf.currentTerm, rf.votedFor, rf.state = term, -1, follower' \
    'rf.currentTerm = term; time.Sleep(time.Millisecond); rf.votedFor, rf.state = -1, follower'
passes_midway
# But a leader that never steps down is one, even if it sends nothing any more.
copy 2025
change 'rf.currentTerm, rf.votedFor, rf.state = term, -1, follower' \
    'rf.currentTerm, rf.votedFor = term, -1; if rf.state == candidate { rf.state = follower }'
change $'\t\trf.state = follower' 'if rf.state == candidate { rf.state = follower }'
change 'go rf.ticker()' 'go rf.ticker(); go func() { new(sync.Mutex).Lock(); time.Sleep(time.Hour) }()'
fails unelectedLeader testAMuteLeaderStepsDown
copy 2025
change 'rf.currentTerm, rf.votedFor, rf.state = term, -1, follower' 'rf.currentTerm, rf.votedFor = term, -1'
change 'rf.currentTerm != term {' 'false {'
change 'rf.currentTerm != term {' 'false {'
fails unelectedLeader testRejoin
# Dead entries are not part of the log, even if the next entry removes them from the slice.
copy 2020
change 'if position == len(rf.entries) {' 'if position == rf.logLength { rf.entries = rf.entries[:position]'
passes_midway
says "last index rf.logLength"
# The trial run sees no snapshot of a Raft that waits for more entries.
copy 2025
change 'if index > rf.lastIncludedIndex {' 'if index > rf.lastIncludedIndex+15 {'
fails "not judged" testSnapshotBasic

# --- No finding rests on a guess

# The role changes before the term, and the trial run must show which field of a request has the term.
copy 2025
change $'\t\t\trf.campaign()' 'rf.state = candidate; rf.mu.Unlock(); rf.mu.Lock(); if rf.state == candidate { rf.campaign() }'
sed -i -E 's/struct\{ Term, CandidateId/struct{ Round, CandidateId/; /^func \(rf \*Raft\) campaign/,/^func \(rf \*Raft\) lead/ s/args\.Term/args.Round/g' "$file"
# Stepping down may take long, as long as nobody can see the state in between.
change 'rf.currentTerm, rf.votedFor, rf.state = term, -1, follower' \
    'rf.currentTerm = term; if rf.state == leader { time.Sleep(80 * time.Millisecond) }; rf.votedFor, rf.state = -1, follower'
# A goroutine that waits for ever is no deadlock, and neither is a lock that is held until a timer fires.
change 'go rf.ticker()' 'go rf.ticker(); kept := new(sync.Mutex); kept.Lock(); go kept.Lock() // for ever
    if me == 1 && os.Getenv("HOLD") != "" { go func() { time.Sleep(time.Second); rf.mu.Lock(); defer rf.mu.Unlock()
        if rf.state == follower { <-time.After(1100 * time.Millisecond); rf.resetTimer() } }() }'
change '"sync"' '"os"; "sync"'
expect 0 "2 of 2" labs test 'Lab2.*(testReElection|testOverlappingElections)$' --go mine
HOLD=1 expect 0 "a goroutine is stuck:" labs replay testInitialElection --seed 1 --go mine
says "$(line '// for ever'), in Make"
# This leader is elected again within milliseconds, and must then leave its earlier entry uncommitted. That is no stall.
copy 2025
change 'if index > rf.commitIndex {' 'if last, _ := rf.log[len(rf.log)-1].Command.(string); rf.state == leader &&
    index == rf.lastIndex() && (len(last) == 7 && last[:6] == "with S" || last == "lost on its way") {
    rf.campaign() } else if index > rf.commitIndex {'
expect 0 "1 of 1" labs test testTheLastCommand --go mine
expect 0 "1 of 1" labs test 'MIT3D.*testASnapshotEndsWhereTheTermChanges' --go mine
# The trial of this unfinished Raft sees only server 1 in term 1, so the sender's ID looks like the term. A vote for the
# leader would then look like the end of an assumed election.
copy 2025
change $'if rf.state != leader {\n\t\treturn -1' 'if true { return -1'
change '400+rand.Intn(400)' '400+rand.Intn(400)-map[[2]int]int{{1, 0}: 350}[[2]int{rf.me, rf.currentTerm}]'
change 'if !rf.follow(args.Term, reply) {' \
    'if rf.follow(args.Term, reply) { rf.votedFor = args.LeaderId; rf.persist() } else {'
sed -i -E 's/struct\{ Term, CandidateId/struct{ Round, CandidateId/; /^func \(rf \*Raft\) campaign/,/^func \(rf \*Raft\) lead/ s/args\.Term/args.Round/g' "$file"
expect 0 "1 of 1" labs test 'Lab2.*testOverlappingElections$' --go mine
# If GetState() contradicts the role that the tests read, they cannot tell whether the server has stepped down.
copy 2021
change $'rf.disk.Term, rf.disk.Vote, rf.role = term, -1, "follower"\n' \
    'rf.disk.Term, rf.disk.Vote = term, -1; if rf.isDeposed = rf.role == "leader" && len(rf.disk.Entries) == 0; !rf.isDeposed { rf.role = "follower" };'
change $'\t\t\trf.role = "follower"' 'if !rf.isDeposed { rf.role = "follower" }'
change 'int(rf.disk.Term), rf.role == "leader" })' 'int(rf.disk.Term), rf.role == "leader" && !rf.isDeposed })'
change 'queued uint32' 'queued uint32; isDeposed bool'
fails "not judged" testReElection 1
says "GetState() says that it does not lead"
# A seed from the system's device replays, and a pre-vote does not hide the role of a candidate.
copy 2025
change '400+rand.Intn(400)' '400+fromDevice()'
change $'\t\t\trf.campaign()' 'if rf.currentTerm == 0 { go rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{})
    rf.mu.Unlock(); time.Sleep(5 * time.Millisecond); rf.mu.Lock() }; rf.campaign()'
change '"math/rand"' '"os"'
echo 'func fromDevice() int { b := []byte{0}; f, _ := os.Open("/dev/urandom"); f.Read(b); f.Close(); return int(b[0]) }' >>"$file"
expect 0 "candidate 1)" labs test testInitialElection --go mine
# Clerks that count themselves in package-level variables get different IDs.
copy 2021
file=mine/src/kvraft/client.go
change 'return &Clerk{servers: servers, id: time.Now().UnixNano()}' 'clerks.count++; return &Clerk{servers: servers, id: int64(clerks.count)}'
echo 'var clerks = &struct{ count int32 }{}' >>"$file"
expect 0 "2 of 2" labs test 'Lab3A.*(testUnreliableOneKey|testClientsRestart)$' --go mine

# --- Bugs are found, and reported in Go's terms

copy 2025
change 'rf.persist() // the vote' ''
fails notDurable testCrashAfterVote
says "Unsafe behaviour, in 1 test: notDurable."
says "readPersist()"
copy 2025
change ' && isUpToDate {' ' && (isUpToDate || true) {'
fails votedForOutdated testRejoin 10
says "VoteGranted: true"
says "campaigning in term"
says "lastIncludedIndex = 0"
grep " --go mine$" "$work/output" | sort -u >commands
holds "it offers commands" test "$(wc -l <commands)" -ge 3
while IFS= read -r command; do
    status=1
    if [[ $command == *" shrink "* ]]; then status=0; fi
    expect "$status" votedForOutdated bash -c "$command"
done <commands
expect 1 votedForOutdated labs soak testRejoin --seeds 10 --go mine
# After a fix, a shrunk run passes, although it ends before any restart.
copy 2025
change 'index > rf.lastIndex() || index' 'true || index'
expect 0 logMismatch labs shrink testUnreliableAgree --seed 1 --go mine
copy 2025
LAB_RACES=1 LAB_REPLAY=.labs/runs/testUnreliableAgree.json expect 0 "1 of 1 test" \
    labs test Lab2CTests.PersistenceTests/testUnreliableAgree --go mine
holds "it loses no points" lacks "Lab2C: 0 of"
says "Not checked: data races, because LAB_REPLAY"

# Only a delay between the go statement and the lock shows this one.
copy 2025
change 'rf.currentTerm != term { // deposed meanwhile' 'false {'
fails falseLeader testMessagesMeetTimers 10
# And only a delay after Unlock shows this one.
copy 2025
change $'\t\trf.lead()' 'rf.mu.Unlock(); rf.mu.Lock(); rf.lead()'
fails unelectedLeader testANewerTermMeetsTheLastVote 10
copy 2021
change ' && rf.at(index).Term == rf.disk.Term {' ' {'
fails committedOldTerm testOneLeaderAfterAnother 10

copy 2025
change 'time.Sleep(105 * time.Millisecond)' 'time.Sleep(10 * time.Millisecond)'
LAB_SEEDS=1 expect 1 "Unsafe behaviour: none found." labs test 'Lab2.*(testCount|ComesBackSendsNoMore)' --go mine
says "Over MIT's limits, in 1 test: tooManyRPCs. Demands that MIT does not make, in 1 test: tooManyRPCs."

# gob loses a field in lower case, and does not overwrite with zero.
copy 2025
sed -i s/LeaderCommit/leaderCommit/ "$file"
fails noAgreement testBasicAgree 1
says "gob does not send AppendEntriesArgs.leaderCommit"
copy 2025
change 'var reply RequestVoteReply' 'reply := RequestVoteReply{VoteGranted: true}'
fails unelectedLeader testOverlappingElections 10
says "is decoded into a variable whose VoteGranted is set"

# A package-level variable does not outlive a crash.
copy 2025
change 'rf.persister.Save(buffer.Bytes(), rf.snapshot)' 'disks[rf.me] = buffer.Bytes()'
change 'rf.readPersist(persister.ReadRaftState())' 'rf.readPersist(disks[me])'
echo 'var disks = map[int][]byte{}' >>"$file"
fails notDurable testPersist1

# --- Each edition of MIT's tester

# tester CALLS: gives the copy a config.go that makes these calls.
tester() { printf 'package raft\nimport "testing"\nfunc apply(*testing.T) { %s }\n' "$1" >"$(dirname "$file")/config.go"; }
installs='MIT3D.*testSnapshotInstall$'
# A command follows the snapshot that holds it. Only the tester of 2021 ignores that.
copy 2021
change 'rf.committed, rf.queued = uint32(index), uint32(index)' \
    'rf.committed, rf.queued = uint32(index), uint32(index); rf.outbox = append(rf.outbox, ApplyMsg{CommandValid: true, CommandIndex: index})'
tester 'rf.Snapshot(); rf.CondInstallSnapshot()'
expect 0 "1 of 1" labs test "$installs" --go mine
tester 'rf.Snapshot(); rf.CondInstallSnapshot(); cfg.ingestSnap()'
fails applyOrder "$installs" 1
# Since 2023, nothing calls CondInstallSnapshot. This copy also uses the names of 2026.
copy 2025
echo 'func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { panic("left over") }' >>"$file"
change 'rf.readPersist(persister' 'var delay int; labrpc.Unmarshall(labrpc.Marshall(labrpc.MAXDELAY-labrpc.LONGDELAY-labrpc.SHORTDELAY), &delay)
    if delay != 73 { panic(delay) }; tester.AnnotatePoint("", "", ""); tester.PostAnnotatorInfoInterval(tester.GetAnnotatorTimestamp(), "", "")
    rf.readPersist(persister'
change 'go rf.applier(applyCh)' 'go func() { empty := os.Getenv("EMPTY")
    applyCh <- raftapi.ApplyMsg{SnapshotValid: empty == "an empty snapshot", CommandValid: empty == "a command with index 0"}
    rf.applier(applyCh) }()'
change '"sync"' '"os"; "sync"'
expect 0 "1 of 1" labs test "$installs" --go mine
# Only the tests with snapshots mind these messages.
for message in "an empty snapshot" "a command with index 0"; do
    EMPTY=$message expect 1 "Misuse and nondeterminism, in 1 test" labs test '(Lab2.*testBasicAgree|MIT3D.*testSnapshotBasic)$' --go mine
    says "sent $message"
    says "1 of 2 tests"
done

# --- MIT's kvraft

# store: makes `mine` a copy of the design that has one, and `file` its server.go.
store() { copy 2021 && file=mine/src/kvraft/server.go; }
store
expect 0 "Not checked: the size of the duplicate table" labs test Lab3A --go mine/src/kvraft
says "Left out: the tests of a cluster of one"
expect 0 "5 of 5 tests" labs test \
    'Lab3B.*(testSnapshotRPC|testSnapshotSize|testDuplicatesAcrossSnapshots|testAnyTextComesBackFromASnapshot|testASnapshotAnswersNobody)' --go mine
change ' && op.Sequence > kv.state.Last[op.Client]' ''
fails wrongValue testUnreliableOneKey
says "IsDone: true"
says "took effect twice"
store
change 'kv.restore(persister.ReadSnapshot())' 'kv.restore(nil)'
fails wrongValue Lab3BTests.KeyValueSnapshotTests/testSnapshotRecover
store
change 'kv.restore(persister.ReadSnapshot())' ''
fails crashed testUnreliableOneKey 1
says "kvraft/server.go:$(grep -nF 'if kv.state.Last[op.Client] =' "$file" | cut -d : -f 1), in apply"
# A store that does not compile keeps only itself from being tested.
change 'kv.applied = message.CommandIndex' 'kv.applied = "1"'
expect 3 "kvraft/server.go:" labs test Lab3A --go mine
expect 0 "1 of 1" labs test testInitialElection --go mine
copy 2020
expect 2 "there is no package kvraft" labs test Lab3A --go mine

# --- Crashes and deadlocks name their lines

copy 2025
change 'args.PrevLogIndex > rf.lastIndex() { // beyond the log' 'false {'
fails crashed testFailAgree
says "index out of range"
says "$(line 'func (rf *Raft) termAt'), in termAt, called at"
copy 2025
change 'rf.mu.Unlock() // the term is over' ''
fails blocked testReElection
says "by a goroutine that has ended without unlocking"
says "in heartbeats"
copy 2025
change 'rf.mu.Unlock() // before the send' ''
change 'applyCh <- message' 'applyCh <- message; rf.mu.Unlock()'
fails blocked testSnapshotBasic
says "to send on a channel at $(line 'applyCh <- message')"

# --- Accidents end in a report

# Each happens only in a cluster of seven, unless TRIAL is set.
copy 2025
change $'\tgo rf.heartbeats(rf.currentTerm)' 'go rf.heartbeats(rf.currentTerm); rf.runAway()'
change '"sync"' '"os"; "sync"'
cat >>"$file" <<'END'
func (rf *Raft) runAway() {
    if len(rf.peers) < 7 && os.Getenv("TRIAL") == "" { return }
    switch os.Getenv("ACCIDENT") {
    case "memory": for rf.me >= 0 { for range rf.peers { rf.log = append(rf.log, Entry{1, make([]byte, 100)}) } }
    case "saves": for rf.me >= 0 { DPrintf("again"); rf.persist() }
    case "time": for rf.me >= 0 { rand.Read(make([]byte, 100000)) }
    case "goroutines": for rf.me >= 0 { go rf.lastIndex() }
    case "recursion": var again func(); again = func() { rf.lastIndex(); again() }; again()
    case "requests": for range [6000]int{} { go func() { rf.peers[0].Call("Raft.AppendEntries", &AppendEntriesArgs{}, &Reply{}) }() }
    case "retries": for range [50]int{} { go func() { for { rf.peers[(rf.me+1)%2].Call("Raft.AppendEntries", &AppendEntriesArgs{}, &Reply{}) } }() }
    case "storm": var again func(); again = func() { go again() }; again()
    }
}
END
ACCIDENT=memory TRIAL=1 expect 2 "in the trial run, a server fills the memory" labs test testInitialElection --go mine
says "$(line 'case "memory"'), in runAway"
for accident in "memory:fills the memory" "saves:saves or sends" "goroutines:over 50000 goroutines" \
    "requests:over 5000 requests" "retries:the same AppendEntries" \
    "recursion:in a recursion" "storm:start or wake each other"; do
    ACCIDENT=${accident%:*} fails blocked testManyElections 1
    says "${accident#*:}"
    says "at $(line "case \"${accident%:*}\""), in runAway"
done
ACCIDENT=time LAB_WATCHDOG=1 fails blocked testManyElections 1
says "computing for too long at $(line 'case "time"')"

# A damaged builder or program is built again, and each run says which Raft it tests.
cp -R mine/src/raft1 mine/src/raft_new
truncate -s 1000 "$XDG_CACHE_HOME"/quorum/go/raft-*/raft
truncate -s 100000 "$XDG_CACHE_HOME"/quorum/go/builder-*
expect 0 "Built " labs test testInitialElection --go mine
says "The Raft is in mine/src/raft1. Not tested: the Raft in mine/src/raft_new."

# Settings for cross-compiling do not reach the build.
printf 'GOOS=windows\nGOARCH=386\n' >settings
GOENV=$PWD/settings expect 0 "1 of 1" labs test testInitialElection --go mine

# labs watch follows its folder when a copy replaces it.
copy 2025
rounds() { [ "$(grep -c 'waiting for the next save' "$folder/watched")" -ge "$1" ]; }
(cd mine && LAB_STEP=1 exec "$project_labs" --kit "$kit" watch Lab2A --go . >"$folder/watched" 2>&1) &
holds "it tests" eventually rounds 1
cp -Rp mine replacement
sed -i 's/rf.lastApplied++/rf.lastApplied += "1"/' "replacement/${file#mine/}"
rm -r mine && mv replacement mine
holds "it builds the new code" eventually grep -q "does not compile" watched
kill $!

# Without a leader in the trial run, reports still know the candidates.
copy 2025
change ' && isUpToDate {' ' && !isUpToDate {'
expect 1 "rf.state (candidate 1)" labs test testInitialElection --go mine
holds "it has seen a candidate" lacks "seen as a candidate"

# A panic that keeps the trial run from finding the log is the solution's own fault.
copy 2025
change 'func (rf *Raft) Start(command interface{}) (int, int, bool) {' \
    'func (rf *Raft) Start(command interface{}) (int, int, bool) { if command == "command 1" { panic("first") }'
fails crashed testSnapshotBasic 1
says "the trial run has not found its log"

# --- A design that cannot be read is refused, until a function says where its variables are

copy 2025
sed -i -E 's/rf\.commitIndex/rf.settled/g; s/^\tcommitIndex,/\tsettled,/' "$file"
expect 2 "cannot find commitIndex" labs test Lab2A --go mine
sed -n '/^package raft/,$p' "$work/output" | sed 's/rf.commitIndex/rf.settled/' |
    sed 's/view.Role = "follower"/view.Role = []string{"follower", "candidate", "leader"}[rf.state]/' >view.go
expect 0 "QuorumView().CommitIndex" labs test testRejoin --go mine --inspect view.go
# This function ignores snapshots, and that must not look like a violation.
expect 1 "Not judged: 1 test" labs test testSnapshotBasic --go mine --inspect view.go
says "--go mine --inspect view.go"
says "Unsafe behaviour: none found."
sed -i 's/rf.log\[1:\]/rf.log[:1]/' view.go
expect 2 "your QuorumView(), the tests cannot find the log" labs test testRejoin --go mine --inspect view.go

# --- Bad input

copy 2025
change 'rf.lastApplied++' 'rf.lastApplied += "1"'
expect 3 "mine/src/raft1/$(line 'rf.lastApplied += ')" labs test Lab2A --go mine
# The arguments are checked before the code is built.
expect 2 "there is no test" labs test InitialElektion --go mine
expect 2 "is not a number of seeds" labs soak Lab2A --seeds many --go mine
# The tests leave out config.go, which is their limit only if the code needs a name from it that uses package testing.
copy 2021
printf 'package raft\nimport "testing"\nvar quorumSize testing.T\n' >mine/src/raft/config.go
echo 'var _ = &quorumSize' >>"$file"
expect 2 "move what your code needs" labs test Lab2A --go mine
change '_ = &quorumSize' '_ = &quorumSise'
expect 3 "does not compile" labs test Lab2A --go mine
copy 2021
change '"context"' '"context"; _ "os/exec"'
expect 2 "imports os/exec" labs test Lab2A --go mine
copy 2021
change '"context"' '"context"; "io"'
change 'go rf.loop(applyCh)' 'go rf.loop(applyCh); io.Pipe()'
expect 2 "uses io.Pipe, which the tests do not simulate" labs test Lab2A --go mine
says "$(line io.Pipe)"
copy 2025
change 'return rf.currentTerm, rf.state == leader' 'return 0, rf.state == leader'
expect 2 "always returns term 0" labs test Lab2A --go mine
expect 2 "is not a folder" labs test Lab2A --go "$file"
mkdir $'\xbf\xce'
(cd $'\xbf\xce' && expect 2 "is not in UTF-8" labs test Lab2A --go .)
expect 2 "several Rafts" labs test Lab2A --go "$designs"
expect 2 "declares MIT's func Make" labs test Lab2A --go "$designs/language"
expect 2 "both name a solution" labs test Lab2A --go mine --program true
expect 2 "needs --go" labs test Lab2A --inspect view.go
expect 2 "needs Go" env PATH=/nowhere "$project_labs" --kit "$kit" test Lab2A --go mine
copy 2025
ln -s mine/src/raft1 link
change '"sync"' '"sync"; _ "example.com/absent"'
expect 3 "go.mod requires no module that has it" labs test Lab2A --go link
rm mine/src/go.mod
expect 3 "there is no go.mod" labs test Lab2A --go mine
printf '\xff\xfep\0' >"$file"
expect 3 "raft.go:1:1: the file is in UTF-16" labs test Lab2A --go mine
