package raft

import "sync"

// Persister has the names of MIT's type.
type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.raftstate, p.snapshot = state, snapshot
}

func (p *Persister) ReadRaftState() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.raftstate
}

func (p *Persister) ReadSnapshot() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.snapshot
}

func (p *Persister) RaftStateSize() int { return len(p.ReadRaftState()) }
