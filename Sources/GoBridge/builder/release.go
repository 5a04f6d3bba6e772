package builder

import (
	"go/build"
	"regexp"
)

// The meaning of a program depends on the release of Go, and on its go.mod.

// release returns the minor version of the Go that has built this program, and that builds the solution.
func release() int { return len(build.Default.ReleaseTags) }

var timerSetting *regexp.Regexp = regexp.MustCompile(`(?m)^\s*(?:godebug\s+)?asynctimerchan=(\d)`)

// keepsStaleTicks says whether a timer's channel keeps its value after Stop or Reset. Go 1.23 has ended that for the
// modules that ask for it, and Go 1.27 for all.
func (m module) keepsStaleTicks(release int) bool {
	if release >= 27 {
		return false
	} else if setting := timerSetting.FindStringSubmatch(m.text); setting != nil {
		return setting[1] != "0"
	}
	return m.version < 23
}

// compilerFlags keeps loop variables shared in an older module. After a line directive, some releases give each
// iteration its own, whatever go.mod says (https://go.dev/issue/77248).
func (m module) compilerFlags(release int) string {
	if m.version < 22 && 22 <= release && release <= 25 {
		return "-d=loopvarhash=qn"
	}
	return ""
}
