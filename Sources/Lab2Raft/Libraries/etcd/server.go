package main

import (
	"log"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

// These are the defaults of the etcd server.
const (
	tickMilliseconds = 100
	heartbeatTicks   = 1
	electionTicks    = 10
)

var roles = map[raft.StateType]string{
	raft.StateFollower:     "follower",
	raft.StatePreCandidate: "preCandidate",
	raft.StateCandidate:    "candidate",
	raft.StateLeader:       "leader",
}

// A server drives a RawNode, which unlike a Node has no goroutine of its own.
type server struct {
	id             uint64
	node           *raft.RawNode
	storage        *storage
	wantsVariables bool
}

func start(e *event) *server {
	if e.Version != 1 {
		panic("the adapter speaks only version 1 of the protocol")
	}
	s := &server{id: etcdID(*e.ID), storage: restore(e), wantsVariables: e.WantsVariables}
	s.node = must(raft.NewRawNode(&raft.Config{
		ID:              s.id,
		Storage:         s.storage,
		HeartbeatTick:   heartbeatTicks,
		ElectionTick:    electionTicks,
		MaxSizePerMsg:   1 << 20,
		MaxInflightMsgs: 512,
		PreVote:         true,
		CheckQuorum:     true,
		// A server that does not lead must refuse commands.
		DisableProposalForwarding: true,
		Logger:                    &raft.DefaultLogger{Logger: log.New(logEffects{}, "", 0)},
	}))
	return s
}

func (s *server) step(e *event) {
	switch e.Event {
	case "start":
		if e.Snapshot != nil {
			applySnapshot(must(s.storage.Snapshot()))
		}
		setTimer()
	case "timer":
		s.node.Tick()
		setTimer()
	case "message":
		m := decodeMessage(e.Message, s.storage.members)
		m.From, m.To = etcdID(e.From), s.id
		check(s.node.Step(m))
	case "command":
		if s.node.Propose(wrap(e.Command)) == nil {
			emit("accept", "index", s.storage.lastIndex()+1)
		}
	case "snapshot":
		if s.storage.compact(e.Index, e.Data) {
			s.save()
		}
	default:
		panic("unexpected event " + e.Event)
	}
	for s.node.HasReady() {
		s.carryOut(s.node.Ready(), e)
	}
	s.done(e.Handle)
}

// carryOut keeps to the order that etcd requires: save, send, apply.
func (s *server) carryOut(ready raft.Ready, cause *event) {
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		s.storage.install(ready.Snapshot)
	}
	if len(ready.Entries) > 0 {
		s.storage.append(ready.Entries)
	}
	if ready.MustSync || hasSnapshot {
		s.save()
	}
	for _, m := range ready.Messages {
		send(m, cause)
	}
	if hasSnapshot {
		applySnapshot(ready.Snapshot)
	}
	for _, e := range ready.CommittedEntries {
		if command := encodeEntry(e).Command; command != nil {
			emit("apply", "index", e.Index, "term", e.Term, "command", *command)
		}
	}
	s.node.Advance(ready)
	for _, m := range ready.Messages {
		// The leader waits for this report. If the snapshot is lost, the follower rejects the next entries.
		if m.Type == pb.MsgSnap {
			s.node.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

func (s *server) save() {
	state := s.node.BasicStatus().HardState
	emit("save", "state", object{"term", state.Term, "vote", state.Vote, "commit", state.Commit})
}

func (s *server) done(handle int64) {
	status := s.node.BasicStatus()
	role := roles[status.RaftState]
	done := object{"handle", handle, "role", role, "term", status.Term, "commitIndex", status.Commit}
	if status.Vote != raft.None {
		done = append(done, "votedFor", testID(status.Vote))
	}
	if s.wantsVariables && status.RaftState == raft.StateLeader {
		var next, match []uint64
		// This visits the servers in the order of their IDs.
		s.node.WithProgress(func(_ uint64, _ raft.ProgressType, progress tracker.Progress) {
			next, match = append(next, progress.Next), append(match, progress.Match)
		})
		done = append(done, "variables", object{"nextIndex", next, "matchIndex", match})
	}
	emit("done", done...)
}

func send(m pb.Message, cause *event) {
	fields := object{"to", testID(m.To), "message", encodeMessage(m)}
	if raft.IsResponseMsg(m.Type) && cause.Event == "message" && cause.ID != nil {
		fields = append(fields, "inReplyTo", *cause.ID)
	}
	emit("send", fields...)
}

func applySnapshot(s pb.Snapshot) {
	emit("apply", "index", s.Metadata.Index, "term", s.Metadata.Term, "snapshot", s.Data)
}

func setTimer() { emit("timer", "name", "tick", "after", tickMilliseconds) }
