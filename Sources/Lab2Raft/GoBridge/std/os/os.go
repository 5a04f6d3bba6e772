// Package os keeps a solution from ending the process, and from writing files, such as its own log.
package os

import (
	"fmt"
	"os"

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

func Create(string) (*os.File, error)             { return os.OpenFile(os.DevNull, os.O_RDWR, 0) }
func WriteFile(string, []byte, os.FileMode) error { return nil }
func Mkdir(string, os.FileMode) error             { return nil }
func MkdirAll(string, os.FileMode) error          { return nil }
func Remove(string) error                         { return nil }
func RemoveAll(string) error                      { return nil }
func Rename(_, _ string) error                    { return nil }
func Truncate(string, int64) error                { return nil }
