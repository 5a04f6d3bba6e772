package reading

import (
	"fmt"
	"strings"
	"time"

	"quorum/node"
)

// Before 2021, each solution had its own interface for snapshots, so only its store can make Raft take one.

// findSnapshotOfStore leaves the layout as it is unless the variables that it finds fit two further runs.
func (l *Layout) findSnapshotOfStore(t *trial) {
	// A store that takes a snapshot after each command leaves only a dummy entry, if there is one.
	eager := l.runStore(t, 1, 4)
	if len(eager) == 0 {
		return
	}
	gap := 1 - l.length(eager[len(eager)-1])
	// With a higher limit, the snapshot's index differs from the other indexes.
	lazy := l.runStore(t, 1200, 40)
	if gap < 0 || len(lazy) == 0 {
		return
	}
	var compacted []observation
	whole := joined(t.fresh, t.settled, t.ahead)
	for _, o := range append(lazy, eager[len(eager)-1]) {
		if o.snapshot = o.committed - l.length(o) + 1 - gap; o.committed == l.first+l.length(o)-1 {
			whole = append(whole, o)
		} else {
			compacted = append(compacted, o)
		}
	}
	if len(compacted) < 2 {
		return
	}
	// With one clerk, the number of its request in the dummy entry's command grows just like the index.
	outsideCommand := func(n number, _ observation) bool {
		return !strings.HasPrefix(n.name, l.log.name+"[0]"+l.entryCommand.name+".")
	}
	isUnset := func(n number, o observation) bool {
		value, exists := o.values[n.name].(int)
		return !exists || value+n.offset <= 0
	}
	indexes := narrow(t.numbers(compacted, func(o observation) int { return o.snapshot }, 0, -1, 1), whole, isUnset)
	indexes = narrow(indexes, compacted[:1], outsideCommand)
	terms := narrow(t.numbers(compacted, func(o observation) int { return o.term }, 0), whole, isUnset)
	if len(indexes) > 0 && len(terms) > 0 {
		l.firstAfterSnapshot, l.snapshotIndex, l.snapshotTerm = gap, l.nearestToLog(indexes), l.nearestToLog(terms)
	}
}

func (l *Layout) length(o observation) int { return o.lengths[l.log.name] }

// runStore observes the leader after each of so many puts, when it has committed its whole log. It returns nil if
// anything goes wrong.
func (l *Layout) runStore(earlier *trial, maxRaftState, puts int) (all []observation) {
	t := &trial{paths: earlier.paths, order: earlier.order}
	t.solution, t.didRun = earlier.solution, func(*member) {}
	defer func() {
		t.end()
		l.noteRunaway(t.failure)
		earlier.order = t.order
	}()
	t.startService("store", "clerk", maxRaftState)
	leader := t.leader()
	if leader == nil {
		return nil
	}
	term := t.observe(leader).term
	for count := 1; count <= puts; count++ {
		if _, isDone := t.perform(node.Operation{Operation: "put", Key: "key", Value: fmt.Sprint("value ", count)}); !isDone {
			return nil
		}
		// Many stores look at the size of the log only now and then.
		t.sleep(150 * time.Millisecond)
		o := t.observe(leader)
		commit, _ := o.values[l.commit.name].(int)
		if o.committed = commit + l.commit.offset; t.failure != nil || o.term != term || o.committed < count {
			return nil
		}
		all = append(all, o)
	}
	return all
}
