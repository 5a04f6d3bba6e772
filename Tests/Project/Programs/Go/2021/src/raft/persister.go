package raft

// Persister has the names of MIT's type.
type Persister struct{ raftstate, snapshot []byte }

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) {
	p.raftstate, p.snapshot = state, snapshot
}

func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }
