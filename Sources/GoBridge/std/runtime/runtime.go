// Package runtime hides the real scheduler and the real machine.
package runtime

import "quorum/sim"

func Gosched()           { sim.Yield() }
func GOMAXPROCS(int) int { return 4 }
func NumCPU() int        { return 4 }
func NumGoroutine() int  { return 1 }
func GC()                {}
func LockOSThread()      {}
func UnlockOSThread()    {}

// SetFinalizer does nothing, which Go allows.
func SetFinalizer(_, _ any) {}
