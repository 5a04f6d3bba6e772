package main

import (
	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// storage is the log that etcd reads. Its methods in lower case also report their changes to the tests.
type storage struct {
	*raft.MemoryStorage
	members pb.ConfState
}

func restore(e *event) *storage {
	s := &storage{MemoryStorage: raft.NewMemoryStorage()}
	for id := uint64(0); id < e.Servers; id++ {
		s.members.Voters = append(s.members.Voters, etcdID(id))
	}
	if e.Snapshot != nil {
		check(s.ApplySnapshot(decodeSnapshot(*e.Snapshot, s.members)))
	}
	check(s.Append(decodeEntries(e.Entries, s.lastIndex()+1)))
	check(s.SetHardState(e.State))
	return s
}

// InitialState supplies the members, which never change, so the log needs no entries for them.
func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

func (s *storage) lastIndex() uint64 { return must(s.LastIndex()) }

// append overwrites the log from the first of these entries on.
func (s *storage) append(entries []pb.Entry) {
	s.reportLossFrom(entries[0].Index)
	check(s.Append(entries))
	emit("append", "index", entries[0].Index, "entries", encodeEntries(entries))
}

// install replaces the whole log with a leader's snapshot.
func (s *storage) install(snapshot pb.Snapshot) {
	s.reportLossFrom(snapshot.Metadata.Index + 1)
	check(s.ApplySnapshot(snapshot))
	reportCompaction(snapshot)
}

// compact returns false if a leader's snapshot has overtaken the service's.
func (s *storage) compact(index uint64, data []byte) bool {
	snapshot, err := s.CreateSnapshot(index, &s.members, data)
	if err == raft.ErrSnapOutOfDate {
		return false
	}
	check(err)
	check(s.Compact(index))
	reportCompaction(snapshot)
	return true
}

func (s *storage) reportLossFrom(index uint64) {
	if index <= s.lastIndex() {
		emit("truncate", "index", index)
	}
}

func reportCompaction(s pb.Snapshot) {
	emit("compact", "index", s.Metadata.Index, "term", s.Metadata.Term, "data", s.Data)
}
