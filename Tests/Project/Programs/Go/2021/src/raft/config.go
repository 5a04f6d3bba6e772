package raft

// Like MIT's file of this name, this one belongs to the tester. It must be left out, or the tests would refuse its import.
import (
	_ "os/exec"
	_ "testing"
)
