package sim

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"

	"quorum/race"
)

// mostPrints bounds the lines of one stretch, which may be in an endless loop.
const mostPrints int = 1000

// Print passes a line to the reports, if the run is recorded. Formatting cannot change the run.
func Print(format func() string) {
	noteOperation()
	if s := current; s.Note != nil && running != nil && !running.isInDPrintf {
		if thisStretch.prints++; thisStretch.prints <= mostPrints {
			s.Inspect(func() { s.Note(strings.TrimRight(format(), "\n")) })
		} else if thisStretch.prints == mostPrints+1 {
			s.Note("The further lines of this step are left out.")
		}
	}
}

// BeginDPrintf is called first in the solution's DPrintf, so that reports have its lines even if Debug is false.
func BeginDPrintf(format string, arguments []any) {
	noteOperation()
	if current.Note != nil && running != nil {
		Print(func() string { return fmt.Sprintf(format, arguments...) })
		running.isInDPrintf = true
	}
}

// EndDPrintf is deferred in DPrintf.
func EndDPrintf() {
	if running != nil {
		running.isInDPrintf = false
	}
}

// WillSave comes first in each method of Persister that saves Raft's state. Outside the solution's locks, another save
// can come first, and the older state then replaces the newer. The Persister's own lock would hide that race.
func WillSave() {
	if !IsActive() {
		return
	}
	if running.hasUnlocked && running.locks == 0 {
		beforeLock()
	}
	// Goroutines that share a read lock save the same state.
	race.Touch(&current.disk, running.locks == 0 || running.locks > running.readLocks)
}

// IsDisk says whether a race at an address is one between two saves.
func (s *Server) IsDisk(address uintptr) bool { return address == uintptr(unsafe.Pointer(&s.disk)) }

// DidSave is deferred in each method of Persister that saves.
func DidSave() {
	if IsActive() && current.OnSave != nil {
		CountEffect()
		current.OnSave()
	}
}

// Observed wraps Raft's Make, because a service may use its Raft long before the tests get hold of that service.
func Observed[F any](function F) F {
	original := reflect.ValueOf(function)
	call := original.Call
	if original.Type().IsVariadic() {
		call = original.CallSlice
	}
	return reflect.MakeFunc(original.Type(), func(arguments []reflect.Value) []reflect.Value {
		results := call(arguments)
		if IsActive() && current.OnMake != nil {
			current.OnMake(results[0])
		}
		return results
	}).Interface().(F)
}
