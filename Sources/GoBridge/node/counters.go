package node

import (
	"reflect"

	"quorum/sim"
)

// In MIT's tester, all clerks share the package-level variables, so a counter there gives each its own ID. Here a clerk
// may have a process of its own, so its counters are advanced by the number of clerks that came before it.

// Nowhere ignores all that a server does.
type Nowhere struct{}

func (Nowhere) Send(int, int, []byte) {}
func (Nowhere) Save(Disk)             {}
func (Nowhere) Apply(Applied) bool    { return false }

// findCounters makes two clerks on a spare machine. It returns the step of each package-level integer that both have
// changed by the same amount.
func findCounters(solution *Solution, size int) map[string]int64 {
	n := &Node{Server: sim.NewServer(0, 0), solution: solution, outside: Nowhere{}, calls: map[int]*call{}}
	defer n.Kill()
	after := func(function func()) map[string]int64 {
		n.Finish(makeClerkCall, function, func() {})
		values := map[string]int64{}
		for key, integer := range n.Integers() {
			values[key] = integer.Convert(reflect.TypeOf(int64(0))).Int()
		}
		return values
	}
	makeClerk := func() { solution.MakeClerk.Call([]reflect.Value{n.ends(size)}) }
	initial, first, second := after(func() { sim.Initialise(true) }), after(makeClerk), after(makeClerk)
	steps := map[string]int64{}
	for key, value := range initial {
		if step := first[key] - value; step != 0 && second[key]-first[key] == step {
			steps[key] = step
		}
	}
	return steps
}

// advanceCounters acts as if so many clerks had been made before this one.
func (n *Node) advanceCounters(earlier int) {
	if len(n.solution.counters) == 0 {
		return
	}
	for key, integer := range n.Integers() {
		step := n.solution.counters[key]
		if step == 0 {
			continue
		}
		distance := step * int64(earlier)
		if integer.CanInt() {
			integer.SetInt(integer.Int() + distance)
		} else {
			integer.SetUint(integer.Uint() + uint64(distance))
		}
	}
}
