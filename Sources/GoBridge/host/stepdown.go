package host

import (
	"fmt"
	"time"

	"quorum/reading"
	"quorum/sim"
)

// A goroutine can wait between adopting a newer term and giving up its vote or its role, for example to stop the
// heartbeats. Such a state matters only once it shows outside the server, so until then the tests see a consistent one.
// It shows when the server acts on it, or when GetState returns it. The passing of time alone never reveals it.

// GetState is asked after so long if the server only sleeps, and if it is busy. A change in two critical sections is
// over by then.
const longestSleep, longestChange time.Duration = 10 * time.Millisecond, 50 * time.Millisecond

// A change is a move to a newer term that may still be under way.
type change struct {
	began time.Duration
	// isHeldBack says that the tests still see the earlier term, and isSteppingDown that they already see a follower.
	isHeldBack, isSteppingDown bool
	wasAsked, hasAnswered      bool
	// deniedTerm is the term that GetState has returned, if it has said that the server does not lead.
	deniedTerm int
}

func (m *mirror) claim(term int) {
	if term > m.claimedTerm {
		m.claimedTerm = term
	}
}

func (s *server) noteClaim(request []byte) {
	m := &s.reported
	// Make may send before there is anything to read.
	if s.Node == nil || !s.Raft.IsValid() {
		return
	}
	state, _ := s.read()
	if state.Term <= m.claimedTerm {
		return
	}
	if term, isKnown := s.layout.TermOf(request, s.ID); isKnown && term <= state.Term {
		m.claim(term)
	} else if !isKnown && state.Role != "leader" && state.VotedFor == s.ID {
		// Hiding an election would make its winner look unelected.
		m.claimedTerm, m.assumedElection = state.Term, state.Term
	}
}

// consistent returns the state that the tests are to see.
func (s *server) consistent(state reading.State) reading.State {
	m := &s.reported
	old := m.state
	if m.change == nil || !m.change.isHeldBack && !m.change.isSteppingDown {
		m.change = &change{began: s.now}
	}
	c := m.change
	isBusy := s.IsBusy()
	hasKeptRole := state.Role != "follower" && state.Role == old.Role
	hasKeptVote := state.VotedFor >= 0 && state.VotedFor == old.VotedFor
	hasActed := state.Term <= m.claimedTerm || s.hasReplied || s.hasSaved && hasKeptVote ||
		state.Last != old.Last || state.Commit > old.Commit || state.SnapshotIndex != old.SnapshotIndex
	c.isHeldBack = state.Term > old.Term && (hasKeptRole || hasKeptVote) && !hasActed && !c.hasAnswered
	// A server that has replied already may still be about to give up its role.
	mayGoOn := s.HoldsLock() || state.Role == "leader" && (isBusy || !s.layout.HasDirectGetState())
	c.isSteppingDown = !c.isHeldBack && state.Role != "follower" && state.Term > m.claimedTerm && !c.hasAnswered &&
		(c.isSteppingDown || hasKeptRole && state.Term > old.Term) && mayGoOn
	s.checkAssumptions(state)
	if age := s.now - c.began; c.isHeldBack || c.isSteppingDown {
		if age >= longestChange || !isBusy && (c.isSteppingDown || age >= longestSleep) {
			s.ask(c)
		}
	}
	if c.isHeldBack {
		state.Term, state.Role, state.VotedFor = old.Term, old.Role, old.VotedFor
	} else if c.isSteppingDown {
		if state.Role = "follower"; state.VotedFor == s.ID {
			state.VotedFor = -1
		}
	}
	return state
}

// ask calls GetState as MIT's tester does, so the answer waits for any critical section or event that is under way.
func (s *server) ask(c *change) {
	if c.wasAsked {
		return
	}
	c.wasAsked = true
	s.Status(func(term int, isLeader bool) {
		if c.hasAnswered = true; !isLeader {
			c.deniedTerm = term
		}
	})
}

// checkAssumptions ends a run in which a finding could come from what the tests were shown, and not from the solution.
func (s *server) checkAssumptions(state reading.State) {
	m := &s.reported
	failure := sim.Failure{Kind: sim.NotJudged}
	switch {
	case state.Term == 0:
		return
	case state.Term == m.assumedElection && state.VotedFor != s.ID:
		failure.Text = fmt.Sprintf("seemed to begin an election in term %d, but then gave up its own vote. It may "+
			"only have been stepping down.", state.Term)
		failure.Advice = "The trial run has not shown which field of a request has the term. Send it as an integer."
	case state.Term == m.change.deniedTerm && state.Role == "leader" && state.Term > m.claimedTerm:
		failure.Text = fmt.Sprintf("has a leader's role in term %d, but GetState() says that it does not lead.",
			state.Term)
		failure.Advice = "Change the role together with the term, or let a method QuorumView() return the true role."
	default:
		return
	}
	s.Fail(failure)
}
