package host

import (
	"regexp"
	"strconv"

	"quorum/reading"
)

// A goroutine can wait between adopting a newer term and giving up its role, for example to stop the heartbeats. The
// server then looks like the leader or a candidate of that term, which matters only once it acts as one.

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

func (s *server) isSteppingDown(state reading.State) bool {
	m := &s.reported
	hasKeptRole := state.Role != "follower" && (m.isMasked || state.Role == m.state.Role && state.Term > m.state.Term)
	// A candidate that begins another election looks the same, but does not wait while it holds its lock.
	return hasKeptRole && state.Term > m.claimedTerm && (state.Role == "leader" || s.HoldsLock())
}
