package main

import pb "go.etcd.io/etcd/raft/raftpb"

// An entry without a command is a new leader's no-op.
type entry struct {
	Term    uint64  `json:"term"`
	Command *[]byte `json:"command,omitempty"`
}

// wrap adds a byte, because etcd's no-op would look like an empty command.
func wrap(command []byte) []byte { return append([]byte{0}, command...) }

func encodeEntry(e pb.Entry) entry {
	if len(e.Data) == 0 {
		return entry{Term: e.Term}
	}
	command := e.Data[1:]
	return entry{Term: e.Term, Command: &command}
}

func encodeEntries(entries []pb.Entry) []entry {
	result := make([]entry, len(entries))
	for i, e := range entries {
		result[i] = encodeEntry(e)
	}
	return result
}

func decodeEntries(entries []entry, firstIndex uint64) []pb.Entry {
	result := make([]pb.Entry, len(entries))
	for i, e := range entries {
		result[i] = pb.Entry{Index: firstIndex + uint64(i), Term: e.Term}
		if e.Command != nil {
			result[i].Data = wrap(*e.Command)
		}
	}
	return result
}
