package node

import (
	"reflect"

	"quorum/sim"
)

// In MIT's tester, all clerks share the package-level variables, so a counter there gives each its own ID. Here a clerk
// may have a process of its own, so its counters are advanced by the number of clerks that came before it.

// countersOf returns nil for a kind that makes no clerk.
func (s *Solution) countersOf(kind *Kind, setup Setup) map[string]int64 {
	if len(setup.Addresses) == 0 {
		return nil
	} else if s.counters == nil {
		s.counters = map[*Kind]map[string]int64{}
	}
	if s.counters[kind] == nil {
		setup.Disk = Disk{}
		s.counters[kind] = findCounters(s, kind, setup)
	}
	return s.counters[kind]
}

// findCounters makes a kind twice on a spare machine. It returns the step of each package-level integer that both have
// changed by the same amount.
func findCounters(solution *Solution, kind *Kind, setup Setup) map[string]int64 {
	n := newNode(sim.NewServer(0, 0), solution, setup.ID, Nowhere{})
	n.kind = kind
	defer n.Kill()
	after := func(function func()) map[string]int64 {
		n.Finish(startCall, function, func() {})
		values := map[string]int64{}
		for key, integer := range n.Integers() {
			values[key] = integer.Convert(reflect.TypeOf(int64(0))).Int()
		}
		return values
	}
	makeOne := func() { kind.make(n, setup) }
	initial, first, second := after(func() { n.initialise(setup) }), after(makeOne), after(makeOne)
	steps := map[string]int64{}
	for key, value := range initial {
		if step := first[key] - value; step != 0 && second[key]-first[key] == step {
			steps[key] = step
		}
	}
	return steps
}

// advanceCounters acts as if so many clerks had been made before this one.
func (n *Node) advanceCounters(steps map[string]int64, earlier int) {
	if len(steps) == 0 {
		return
	}
	for key, integer := range n.Integers() {
		step := steps[key]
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
