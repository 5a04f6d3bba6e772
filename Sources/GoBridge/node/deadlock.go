package node

import (
	"time"

	"quorum/sim"
)

// Patience is how long a goroutine may wait for another one, while nothing from outside can end the wait.
const Patience time.Duration = time.Second

// The names of the calls that are not handlers.
const (
	statusCall    string = "GetState()"
	startCall     string = "the start"
	operationCall string = "an operation"
)

// MayBeStuck says whether CheckProgress must be called after Patience, even if nothing else happens.
func (n *Node) MayBeStuck() bool {
	_, hasTimer := n.NextTimer()
	return n.HasLockWaiters() || n.service.isSnapshotting || !hasTimer && len(n.calls) == 0 && n.HasWaitingHandler()
}

// CheckProgress ends a server that is in a deadlock. Goroutines that wait for ever are none while the server works,
// unless they wait for each other's locks.
func (n *Node) CheckProgress() {
	if g := n.InCycle(Patience / 10); g != nil {
		n.FailWaiting("is in a deadlock", g)
		return
	}
	if len(n.calls) > 0 || n.service.isWaiting() || !n.MayBeStuck() {
		return
	}
	patience := Patience
	if n.kind != nil && !n.kind.IsClient() {
		// A handler may hold a lock while it waits for its commit, and give up after some seconds.
		patience *= 10
	}
	suspect := n.Stuck(patience, nil)
	if stalled := n.stalled(patience, suspect != nil); stalled != nil {
		if suspect = n.Stuck(patience, stalled); suspect == nil {
			suspect = stalled
		}
		n.FailWaiting("is in a deadlock", suspect)
	} else if suspect != nil && n.Time() >= n.nextProbe {
		n.nextProbe = n.Time() + patience
		n.NoteWaiting(suspect)
		if n.Raft.IsValid() {
			n.Status(func(int, bool) {})
		}
	}
}

// stalled returns a call of the tests that shows that the server has stopped working, or nil.
func (n *Node) stalled(patience time.Duration, hasStuckLock bool) *sim.Goroutine {
	_, hasTimer := n.NextTimer()
	unanswered := map[string]bool{}
	for _, call := range n.WaitingCalls(patience) {
		switch call.Name {
		case snapshotCall:
			if call.IsOverdue {
				return call.Goroutine
			}
		case statusCall:
			// It may wait for an event loop, which waits for the lock.
			if call.IsBehindStuckLock || call.IsOverdue && !call.WantsLock && hasStuckLock {
				return call.Goroutine
			}
		case startCall, operationCall:
			if call.IsBehindStuckLock {
				return call.Goroutine
			}
		default:
			// A single handler that never returns is no worse than a lost message.
			if call.IsBehindStuckLock && !call.IsOvertaken {
				if unanswered[call.Name] {
					return call.Goroutine
				}
				unanswered[call.Name] = true
			}
		}
		if call.IsOverdue && !call.IsOvertaken && !hasTimer {
			return call.Goroutine
		}
	}
	return nil
}
