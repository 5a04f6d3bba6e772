// Package trace keeps a solution's tracer, which has real goroutines, from starting.
package trace

import "io"

func Start(io.Writer) error { return nil }
func Stop()                 {}
