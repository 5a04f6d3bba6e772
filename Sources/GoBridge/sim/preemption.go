package sim

import "time"

// A goroutine is interrupted only where it has no change of state under way: after a critical section, or at the top of
// an event loop. Otherwise the invariants would see a state that no other goroutine can.

// Rest begins each iteration of a loop that receives from a channel, such as an event loop.
func Rest() {
	if g := running; g != nil && g.locks == 0 && !g.isUrgent && current.EndsStep() {
		Yield()
	}
}

// beforeLock sometimes lets other goroutines and events come first. A goroutine that has just been woken by a message
// or a timer is not delayed, because that would be the same as a later message or timer.
func beforeLock() {
	noteOperation()
	g := running
	if g.locks > 0 || g.isUrgent {
		return
	}
	if g.hasFinishedChange {
		g.hasFinishedChange = false
		Yield()
	}
	if g.isChanging = current.HasChanged(); g.isChanging || !g.mayBeStale {
		return
	}
	defer func() { g.isChanging = current.HasChanged() }()
	if current.random.Float64() < current.DelayChance {
		g.wakeAfter(time.Duration(1 + current.random.Int63n(int64(3*time.Millisecond))))
		if current.random.Intn(2) == 0 {
			current.overtaken = append(current.overtaken, g)
		}
		Wait(delayed)
		if index := indexOf(current.overtaken, g); index >= 0 {
			current.overtaken = remove(current.overtaken, index)
		}
	} else if current.HasWork() && current.random.Intn(2) == 0 {
		Yield()
	}
}

// afterLocks is called when a goroutine has released its last lock.
func afterLocks() {
	running.hasFinishedChange = !running.isChanging && current.EndsStep()
}

// endless is the number of iterations in one step beyond which a loop counts as endless.
const endless int = 50_000_000

// Count begins each iteration of a loop that a counter ends.
func Count() {
	BeginIteration()
	g := running
	if g == nil {
		return
	}
	if g.loopStep != current.step {
		g.loops, g.loopStep = 0, current.step
	}
	if g.loops++; g.loops > endless {
		Abort(Blocked, "is in a loop that does not end", "Does every path through the loop make progress?")
	}
}
