package host

import (
	"fmt"
	"strconv"
	"strings"

	"quorum/node"
	"quorum/reading"
	"quorum/sim"
)

// A mirror is what the tests have been told of a server.
type mirror struct {
	// read is the state as the solution has it, and state as it was reported.
	read, state reading.State
	hasChanged  bool
	change      *change
	// claimedTerm is the greatest term in a request of the server, or in a result of its Start.
	claimedTerm int
	// ledTerm is the last term in which the server was read with a leader's role.
	ledTerm int
	// assumedElection is the last term that was claimed by a request whose term could not be read.
	assumedElection int
	// hasSnapshot says that the service has made one, or that one has come on applyCh.
	hasSnapshot bool
	// entries is indexed from 1, and keeps compacted entries, which may still be on their way to applyCh.
	entries []entry
	// applied has the messages of this step. Their terms are known once the log has been read.
	applied     []appliedMessage
	lastApplied int
}

type entry struct {
	term    int
	command string
	isKnown bool
}

type appliedMessage struct {
	node.Applied
	isAwaited bool
}

// longestLog is the protocol's limit.
const longestLog int = 1_000_000

func (m *mirror) entry(index int) entry {
	if index < 1 || index > len(m.entries) {
		return entry{}
	}
	return m.entries[index-1]
}

// endAsNotJudged ends a run in which the log does not look as it must. Going on could turn a misreading into a violation.
func (s *server) endAsNotJudged(format string, arguments ...any) {
	s.Fail(sim.Failure{
		Kind: sim.NotJudged, Text: fmt.Sprintf(format, arguments...),
		Advice: "Either that is a bug, or the tests misread your log. To tell them where the entries are, complete the " +
			"method QuorumView() from the report of labs test, and save it in a file beside raft.go.",
		Lines: strings.Split(strings.ReplaceAll(reading.Template, "\t", "    "), "\n"),
	})
}

func (s *server) snapshot(index int, data []byte) {
	if missing := s.layout.MissingForSnapshots(); missing != "" {
		s.endAsNotJudged("got a snapshot, but the tests cannot find %s.", missing)
	}
	s.waitsForService, s.reported.hasSnapshot = true, true
	s.Snapshot(index, data)
}

func (s *server) Apply(applied node.Applied) bool {
	s.reported.applied = append(s.reported.applied, appliedMessage{applied, s.waitsForService})
	s.reported.hasSnapshot = s.reported.hasSnapshot || applied.IsSnapshot
	return s.waitsForService
}

// report tells the tests what has changed in this step.
func (s *server) report() {
	m := &s.reported
	state, log := s.read()
	if state.Last > longestLog || state.Commit > longestLog {
		s.endAsNotJudged("has a log up to index %d, and a commit index of %d.", state.Last, state.Commit)
		return
	}
	if !s.layout.KnowsSnapshots() && (len(s.disk.Snapshot) > 0 || m.hasSnapshot && state.Last < m.read.Last) {
		if missing := s.layout.MissingForSnapshots(); missing != "" {
			s.endAsNotJudged("has taken a snapshot, but the tests cannot find %s.", missing)
		}
		s.endAsNotJudged("has taken a snapshot, but the trial run has not shown where the log begins after one.")
		return
	}
	m.hasChanged, m.read = state != m.read, state
	if state.Role == "leader" {
		m.ledTerm = state.Term
	}
	state = s.consistent(state)
	// An entry in the middle changes only in a step that does something else too, such as replying.
	if m.hasChanged || len(s.out.bytes) > 0 {
		s.reportLog(state, log)
	}
	for _, message := range m.applied {
		s.reportApplied(message, state, log)
	}
	m.applied = m.applied[:0]
	// Whatever is applied or compacted counts as committed, even if the solution sets commitIndex only afterwards.
	for _, index := range []int{m.lastApplied, state.SnapshotIndex} {
		if state.Commit < index && index <= state.Last {
			state.Commit = index
		}
	}
	m.state = state
}

func (s *server) reportLog(state reading.State, log reading.Log) {
	m := &s.reported
	last := m.state.Last
	if state.SnapshotIndex != m.state.SnapshotIndex || state.SnapshotTerm != m.state.SnapshotTerm {
		s.out.begin("snapshotAt").integer("index", state.SnapshotIndex).integer("term", state.SnapshotTerm).end()
		if state.SnapshotIndex < m.state.SnapshotIndex || last < state.SnapshotIndex {
			last = state.SnapshotIndex
		}
	}
	next := state.SnapshotIndex + 1
	for next <= last && next <= state.Last && log.Term(next) == m.entry(next).term {
		next++
	}
	if state.SnapshotIndex != m.state.SnapshotIndex {
		s.checkUnmoved(state.SnapshotIndex+1, next, log)
	}
	if next <= last {
		s.out.begin("truncate").integer("index", next).end()
	}
	if next > state.Last {
		return
	}
	for len(m.entries) < state.Last {
		m.entries = append(m.entries, entry{})
	}
	terms := []byte{}
	for index := next; index <= state.Last; index++ {
		command, _ := log.Command(index)
		m.entries[index-1] = entry{log.Term(index), command, true}
		terms = append(strconv.AppendInt(append(terms, `,{"term":`...), int64(log.Term(index)), 10), '}')
	}
	terms[0] = '['
	s.out.begin("append").integer("index", next).json("entries", append(terms, ']')).end()
}

// checkUnmoved checks that the entries which a snapshot has left are still read at their indexes.
func (s *server) checkUnmoved(from, end int, log reading.Log) {
	for index := from; index < end; index++ {
		if command, _ := log.Command(index); command != s.reported.entry(index).command {
			s.endAsNotJudged("has another command at index %d of %s since its latest snapshot.", index, s.layout.LogName())
		}
	}
}

func (s *server) reportApplied(message appliedMessage, state reading.State, log reading.Log) {
	m := &s.reported
	index := message.Index
	if !message.IsSnapshot && s.layout.Unknown() == "" {
		index = log.Index(index, state.Last)
	}
	if index < 0 || index > longestLog {
		s.endAsNotJudged("sent index %d on applyCh.", index)
		return
	}
	s.out.begin("apply").integer("index", index)
	if message.IsSnapshot {
		s.out.integer("term", int(uint32(message.Term))).base64("snapshot", message.Snapshot)
	} else {
		command, _ := message.Command.(string)
		known := m.entry(index)
		// An index that is out of order is wrong however the log is read, and the tests say so.
		if (!known.isKnown || known.command != command) && index == m.lastApplied+1 {
			s.endAsNotJudged("sent %.40q on applyCh for index %d, but %s has never had it there.", command, index, s.layout.LogName())
		}
		s.out.integer("term", known.term).base64("command", []byte(command))
	}
	if message.isAwaited {
		s.out.integer("id", index)
	}
	s.out.end()
	m.lastApplied = index
}
