package sim

import "time"

// A goroutine can be interrupted at each operation on a lock, a channel or an atomic, when it starts, and before a call
// encodes its arguments. It is not interrupted in a critical section that has changed the state, because the
// invariants would see a state that no other goroutine can.
//
// Two events seldom coincide. So an interrupted goroutine is held for a while, and may then go on in the middle of what
// a later event makes another goroutine do.

// The longest delays. A busy machine shows longer ones. An idle server stretches the short ones to about 10 ms.
const (
	shortDelay   time.Duration = 3 * time.Millisecond
	untilMessage time.Duration = 10 * time.Millisecond
	longDelay    time.Duration = 30 * time.Millisecond
)

// respite keeps the delays in a loop of many operations from adding up.
const respite time.Duration = 100 * time.Millisecond

// The weight of an operation scales the server's DelayChance. Most operations are harmless, and delays there would only
// slow the server down.
const (
	anyOperation float64 = 1.0 / 32
	beforeEncode float64 = 1.0 / 8
	nestedLock   float64 = 1.0 / 2
	staleLock    float64 = 1
	// inTestsCall is for any operation of a call such as Start, which cannot be delayed until its result is known.
	inTestsCall float64 = 2
	never       float64 = 3
)

// A hold says what ends a goroutine's delay early.
type hold struct {
	// step is the one in which the delay began.
	step int
	// cutsInFrom is the least weight of an operation before which the goroutine may cut into another one.
	cutsInFrom float64
	// endsAtMessage lets it go on as soon as one message has come first.
	endsAtMessage bool
}

// Rest begins each iteration of a loop that receives from a channel, such as an event loop.
func Rest() {
	if g := running; g != nil && g.locks == 0 && g != current.urgent && current.EndsStep() {
		g.giveWay()
	}
}

// Interrupt may let other goroutines and events come first.
func Interrupt() { interrupt(anyOperation) }

// BeforeEncode is Interrupt for a call, whose arguments another goroutine could still change.
func BeforeEncode() { interrupt(beforeEncode) }

// Atomic is wrapped around the last value that an atomic operation needs.
func Atomic[T any](value T) T {
	Interrupt()
	return value
}

func interrupt(weight float64) {
	g, s := running, current
	if !IsActive() || s.DelayChance == 0 || g.name == Service {
		return
	}
	if g == s.urgent {
		if !g.letHeldCutIn(inTestsCall) && g.mayFinishLater(weight) {
			s.urgent = nil
			g.holdFor(shortDelay, hold{cutsInFrom: never})
		}
	} else if s.urgent == nil && !g.letHeldCutIn(weight) && s.random.Float64() < s.DelayChance*weight &&
		s.now >= g.nextInterruption && s.IsAsReported() {
		g.nextInterruption = s.now + respite
		g.holdFor(untilMessage, hold{cutsInFrom: anyOperation, endsAtMessage: true})
	}
}

// mayFinishLater decides whether a call of the tests goes on as an ordinary goroutine, because its result is known.
func (g *Goroutine) mayFinishLater(weight float64) bool {
	s := g.server
	return s.IsResultKnown != nil && g.hasFinishedChange && s.heldLocks == 0 &&
		s.random.Float64() < s.DelayChance*weight && s.IsResultKnown()
}

// letHeldCutIn sometimes lets a goroutine that an earlier step has held run here, until it waits.
func (g *Goroutine) letHeldCutIn(weight float64) bool {
	s := g.server
	// A call of the tests is a single step, so only one goroutine may change the state before the call does.
	if s.urgent != nil && (g != s.urgent || s.heldLocks > 0 || s.HasWork()) {
		return false
	}
	for _, other := range s.held {
		if weight < other.hold.cutsInFrom || other.hold.step == s.step {
			continue
		}
		if s.random.Intn(3) > 0 || !s.IsAsReported() || !other.endDelay() {
			return false
		}
		s.behind = append(s.behind, g)
		g.suspend()
		return true
	}
	return false
}

func (g *Goroutine) holdFor(delay time.Duration, h hold) {
	s := g.server
	g.wakeAfter(delay)
	g.hold, g.hold.step = h, s.step
	s.held = append(s.held, g)
	g.suspend()
	g.hold, s.held = hold{}, remove(s.held, indexOf(s.held, g))
}

// suspend waits for the goroutine's turn. Its locks guard no change, so they do not keep a step from ending.
func (g *Goroutine) suspend() {
	locks := g.locks
	g.server.suspendedLocks += locks
	Wait(delayed)
	g.server.suspendedLocks -= locks
}

// endDelay returns false if the goroutine's timer has fired already.
func (g *Goroutine) endDelay() bool {
	wasSet := g.alarm.Stop()
	if wasSet {
		g.schedule()
	}
	return wasSet
}

// endDelaysAround is called when a goroutine has to wait. A delay must not hold up a lock, because that could stall the
// whole server, or end a step in the middle of a change.
func endDelaysAround(waiter *Goroutine) {
	if s := waiter.server; s.urgent == nil && (waiter.locks > 0 || waiter.wanted != nil) {
		for _, g := range s.held {
			if g.locks > 0 || waiter.locks > 0 && g.hold.cutsInFrom < never {
				g.endDelay()
			}
		}
	}
}

// DidHandleMessage ends the delays that only waited for one.
func (s *Server) DidHandleMessage() {
	for _, g := range s.held {
		if g.hold.endsAtMessage && g.hold.step != s.step {
			g.endDelay()
		}
	}
}

// HoldBackNews may delay a goroutine whose message would depose a leader, so that the message cuts into the leader's
// next work. Such messages come in bursts, and all of a burst are held.
func HoldBackNews() {
	s := current
	if s.urgent != nil || !s.IsAsReported() {
		return
	}
	if s.now >= s.newsHeldUntil+longDelay && s.random.Intn(2) == 0 {
		s.newsHeldUntil = s.now + longDelay
	}
	if s.now < s.newsHeldUntil {
		running.holdFor(s.newsHeldUntil-s.now, hold{cutsInFrom: []float64{beforeEncode, inTestsCall}[s.random.Intn(2)]})
	}
}

// afterTimeout may delay a handler that has given up on a channel, so that the value that it waited for comes just then.
// Other goroutines keep a Raft's time, and get only short delays.
func (g *Goroutine) afterTimeout() {
	if s := g.server; g.name != "" && s.DelayChance > 0 && s.urgent == nil && s.random.Intn(4) > 0 && s.IsAsReported() {
		g.holdFor(longDelay, hold{cutsInFrom: never})
	}
}

// beforeSend may delay a value for a handler that is about to time out, so that the value comes just too late.
func (g *Goroutine) beforeSend(receiver *selection) {
	s := g.server
	if receiver.goroutine.name == "" || s.DelayChance == 0 || s.urgent != nil {
		return
	}
	for _, t := range s.timers {
		if t.deadline > s.now+longDelay {
			return
		}
		for _, c := range receiver.cases {
			if t.Channel.IsValid() && t.Channel.Pointer() == c.channel.Pointer() {
				if s.random.Intn(4) > 0 && s.IsAsReported() {
					g.holdFor(t.deadline-s.now+time.Millisecond, hold{cutsInFrom: never})
				}
				return
			}
		}
	}
}

// beforeLock interrupts most often if the goroutine may act on what it has learnt under an earlier lock, or holds one.
func beforeLock() {
	noteOperation()
	g, s := running, current
	if g.locks > 0 {
		interrupt(nestedLock)
		return
	} else if g == s.urgent {
		interrupt(staleLock)
		g.isChanging = s.HasChanged()
		return
	}
	if g.hasFinishedChange {
		g.hasFinishedChange = false
		g.giveWay()
	}
	if g.isChanging = s.HasChanged(); g.isChanging {
		return
	}
	switch {
	case !g.mayBeStale:
		Interrupt()
	case g.letHeldCutIn(staleLock):
	case s.random.Float64() < s.DelayChance*staleLock:
		delay := time.Duration(1 + s.random.Int63n(int64(shortDelay)))
		g.holdFor(delay, hold{cutsInFrom: anyOperation, endsAtMessage: s.random.Intn(2) == 0})
	case len(s.runnable) > 0 && s.random.Intn(2) == 0:
		g.giveWay()
	}
	g.isChanging = s.HasChanged()
}

// afterLocks is called when a goroutine has released its last lock.
func afterLocks() {
	running.hasUnlocked, running.hasFinishedChange = true, !running.isChanging && current.EndsStep()
}

// NoteInterruptions lets LastInterruption answer for the caller.
func NoteInterruptions() { running.notesInterruptions = true }

// LastInterruption names the solution's line at which the caller was last interrupted, or returns "".
func LastInterruption() string { return append(frames(running.interruptedAt), "")[0] }

// SetStale says whether the caller may act on something that is out of date. If not, a delay shows little that a later
// event would not.
func SetStale(mayBeStale bool) {
	if running != nil {
		running.mayBeStale = mayBeStale
	}
}
