package host

import (
	"fmt"
	"time"

	"quorum/sim"
)

// A submission is what Start returns.
type submission struct {
	number, term int
	isLeader     bool
}

// submit calls Start. The tests need its answer in this step. So if Start is delayed after it has appended the command,
// they get the answer from the log, and Start must give the same one later.
func (s *server) submit(command string) {
	var result, expected submission
	s.IsResultKnown = func() bool {
		expected = s.appended(command)
		return expected.isLeader
	}
	s.Submit(command, func(number, term int, isLeader bool) {
		if result = (submission{number, term, isLeader}); !isLeader {
			return
		}
		if !expected.isLeader && s.layout.Unknown() == "" {
			s.checkLeadership(term, "Start()", "Does Start() check the role in the critical section in which it appends?")
		} else if expected.isLeader && number != expected.number {
			const format string = "returned index %d from Start(), but that call has appended its command at index %d."
			s.contradict(sim.WrongSubmission, fmt.Sprintf(format, number, expected.number),
				"Does Start() read the index in the critical section in which it appends?")
		}
	})
	if s.IsResultKnown = nil; expected.isLeader {
		result = expected
	}
	if result.isLeader && s.Failure == nil {
		s.accept(command, result.number, result.term)
	}
}

// appended describes a leader's last entry, if that is new and holds the command.
func (s *server) appended(command string) submission {
	state, _ := s.read()
	if state.Role != "leader" || state.Last <= s.reported.read.Last {
		return submission{}
	}
	index, isThere := s.find(state.Last, command)
	return submission{index, state.Term, isThere && index == state.Last}
}

func (s *server) accept(command string, number, term int) {
	if reason := s.layout.Unknown(); reason != "" || number < 1 || number > longestLog || term < 0 {
		failure := sim.Failure{
			Kind: sim.Misuse, Text: fmt.Sprintf("returned (%d, %d, true) from Start().", number, term),
			Advice: "Does Start() append the command, and return its index, counting from 1?",
		}
		if 1 <= number && number <= longestLog && term >= 0 {
			failure.Kind, failure.Advice = s.layout.StopKind, "Fix what has ended the trial run, so that the tests can find your log."
			failure.Text = "accepted a command, but the trial run has not found its log, because " + reason + "."
		}
		s.Fail(failure)
		return
	}
	index, isThere := s.find(number, command)
	if !isThere {
		// Start may leave the appending to another goroutine.
		s.Finish("", func() { sim.Sleep(time.Millisecond) }, func() {})
		index, isThere = s.find(number, command)
	}
	if state, _ := s.read(); !isThere && state.Term > term {
		// It was deposed before that goroutine had its turn.
		return
	} else if !isThere {
		s.endAsNotJudged("returned index %d from Start(), but %s does not have the command there.", number, s.layout.LogName())
	}
	s.reported.claim(term)
	s.out.begin("accept").integer("index", index).integer("term", term).end()
}

func (s *server) find(number int, command string) (index int, isThere bool) {
	state, log := s.read()
	if index = log.Index(number, state.Last); index <= state.SnapshotIndex || index > state.Last {
		return index, false
	}
	found, isCommand := log.Command(index)
	return index, isCommand && found == command
}
