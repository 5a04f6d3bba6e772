package sim

import (
	"fmt"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// The kinds of failure, as the protocol's effect abort names them.
const (
	Crashed string = "crashed"
	Blocked string = "blocked"
	Misuse  string = "misuse"
	// UnelectedLeader is for a call that claims a leadership which the server has never had.
	UnelectedLeader string = "unelectedLeader"
	// WrongSubmission is for a Start that returns another index than its command has.
	WrongSubmission string = "wrongSubmission"
	// NotJudged says that the bridge cannot follow the solution, which may be correct. It costs no points.
	NotJudged string = "notJudged"
)

// Failure says why a server cannot go on.
type Failure struct {
	Kind string
	// Text follows the server's name in a sentence.
	Text   string
	Advice string
	// Lines show the places in the solution.
	Lines []string
	// IsMeasured says that the cause is real time or memory, so that another run may end a little sooner or later.
	IsMeasured bool
}

// Folder holds Raft's package, or the packages of all services. Reports name files relative to it.
var Folder string

// Fail ends the server, unless it has failed already.
func (s *Server) Fail(failure Failure) {
	if s.Failure == nil {
		s.Failure = &failure
	}
}

// Abort ends the server from one of its goroutines, and does not return.
func Abort(kind, text, advice string) {
	if running == nil {
		panic(text)
	}
	current.failHere(kind, text, advice)
	Wait("for ever")
}

func (s *Server) didPanic(cause any) {
	var text string
	s.Inspect(func() { text = fmt.Sprint(cause) })
	s.failHere(Crashed, "panicked with \""+strings.TrimSpace(text)+"\"", "Which assumption of that line does not hold?")
}

func (s *Server) failHere(kind, text, advice string) {
	s.failAt(callers(), Failure{Kind: kind, Text: text, Advice: advice})
}

// failAt completes the failure's sentence with a place.
func (s *Server) failAt(stack []uintptr, failure Failure) {
	if calls := frames(stack); len(calls) > 0 {
		failure.Text += " at " + calls[0]
		// The line that panics is often in a small helper.
		if failure.Kind == Crashed && len(calls) > 1 {
			failure.Text += ", called at " + calls[1]
		}
		failure.Lines = append([]string{"The calls that led there, innermost first:"}, indented(calls)...)
	}
	failure.Text += "."
	s.Fail(failure)
}

// Place names the solution's line that the caller runs.
func Place() string { return append(frames(callers()), "an unknown line")[0] }

func callers() []uintptr {
	stack := make([]uintptr, 64)
	return stack[:runtime.Callers(2, stack)]
}

// ownFrames returns the calls that are in the solution's own files.
func ownFrames(stack []uintptr) (own []runtime.Frame) {
	all := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more; {
		var frame runtime.Frame
		frame, more = all.Next()
		if strings.HasPrefix(frame.Function, "quorum/solution/") && !strings.Contains(frame.File, generated) {
			own = append(own, frame)
		}
	}
	return own
}

// frames describes the innermost of those calls.
func frames(stack []uintptr) (lines []string) {
	for _, frame := range ownFrames(stack) {
		line := Describe(fmt.Sprint(frame.File, ":", frame.Line), frame.Function)
		if line != "" && len(lines) < 8 && indexOf(lines, line) < 0 {
			lines = append(lines, line)
		}
	}
	return lines
}

// Describe names a line of the solution, given its path with the line's number, and its function's full name.
func Describe(place, function string) string {
	place, err := filepath.Rel(Folder, place)
	if err != nil {
		return ""
	}
	_, function, _ = strings.Cut(filepath.Base(function), ".")
	function, _, _ = strings.Cut(receiver.ReplaceAllString(function, ""), ".func")
	return place + ", in " + function
}

var receiver *regexp.Regexp = regexp.MustCompile(`^\(\*(Raft|KVServer|Clerk)\)\.`)

// generated is in the name of each file that the builder adds to a package.
const generated string = "quorum_"

func indented(lines []string) (result []string) {
	for _, line := range lines {
		result = append(result, "  "+line)
	}
	return result
}

// Examine is Inspect for code whose panic ends the server.
func (s *Server) Examine(name string, function func()) {
	defer func() {
		if cause := recover(); cause != nil {
			s.failHere(Crashed, fmt.Sprintf("panicked in %s with \"%v\"", name, cause),
				"Does it only read fields? The tests call it between any two steps, also right after Make().")
		}
	}()
	s.Inspect(function)
}
