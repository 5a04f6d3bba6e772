#!/usr/bin/env bash
# `labs test --go` finds bugs of concurrency, and reports no race in correct code. Most of these bugs are of kinds that
# students have fixed in public repositories.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/go-setup.sh

# races TEST: the copy passes that test, and has a data race.
races() { expect 0 "Data races, which cost no points" labs test "$1" --go mine; }
# finds KIND TEST: the default seeds find the bug without the detector.
finds() { LAB_RACES=0 LAB_FAILURES=1 fails "$1" "$2" 10; }

# --- Correct code has no race, in each release

orders() {
    copy 2021
    cp "$designs"/language/*.go mine/src/raft
    rm mine/src/raft/library122.go
    sed -i 's/^go 1.*/go 1.18/' mine/src/go.mod
    change 'go rf.loop(applyCh)' 'go rf.loop(applyCh); go checkLanguage()'
    expect 0 "Data races: none found." labs test testPersist1 --go mine
    # A Snapshot() without the lock.
    copy 2025
    change $'[]byte) {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()' '[]byte) {'
    races testSnapshotBasic
    says "The write at $(line '= log, index, snapshot'), in compact, races with the read at"
}
orders
if [ -n "${OTHER_GO:-}" ]; then PATH=$OTHER_GO:$PATH && orders; fi

# The command below a race shows the same races again.
listed() { sed -n '/^Data races, which/,/^LAB_SEED=/p' "$work/output"; }
listed >first
expect 0 "races with" bash -c "$(tail -n 1 first)"
holds "the races replay" cmp first <(listed)
LAB_RACES=0 expect 0 "1 of 1" labs test testSnapshotBasic --go mine
holds "the search can be skipped" lacks "Data races"

copy 2025
expect 0 "Data races: none found." labs test '(Lab2C.*testUnreliableAgree|MIT3D.*testSnapshotInstallUnCrash)$' --go mine
copy 2021
expect 0 "Data races: none found." labs test 'Lab3B.*(testSnapshotRPC|testSnapshotUnreliable)$' --go mine

# Without a C compiler, the tests still pass, and say what is missing.
copy 2020
mkdir few
for program in go sh env; do ln -s "$(command -v "$program")" few; done
expect 0 "Not checked: data races, because" env PATH="$PWD/few" "$project_labs" --kit "$kit" test testInitialElection --go mine
says "Install gcc or clang."

# --- Data races

# The standard library's own synchronisation hides none of eight races.
copy 2025
change '"sync"' '"fmt"; "sync"'
change 'go rf.ticker()' 'go rf.ticker(); format()'
{
    echo 'func format() {'
    for _ in $(seq 8); do
        echo '{ shared := 0; for range [2]int{} { go func() { _ = fmt.Sprint(1); shared++; _ = fmt.Sprint(2) }() } }'
    done
    echo '}'
} >>"$file"
races testInitialElection
says "Data races: 8,"
copy 2025
change $'(int, bool) {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()' '(int, bool) {'
races testReElection
says "in GetState"
# A request shares the log's array.
copy 2021
change 'append([]*Entry(nil), rf.disk.Entries[p.next-base.Index-1:]...)' 'rf.disk.Entries[p.next-base.Index-1:]'
races testFigure8Unreliable
says "the encoding of a request at $(line '.Call(')"
# A reply is read although its call has timed out.
copy 2025
change 'ok := rf.peers[peer].Call(method, args, &reply)' 'ok, done := false, make(chan bool, 1)
    go func() { done <- rf.peers[peer].Call(method, args, &reply) }()
    select { case ok = <-done: case <-time.After(25 * time.Millisecond): }'
races testUnreliableAgree
says "The decoding of a reply at $(line 'go func() { done <-')"
# A handler returns before its event has run, because all callers wait on one channel.
copy 2021
change 'events: make(chan func())' 'events: make(chan func(), 64), done: make(chan struct{})'
change 'queued uint32' 'queued uint32; done chan struct{}'
change 'done := make(chan struct{})' 'done := rf.done'
change 'defer close(done)' 'defer func() { done <- struct{}{} }()'
races testUnreliableChurn
says "the encoding of a reply whose handler has returned."
# An older state can replace a newer one on the disk.
copy 2025
change $'command})\n\trf.persist()' 'command}); index, term, state, snapshot := rf.lastIndex(), rf.currentTerm, rf.encode(), rf.snapshot
    rf.mu.Unlock(); rf.persister.Save(state, snapshot); rf.mu.Lock(); if rf.currentTerm != term { return index, term, true }'
change 'return rf.lastIndex(), rf.currentTerm, true' 'return index, term, true'
change 'rf.persister.Save(buffer.Bytes(), rf.snapshot)' 'return buffer.Bytes()'
change 'func (rf *Raft) persist() {' 'func (rf *Raft) persist() { rf.persister.Save(rf.encode(), rf.snapshot) }
    func (rf *Raft) encode() []byte {'
races testUnreliableAgree
says "save at $(line 'Save(state, snapshot)'), in Start"

# --- Races between critical sections

copy 2021
change $'\trf.do(func() {\n\t\tindex, term, isLeader = ' '_, isLeader = rf.GetState(); rf.do(func() { index, term, _ = '
# If the term has a leader already, an invariant finds the entry first.
LAB_RACES=0 LAB_SEEDS=10 LAB_FAILURES=1 expect 1 "Unsafe behaviour, in 1 test" labs test testFigure8Unreliable --go mine
says "from Start(), but is a follower in that term"
says "The call was last interrupted at raft.go:"
says "role leader -> follower"
copy 2025
change 'return rf.lastIndex(), rf.currentTerm, true' 'rf.mu.Unlock(); rf.mu.Lock(); return rf.lastIndex(), rf.currentTerm, rf.state == leader'
finds wrongSubmission testConcurrentStarts
says "but that call has appended its command at index"
copy 2025
change 'return rf.currentTerm, rf.state == leader' 'leads := rf.state == leader; rf.mu.Unlock(); rf.mu.Lock(); return rf.currentTerm, leads'
finds unelectedLeader testManyElections
says "from GetState(), but is a follower in that term"

# --- Deadlocks

# The applier sends, under its lock, to a handler that has timed out.
copy 2021
file=mine/src/kvraft/server.go
change 'make(chan outcome, 1)' 'make(chan outcome)'
change 'case <-time.After(400 * time.Millisecond):' 'case <-time.After(400 * time.Millisecond):
    kv.mu.Lock(); if kv.waiting[index] == waiter { delete(kv.waiting, index) }; kv.mu.Unlock()'
finds blocked testOnePartition
says "waits to send on a channel at kvraft/server.go"
# The ticker and the handlers take two locks in opposite orders.
copy 2025
change 'me        int' 'me int; timerLock sync.Mutex'
change 'rf.deadline = time.Now()' 'rf.timerLock.Lock(); defer rf.timerLock.Unlock(); rf.deadline = time.Now()'
change 'time.Sleep(20 * time.Millisecond)' 'time.Sleep(20 * time.Millisecond)
    rf.timerLock.Lock(); rf.GetState(); rf.timerLock.Unlock()'
finds blocked testReElection
says "by the first goroutine."
says "$(line 'defer rf.timerLock.Unlock()'), in resetTimer"
says "$(line 'rf.GetState(); rf.timerLock'), in ticker"
copy 2025
change 'mu        sync.Mutex' 'mu sync.RWMutex'
change $'(int, bool) {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()' '(int, bool) { rf.mu.RLock(); defer rf.mu.RUnlock() // again'
change 'time.Sleep(20 * time.Millisecond)' 'time.Sleep(20 * time.Millisecond); rf.mu.RLock(); rf.GetState(); rf.mu.RUnlock()'
finds blocked testReElection
says "$(line '// again'), in GetState, waits for a read lock, behind the Lock() of a goroutine"
# A cycle counts even if the server goes on working.
copy 2025
change 'go rf.ticker()' 'go rf.ticker(); var locks [2]sync.Mutex
    for first := 0; first < 2; first++ { go func(a, b *sync.Mutex) {
        for { a.Lock(); b.Lock(); b.Unlock(); a.Unlock(); time.Sleep(5 * time.Millisecond) } }(&locks[first], &locks[1-first]) }'
finds blocked testInitialElection
says "by the first goroutine."
