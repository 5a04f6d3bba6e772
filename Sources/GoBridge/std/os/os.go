// Package os keeps a solution from ending the process, and from writing files, such as its own log.
package os

import (
	"fmt"
	"io"
	"math/rand"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"quorum/sim"
)

func Exit(status int) {
	sim.Abort(sim.Crashed, fmt.Sprintf("called os.Exit(%d)", status), "Why did that check fail?")
}

func Open(name string) (*os.File, error) { return OpenFile(name, os.O_RDONLY, 0) }

func OpenFile(name string, flags int, mode os.FileMode) (*os.File, error) {
	if path := filepath.Clean(name); path == "/dev/urandom" || path == "/dev/random" {
		return randomDevice()
	}
	if flags == os.O_RDONLY {
		return os.OpenFile(name, flags, mode)
	}
	return Create(name)
}

// randomDevice returns a pipe whose bytes the seed decides. Its writer ends once the pipe is closed or collected.
func randomDevice() (*os.File, error) {
	reader, writer, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	random := rand.New(sim.NewSource(sim.Random().Int63()))
	go func() {
		defer writer.Close()
		_, _ = io.Copy(writer, random)
	}()
	return reader, nil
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
func Chmod(string, os.FileMode) error             { return nil }
func Chtimes(string, time.Time, time.Time) error  { return nil }
func Link(_, _ string) error                      { return nil }
func Symlink(_, _ string) error                   { return nil }

func CreateTemp(folder, pattern string) (*os.File, error) {
	return Create(filepath.Join(folder, pattern))
}
func MkdirTemp(folder, pattern string) (string, error) { return filepath.Join(folder, pattern), nil }

// Solutions add these to a seed, so they must be the same in each run.
func Getpid() int  { return 1000 }
func Getppid() int { return 999 }
