package host

import (
	"encoding/json"
	"time"

	"quorum/node"
	"quorum/race"
	"quorum/reading"
	"quorum/sim"
)

// A server turns events into what a node's goroutines wait for, and what they do into effects.
type server struct {
	*node.Node
	layout   *reading.Layout
	cache    reading.Cache
	solution *node.Solution
	// absent is Program.Absent.
	absent map[string]string
	// kind is that of the event start.
	kind    string
	hasRaft bool
	size    int
	// restored stands in for a Raft that the service has not made yet.
	restored struct {
		state reading.State
		log   reading.Log
	}
	configs configReport
	out     effects
	// notes are kept apart, because a recorded run must not differ in whether a step counts as idle.
	notes effects
	// now is the time of the current event.
	now time.Duration
	// wake is when the tests will send the event timer; 0 for never.
	wake time.Duration
	disk node.Disk
	// reported is what the tests know of the server.
	reported mirror
	// waitsForService says that the service may take a snapshot after any entry.
	waitsForService bool
	wantsVariables  bool
	// contradiction ends the server in its next step, so that a report can show the state that a call has contradicted.
	contradiction *sim.Failure
	// isFirst says that the process has not answered any event yet.
	isFirst bool
	// These say whether a reply to a peer leaves in this step, whether one to a client does, and whether the step saves.
	hasReplied, hasAnswered, hasSaved bool
}

// quantum is the least time between the steps of a server that only polls. Its timers fire in order all the same.
const quantum time.Duration = 10 * time.Millisecond

func (s *server) step(e *event) []byte {
	s.out.bytes, s.notes.bytes = s.out.bytes[:0], s.notes.bytes[:0]
	if e.Event == "inspect" {
		variables, _ := json.Marshal(reading.StoreVariables(s.Node))
		s.out.begin("done").integer("handle", e.Handle).json("variables", variables).end()
		return s.out.bytes
	}
	s.now, s.hasReplied, s.hasAnswered, s.hasSaved = time.Duration(e.Time)*time.Millisecond, false, false, false
	if e.Event == "start" {
		s.start(e)
	} else if s.contradiction != nil {
		s.Fail(*s.contradiction)
	} else if s.Failure == nil {
		s.BeginStep(e.Seed)
		s.handle(e)
	}
	if s.Failure == nil {
		s.CheckProgress()
	}
	if s.Failure == nil && s.hasRaft {
		s.report()
	}
	s.reportRaces()
	return s.finish(e)
}

// release frees a server that has failed. The memory of one that has run away would count against later runs.
func (s *server) release() {
	empty := sim.NewServer(0, 0)
	empty.Failure = s.Failure
	s.Kill()
	*s = server{Node: &node.Node{Server: empty}, hasRaft: s.hasRaft, reported: mirror{state: s.reported.state}}
}

func (s *server) handle(e *event) {
	// After a pause, timers are late, but a loop that sleeps does not make up for the turns that it has missed.
	if s.wake > 0 && s.now > s.wake+time.Millisecond {
		s.Advance(s.now - time.Millisecond)
	}
	if e.Event == "timer" {
		// The tests read the state directly, so the detector would otherwise seldom see GetState.
		if s.wake = 0; race.IsEnabled && s.Raft.IsValid() && e.Seed%16 == 0 {
			s.Status(func(int, bool) {})
		}
		s.Run(s.now)
		return
	}
	// Timers that were put off come first. One that is due in this very millisecond has an event of its own.
	s.Run(s.now - time.Millisecond)
	s.Advance(s.now)
	switch {
	case e.Event == "command":
		s.submit(string(e.Command))
	case e.Event == "operation":
		s.operate(e)
	case e.Event == "snapshot":
		s.snapshot(e.Index, e.Data)
	case e.Event == "applied":
		s.waitsForService = e.Snapshots
		s.DidConsume(e.Snapshots)
	case e.Event == "failed":
		s.EndCall(e.Call, nil, false)
	case e.Event == "message" && e.ID == 0:
		s.EndCall(e.Call, e.Message, s.expectDeposition(e))
	case e.Event == "message":
		from, id := e.From, e.ID
		s.Handle(e.Message, s.expectDeposition(e), func(reply []byte) {
			s.hasReplied, s.hasAnswered = s.hasReplied || from[0] != '"', s.hasAnswered || from[0] == '"'
			s.out.begin("send").json("to", from).integer("inReplyTo", id).json("message", reply).end()
		})
	}
	s.Run(s.now - time.Millisecond)
	if e.Event == "message" {
		s.DidHandleMessage()
		s.Run(s.now - time.Millisecond)
	}
}

func (s *server) read() (reading.State, reading.Log) {
	if !s.Raft.IsValid() {
		return s.restored.state, s.restored.log
	}
	return s.cache.Read(s.layout, s.Node)
}

// hasNews says whether the invariants must see the server before it goes on. They would take a leader that commits
// and steps down within one step for a follower that commits.
func (s *server) hasNews() bool {
	state, _ := s.read()
	old := s.reported.read
	return state.Term != old.Term || state.Role != old.Role || state.VotedFor != old.VotedFor ||
		state.Role == "leader" && (state.Commit != old.Commit || state.Last != old.Last)
}

func (s *server) isAsReported() bool {
	state, log := s.read()
	m := &s.reported
	isSteppingDown := m.change != nil && (m.change.isHeldBack || m.change.isSteppingDown)
	return state == m.read && !isSteppingDown && !s.hasNewConfig() &&
		(state.Last == state.SnapshotIndex || log.Term(state.Last) == m.entry(state.Last).term)
}

func (s *server) Send(to node.Address, call int, message []byte) {
	if s.out.begin("send"); to.Name != "" {
		s.out.text("to", to.Name)
	} else {
		s.noteClaim(message)
		s.out.integer("to", to.Peer)
	}
	s.out.integer("call", call).json("message", message).end()
}

// setTimer asks for an event at the next time at which a goroutine can run.
func (s *server) setTimer(isIdle bool) {
	deadline, exists := s.NextTimer()
	if check := s.now + node.Patience/4; s.MayBeStuck() && (!exists || deadline > check) {
		deadline, exists = check, true
	}
	if isIdle && deadline < s.now+quantum {
		// A wake that is already set for an overdue timer stays, or else messages could put it off for ever.
		if s.wake > 0 && s.wake <= s.now+quantum {
			return
		}
		deadline = s.now + quantum
	}
	wake := (deadline + time.Millisecond - 1).Truncate(time.Millisecond)
	if wake <= s.now {
		wake = s.now + time.Millisecond
	}
	// An early event costs less than setting the timer again after each heartbeat.
	if exists && (s.wake == 0 || wake < s.wake) {
		s.wake = wake
		s.out.begin("timer").text("name", "goroutines").integer("after", int((wake-s.now)/time.Millisecond)).end()
	}
}

func (s *server) finish(e *event) []byte {
	state := s.reported.state
	if f := s.Failure; f != nil {
		lines, _ := json.Marshal(f.Lines)
		s.out.bytes = s.out.bytes[:0]
		s.out.begin("abort").text("kind", f.Kind).text("text", f.Text).text("advice", f.Advice).json("lines", lines).end()
	} else {
		s.setTimer(len(s.out.bytes) == 0 && !s.reported.hasChanged)
	}
	if s.out.begin("done").integer("handle", e.Handle); s.hasRaft || s.kind == "" {
		s.out.text("role", state.Role).integer("term", state.Term).integer("commitIndex", state.Commit)
	}
	if 0 <= state.VotedFor && state.VotedFor < s.size {
		s.out.integer("votedFor", state.VotedFor)
	}
	if s.isFirst {
		s.isFirst = false
		s.out.json("about", about())
	}
	if kind := node.Kinds[e.Kind]; kind != nil && !kind.IsClient() {
		s.out.json("inspectable", []byte("true"))
	}
	if s.Failure == nil {
		s.reportConfigs()
	}
	if s.Failure == nil && (s.HasWork() || s.contradiction != nil) {
		s.out.json("continues", []byte("true"))
	}
	if s.Failure == nil && s.wantsVariables && (s.hasRaft || s.kind == "singleServer") {
		s.out.bytes = reading.Variables(s.out.key("variables"), s.Node)
	}
	s.out.end()
	if len(s.notes.bytes) == 0 {
		return s.out.bytes
	}
	return append(s.notes.bytes, s.out.bytes...)
}
