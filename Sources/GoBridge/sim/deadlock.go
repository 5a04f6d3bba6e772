package sim

import (
	"strings"
	"time"
)

// place returns the solution's line at which a goroutine waits, or "" if there is none.
func (g *Goroutine) place() string {
	if g.thread == nil {
		return ""
	}
	g.wantsStack = true
	g.resume()
	return strings.Join(append(frames(g.stack), "")[:1], "")
}

// describe says what a goroutine waits for. For a lock, it also names the holder, or the whole cycle.
func (g *Goroutine) describe() string {
	text := g.place() + ", waits " + g.wish()
	if g.wanted == nil {
		return text
	}
	holder := g.blocker().goroutine
	switch cycle := g.cycle(); {
	case holder == g:
		return text + " the same goroutine"
	case holder.isDone:
		return text + " a goroutine that has ended without unlocking"
	case cycle != nil:
		for _, next := range cycle[1:] {
			text += " a goroutine that waits at " + next.place() + ", " + next.wish()
		}
		return text + " the first goroutine"
	}
	return text + " a goroutine that waits " + holder.reason + " at " + holder.place()
}

// wish completes the sentence "It waits …". For a lock, the words for another goroutine must follow.
func (g *Goroutine) wish() string {
	if g.wanted == nil {
		return g.reason
	}
	blocker := g.blocker()
	if g.wantsToRead && g.wanted.writer.goroutine == nil {
		return "for a read lock, behind the Lock() of"
	} else if site := frames(blocker.site[:]); len(site) > 0 {
		return g.reason + " that was taken at " + site[0] + ", by"
	}
	return g.reason + " that was taken by"
}

// cycle returns the goroutines that wait for each other's locks, beginning with this one, or nil.
func (g *Goroutine) cycle() (cycle []*Goroutine) {
	for next := g; next.wanted != nil && !next.wanted.isSemaphore && indexOf(cycle, next) < 0; {
		cycle = append(cycle, next)
		if next = next.blocker().goroutine; next == g {
			return cycle
		}
	}
	return nil
}

// InCycle returns a goroutine of several that have waited so long for each other's locks, or nil.
func (s *Server) InCycle(patience time.Duration) *Goroutine {
	if s.lockWaiters < 2 {
		return nil
	}
	for _, g := range s.goroutines {
		if g.locks > 0 && g.isOverdue(patience) && len(g.cycle()) > 1 {
			return g
		}
	}
	return nil
}

// FailWaiting ends the server because a goroutine waits for too long, and lists the lines that wait.
func (s *Server) FailWaiting(problem string, g *Goroutine) {
	s.Enter()
	waiting := s.goroutines
	advice := "Does every path unlock? Is a lock held while the code takes it again, calls a peer, or sends on " +
		"applyCh or another channel?"
	if cycle := g.cycle(); len(cycle) > 1 {
		problem, waiting = "is in a deadlock", cycle
		advice = "Do all goroutines take these locks in the same order? Does one call RLock() while it holds that lock?"
	}
	var lines []string
	for _, other := range waiting {
		if other.place() == "" {
			continue
		}
		if line := other.place() + ", waits " + other.reason; indexOf(lines, line) < 0 && len(lines) < 12 {
			lines = append(lines, line)
		}
	}
	s.Fail(Failure{
		Kind: Blocked, Text: problem + ": " + g.describe() + ".", Advice: advice,
		Lines: append([]string{"The lines that wait:"}, indented(lines)...),
	})
}

// NoteWaiting tells the reports of a goroutine that may wait for ever, because that could explain a later failure.
func (s *Server) NoteWaiting(g *Goroutine) {
	if s.Note != nil {
		s.Enter()
		s.Note("warning: a goroutine is stuck: " + g.describe() + ".")
	}
}

// waitsForTime says whether a timer will wake the goroutine.
func (g *Goroutine) waitsForTime() bool {
	for _, t := range g.server.timers {
		if !t.Channel.IsValid() {
			continue
		}
		for _, c := range g.server.waiting[t.Channel.Pointer()] {
			if c.wait.goroutine == g {
				return true
			}
		}
	}
	return g.reason == sleeping
}

func (g *Goroutine) isOverdue(patience time.Duration) bool {
	return g.reason != "" && g.reason != sleeping && g.server.now-g.since >= patience
}

// isStuck says whether the goroutine has waited long for a lock whose holder does not just wait for time to pass.
func (g *Goroutine) isStuck(patience time.Duration) bool {
	return g.wanted != nil && g.isOverdue(patience) && !g.blocker().goroutine.waitsForTime()
}

// Stuck returns a goroutine that seems to wait for a lock for ever, or nil. If a victim waits for a lock, the search
// begins at that one.
func (s *Server) Stuck(patience time.Duration, victim *Goroutine) (found *Goroutine) {
	for _, g := range s.goroutines {
		if found == nil && victim != nil && victim.wanted != nil && g.wanted != victim.wanted {
			continue
		}
		// A holder that waits is closer to the cause than those behind it.
		if (found == nil || found.blocker().goroutine == g) && g.isStuck(patience) {
			found = g
		}
	}
	return found
}

// A WaitingCall is a call of the tests, such as a handler, that has not returned.
type WaitingCall struct {
	*Goroutine
	Name                 string
	IsOverdue, WantsLock bool
	// IsBehindStuckLock says that it waits for a lock for which it, or another goroutine, has waited too long.
	IsBehindStuckLock bool
	// IsOvertaken says that a call of the same name has returned while this one waited.
	IsOvertaken bool
}

// WaitingCalls returns the calls in the order in which they began.
func (s *Server) WaitingCalls(patience time.Duration) (calls []WaitingCall) {
	for _, g := range s.goroutines {
		if g.name == "" || g.name == Service || g.reason == "" {
			continue
		}
		calls = append(calls, WaitingCall{
			Goroutine: g, Name: g.name, IsOverdue: g.isOverdue(patience), IsOvertaken: s.returned[g.name] > g.since,
			WantsLock: g.wanted != nil,
			// The first in the queue has waited longest.
			IsBehindStuckLock: g.wanted != nil && len(g.wanted.waiters) > 0 && g.wanted.waiters[0].isStuck(patience),
		})
	}
	return calls
}

// Service is the name of the goroutine that reads applyCh, which may wait for ever.
const Service string = "the service"

// Rename changes what the caller's goroutine is called.
func Rename(name string) { running.name = name }

// HasWaitingHandler says whether the handler of a request has not returned.
func (s *Server) HasWaitingHandler() bool {
	for _, g := range s.goroutines {
		if g.name != "" && g.name != Service {
			return true
		}
	}
	return false
}

// HasLockWaiters says whether a goroutine waits for a lock.
func (s *Server) HasLockWaiters() bool { return s.lockWaiters > 0 }
