package sim

import (
	"fmt"
	"runtime"
	"time"
)

// A solution that runs away ends in a report with its line. Its functions and loops pass through hooks, which look at
// the counts below, and now and then at the measurements of usage.go. Nothing here affects a run within the limits.

const (
	// mostEffects bounds the saves and calls of one stretch. The protocol allows five times as many in a step.
	mostEffects int = 20_000
	// mostGoroutines is six times what Go's race detector used to allow.
	mostGoroutines int = 50_000
	// mostStorms is how often a server may come near mostTurns.
	mostStorms int = 4
	// deepest leaves room for a function that calls itself after each sleep, for the whole of a test.
	deepest int = 100_000
)

const loopAdvice string = "Does every path through the loop make progress?"

// A stretch is the running of goroutines in one call of Run or Finish.
type stretch struct {
	// ticks counts the hooks that were passed, and the next check comes at nextCheck.
	ticks, nextCheck int
	effects, prints  int
	usage            usage
	alarm            *alarm
}

var (
	thisStretch stretch
	// uncheckedTicks are those of stretches that were too short for a check.
	uncheckedTicks int
)

func beginStretch() {
	next := 64
	if uncheckedTicks += thisStretch.ticks + 1; uncheckedTicks > 4096 {
		next = 1
	}
	thisStretch = stretch{nextCheck: next}
}

// BeginFunction comes first in the solution's functions.
func BeginFunction() {
	if thisStretch.ticks++; thisStretch.ticks >= thisStretch.nextCheck {
		thisStretch.check(false)
	}
}

// BeginIteration comes first in each iteration of the solution's loops.
func BeginIteration() {
	if running != nil {
		running.iterations++
	}
	if thisStretch.ticks++; thisStretch.ticks >= thisStretch.nextCheck {
		thisStretch.check(true)
	}
}

// CountEffect is called for each save and each request.
func CountEffect() {
	if thisStretch.effects++; thisStretch.effects == mostEffects {
		thisStretch.raise(Failure{Text: "saves or sends in a loop that does not end", Advice: loopAdvice})
	}
}

func (t *stretch) check(isLoop bool) {
	if t.alarm != nil {
		t.alarm.watch(isLoop)
		return
	}
	// A long stretch is checked less often.
	interval := 32 + t.ticks/8
	if interval > 4096 {
		interval = 4096
	}
	t.nextCheck, uncheckedTicks = t.ticks+interval, 0
	if t.ticks > 4096 && runtime.Callers(deepest, make([]uintptr, 1)) > 0 {
		abortAt(fromRecursion(callers()), Failure{
			Text:   "is in a recursion that does not end",
			Advice: "Does every path stop before the function calls itself again?",
		})
	}
	if excess := t.usage.excess(); excess != nil {
		t.raise(*excess)
	}
}

// fromRecursion drops the calls that the innermost of the recursive ones has made.
func fromRecursion(stack []uintptr) []uintptr {
	for index, call := range stack {
		if indexOf(stack[index+1:], call) >= 0 {
			return stack[index:]
		}
	}
	return stack
}

const alarmTicks int = 10_000

// An alarm lets the solution run a little longer, to find the outermost loop that is still going round. The limit may
// have been reached in an innocent function or loop within that one.
type alarm struct {
	failure Failure
	raised  time.Time
	memory  int
	ticks   int
	loops   map[[32]uintptr]bool
}

func (t *stretch) raise(failure Failure) {
	if t.alarm == nil {
		t.alarm = &alarm{failure: failure, raised: time.Now(), memory: memoryInUse(), loops: map[[32]uintptr]bool{}}
		t.nextCheck = 0
	}
}

func (a *alarm) watch(isLoop bool) {
	if isLoop && running != nil {
		var stack [32]uintptr
		runtime.Callers(2, stack[:])
		a.loops[stack] = true
	}
	// Only a failure that a measurement has caused may depend on one.
	isUrgent := a.failure.IsMeasured &&
		(time.Since(a.raised) > 300*time.Millisecond || memoryInUse() > a.memory+mostGrowth)
	if a.ticks++; a.ticks < alarmTicks && !isUrgent {
		return
	}
	var outermost []runtime.Frame
	stack := callers()
	for loop := range a.loops {
		loop := loop
		calls := ownFrames(loop[:])
		if len(calls) > 0 && (outermost == nil || encloses(calls, outermost)) {
			outermost, stack = calls, loop[:]
		}
	}
	abortAt(stack, a.failure)
}

// encloses orders stacks by their depth, and then by their lines.
func encloses(a, b []runtime.Frame) bool {
	if len(a) != len(b) {
		return len(a) < len(b)
	}
	for index := range a {
		if a[index].Line != b[index].Line {
			return a[index].Line < b[index].Line
		}
	}
	return a[0].File < b[0].File
}

func abortAt(stack []uintptr, failure Failure) {
	if running == nil {
		panic("it " + failure.Text)
	}
	failure.Kind = Blocked
	current.failAt(stack, failure)
	Wait("for ever")
}

// noteStorm is called when goroutines come near mostTurns. The remaining turns are enough for an alarm.
func (s *Server) noteStorm() {
	if s.storms++; s.storms >= mostStorms {
		thisStretch.raise(Failure{
			Text:   "has goroutines that start or wake each other without end",
			Advice: "Does a goroutine try again at once, where it should sleep or wait?",
		})
	}
}

// countGoroutine ends a server with too many, at the statement that has started most of the last thousand.
func (s *Server) countGoroutine() {
	if len(s.goroutines) < mostGoroutines-1000 {
		s.starts = nil
		return
	}
	if s.starts == nil {
		s.starts = map[[1]uintptr]int{}
	}
	var site [1]uintptr
	runtime.Callers(3, site[:])
	s.starts[site]++
	if len(s.goroutines) < mostGoroutines {
		return
	}
	for _, count := range s.starts {
		if count > s.starts[site] && len(s.goroutines) < mostGoroutines+1000 {
			return
		}
	}
	abortAt(callers(), Failure{
		Text: fmt.Sprintf("has over %d goroutines, and starts more", mostGoroutines),
		Advice: "Does the loop around that line end? Does each reply cause several new requests? " +
			"Do those goroutines return?",
	})
}
