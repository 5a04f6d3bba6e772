package node

import "time"

// Patience is how long a goroutine may wait for another one, while nothing from outside can end the wait.
const Patience time.Duration = time.Second

// MayBeStuck says whether CheckProgress must be called after Patience, even if nothing else happens.
func (n *Node) MayBeStuck() bool {
	_, hasTimer := n.NextTimer()
	return n.HasLockWaiters() || n.service.isSnapshotting || !hasTimer && len(n.calls) == 0 && n.HasWaitingHandler()
}

// CheckProgress ends a server that is in a deadlock.
func (n *Node) CheckProgress() {
	if len(n.calls) > 0 || n.service.isWaiting() || !n.MayBeStuck() {
		return
	}
	patience := Patience
	if n.Store.IsValid() {
		// A handler may hold a lock while it waits for its commit, and give up after some seconds.
		patience *= 10
	}
	if g := n.Stuck(patience, snapshotCall); g != nil {
		n.FailWaiting("is in a deadlock", g)
	}
}
