package main

import pb "go.etcd.io/etcd/raft/raftpb"

// A message has the fields of all types. Reports compare whatever has one of the paper's names with the paper, so
// the rest keeps etcd's names. For example, `reject` is not the opposite of `success`: it is false in the answer to
// a deposed leader.
type message struct {
	Type                                string
	Term                                uint64
	LastLogIndex, LastLogTerm           uint64
	VoteGranted                         bool
	PrevLogIndex, PrevLogTerm           uint64
	Entries                             []entry
	LeaderCommit                        uint64
	LastIncludedIndex, LastIncludedTerm uint64
	Data                                []byte
	Index, LogTerm, Commit, RejectHint  uint64
	Reject                              bool
}

func encodeMessage(m pb.Message) object {
	name := m.Type.String()
	switch m.Type {
	case pb.MsgVote:
		return object{"type", "RequestVote", "term", m.Term, "lastLogIndex", m.Index, "lastLogTerm", m.LogTerm}
	case pb.MsgVoteResp:
		return object{"type", "RequestVoteReply", "term", m.Term, "voteGranted", !m.Reject}
	case pb.MsgApp:
		return object{"type", "AppendEntries", "term", m.Term, "prevLogIndex", m.Index, "prevLogTerm", m.LogTerm,
			"entries", encodeEntries(m.Entries), "leaderCommit", m.Commit}
	case pb.MsgSnap:
		return object{"type", "InstallSnapshot", "term", m.Term, "lastIncludedIndex", m.Snapshot.Metadata.Index,
			"lastIncludedTerm", m.Snapshot.Metadata.Term, "data", m.Snapshot.Data}
	case pb.MsgAppResp:
		return object{"type", name, "term", m.Term, "index", m.Index, "reject", m.Reject, "rejectHint", m.RejectHint}
	case pb.MsgPreVote:
		return object{"type", name, "term", m.Term, "index", m.Index, "logTerm", m.LogTerm}
	case pb.MsgPreVoteResp:
		return object{"type", name, "term", m.Term, "reject", m.Reject}
	case pb.MsgHeartbeat:
		return object{"type", name, "term", m.Term, "commit", m.Commit}
	case pb.MsgHeartbeatResp:
		return object{"type", name, "term", m.Term}
	}
	panic("the adapter cannot send " + name)
}

// decodeMessage leaves out the sender and the receiver.
func decodeMessage(m *message, members pb.ConfState) pb.Message {
	switch m.Type {
	case "RequestVote":
		return pb.Message{Type: pb.MsgVote, Term: m.Term, Index: m.LastLogIndex, LogTerm: m.LastLogTerm}
	case "RequestVoteReply":
		return pb.Message{Type: pb.MsgVoteResp, Term: m.Term, Reject: !m.VoteGranted}
	case "AppendEntries":
		return pb.Message{Type: pb.MsgApp, Term: m.Term, Index: m.PrevLogIndex, LogTerm: m.PrevLogTerm,
			Entries: decodeEntries(m.Entries, m.PrevLogIndex+1), Commit: m.LeaderCommit}
	case "InstallSnapshot":
		return pb.Message{Type: pb.MsgSnap, Term: m.Term,
			Snapshot: decodeSnapshot(snapshot{m.LastIncludedIndex, m.LastIncludedTerm, m.Data}, members)}
	}
	return pb.Message{Type: pb.MessageType(pb.MessageType_value[m.Type]), Term: m.Term, Index: m.Index,
		LogTerm: m.LogTerm, Commit: m.Commit, Reject: m.Reject, RejectHint: m.RejectHint}
}

func decodeSnapshot(s snapshot, members pb.ConfState) pb.Snapshot {
	return pb.Snapshot{Data: s.Data, Metadata: pb.SnapshotMetadata{Index: s.Index, Term: s.Term, ConfState: members}}
}
