package sim

import (
	"runtime"

	"quorum/race"
)

// Lock is the state of a sync.Mutex or a sync.RWMutex.
type Lock struct {
	// writer has no goroutine unless the lock is held for writing.
	writer  owner
	readers []owner
	// waitingWriters keep new readers out, as in Go.
	waitingWriters []*Goroutine
	waiters        Queue
	// isSemaphore says that a goroutine has released it for another, so that its holder proves nothing.
	isSemaphore bool
}

// An owner is a goroutine that has taken a lock, with the place at which it did so.
type owner struct {
	goroutine *Goroutine
	site      [1]uintptr
}

func (l *Lock) isFree(isShared bool) bool {
	return l.writer.goroutine == nil && (isShared && len(l.waitingWriters) == 0 || !isShared && len(l.readers) == 0)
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
	taken := &l.writer
	if race.Acquire(&l.writer); isShared {
		l.readers = append(l.readers, owner{})
		taken = &l.readers[len(l.readers)-1]
		g.readLocks++
	} else {
		race.Acquire(&l.readers)
	}
	g.locks++
	g.server.heldLocks++
	taken.goroutine = g
	runtime.Callers(3, taken.site[:])
	return true
}

func (l *Lock) await(isShared bool) {
	g := running
	if !isShared {
		l.waitingWriters = append(l.waitingWriters, g)
	}
	g.wanted, g.wantsToRead = l, isShared
	g.server.lockWaiters++
	for !l.isFree(isShared) {
		l.waiters.Join("for a lock")
	}
	g.wanted = nil
	g.server.lockWaiters--
	if !isShared {
		l.waitingWriters = remove(l.waitingWriters, indexOf(l.waitingWriters, g))
	}
}

// Release gives up the lock, which another goroutine may have taken.
func (l *Lock) Release(isShared bool) {
	if !IsActive() {
		return
	}
	holder := l.writer.goroutine
	switch {
	case isShared && len(l.readers) > 0:
		race.Release(&l.readers)
		index := len(l.readers) - 1
		for index > 0 && l.readers[index].goroutine != running {
			index--
		}
		holder = l.readers[index].goroutine
		holder.readLocks--
		l.readers = remove(l.readers, index)
	case !isShared && holder != nil:
		race.Release(&l.writer)
		l.writer.goroutine = nil
	default:
		Abort(Crashed, "unlocked a mutex that was not locked", "Does a path unlock twice, for example with a defer?")
	}
	l.isSemaphore = l.isSemaphore || holder != running
	holder.locks--
	current.heldLocks--
	if running.mayBeStale = true; running.locks == 0 {
		afterLocks()
	}
	l.waiters.WakeAll()
	if !running.isAboutToWait {
		Interrupt()
	}
}

// JoinAfter is Join for a condition variable: it calls unlock first, and no goroutine can signal in between.
func (q *Queue) JoinAfter(unlock func(), reason string) {
	if g := running; g != nil {
		g.isAboutToWait = true
		unlock()
		g.isAboutToWait = false
	}
	q.Join(reason)
}

// blocker returns what keeps a goroutine from the lock that it wants. That is a writer without a site, if that writer
// only waits itself, and the goroutine itself if the lock has just become free.
func (g *Goroutine) blocker() owner {
	l := g.wanted
	switch {
	case l.writer.goroutine != nil:
		return l.writer
	case g.wantsToRead && len(l.waitingWriters) > 0:
		return owner{goroutine: l.waitingWriters[0]}
	case len(l.readers) == 0:
		return owner{goroutine: g}
	}
	for _, reader := range l.readers {
		if reader.goroutine.wanted != nil {
			return reader
		}
	}
	return l.readers[0]
}
