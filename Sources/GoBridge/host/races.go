package host

import (
	"strings"

	"quorum/race"
	"quorum/sim"
)

// raceLog is nil unless the program was built with the race detector.
var raceLog *race.Log

// reportRaces adds an effect for each data race of this step.
func (s *server) reportRaces() {
	for _, pair := range newRaces() {
		// Two servers that use the same package-level variable have a copy each.
		if sim.IsInVariable(pair[0].Address) {
			continue
		}
		// The same two lines make the same sentence, whichever came first.
		first, second := s.describe(pair[0]), s.describe(pair[1])
		if pair[0].IsWrite == pair[1].IsWrite && second < first || !pair[0].IsWrite {
			first, second = second, first
		}
		s.notes.begin("race").text("text", "The "+first+" races with the "+strings.TrimSuffix(second, ",")+".").end()
	}
}

func newRaces() [][2]race.Access {
	if raceLog == nil {
		return nil
	}
	return raceLog.Read()
}

func (s *server) describe(access race.Access) string {
	kind := "read"
	switch {
	case access.Place == "":
		return "encoding of a reply whose handler has returned"
	case s.IsDisk(access.Address):
		kind = "save"
	case access.IsInCall && access.IsWrite:
		kind = "decoding of a reply"
	case access.IsInCall:
		kind = "encoding of a request"
	case access.IsWrite:
		kind = "write"
	}
	return kind + " at " + sim.Describe(access.Place, access.Function) + ","
}
