// Package host makes a program of a solution: it speaks the protocol of Sources/Docs/protocol.md.
package host

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"

	"quorum/reading"
	"quorum/sim"
)

// An event has the fields of all events.
type event struct {
	Event          string
	Handle         int
	Time           int64
	Seed           uint64
	ID, Servers    int
	From, Call     int
	Index          int
	Message        map[string]any
	Command, Data  []byte
	Bytes          []byte
	SnapshotBytes  []byte
	WantsVariables bool
	Snapshots      bool
}

// Main answers events until its input ends. With the argument "describe", it only says how it reads the solution.
func Main(makeRaft any, folder string, keepsStaleTicks bool) {
	sim.Folder, sim.KeepsStaleTicks = folder, keepsStaleTicks
	// Only one goroutine runs at a time, and handing over is quickest on one thread.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(800)
	// A library of the solution could print among the effects.
	events, output := pipes()
	defer runtime.KeepAlive(os.Stdout)
	os.Stdout = os.Stderr
	// Whatever the solution writes despite package std/os lands in the cache.
	if executable, err := os.Executable(); err == nil {
		_ = os.Chdir(filepath.Dir(executable))
	}
	// The trial also makes gob number the types in the same order in every process.
	layout := reading.Find(reflect.ValueOf(makeRaft))
	if len(os.Args) == 2 && os.Args[1] == "describe" {
		if layout.Missing != "" {
			fmt.Fprintf(output, "the tests cannot find %s.\n%s\n\n%s\n", layout.Missing, reading.Remedy, reading.Template)
			os.Exit(2)
		}
		fmt.Fprint(output, layout.Describe())
		return
	}
	servers := map[int]*server{}
	input := bufio.NewReaderSize(events, 1<<16)
	for {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		var e event
		if err := json.Unmarshal(line, &e); err != nil {
			panic(err)
		}
		if e.Event == "start" {
			if old := servers[e.Handle]; old != nil {
				old.Kill()
			}
			servers[e.Handle] = &server{layout: layout, makeRaft: reflect.ValueOf(makeRaft)}
		}
		if _, err := output.Write(servers[e.Handle].step(&e)); err != nil {
			return
		}
	}
}
