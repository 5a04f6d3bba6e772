package host

import (
	"regexp"
	"strconv"
	"time"

	"quorum/reading"
)

// A goroutine can wait between adopting a newer term and giving up its vote or its role, for example to stop the
// heartbeats. Such a state matters only once the server acts on it, so until then the tests see a consistent one.

// A change may take so long if its goroutine only sleeps, and if the server is busy. The lock that makes a server look
// busy may have nothing to do with the change.
const longestSleep, longestChange time.Duration = 10 * time.Millisecond, 50 * time.Millisecond

var termField *regexp.Regexp = regexp.MustCompile(`[Tt]erm":(\d+)`)

func (m *mirror) claim(term int) {
	if term > m.claimedTerm {
		m.claimedTerm = term
	}
}

func (s *server) noteClaim(request []byte) {
	m := &s.reported
	// This only saves time. Make may send before there is anything to read.
	if s.Node != nil {
		if state, _ := s.layout.Read(s.Node); state.Term <= m.claimedTerm {
			return
		}
	}
	for _, match := range termField.FindAllSubmatch(request, 4) {
		term, _ := strconv.Atoi(string(match[1]))
		m.claim(term)
	}
}

// consistent returns the state that the tests are to see.
func (s *server) consistent(state reading.State) reading.State {
	m := &s.reported
	old := m.state
	if !m.isHeldBack && !m.isSteppingDown {
		m.changeBegan = s.now
	}
	isRecent := s.now-m.changeBegan < longestChange
	isBusy := s.HoldsLock() || s.HasWork()
	hasKeptRole := state.Role != "follower" && state.Role == old.Role
	hasKeptVote := state.VotedFor >= 0 && state.VotedFor == old.VotedFor
	hasActed := state.Term <= m.claimedTerm || s.hasReplied || s.hasSaved && hasKeptVote ||
		state.Last != old.Last || state.Commit > old.Commit || state.SnapshotIndex != old.SnapshotIndex
	m.isHeldBack = state.Term > old.Term && (hasKeptRole || hasKeptVote) && !hasActed &&
		(isBusy && isRecent || s.now-m.changeBegan < longestSleep)
	if m.isHeldBack {
		state.Term, state.Role, state.VotedFor = old.Term, old.Role, old.VotedFor
		return state
	}
	// A server that has replied already may still be about to give up its role.
	m.isSteppingDown = state.Role != "follower" && (m.isSteppingDown || hasKeptRole && state.Term > old.Term) &&
		state.Term > m.claimedTerm && isRecent && (s.HoldsLock() || state.Role == "leader" && isBusy)
	if m.isSteppingDown {
		if state.Role = "follower"; state.VotedFor == s.ID {
			state.VotedFor = -1
		}
	}
	return state
}
