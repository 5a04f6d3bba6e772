// Package os keeps a solution from ending the process, and from writing files, such as its own log.
package os

import (
	"fmt"
	"os"

	"quorum/sim"
)

// nowhere is shared, because a test starts thousands of servers, and few of them close their files.
var nowhere, _ = os.OpenFile(os.DevNull, os.O_RDWR, 0)

func Exit(status int) {
	sim.Abort(sim.Crashed, fmt.Sprintf("called os.Exit(%d)", status), "Why did that check fail?")
}

func OpenFile(name string, flags int, mode os.FileMode) (*os.File, error) {
	if flags == os.O_RDONLY {
		return os.OpenFile(name, flags, mode)
	}
	return nowhere, nil
}

func Create(string) (*os.File, error)             { return nowhere, nil }
func WriteFile(string, []byte, os.FileMode) error { return nil }
func Mkdir(string, os.FileMode) error             { return nil }
func MkdirAll(string, os.FileMode) error          { return nil }
func Remove(string) error                         { return nil }
func RemoveAll(string) error                      { return nil }
func Rename(_, _ string) error                    { return nil }
func Truncate(string, int64) error                { return nil }
