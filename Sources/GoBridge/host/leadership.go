package host

import (
	"bytes"
	"fmt"

	"quorum/sim"
)

// GetState and Start can be interrupted while a leader steps down. Neither may then claim a term that it has not won.

// expectDeposition says whether a message may depose this server, and if so starts a GetState beside it. That is a
// guess, but it only chooses among schedules.
func (s *server) expectDeposition(e *event) bool {
	state := s.reported.state
	isFromPeer := e.ID != 0 && e.From[0] != '"'
	if state.Role != "leader" || !isFromPeer && (e.ID != 0 || firstTerm(e.Message) <= state.Term) {
		return false
	}
	s.checkStatus()
	return true
}

// firstTerm returns the value of a message's first field whose name ends in Term, or 0.
func firstTerm(message []byte) (term int) {
	_, rest, _ := bytes.Cut(message, []byte(`Term":`))
	for ; len(rest) > 0 && '0' <= rest[0] && rest[0] <= '9'; rest = rest[1:] {
		term = term*10 + int(rest[0]-'0')
	}
	return term
}

// checkStatus calls GetState while a leader may be stepping down. The answer must be one that was true at some time.
func (s *server) checkStatus() {
	s.Status(func(term int, isLeader bool) {
		if isLeader {
			s.checkLeadership(term, "GetState()", "Does GetState() read the term and the role in one critical section?")
		}
	})
}

// checkLeadership is for a goroutine whose call has just said that the server leads a term.
func (s *server) checkLeadership(term int, call, advice string) {
	if state, _ := s.read(); term > s.reported.ledTerm && term == state.Term && state.Role != "leader" {
		text := fmt.Sprintf("returned true and term %d from %s, but is a %s in that term.", term, call, state.Role)
		s.contradict(sim.UnelectedLeader, text, advice)
	}
}

func (s *server) contradict(kind, text, advice string) {
	if place := sim.LastInterruption(); place != "" {
		text += " The call was last interrupted at " + place + "."
	}
	s.contradiction = &sim.Failure{Kind: kind, Text: text, Advice: advice}
}
