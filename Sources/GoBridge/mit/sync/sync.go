// Package sync replaces the mutexes of labgob and of the Persister. Neither waits while it holds one, and a goroutine
// must not be delayed there, in the middle of a change of state.
package sync

import "quorum/race"

// Mutex has a size, so that each has an address of its own.
type Mutex struct{ _ bool }

func (m *Mutex) Lock()   { race.Acquire(m) }
func (m *Mutex) Unlock() { race.Release(m) }
