// Package sim runs a solution's goroutines one at a time, in an order that a seed decides, on a virtual clock.
//
// The builder rewrites the solution's go statements, channel operations and loops into calls of this package. Nothing
// here depends on the internals of Go's runtime.
package sim

import (
	"io"
	"math/rand"
	"reflect"
	"time"
)

// Server is one incarnation of a server: its goroutines, timers and package-level variables.
type Server struct {
	// Failure is nil until the solution panics, exits or hangs. No goroutine runs after that.
	Failure *Failure
	// Note receives what the solution prints. If it is nil, the text is not even formatted.
	Note func(string)
	// OnSave is called when a Persister has saved something.
	OnSave func()
	// OnMake receives the result of each call that a service makes to Raft's Make.
	OnMake func(reflect.Value)
	// HasChanged says whether the tests must see the server's state before it changes again.
	HasChanged func() bool
	// IsAsReported says whether the state is as the tests last saw it, so that no change can be under way.
	IsAsReported func() bool
	// IsResultKnown says whether Finish may return before its function does. It is nil for most calls.
	IsResultKnown func() bool
	// DelayChance is the probability that a goroutine whose knowledge may be stale waits before it takes a lock.
	DelayChance float64
	// Skew is added to what time.Now returns.
	Skew time.Duration

	now        time.Duration
	source     Source
	random     *rand.Rand
	goroutines []*Goroutine
	runnable   []*Goroutine
	timers     []*Timer
	// pollingSites has the loops that have been seen to poll.
	pollingSites map[int]bool
	// held has the goroutines that are delayed, and behind has those that go on once no other can run.
	held, behind []*Goroutine
	// newsHeldUntil is when the latest delays of HoldBackNews end.
	newsHeldUntil time.Duration
	// urgent is the goroutine of Finish.
	urgent *Goroutine
	// waiting has the blocked operations of each channel, oldest first.
	waiting map[uintptr][]*Case
	// returned has the time at which a call of each name has last returned.
	returned       map[string]time.Duration
	globals        []reflect.Value
	files          []io.Closer
	heldLocks      int
	suspendedLocks int
	lockWaiters    int
	step           int
	isInitialising bool
	isDead         bool
	// disk stands for the saved state in the race detector.
	disk int
	// storms counts the runs that have come near mostTurns.
	storms int
	// starts counts the uses of each go statement, while the server is near mostGoroutines.
	starts map[[1]uintptr]int
	cache  map[any]any
}

// current is the server whose package-level variables are in place. The first one serves Go's own initialisation.
var current *Server = NewServer(0, 0)

// NewServer returns a server without goroutines.
func NewServer(now time.Duration, seed uint64) *Server {
	s := &Server{now: now, source: Source(seed), waiting: map[uintptr][]*Case{}}
	s.returned = map[string]time.Duration{}
	s.random = rand.New(&s.source)
	s.Advance(now)
	s.HasChanged = func() bool { return false }
	return s
}

// BeginStep takes the seed of a new event.
func (s *Server) BeginStep(seed uint64) {
	s.Enter()
	s.source = Source(seed)
	s.step++
}

// EndsStep says whether the step should end although goroutines can run.
func (s *Server) EndsStep() bool { return !s.HoldsLock() && s.HasChanged() }

// HoldsLock says whether a goroutine holds a lock, other than one that was interrupted before it changed anything.
func (s *Server) HoldsLock() bool { return s.heldLocks > s.suspendedLocks }

// IsBusy says whether a goroutine holds a lock, or only waits for its turn.
func (s *Server) IsBusy() bool { return s.heldLocks > 0 || s.HasWork() || len(s.held) > 0 }

// mostTurns bounds a step in which goroutines wake or start each other for ever.
const mostTurns int = 100_000

// Run runs goroutines, and fires the timers up to a time, until all goroutines wait or the step must end.
func (s *Server) Run(until time.Duration) {
	s.Enter()
	beginStretch()
	for turns := 0; s.Failure == nil; turns++ {
		if turns == mostTurns-alarmTicks*2 {
			s.noteStorm()
		}
		if len(s.runnable) == 0 {
			s.catchUp()
		}
		hasTimer := len(s.timers) > 0 && s.timers[0].deadline <= until
		switch {
		case len(s.runnable) == 0 && !hasTimer, s.EndsStep(), len(s.runnable) == 0 && s.HasChanged():
			return
		case len(s.runnable) == 0:
			s.fireTimer()
		case turns > mostTurns:
			s.takeRunnable(0).wakeAfter(until - s.now + time.Millisecond)
		default:
			s.takeRunnable(s.random.Intn(len(s.runnable))).resume()
		}
	}
}

// Finish runs a function that the tests call, and only as much else as the function waits for. No virtual time passes.
// If nothing can run, lastResort may wake something. Finish returns the function's goroutine if that cannot end.
func (s *Server) Finish(name string, function, lastResort func()) *Goroutine {
	s.Enter()
	beginStretch()
	g := s.Go(name, function)
	s.urgent = g
	defer func() { s.urgent = nil }()
	for turns := 0; !g.isDone && s.urgent == g && s.Failure == nil; turns++ {
		if len(s.runnable) == 0 || indexOf(s.behind, g) >= 0 && s.EndsStep() {
			s.catchUp()
		}
		if !s.HasWork() && !s.hurry(g) {
			lastResort()
		}
		if !s.HasWork() {
			s.hurryTimer(g)
		}
		if turns > mostTurns || !s.HasWork() {
			return g
		}
		index := indexOf(s.runnable, g)
		if index < 0 {
			index = s.random.Intn(len(s.runnable))
		}
		s.takeRunnable(index).resume()
	}
	return nil
}

// hurry ends one delay or sleep that may hold up a goroutine. Ending all could put several changes into one step.
func (s *Server) hurry(urgent *Goroutine) bool {
	if urgent.wanted != nil && urgent.blocker().goroutine.endDelay() {
		return true
	}
	// The oldest come first, and an event loop is older than the goroutines that bring it events. A goroutine that is
	// held for a coincidence comes last, because it may depose a leader.
	for _, most := range []float64{anyOperation, never} {
		for _, g := range s.goroutines {
			if (g.reason == delayed && g.hold.cutsInFrom <= most || g == urgent) && g.endDelay() {
				return true
			}
		}
	}
	return false
}

func (s *Server) catchUp() {
	for _, g := range s.behind {
		g.schedule()
	}
	s.behind = s.behind[:0]
}

// HasWork says whether a goroutine could run now.
func (s *Server) HasWork() bool { return len(s.runnable)+len(s.behind) > 0 }

func (s *Server) takeRunnable(index int) *Goroutine {
	g := s.runnable[index]
	s.runnable = remove(s.runnable, index)
	return g
}

// Kill frees the server's goroutines. Their deferred calls run, but have no effect outside the server.
func (s *Server) Kill() {
	s.Enter()
	s.isDead, s.Note = true, nil
	beginStretch()
	goroutines := s.goroutines
	s.goroutines = nil
	for _, g := range goroutines {
		if g.thread != nil {
			g.resume()
		}
	}
	for _, file := range s.files {
		file.Close()
	}
}

// CloseAtCrash ties a file to the caller's server.
func CloseAtCrash(file io.Closer) { current.files = append(current.files, file) }

// Cache is for what the bridge keeps about the caller's server, and what ends with that server.
func Cache() map[any]any {
	if current.cache == nil {
		current.cache = map[any]any{}
	}
	return current.cache
}

// IsActive says whether the caller is a goroutine of a live server. If not, it must have no effects.
func IsActive() bool { return running != nil && !current.isDead }

// Inspect calls the solution's code outside the run: locks are ignored, and an operation that would wait panics.
func (s *Server) Inspect(function func()) {
	s.Enter()
	g := running
	running = nil
	defer func() { running = g }()
	function()
}

func indexOf[T comparable](items []T, item T) int {
	for index := range items {
		if items[index] == item {
			return index
		}
	}
	return -1
}

// remove does without copy, which the race detector watches in any package.
func remove[T any](items []T, index int) []T {
	for ; index+1 < len(items); index++ {
		items[index] = items[index+1]
	}
	return items[:index]
}
