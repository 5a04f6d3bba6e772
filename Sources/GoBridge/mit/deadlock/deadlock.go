// Package deadlock stands in for sasha-s/go-deadlock, whose real locks and timers would stop the simulation.
package deadlock

import (
	"time"

	"quorum/std/sync"
)

type (
	Mutex     = sync.Mutex
	RWMutex   = sync.RWMutex
	WaitGroup = sync.WaitGroup
)

// Opts has no effect, because the tests find deadlocks themselves.
var Opts struct {
	Disable, DisableLockOrderDetection bool
	DeadlockTimeout                    time.Duration
}
