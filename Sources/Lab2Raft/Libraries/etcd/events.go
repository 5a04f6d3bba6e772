package main

import pb "go.etcd.io/etcd/raft/raftpb"

// An event has the fields of all kinds of event.
type event struct {
	Event          string
	Handle, Seed   int64
	ID             *uint64
	Version        int
	Servers        uint64
	State          pb.HardState
	Snapshot       *snapshot
	Entries        []entry
	WantsVariables bool
	From           uint64
	Message        *message
	Command, Data  []byte
	Index          uint64
}

type snapshot struct {
	Index, Term uint64
	Data        []byte
}

// The tests count servers from 0, which etcd reserves for "none".
func etcdID(id uint64) uint64 { return id + 1 }
func testID(id uint64) uint64 { return id - 1 }
