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

// describe says what a goroutine waits for. For a lock, it also names the holder.
func (g *Goroutine) describe() string {
	text := g.place() + ", waits " + g.reason
	if g.wanted == nil {
		return text
	}
	holder := g.wanted.holder
	if site := frames(g.wanted.site[:]); len(site) > 0 {
		text += " that was taken at " + site[0]
	}
	switch {
	case holder == g:
		return text + ", by the same goroutine"
	case holder.isDone:
		return text + ", by a goroutine that has ended without unlocking"
	}
	return text + ", by a goroutine that waits " + holder.reason + " at " + holder.place()
}

// FailWaiting ends the server because a goroutine waits for too long, and lists the lines that wait.
func (s *Server) FailWaiting(problem string, g *Goroutine) {
	s.Enter()
	var lines []string
	for _, other := range s.goroutines {
		if other.place() == "" {
			continue
		}
		if line := other.place() + ", waits " + other.reason; indexOf(lines, line) < 0 && len(lines) < 12 {
			lines = append(lines, line)
		}
	}
	s.Fail(Failure{
		Kind: Blocked, Text: problem + ": " + g.describe() + ".",
		Advice: "Does every path unlock? Is a lock held while the code takes it again, calls a peer, or sends on " +
			"applyCh or another channel?",
		Lines: append([]string{"The lines that wait:"}, indented(lines)...),
	})
}

// Stuck returns a goroutine that has waited for a long time for a lock, or within the call that has this name. If the
// server has no timer left, a handler that waits counts too. A leaked goroutine alone does not.
func (s *Server) Stuck(patience time.Duration, call string) *Goroutine {
	var found *Goroutine
	_, hasTimer := s.NextTimer()
	for _, g := range s.goroutines {
		if g.reason == "" || g.reason == sleeping || s.now-g.since < patience {
			continue
		}
		if g.wanted != nil && g.wanted.holder.reason != sleeping {
			// A holder that waits is closer to the cause than those behind it.
			if found == nil || found.wanted == nil || found.wanted.holder == g {
				found = g
			}
		} else if found == nil && g.name != "" && (g.name == call || !hasTimer && g.name != Service) {
			found = g
		}
	}
	return found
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
