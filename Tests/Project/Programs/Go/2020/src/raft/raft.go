// Package raft has the habits that are hardest to simulate, in the layout of 2020: a package-level generator with a
// fixed seed, a loop that never sleeps, one that counts milliseconds, and a log that begins at 0 and keeps dead entries.
package raft

import (
	"bytes"
	"math/rand"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"../labgob"
	"../labrpc"
)

var random = rand.New(rand.NewSource(1))

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Entry struct {
	Epoch int
	Value interface{}
}

type Raft struct {
	sync.RWMutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int

	term, votedFor int
	entries        []Entry
	logLength      int

	identity    byte
	ticksLeft   int
	commitIndex int32
	next, match []int
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	runtime.GOMAXPROCS(8)
	rf := &Raft{peers: peers, persister: persister, me: me, votedFor: -1, identity: 'F', commitIndex: -1}
	if data := persister.ReadRaftState(); data != nil {
		d := labgob.NewDecoder(bytes.NewBuffer(data))
		d.Decode(&rf.term)
		d.Decode(&rf.votedFor)
		d.Decode(&rf.entries)
		rf.logLength = len(rf.entries)
	}
	rf.postpone()
	go rf.tick()
	go rf.apply(applyCh)
	return rf
}

func (rf *Raft) persist() {
	buffer := new(bytes.Buffer)
	e := labgob.NewEncoder(buffer)
	e.Encode(rf.term)
	e.Encode(rf.votedFor)
	e.Encode(rf.entries[:rf.logLength])
	rf.persister.SaveRaftState(buffer.Bytes())
}

func (rf *Raft) postpone() { rf.ticksLeft = 400 + random.Intn(400) }

func (rf *Raft) termAt(position int) int {
	if position < 0 {
		return 0
	}
	return rf.entries[position].Epoch
}

func (rf *Raft) put(position int, entry Entry) {
	if position == len(rf.entries) {
		rf.entries = append(rf.entries, entry)
	}
	rf.entries[position], rf.logLength = entry, position+1
}

func (rf *Raft) GetState() (int, bool) {
	rf.RLock()
	defer rf.RUnlock()
	return rf.term, rf.identity == 'L'
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.Lock()
	defer rf.Unlock()
	if rf.identity == 'L' {
		rf.put(rf.logLength, Entry{rf.term, command})
		rf.persist()
		rf.ticksLeft = 0
	}
	return rf.logLength, rf.term, rf.identity == 'L'
}

func (rf *Raft) apply(applyCh chan ApplyMsg) {
	for position := 0; ; position++ {
		for int(atomic.LoadInt32(&rf.commitIndex)) < position {
		}
		rf.RLock()
		applyCh <- ApplyMsg{true, rf.entries[position].Value, position + 1}
		rf.RUnlock()
	}
}

func (rf *Raft) tick() {
	for range time.Tick(time.Millisecond) {
		rf.Lock()
		if rf.ticksLeft--; rf.ticksLeft < 0 && rf.identity == 'L' {
			rf.ticksLeft = 110
			rf.toPeers(rf.replicate)
		} else if rf.ticksLeft < 0 {
			rf.campaign()
		}
		rf.Unlock()
	}
}

func (rf *Raft) toPeers(send func(peer int)) {
	for peer := range rf.peers {
		if peer != rf.me {
			send(peer)
		}
	}
}

type Request struct {
	Term, Sender, Position, PositionTerm, Commit int
	Entries                                      []Entry
}

type Reply struct {
	Term, Next int
	OK         bool
}

func (rf *Raft) call(peer int, method string, request Request, handle func(Reply)) {
	var reply Reply
	if rf.peers[peer].Call(method, request, &reply) {
		rf.Lock()
		defer rf.Unlock()
		if rf.observe(reply.Term); rf.term == request.Term {
			handle(reply)
		}
	}
}

func (rf *Raft) observe(term int) {
	if term > rf.term {
		if rf.identity == 'L' {
			rf.postpone()
		}
		rf.term, rf.votedFor, rf.identity = term, -1, 'F'
		rf.persist()
	}
}

func (rf *Raft) campaign() {
	rf.term, rf.votedFor, rf.identity = rf.term+1, rf.me, 'C'
	rf.persist()
	rf.postpone()
	votes := 1
	request := Request{Term: rf.term, Sender: rf.me, Position: rf.logLength - 1, PositionTerm: rf.termAt(rf.logLength - 1)}
	rf.toPeers(func(peer int) {
		go rf.call(peer, "Raft.Vote", request, func(reply Reply) {
			if reply.OK && rf.identity == 'C' {
				if votes++; 2*votes > len(rf.peers) {
					rf.identity, rf.ticksLeft = 'L', 0
					rf.next, rf.match = make([]int, len(rf.peers)), make([]int, len(rf.peers))
					rf.toPeers(func(peer int) { rf.next[peer] = rf.logLength })
				}
			}
		})
	})
}

func (rf *Raft) Vote(request Request, reply *Reply) {
	rf.Lock()
	defer rf.Unlock()
	rf.observe(request.Term)
	last := rf.termAt(rf.logLength - 1)
	reply.Term = rf.term
	reply.OK = request.Term == rf.term && (rf.votedFor == -1 || rf.votedFor == request.Sender) &&
		(request.PositionTerm > last || request.PositionTerm == last && request.Position >= rf.logLength-1)
	if reply.OK {
		rf.votedFor = request.Sender
		rf.persist()
		rf.postpone()
	}
}

func (rf *Raft) replicate(peer int) {
	next, end := rf.next[peer], rf.logLength
	entries := append([]Entry(nil), rf.entries[next:end]...)
	rf.next[peer] = end
	request := Request{rf.term, rf.me, next - 1, rf.termAt(next - 1), int(rf.commitIndex), entries}
	go rf.call(peer, "Raft.Append", request, func(reply Reply) {
		if reply.Next < rf.match[peer] {
			reply.Next = rf.match[peer]
		}
		if !reply.OK && next > rf.match[peer] && reply.Next < rf.next[peer] {
			rf.next[peer] = reply.Next
			rf.replicate(peer)
		} else if reply.OK && end > rf.match[peer] {
			rf.match[peer] = end
			rf.advance(end)
		}
	})
}

func (rf *Raft) advance(length int) {
	copies := 1
	rf.toPeers(func(peer int) {
		if rf.match[peer] >= length {
			copies++
		}
	})
	if 2*copies > len(rf.peers) && rf.termAt(length-1) == rf.term {
		rf.commit(length - 1)
	}
}

func (rf *Raft) commit(position int) {
	if position > int(rf.commitIndex) {
		atomic.StoreInt32(&rf.commitIndex, int32(position))
	}
}

func (rf *Raft) Append(request Request, reply *Reply) {
	rf.Lock()
	defer rf.Unlock()
	rf.observe(request.Term)
	if reply.Term = rf.term; request.Term < rf.term {
		return
	}
	rf.identity = 'F'
	rf.postpone()
	if request.Position >= rf.logLength {
		reply.Next = rf.logLength
		return
	} else if rf.termAt(request.Position) != request.PositionTerm {
		reply.Next = int(rf.commitIndex) + 1
		return
	}
	for offset, entry := range request.Entries {
		if position := request.Position + 1 + offset; position >= rf.logLength || rf.termAt(position) != entry.Epoch {
			rf.put(position, entry)
		}
	}
	if reply.OK = true; request.Entries != nil {
		rf.persist()
	}
	if end := request.Position + len(request.Entries); request.Commit > end {
		request.Commit = end
	}
	rf.commit(request.Commit)
}
