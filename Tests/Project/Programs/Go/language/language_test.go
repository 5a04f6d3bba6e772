package raft

import "testing"

// Go itself must agree with what the simulation is held to.
func TestLanguage(t *testing.T) { checkLanguage() }
