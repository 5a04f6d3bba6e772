// Package host makes a program of a solution: it speaks the protocol of Sources/Docs/protocol.md.
package host

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"quorum/node"
	"quorum/race"
	"quorum/reading"
	"quorum/sim"
)

// A Program is what the builder knows of a solution.
type Program struct {
	node.Solution
	// Absent says for each service that the program lacks why that is so.
	Absent          map[string]string
	Folder          string
	KeepsStaleTicks bool
}

// Main answers events until its input ends. With the argument "describe", it only says how it reads the solution,
// and then writes what the builder must append to it, after a zero byte.
func Main(p Program) {
	sim.Folder, sim.KeepsStaleTicks = p.Folder, p.KeepsStaleTicks
	solution := &p.Solution
	race.Hide()
	// Only one goroutine runs at a time, and handing over is quickest on one thread.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(800)
	// Package sim ends the solution's own recursion. This is for one within a library, such as gob on a cyclic value.
	debug.SetMaxStack(128 << 20)
	// A library of the solution could print among the effects.
	events, output := pipes()
	defer runtime.KeepAlive(os.Stdout)
	os.Stdout = os.Stderr
	// Whatever the solution writes despite package std/os lands in the cache.
	if executable, err := os.Executable(); err == nil {
		_ = os.Chdir(filepath.Dir(executable))
	}
	var layout *reading.Layout
	if len(os.Args) == 2 && os.Args[1] == "describe" {
		if !solution.Has("raft") {
			return
		}
		sim.LimitsWholeProcess = true
		layout = reading.Find(solution)
		// A process may repeat the trial, so the solution cannot be tested as one that only panics there.
		if f := layout.Runaway; f != nil {
			fmt.Fprintf(output, "in the trial run, a server %s %s\n%s\n", f.Text, f.Advice, strings.Join(f.Lines, "\n"))
			os.Exit(5)
		} else if layout.Missing == reading.NoTerm {
			fmt.Fprintf(output, "the tests cannot find %s. Return currentTerm there.\n", layout.Missing)
			os.Exit(5)
		} else if layout.Missing != "" && layout.HasView {
			fmt.Fprintf(output, "in the result of your QuorumView(), the tests cannot find %s.\n"+
				"Make that method return the true value at all times.\n", layout.Missing)
			os.Exit(2)
		} else if layout.Missing != "" {
			fmt.Fprintf(output, "the tests cannot find %s.\n%s\n\n%s\n", layout.Missing, reading.Remedy, reading.Template)
			os.Exit(2)
		}
		fmt.Fprintf(output, "%s\x00%s", layout.Describe(), layout.Saved())
		return
	}
	if race.IsEnabled {
		var err error
		if raceLog, err = race.OpenLog(); err != nil {
			os.Exit(2)
		}
	}
	servers := map[int]*server{}
	var failed []*server
	isRegistered := map[string]bool{}
	input := bufio.NewReaderSize(events, 1<<16)
	for {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		e := parse(line)
		if e.Event == "start" {
			if old := servers[e.Handle]; old != nil {
				old.Kill()
			}
			for _, s := range failed {
				s.release()
			}
			failed = nil
			// The trial also makes gob number the types in the same order in every process. A client needs neither.
			kind := node.Kinds[e.Kind]
			if layout == nil && solution.Has("raft") && (kind == nil || kind.HasRaft) {
				layout = reading.Load(solution)
			}
			if kind != nil && kind.IsClient() && solution.Has(kind.Service) && !isRegistered[kind.Server] {
				isRegistered[kind.Server] = true
				registerTypes(solution, node.Kinds[kind.Server], e.Addresses)
			}
			// The deferred calls of a crashed server ignore its locks.
			newRaces()
			servers[e.Handle] = &server{layout: layout, solution: solution, absent: p.Absent, isFirst: len(servers) == 0}
		}
		s := servers[e.Handle]
		if _, err := output.Write(s.step(&e)); err != nil {
			return
		}
		if s.Failure != nil {
			failed = append(failed, s)
		}
	}
}

// registerTypes starts a server and discards it. In MIT's tester, a client can rely on the types that a server has
// registered with gob, but in grading it has a process of its own.
func registerTypes(solution *node.Solution, kind *node.Kind, addresses []string) {
	setup := node.Setup{Size: 3, MaxRaftState: -1, Group: 1, Addresses: addresses}
	node.StartKind(sim.NewServer(0, 0), solution, kind, setup, node.Nowhere{}).Kill()
}
