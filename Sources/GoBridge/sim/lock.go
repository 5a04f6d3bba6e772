package sim

import "runtime"

// Lock is the state of a sync.Mutex or a sync.RWMutex.
type Lock struct {
	isHeld         bool
	readers        int
	waitingWriters int
	// holder is the goroutine that took the lock last, and site is where it did so.
	holder  *Goroutine
	site    [1]uintptr
	waiters Queue
}

// Queue is a list of goroutines that wait for the same thing.
type Queue []*Goroutine

// Join suspends the caller until it is woken. The reason completes the sentence "It waits …".
func (q *Queue) Join(reason string) {
	if running != nil {
		*q = append(*q, running)
	}
	Wait(reason)
}

// WakeOne wakes the goroutine that has waited longest.
func (q *Queue) WakeOne() {
	if len(*q) > 0 {
		(*q)[0].Wake()
		*q = (*q)[1:]
	}
}

// WakeAll empties the queue.
func (q *Queue) WakeAll() {
	for len(*q) > 0 {
		q.WakeOne()
	}
}

func (l *Lock) isFree(isShared bool) bool {
	// As in Go, a waiting writer keeps new readers out.
	return !l.isHeld && (isShared && l.waitingWriters == 0 || !isShared && l.readers == 0)
}

// Acquire takes the lock. Without mayWait, it returns false if the lock is not free.
func (l *Lock) Acquire(isShared, mayWait bool) bool {
	if !IsActive() {
		return true
	}
	beforeLock()
	g := running
	if !l.isFree(isShared) {
		if !mayWait {
			return false
		}
		l.await(isShared)
	}
	if isShared {
		l.readers++
	} else {
		l.isHeld = true
	}
	g.locks++
	g.server.heldLocks++
	l.holder = g
	runtime.Callers(3, l.site[:])
	return true
}

func (l *Lock) await(isShared bool) {
	g := running
	if !isShared {
		l.waitingWriters++
	}
	g.wanted = l
	g.server.lockWaiters++
	for !l.isFree(isShared) {
		l.waiters.Join("for a lock")
	}
	g.wanted = nil
	g.server.lockWaiters--
	if !isShared {
		l.waitingWriters--
	}
}

// Release gives up the lock, which another goroutine may have taken.
func (l *Lock) Release(isShared bool) {
	if !IsActive() {
		return
	}
	holder := l.holder
	switch {
	case isShared && l.readers > 0:
		l.readers--
		if running.locks > 0 {
			holder = running
		}
	case !isShared && l.isHeld:
		l.isHeld = false
	default:
		Abort(Crashed, "unlocked a mutex that was not locked", "Does a path unlock twice, for example with a defer?")
	}
	if holder.locks > 0 {
		holder.locks--
	}
	current.heldLocks--
	if running.mayBeStale = true; running.locks == 0 {
		afterLocks()
	}
	l.waiters.WakeAll()
}

// Refresh notes that the caller has just been woken by an event, so that a delay would show nothing new.
func Refresh() {
	if running != nil {
		running.mayBeStale = false
	}
}
