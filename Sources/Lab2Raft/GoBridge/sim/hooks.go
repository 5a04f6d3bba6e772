package sim

import (
	"fmt"
	"strings"
)

// Print passes a line to the reports, if the run is recorded. Formatting cannot change the run.
func Print(format func() string) {
	noteOperation()
	if s := current; s.Note != nil && running != nil && !running.isInDPrintf {
		s.Inspect(func() { s.Note(strings.TrimRight(format(), "\n")) })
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

// DidSave is deferred in each method of Persister that saves.
func DidSave() {
	if IsActive() && current.OnSave != nil {
		current.OnSave()
	}
}
