package raft

// Persister has the names of MIT's type.
type Persister struct{ raftstate, snapshot []byte }

func (p *Persister) SaveRaftState(state []byte) { p.raftstate = state }
func (p *Persister) ReadRaftState() []byte      { return p.raftstate }
