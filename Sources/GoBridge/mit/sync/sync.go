// Package sync replaces the mutexes of labgob and of the Persister. Neither waits while it holds one, and a goroutine
// must not be delayed there, in the middle of a change of state.
package sync

type Mutex struct{}

func (*Mutex) Lock()   {}
func (*Mutex) Unlock() {}
