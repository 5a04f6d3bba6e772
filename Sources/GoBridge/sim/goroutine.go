package sim

import (
	"runtime"
	"time"

	"quorum/race"
)

// Goroutine is a goroutine of the solution.
type Goroutine struct {
	// name says what the tests have called, such as "Start()". It is empty for a go statement.
	name   string
	server *Server
	body   func()
	// thread is nil until the goroutine first runs.
	thread *thread
	alarm  Timer
	// reason completes the sentence "It waits …".
	reason string
	wanted *Lock
	// wantsToRead says that it wants that lock for reading.
	wantsToRead bool
	since       time.Duration
	// locks counts all that it holds, including readLocks.
	locks, readLocks int
	// mayBeStale says that it can act on something that was learnt under a lock that has since been released.
	mayBeStale bool
	// isChanging says that the server's state had changed before it took its lock, so that it may not be guarded by one.
	isChanging bool
	// hasFinishedChange says that its last critical section has changed the state.
	hasFinishedChange bool
	// hasUnlocked says that it has ended a critical section since its last operation on a channel.
	hasUnlocked bool
	// isAboutToWait says that it is unlocking within Cond.Wait.
	isAboutToWait bool
	// nextInterruption is the time from which interrupt may delay it again.
	nextInterruption time.Duration
	// interruptedAt is the stack at its latest interruption, if it notes those.
	interruptedAt      []uintptr
	notesInterruptions bool
	// hold is valid while it is among its server's held goroutines.
	hold   hold
	isDone bool
	// isInDPrintf says that the line has been noted already, whatever DPrintf goes on to do with it.
	isInDPrintf bool
	// The iterations of loops in step loopStep, and how often in a row a loop was interrupted.
	loops, loopStep, interruptions int
	ownLoops                       []loop
	activity                       activity
	// iterations counts those of all its loops since it began.
	iterations int
	// stack is filled in when a report asks for it.
	stack      []uintptr
	wantsStack bool
}

// A thread is a real goroutine. It runs only between a signal on its channel and its signal on yielded.
type thread struct{ resumed chan *Goroutine }

const (
	delayed  string = "for its turn"
	sleeping string = "in time.Sleep"
)

var (
	// running is nil while the scheduler or an inspection runs.
	running *Goroutine
	yielded chan struct{} = make(chan struct{})
	// Reusing threads saves growing a new stack for each message.
	idleThreads []*thread
)

// Go replaces a go statement.
func Go(body func()) {
	if noteOperation(); IsActive() {
		g := current.Go("", func() {
			Interrupt()
			body()
		})
		// Delays in a chain of goroutines must not add up either, or they would hide a storm.
		g.mayBeStale, g.nextInterruption = true, running.nextInterruption
		current.countGoroutine()
	}
}

// Go adds a goroutine, which runs later.
func (s *Server) Go(name string, body func()) *Goroutine {
	g := &Goroutine{name: name, server: s, body: body}
	g.alarm.Fire = g.schedule
	s.goroutines = append(s.goroutines, g)
	g.Wake()
	return g
}

// Running returns the caller's goroutine.
func Running() *Goroutine { return running }

// Wake lets a goroutine that is in Wait continue, after all that the caller has done.
func (g *Goroutine) Wake() {
	race.Release(g)
	g.schedule()
}

func (g *Goroutine) schedule() { g.server.runnable = append(g.server.runnable, g) }

func (g *Goroutine) wakeAfter(delay time.Duration) { g.alarm.startOn(g.server, delay) }

func (g *Goroutine) resume() {
	if g.thread == nil {
		if last := len(idleThreads) - 1; last >= 0 {
			g.thread, idleThreads = idleThreads[last], idleThreads[:last]
		} else {
			g.thread = &thread{resumed: make(chan *Goroutine)}
			go g.thread.serve()
		}
	}
	running = g
	race.ReleaseFromScheduler(g)
	g.thread.resumed <- g
	<-yielded
	running = nil
}

func (t *thread) serve() {
	race.Hide()
	defer race.Show()
	// This also serves runtime.Goexit.
	defer func() { yielded <- struct{}{} }()
	for g := range t.resumed {
		// A storm must not leave all its stacks behind. The race detector takes each thread for one goroutine.
		if g.run(); len(idleThreads) >= 1000 || race.IsEnabled {
			return
		}
		idleThreads = append(idleThreads, t)
		yielded <- struct{}{}
	}
}

func (g *Goroutine) run() {
	race.Show()
	race.Acquire(g)
	defer func() {
		race.Hide()
		if cause := recover(); cause != nil {
			g.server.didPanic(cause)
		}
		if g.isDone = true; g.name != "" {
			g.server.returned[g.name] = g.server.now
		}
		if index := indexOf(g.server.goroutines, g); index >= 0 {
			g.server.goroutines = remove(g.server.goroutines, index)
		}
	}()
	g.body()
}

// Wait suspends the caller until its Wake is called. The reason completes the sentence "It waits …".
func Wait(reason string) {
	g := running
	if g == nil {
		panic("it would have to wait " + reason)
	}
	if noteOperation(); reason != delayed {
		g.interruptions = 0
		endDelaysAround(g)
	} else if g.notesInterruptions {
		g.interruptedAt = callers()
	}
	g.reason, g.since = reason, g.server.now
	race.Hide()
	for !g.server.isDead {
		yielded <- struct{}{}
		<-g.thread.resumed
		if !g.wantsStack {
			break
		}
		g.stack, g.wantsStack = callers(), false
	}
	if race.Show(); g.server.isDead {
		runtime.Goexit()
	}
	race.Acquire(g)
	g.reason = ""
}

// Sleep replaces time.Sleep.
func Sleep(duration time.Duration) {
	if duration <= 0 {
		Yield()
	} else if running != nil {
		running.wakeAfter(duration)
		Wait(sleeping)
		running.mayBeStale = false
	}
}

// Yield lets other goroutines run first.
func Yield() {
	if running != nil {
		// The caller may be polling for one of them.
		current.catchUp()
		running.giveWay()
	}
}

func (g *Goroutine) giveWay() {
	g.schedule()
	Wait(delayed)
}
