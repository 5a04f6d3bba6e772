// This program lets the tests run etcd's Raft library. It speaks the protocol of Sources/Docs/protocol.md.
package main

import (
	"encoding/json"
	"io"
	"os"
	"runtime"
)

func main() {
	// Events come one at a time, so more threads would only wake each other.
	runtime.GOMAXPROCS(1)
	servers := map[int64]*server{}
	events := json.NewDecoder(os.Stdin)
	for {
		var e event
		err := events.Decode(&e)
		if err == io.EOF {
			return
		}
		check(err)
		random.Seed(e.Seed)
		if e.Event == "start" {
			servers[e.Handle] = start(&e)
		}
		servers[e.Handle].step(&e)
		check(output.Flush())
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
