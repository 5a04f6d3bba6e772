// Package os keeps a solution from ending the process, and from writing files, such as its own log.
package os

import (
	"fmt"
	"os"
	"syscall"

	"quorum/sim"
)

func Exit(status int) {
	sim.Abort(sim.Crashed, fmt.Sprintf("called os.Exit(%d)", status), "Why did that check fail?")
}

func OpenFile(name string, flags int, mode os.FileMode) (*os.File, error) {
	if flags == os.O_RDONLY {
		return os.OpenFile(name, flags, mode)
	}
	return Create(name)
}

// Create returns a copy of standard error, because the sandbox of grading lets no file be opened for writing.
func Create(name string) (*os.File, error) {
	descriptor, err := syscall.Dup(2)
	if err != nil {
		return nil, err
	}
	file := os.NewFile(uintptr(descriptor), name)
	sim.CloseAtCrash(file)
	return file, nil
}

func WriteFile(string, []byte, os.FileMode) error { return nil }
func Mkdir(string, os.FileMode) error             { return nil }
func MkdirAll(string, os.FileMode) error          { return nil }
func Remove(string) error                         { return nil }
func RemoveAll(string) error                      { return nil }
func Rename(_, _ string) error                    { return nil }
func Truncate(string, int64) error                { return nil }
