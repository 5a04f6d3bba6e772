package raft

import (
	"fmt"
	"os"
	"testing"
)

// Go itself must agree with what the simulation is held to.
func TestLanguage(t *testing.T) { checkLanguage() }

// TestPrograms writes down what the generated programs do natively.
func TestPrograms(t *testing.T) {
	if programs == nil {
		t.Skip("no programs have been generated")
	}
	recorded = nil
	for _, program := range programs {
		recorded = append(recorded, traceOf(program))
	}
	// A program that depends on the schedule would be the generator's fault.
	checkPrograms()
	text := fmt.Sprintf("package raft\nfunc init() { recorded = %#v }\n", recorded)
	if err := os.WriteFile("recorded.go", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
