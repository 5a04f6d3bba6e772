package builder

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"strings"
	"syscall"
	"time"
)

// wanted ends when nobody waits for the build any more. That ends the builder's children, and so the builder.
var wanted context.Context = context.Background()

// FollowParent gives the build up at a signal, or when the process that has started this one ends.
func FollowParent() {
	signals := []os.Signal{syscall.SIGTERM}
	// nohup and a shell's background jobs ignore these, and must go on doing so.
	for _, other := range []os.Signal{os.Interrupt, syscall.SIGHUP} {
		if !signal.Ignored(other) {
			signals = append(signals, other)
		}
	}
	var giveUp context.CancelFunc
	wanted, giveUp = signal.NotifyContext(wanted, signals...)
	parent := os.Getppid()
	go func() {
		for os.Getppid() == parent {
			time.Sleep(100 * time.Millisecond)
		}
		giveUp()
	}()
}

// goCommand relies on labs for an environment in which the go command downloads nothing.
func goCommand(folder string, arguments ...string) (string, error) {
	command := exec.CommandContext(wanted, "go", arguments...)
	command.Dir = folder
	output, err := command.CombinedOutput()
	if err == nil && isOutOfSpace(string(output)) {
		// With -e, go list succeeds whatever it could not do.
		err = syscall.ENOSPC
	}
	return string(output), err
}

// longestTrial is for code that waits outside the simulation. The program ends a trial that computes much sooner.
const longestTrial time.Duration = time.Minute

// runTrial returns what the program says about the fields that it reads.
func (s *solution) runTrial(program string) ([]byte, error) {
	limited, cancel := context.WithTimeout(wanted, longestTrial)
	defer cancel()
	description, err := exec.CommandContext(limited, program, "describe").Output()
	var exit *exec.ExitError
	switch text := strings.TrimSpace(string(description)); {
	case !errors.As(err, &exit):
		return description, err
	case limited.Err() != nil:
		return nil, fmt.Errorf("the trial run has not ended within %v. Does a package from another module wait, or "+
			"does the code read its standard input?", longestTrial)
	case exit.ExitCode() == 5:
		return nil, refuse("%s", text)
	case text != "":
		return nil, errors.New(text)
	}
	if cause, place := exhaustion.Find(exit.Stderr), s.placeIn(string(exit.Stderr)); cause != nil && place != "" {
		return nil, refuse("the trial run has ended with \"%s\" at %s. Does a value contain itself, or is a size wrong?",
			cause, place)
	}
	return nil, fmt.Errorf("the solution has crashed in a trial run (%v):\n%.2000s", exit, exit.Stderr)
}

var exhaustion *regexp.Regexp = regexp.MustCompile(`stack overflow|out of memory`)

// placeIn returns the first of the solution's lines in a trace of Go's runtime, or "".
func (s *solution) placeIn(trace string) string {
	for _, line := range strings.Split(trace, "\n") {
		place, _, _ := strings.Cut(strings.TrimSpace(line), " +0x")
		for _, p := range s.packages {
			for _, f := range p.files {
				if strings.HasPrefix(place, f.name+":") {
					return shortened(place)
				}
			}
		}
	}
	return ""
}
