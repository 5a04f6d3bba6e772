package sim

import "time"

// A loop that computes takes almost no virtual time, but one that polls must let time pass and other goroutines run.
// Go spells both in the same ways, so they are told apart by how long they go on.

// A loop is a goroutine's latest execution of one loop statement.
type loop struct {
	// site identifies the statement.
	site int
	// cost grows with each iteration, until the loop counts as polling.
	cost      int
	isPolling bool
	// turns counts its iterations in one step, since its last pause.
	turns, step int
	// seen and iterations are the goroutine's counts when the last iteration began.
	seen       activity
	iterations int
}

// An activity counts what a goroutine has done besides computing.
type activity struct{ operations, receives int }

const (
	// allowance is the cost up to which a loop is taken to compute. It is far more than a pass over any test's log.
	allowance int = 1 << 16
	// operationCost is that of an iteration that uses the simulation. Any other costs 1.
	operationCost int = 16
	// iterationsPerCost is how many iterations of inner loops add 1, so that a loop polls long before it seems endless.
	iterationsPerCost int = 16
)

// noteOperation is called by whatever is slower than computing, and may be what a loop polls.
func noteOperation() {
	if running != nil {
		running.activity.operations++
	}
}

func (g *Goroutine) loopAt(site int) *loop {
	for index := range g.ownLoops {
		if g.ownLoops[index].site == site {
			return &g.ownLoops[index]
		}
	}
	g.ownLoops = append(g.ownLoops, loop{site: site, iterations: g.iterations})
	return &g.ownLoops[len(g.ownLoops)-1]
}

// EnterLoop comes before a loop that calls Turn.
func EnterLoop(site int) {
	if g := running; g != nil {
		*g.loopAt(site) = loop{
			site: site, isPolling: current.pollingSites[site], seen: g.activity, iterations: g.iterations,
		}
	}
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
		Abort(Blocked, "is in a loop that does not end", loopAdvice)
	}
}

// Turn begins each iteration of a loop whose end no counter decides.
func Turn(site int) {
	Count()
	g := running
	if g == nil || g.locks > 0 {
		return
	}
	l := g.loopAt(site)
	if g.hasFinishedChange || g.activity.receives != l.seen.receives {
		Rest()
	}
	if l.cost++; g.activity != l.seen {
		l.cost += operationCost - 1
	}
	l.cost += (g.iterations - l.iterations) / iterationsPerCost
	l.seen, l.iterations = g.activity, g.iterations
	if l.cost > allowance && !l.isPolling {
		// The server remembers that, because it would be slow to find out each time.
		if l.isPolling = true; current.pollingSites == nil {
			current.pollingSites = map[int]bool{}
		}
		current.pollingSites[site] = true
	}
	if l.isPolling {
		l.poll(g)
	}
}

// poll pauses a loop now and then, and more often if its goroutine never waits.
func (l *loop) poll(g *Goroutine) {
	if l.step != current.step {
		l.turns, l.step = 0, current.step
	}
	turns, pause := 64, time.Millisecond
	if g.interruptions > 8 {
		turns, pause = 4, 4*time.Millisecond
	}
	if l.turns++; l.turns > turns && g != current.urgent || l.turns >= 1000 {
		g.interruptions++
		l.turns, g.loops = 0, 0
		g.wakeAfter(pause)
		Wait(delayed)
		g.mayBeStale = false
	}
}
