// Package raft is an event loop without locks, in the layout of 2021. It uses channels, timers, a context and maps, keeps
// pointers to numbered entries in a nested struct, and installs snapshots through CondInstallSnapshot.
package raft

import (
	"bytes"
	"context"
	"math/rand"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
)

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	Snapshot                                  []byte
	CommandIndex, SnapshotIndex, SnapshotTerm int
}

type Entry struct {
	Index, Term uint32
	Cmd         interface{}
}

// Durable is what is saved. Its entries follow Base.
type Durable struct {
	Term    uint32
	Vote    int
	Base    Entry
	Entries []*Entry
}

type progress struct{ next, match uint32 }

type Raft struct {
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	events    chan func()

	disk      Durable
	snapshot  []byte
	role      string
	committed uint32
	voters    map[int]bool
	followers map[int]*progress
	election  *time.Timer
	resign    context.CancelFunc
	// outbox waits for applyCh, and queued is the last index in it.
	outbox []ApplyMsg
	queued uint32
}

// Message is any request or reply.
type Message struct {
	Term                      uint32
	From                      int
	Index, LogTerm, Committed uint32
	Entries                   []*Entry
	Data                      []byte
	Success                   bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, events: make(chan func()), role: "follower", resign: func() {}}
	if data := persister.ReadRaftState(); len(data) > 0 {
		labgob.NewDecoder(bytes.NewReader(data)).Decode(&rf.disk)
	} else {
		rf.disk.Vote = -1
	}
	rf.snapshot, rf.committed, rf.queued = persister.ReadSnapshot(), rf.disk.Base.Index, rf.disk.Base.Index
	rf.election = time.NewTimer(timeout())
	go rf.loop(applyCh)
	return rf
}

func timeout() time.Duration { return time.Duration(400+rand.Int63n(400)) * time.Millisecond }

func (rf *Raft) loop(applyCh chan<- ApplyMsg) {
	for {
		var out chan<- ApplyMsg
		var next ApplyMsg
		if len(rf.outbox) > 0 {
			out, next = applyCh, rf.outbox[0]
		}
		select {
		case event := <-rf.events:
			event()
		case out <- next:
			rf.outbox = rf.outbox[1:]
		case <-rf.election.C:
			if rf.election.Reset(timeout()); rf.role != "leader" {
				rf.campaign()
			}
		}
	}
}

func (rf *Raft) do(event func()) {
	done := make(chan struct{})
	rf.events <- func() {
		defer close(done)
		event()
	}
	<-done
}

func (rf *Raft) postpone() {
	if !rf.election.Stop() {
		<-rf.election.C
	}
	rf.election.Reset(timeout())
}

func (rf *Raft) persist() {
	var buffer bytes.Buffer
	labgob.NewEncoder(&buffer).Encode(rf.disk)
	rf.persister.SaveStateAndSnapshot(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) at(index uint32) *Entry {
	if index == rf.disk.Base.Index {
		return &rf.disk.Base
	}
	return rf.disk.Entries[index-rf.disk.Base.Index-1]
}

func (rf *Raft) last() *Entry { return rf.at(rf.disk.Base.Index + uint32(len(rf.disk.Entries))) }

func (rf *Raft) GetState() (term int, isLeader bool) {
	rf.do(func() { term, isLeader = int(rf.disk.Term), rf.role == "leader" })
	return term, isLeader
}

func (rf *Raft) Start(command interface{}) (index, term int, isLeader bool) {
	rf.do(func() {
		index, term, isLeader = int(rf.last().Index)+1, int(rf.disk.Term), rf.role == "leader"
		if isLeader {
			rf.disk.Entries = append(rf.disk.Entries, &Entry{uint32(index), rf.disk.Term, command})
			rf.persist()
			rf.broadcast()
		}
	})
	return index, term, isLeader
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.do(func() {
		if uint32(index) > rf.disk.Base.Index {
			rf.compact(Entry{Index: uint32(index), Term: rf.at(uint32(index)).Term}, snapshot)
		}
	})
}

func (rf *Raft) CondInstallSnapshot(term, index int, snapshot []byte) (isInstalled bool) {
	rf.do(func() {
		if isInstalled = uint32(index) > rf.committed; isInstalled {
			rf.committed, rf.queued = uint32(index), uint32(index)
			rf.compact(Entry{Index: uint32(index), Term: uint32(term)}, snapshot)
		}
	})
	return isInstalled
}

func (rf *Raft) compact(base Entry, snapshot []byte) {
	var kept []*Entry
	if base.Index <= rf.last().Index && rf.at(base.Index).Term == base.Term {
		kept = rf.disk.Entries[base.Index-rf.disk.Base.Index:]
	}
	rf.disk.Base, rf.disk.Entries, rf.snapshot = base, kept, snapshot
	rf.persist()
}

func (rf *Raft) commit(index uint32) {
	for ; rf.queued < index; rf.queued++ {
		rf.committed = rf.queued + 1
		rf.outbox = append(rf.outbox, ApplyMsg{CommandValid: true, Command: rf.at(rf.committed).Cmd, CommandIndex: int(rf.committed)})
	}
}

func (rf *Raft) observe(term uint32) {
	if term <= rf.disk.Term {
		return
	}
	if rf.resign(); rf.role == "leader" {
		rf.postpone()
	}
	rf.disk.Term, rf.disk.Vote, rf.role = term, -1, "follower"
	rf.persist()
}

// call handles the reply in the loop, unless the term has changed.
func (rf *Raft) call(peer int, method string, request Message, handle func(Message)) {
	request.Term, request.From = rf.disk.Term, rf.me
	go func() {
		var reply Message
		if rf.peers[peer].Call("Raft."+method, &request, &reply) {
			rf.events <- func() {
				if rf.observe(reply.Term); rf.disk.Term == request.Term {
					handle(reply)
				}
			}
		}
	}()
}

func (rf *Raft) campaign() {
	rf.disk.Term, rf.disk.Vote, rf.role, rf.voters = rf.disk.Term+1, rf.me, "candidate", map[int]bool{rf.me: true}
	rf.persist()
	for peer := range rf.peers {
		if peer := peer; peer != rf.me {
			rf.call(peer, "RequestVote", Message{Index: rf.last().Index, LogTerm: rf.last().Term}, func(reply Message) {
				if reply.Success && rf.role == "candidate" {
					if rf.voters[peer] = true; len(rf.voters) > len(rf.peers)/2 {
						rf.lead()
					}
				}
			})
		}
	}
}

func (rf *Raft) RequestVote(request, reply *Message) {
	rf.do(func() {
		rf.observe(request.Term)
		last := rf.last()
		reply.Term = rf.disk.Term
		reply.Success = request.Term == rf.disk.Term && (rf.disk.Vote < 0 || rf.disk.Vote == request.From) &&
			(request.LogTerm > last.Term || request.LogTerm == last.Term && request.Index >= last.Index)
		if reply.Success {
			rf.disk.Vote = request.From
			rf.persist()
			rf.postpone()
		}
	})
}

func (rf *Raft) lead() {
	rf.role, rf.followers = "leader", map[int]*progress{}
	for peer := range rf.peers {
		if peer != rf.me {
			rf.followers[peer] = &progress{next: rf.last().Index + 1}
		}
	}
	rf.broadcast()
	leadership, resign := context.WithCancel(context.Background())
	rf.resign = resign
	go func() {
		ticker := time.NewTicker(105 * time.Millisecond)
		defer ticker.Stop()
		for {
			select {
			case <-leadership.Done():
				return
			case <-ticker.C:
				rf.events <- func() {
					if leadership.Err() == nil {
						rf.broadcast()
					}
				}
			}
		}
	}()
}

func (rf *Raft) broadcast() {
	for peer, p := range rf.followers {
		rf.replicate(peer, p)
	}
}

func (rf *Raft) replicate(peer int, p *progress) {
	base := rf.disk.Base
	if p.next <= base.Index {
		// The follower installs it later, so only the next request shows whether it has done so.
		p.next = base.Index + 1
		rf.call(peer, "InstallSnapshot", Message{Index: base.Index, LogTerm: base.Term, Data: rf.snapshot}, func(Message) {})
		return
	}
	entries := append([]*Entry(nil), rf.disk.Entries[p.next-base.Index-1:]...)
	request := Message{Index: p.next - 1, LogTerm: rf.at(p.next - 1).Term, Entries: entries, Committed: rf.committed}
	p.next = rf.last().Index + 1
	rf.call(peer, "AppendEntries", request, func(reply Message) {
		if reply.Index < p.match {
			reply.Index = p.match
		}
		if reply.Success {
			p.match = reply.Index
			rf.advance(p.match)
		} else if request.Index > p.match && reply.Index+1 < p.next {
			p.next = reply.Index + 1
			rf.replicate(peer, p)
		}
	})
}

func (rf *Raft) advance(index uint32) {
	copies := 1
	for _, p := range rf.followers {
		if p.match >= index {
			copies++
		}
	}
	if index > rf.committed && copies > len(rf.peers)/2 && rf.at(index).Term == rf.disk.Term {
		rf.commit(index)
	}
}

func (rf *Raft) asFollower(request, reply *Message, handle func()) {
	rf.do(func() {
		rf.observe(request.Term)
		if reply.Term = rf.disk.Term; request.Term == rf.disk.Term {
			rf.role = "follower"
			rf.postpone()
			handle()
		}
	})
}

func (rf *Raft) AppendEntries(request, reply *Message) {
	rf.asFollower(request, reply, func() {
		if request.Index > rf.last().Index {
			reply.Index = rf.last().Index
			return
		}
		if request.Index > rf.disk.Base.Index && rf.at(request.Index).Term != request.LogTerm {
			reply.Index = rf.committed
			return
		}
		for offset, entry := range request.Entries {
			if entry.Index > rf.last().Index || entry.Index > rf.disk.Base.Index && rf.at(entry.Index).Term != entry.Term {
				rf.disk.Entries = append(rf.disk.Entries[:entry.Index-rf.disk.Base.Index-1], request.Entries[offset:]...)
				rf.persist()
				break
			}
		}
		reply.Success, reply.Index = true, request.Index+uint32(len(request.Entries))
		if request.Committed > reply.Index {
			request.Committed = reply.Index
		}
		rf.commit(request.Committed)
	})
}

func (rf *Raft) InstallSnapshot(request, reply *Message) {
	rf.asFollower(request, reply, func() {
		rf.outbox = append(rf.outbox, ApplyMsg{
			SnapshotValid: true, Snapshot: request.Data, SnapshotIndex: int(request.Index), SnapshotTerm: int(request.LogTerm),
		})
	})
}
