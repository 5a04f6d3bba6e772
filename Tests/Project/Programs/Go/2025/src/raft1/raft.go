// Package raft is the usual design, in the layout of 2025: one mutex, a condition variable, and loops that sleep.
package raft

import (
	"bytes"
	"math/rand"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

const (
	follower = iota
	candidate
	leader
)

type Entry struct {
	Term    int
	Command interface{}
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int

	currentTerm, votedFor int
	// log[0] stands for the snapshot's last entry.
	log               []Entry
	lastIncludedIndex int
	snapshot          []byte

	state                    int
	commitIndex, lastApplied int
	nextIndex, matchIndex    []int
	deadline                 time.Time
	applyCond                *sync.Cond
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, votedFor: -1, log: []Entry{{}}}
	rf.applyCond = sync.NewCond(&rf.mu)
	rf.readPersist(persister.ReadRaftState())
	rf.resetTimer()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) persist() {
	buffer := new(bytes.Buffer)
	e := labgob.NewEncoder(buffer)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.lastIncludedIndex)
	e.Encode(rf.log)
	rf.persister.Save(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	d.Decode(&rf.currentTerm)
	d.Decode(&rf.votedFor)
	d.Decode(&rf.lastIncludedIndex)
	d.Decode(&rf.log)
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.commitIndex, rf.lastApplied = rf.lastIncludedIndex, rf.lastIncludedIndex
}

func (rf *Raft) lastIndex() int       { return rf.lastIncludedIndex + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.log[index-rf.lastIncludedIndex].Term }

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.state == leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.state != leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.persist()
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.lastIncludedIndex {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index <= rf.lastIndex() && rf.termAt(index) == term {
		log = append(log, rf.log[index-rf.lastIncludedIndex+1:]...)
	}
	rf.log, rf.lastIncludedIndex, rf.snapshot = log, index, snapshot
	rf.persist()
}

func (rf *Raft) applier(applyCh chan raftapi.ApplyMsg) {
	for {
		rf.mu.Lock()
		for rf.lastApplied >= rf.commitIndex {
			rf.applyCond.Wait()
		}
		var message raftapi.ApplyMsg
		if rf.lastApplied < rf.lastIncludedIndex {
			rf.lastApplied = rf.lastIncludedIndex
			message = raftapi.ApplyMsg{
				SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.lastApplied, SnapshotTerm: rf.log[0].Term,
			}
		} else {
			rf.lastApplied++
			command := rf.log[rf.lastApplied-rf.lastIncludedIndex].Command
			message = raftapi.ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied}
		}
		rf.mu.Unlock() // before the send
		applyCh <- message
	}
}

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(400+rand.Intn(400)) * time.Millisecond)
}

// observe handles the term of any message.
func (rf *Raft) observe(term int) {
	if term <= rf.currentTerm {
		return
	}
	if rf.state == leader {
		rf.resetTimer()
	}
	rf.currentTerm, rf.votedFor, rf.state = term, -1, follower
	rf.persist()
}

func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
		if rf.state != leader && time.Now().After(rf.deadline) {
			rf.campaign()
		}
		rf.mu.Unlock()
		time.Sleep(20 * time.Millisecond)
	}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) campaign() {
	rf.currentTerm, rf.votedFor, rf.state = rf.currentTerm+1, rf.me, candidate
	rf.persist()
	rf.resetTimer()
	DPrintf("campaigning in term %d", rf.currentTerm)
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}
	votes := 1
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func(peer int) {
			var reply RequestVoteReply
			if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.observe(reply.Term); rf.state == candidate && rf.currentTerm == args.Term && reply.VoteGranted {
				if votes++; votes > len(rf.peers)/2 {
					rf.lead()
				}
			}
		}(peer)
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	reply.Term = rf.currentTerm
	lastTerm := rf.termAt(rf.lastIndex())
	isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	if args.Term == rf.currentTerm && (rf.votedFor == -1 || rf.votedFor == args.CandidateId) && isUpToDate {
		rf.votedFor, reply.VoteGranted = args.CandidateId, true
		rf.persist() // the vote
		rf.resetTimer()
	}
}

func (rf *Raft) lead() {
	tester.Annotate("raft", "elected", "by a majority")
	rf.state, rf.nextIndex, rf.matchIndex = leader, make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
	}
	go rf.heartbeats(rf.currentTerm)
}

func (rf *Raft) heartbeats(term int) {
	for {
		rf.mu.Lock()
		if rf.currentTerm != term {
			rf.mu.Unlock() // the term is over
			return
		}
		rf.broadcast()
		rf.mu.Unlock()
		time.Sleep(105 * time.Millisecond)
	}
}

func (rf *Raft) broadcast() {
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.replicate(peer, rf.currentTerm)
		}
	}
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type Reply struct {
	Term, NextIndex int
	Success         bool
}

func (rf *Raft) replicate(peer, term int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.currentTerm != term { // deposed meanwhile
		return
	}
	previous := rf.nextIndex[peer] - 1
	var method string
	var args interface{}
	end := rf.lastIndex()
	if previous < rf.lastIncludedIndex {
		method, end = "Raft.InstallSnapshot", rf.lastIncludedIndex
		args = &InstallSnapshotArgs{rf.currentTerm, rf.me, end, rf.log[0].Term, rf.snapshot}
	} else {
		entries := append([]Entry(nil), rf.log[previous-rf.lastIncludedIndex+1:]...)
		method = "Raft.AppendEntries"
		args = &AppendEntriesArgs{rf.currentTerm, rf.me, previous, rf.termAt(previous), rf.commitIndex, entries}
	}
	// Assume that it arrives, so that the next command does not send it again.
	rf.nextIndex[peer] = end + 1
	rf.mu.Unlock()
	var reply Reply
	ok := rf.peers[peer].Call(method, args, &reply)
	rf.mu.Lock()
	if rf.observe(reply.Term); !ok || rf.currentTerm != term {
		return
	}
	if !reply.Success && reply.NextIndex < rf.nextIndex[peer] && reply.NextIndex > rf.matchIndex[peer] {
		rf.nextIndex[peer] = reply.NextIndex
		go rf.replicate(peer, term)
	} else if !reply.Success && previous > rf.matchIndex[peer] && reply.NextIndex <= rf.matchIndex[peer] {
		rf.nextIndex[peer] = rf.matchIndex[peer] + 1
	} else if reply.Success && end > rf.matchIndex[peer] {
		rf.matchIndex[peer] = end
		rf.advance(end)
	}
}

func (rf *Raft) advance(index int) {
	copies := 1
	for _, match := range rf.matchIndex {
		if match >= index {
			copies++
		}
	}
	if index > rf.commitIndex && copies > len(rf.peers)/2 && rf.termAt(index) == rf.currentTerm {
		rf.commit(index)
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.applyCond.Signal()
	}
}

// follow returns whether a request comes from the current leader.
func (rf *Raft) follow(term int, reply *Reply) bool {
	rf.observe(term)
	if reply.Term = rf.currentTerm; term == rf.currentTerm {
		rf.state = follower
		rf.resetTimer()
	}
	return term == rf.currentTerm
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.follow(args.Term, reply) {
		return
	}
	if args.PrevLogIndex > rf.lastIndex() { // beyond the log
		reply.NextIndex = rf.lastIndex() + 1
		return
	}
	if args.PrevLogIndex > rf.lastIncludedIndex && rf.termAt(args.PrevLogIndex) != args.PrevLogTerm {
		reply.NextIndex = rf.commitIndex + 1
		return
	}
	for offset, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + offset
		if index > rf.lastIndex() || index > rf.lastIncludedIndex && rf.termAt(index) != entry.Term {
			rf.log = append(rf.log[:index-rf.lastIncludedIndex], args.Entries[offset:]...)
			rf.persist()
			break
		}
	}
	reply.Success = true
	if end := args.PrevLogIndex + len(args.Entries); end < args.LeaderCommit {
		rf.commit(end)
	} else {
		rf.commit(args.LeaderCommit)
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Success = rf.follow(args.Term, reply); reply.Success && args.LastIncludedIndex > rf.commitIndex {
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
		rf.commit(args.LastIncludedIndex)
	}
}
