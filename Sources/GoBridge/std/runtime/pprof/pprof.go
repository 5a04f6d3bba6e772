// Package pprof keeps a solution's profiler, which has a real goroutine and a real timer, from starting.
package pprof

import "io"

func StartCPUProfile(io.Writer) error { return nil }
func StopCPUProfile()                 {}
