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
	// noStore says why the solution has none.
	noStore string
	// addresses is nil unless this is a clerk.
	addresses []string
	size      int
	out       effects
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
	// These say whether a reply to a peer leaves in this step, and whether the step saves.
	hasReplied, hasSaved bool
}

// quantum is the least time between the steps of a server that only polls. Its timers fire in order all the same.
const quantum time.Duration = 10 * time.Millisecond

var delayChances []float64 = []float64{1.0 / 32, 1.0 / 8, 1.0 / 3}

func (s *server) step(e *event) []byte {
	s.out.bytes, s.notes.bytes = s.out.bytes[:0], s.notes.bytes[:0]
	if e.Event == "inspect" {
		variables, _ := json.Marshal(reading.StoreVariables(s.Node))
		s.out.begin("done").integer("handle", e.Handle).json("variables", variables).end()
		return s.out.bytes
	}
	s.now, s.hasReplied, s.hasSaved = time.Duration(e.Time)*time.Millisecond, false, false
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
	if s.Failure == nil && s.addresses == nil {
		s.report()
	}
	s.reportRaces()
	return s.finish(e)
}

func (s *server) start(e *event) {
	machine := sim.NewServer(s.now, e.Seed)
	machine.DelayChance = delayChances[e.Seed%uint64(len(delayChances))]
	// A clerk has no state that the invariants read, and a server has none until it has started.
	machine.IsAsReported = func() bool { return true }
	if s.wantsVariables = e.WantsVariables; s.wantsVariables {
		machine.Note = func(text string) { s.notes.begin("log").text("text", text).json("isAside", []byte("true")).end() }
	}
	s.size, s.waitsForService = e.Servers, true
	s.disk = node.Disk{State: append([]byte(nil), e.Bytes...), Snapshot: append([]byte(nil), e.SnapshotBytes...)}
	s.reported.state = reading.State{Role: "follower", VotedFor: -1}
	disk := node.Disk{State: e.Bytes, Snapshot: e.SnapshotBytes}
	switch {
	case e.Kind == "":
		s.Node = node.Start(machine, s.solution, e.ID, e.Servers, disk, s)
	case !s.solution.StartKVServer.IsValid():
		s.Node = &node.Node{Server: machine}
		s.Fail(sim.Failure{
			Kind: sim.Misuse, Text: "is to be a key/value server, but " + s.noStore + ".",
			Advice: "Test Lab2 or MIT3 instead.",
		})
	case e.Kind == "clerk":
		// Clerks start at the same instant, and many take their ID from the clock.
		machine.Skew = time.Duration(e.Seed % uint64(time.Second))
		s.addresses, s.Node = e.Addresses, node.StartClerk(machine, s.solution, len(e.Addresses), e.Ordinal, s)
		return
	default:
		limit := -1
		if e.MaxRaftState != nil {
			limit = *e.MaxRaftState
		}
		s.Node = node.StartStore(machine, s.solution, e.ID, e.Servers, limit, disk, s)
	}
	s.HasChanged, s.IsAsReported = s.hasNews, s.isAsReported
}

// release frees a server that has failed. The memory of one that has run away would count against later runs.
func (s *server) release() {
	empty := sim.NewServer(0, 0)
	empty.Failure = s.Failure
	s.Kill()
	*s = server{Node: &node.Node{Server: empty}, addresses: s.addresses, reported: mirror{state: s.reported.state}}
}

func (s *server) handle(e *event) {
	// After a pause, timers are late, but a loop that sleeps does not make up for the turns that it has missed.
	if s.wake > 0 && s.now > s.wake+time.Millisecond {
		s.Advance(s.now - time.Millisecond)
	}
	if e.Event == "timer" {
		// The tests read the state directly, so the detector would otherwise seldom see GetState.
		if s.wake = 0; race.IsEnabled && s.addresses == nil && e.Seed%16 == 0 {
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
		s.Operate(e.Operation, e.Key, e.Value, func(result string) { s.out.begin("return").text("value", result).end() })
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
			s.hasReplied = s.hasReplied || from[0] != '"'
			s.out.begin("send").json("to", from).integer("inReplyTo", id).json("message", reply).end()
		})
	}
	s.Run(s.now - time.Millisecond)
	if e.Event == "message" {
		s.DidHandleMessage()
		s.Run(s.now - time.Millisecond)
	}
}

func (s *server) read() (reading.State, reading.Log) { return s.cache.Read(s.layout, s.Node) }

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
	return state == m.read && !isSteppingDown &&
		(state.Last == state.SnapshotIndex || log.Term(state.Last) == m.entry(state.Last).term)
}

func (s *server) Send(to, call int, message []byte) {
	if s.out.begin("send"); s.addresses != nil {
		s.out.text("to", s.addresses[to])
	} else {
		s.noteClaim(message)
		s.out.integer("to", to)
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
	if s.out.begin("done").integer("handle", e.Handle); s.addresses == nil {
		s.out.text("role", state.Role).integer("term", state.Term).integer("commitIndex", state.Commit)
	}
	if 0 <= state.VotedFor && state.VotedFor < s.size {
		s.out.integer("votedFor", state.VotedFor)
	}
	if s.isFirst {
		s.isFirst = false
		s.out.json("about", about())
	}
	if e.Kind == "store" {
		s.out.json("inspectable", []byte("true"))
	}
	if s.Failure == nil && (s.HasWork() || s.contradiction != nil) {
		s.out.json("continues", []byte("true"))
	}
	if s.Failure == nil && s.wantsVariables && s.addresses == nil {
		s.out.bytes = s.layout.Variables(s.out.key("variables"), s.Node)
	}
	s.out.end()
	if len(s.notes.bytes) == 0 {
		return s.out.bytes
	}
	return append(s.notes.bytes, s.out.bytes...)
}
