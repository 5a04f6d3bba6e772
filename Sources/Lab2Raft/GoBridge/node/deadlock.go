package node

import "time"

// Patience is how long a goroutine may wait for another one, while nothing from outside can end the wait.
const Patience time.Duration = time.Second

// MayBeStuck says whether CheckProgress must be called after Patience, even if nothing else happens.
func (n *Node) MayBeStuck() bool {
	_, hasTimer := n.NextTimer()
	return n.HasLockWaiters() || n.service.isSnapshotting || !hasTimer && n.HasWaitingHandler()
}

// CheckProgress ends a server that is in a deadlock.
func (n *Node) CheckProgress() {
	if len(n.calls) > 0 || n.service.isWaiting() || !n.MayBeStuck() {
		return
	}
	if g := n.Stuck(Patience, snapshotCall); g != nil {
		n.FailWaiting("is in a deadlock", g)
	}
}
