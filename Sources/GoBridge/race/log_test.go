package race

import (
	"reflect"
	"strings"
	"testing"
)

// report spells a report as the detector does, from the functions of two stacks.
func report(later, earlier string) string {
	stack := func(functions string) (text string) {
		for _, function := range strings.Fields(functions) {
			text += "  " + function + "()\n      /my code/raft.go:7 +0x1f\n"
		}
		return text
	}
	return "==================\nWARNING: DATA RACE\nWrite at 0x00c0 by goroutine 8:\n" + stack(later) +
		"\nPrevious read at 0x00c0 by goroutine 9:\n" + stack(earlier) +
		"\nGoroutine 8 (running) created at:\n" + stack("quorum/sim.resume") + "==================\n"
}

func TestOnlyTheSolutionsRacesCount(t *testing.T) {
	const own = "quorum/solution/p0.f"
	write := Access{Address: 0xc0, IsWrite: true, Function: own, Place: "/my code/raft.go:7"}
	read := write
	read.IsWrite = false
	inCall := read
	inCall.IsInCall = true
	for earlier, expected := range map[string][][2]Access{
		own:                         {{read, write}},
		"runtime.mapaccess1 " + own: {{read, write}},
		"runtime.racereadrange quorum/mit/labrpc.(*ClientEnd).Call " + own: {{inCall, write}},
		"runtime.mapaccess1 quorum/sim.choose " + own:                      nil,
		"reflect.typedmemmove " + own:                                      nil,
		own + " quorum/reading.root.func1":                                 nil,
		"":                                                                 nil,
	} {
		if got := parse("a library's line\n" + report(own, earlier)); !reflect.DeepEqual(got, expected) {
			t.Errorf("%q gives %v instead of %v", earlier, got, expected)
		}
	}
}
