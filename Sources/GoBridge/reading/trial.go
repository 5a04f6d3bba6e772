package reading

import (
	"fmt"
	"reflect"
	"time"

	"quorum/node"
	"quorum/sim"
)

// An observation has a server's variables at a moment when the true values are known from outside.
type observation struct {
	server int
	values map[string]any
	// slices has the variables of each element, by their names within the element.
	slices  map[string][]map[string]any
	lengths map[string]int
	// The results of GetState.
	term     int
	isLeader bool
	// entries has the commands that Start has accepted, and that the server's log must hold. The first has index 1.
	entries []entry
	// committed is how many of them are committed.
	committed int
	// snapshot is the index that was last passed to Snapshot.
	snapshot int
	// followsFault says that a bug could explain a surprising value.
	followsFault bool
}

type entry struct {
	// command is empty for a new leader's no-op, whose term is then a guess.
	command string
	term    int
}

// mostNoOps allows for leaders that the trial has not seen.
const mostNoOps int = 3

// A trial takes a solution through elections, commands and snapshots. It begins without faults, and goes as far as the
// solution can.
type trial struct {
	cluster
	paths map[string]path
	// order has the names of all variables, in the order of their fields.
	order []string
	// fresh is from new servers, and campaigning from servers that have just begun an election on their own.
	fresh, campaigning []observation
	// electing is from any moment before the first command, even if no leader lasts.
	electing []observation
	// settled is from servers that agree, and ahead from a leader whose last entries cannot be committed.
	settled, ahead []observation
	// compacted is like settled, after snapshots.
	compacted []observation
	// sendings has some requests of each type.
	sendings map[string][]sending
	log      []entry
	snapshot int
	hasFault bool
	// canAskForRole says that GetState needs no other goroutine.
	canAskForRole bool
	// stop says why the trial ended early, and is empty if it did not.
	stop     string
	commands int
}

const noLeader string = "no leader was elected and followed"

const patience time.Duration = 8 * time.Second

func runTrial(solution *node.Solution) *trial {
	t := &trial{paths: map[string]path{}, sendings: map[string][]sending{}}
	t.solution, t.didRun, t.didSend = solution, t.watchElection, t.watchRequest
	defer t.end()
	for id := range t.servers {
		if m := t.start(id, node.Disk{}); t.failure == nil {
			t.fresh = append(t.fresh, t.variables(m))
		}
	}
	for _, phase := range []func() bool{t.agreeWithoutFaults, t.changeLeader, t.takeSnapshots, t.installSnapshot} {
		if t.failure != nil || !phase() {
			break
		}
	}
	if len(t.fresh) > 0 {
		_, t.canAskForRole = t.servers[0].IsLeader()
	}
	if t.failure != nil {
		t.stop = "a server " + t.failure.Text[:len(t.failure.Text)-1]
	}
	return t
}

// stopKind blames the solution only for what the trial has seen it do without faults: crash, hang or elect nobody.
func (t *trial) stopKind() string {
	switch {
	case t.failure != nil && t.failure.Kind != "":
		return t.failure.Kind
	case t.failure != nil || t.stop == noLeader:
		return sim.Misuse
	}
	return sim.NotJudged
}

// observe reads the variables in the very turn in which GetState returns.
func (t *trial) observe(m *member) (o observation) {
	t.withStatus(m, func(term int, isLeader bool) {
		o = t.variables(m)
		o.term, o.isLeader = term, isLeader
	})
	return o
}

func (t *trial) variables(m *member) observation {
	o := observation{
		server: m.id, values: map[string]any{}, slices: map[string][]map[string]any{}, lengths: map[string]int{},
		entries: t.log, committed: len(t.log), snapshot: t.snapshot, followsFault: t.hasFault,
	}
	value, name := root(m.Node)
	t.note(m)
	walk(value, path{name: name}, nil, func(p path, v reflect.Value) {
		if !t.paths[p.name].exists() {
			t.paths[p.name], t.order = p, append(t.order, p.name)
		}
		if o.values[p.name] = scalar(v); v.Kind() != reflect.Slice {
			return
		}
		o.lengths[p.name] = v.Len()
		for index := 0; index < v.Len() && index < 32; index++ {
			element := map[string]any{}
			walk(v.Index(index), path{}, nil, func(within path, v reflect.Value) {
				element[within.name] = scalar(v)
				t.paths[p.name+"[]"+within.name] = within
			})
			o.slices[p.name] = append(o.slices[p.name], element)
		}
	})
	return o
}

// withStatus waits if it must, because GetState may need a lock that is held during a call.
func (t *trial) withStatus(m *member, take func(term int, isLeader bool)) {
	isDone := false
	m.Status(func(term int, isLeader bool) {
		take(term, isLeader)
		isDone = true
	})
	if t.run(m); !t.wait(2*time.Second, func() bool { return isDone }) && t.failure == nil {
		t.failure = &sim.Failure{Text: "did not return from GetState()."}
	}
}

// watchElection observes a server that has sent its first request before any has reached it.
func (t *trial) watchElection(m *member) {
	if m.hasHeard || !m.hasSent || m.wasWatched {
		return
	}
	m.wasWatched = true
	if o := t.observe(m); o.term > 0 && !m.hasHeard {
		t.campaigning = append(t.campaigning, o)
	}
}

// leader waits until the connected servers have had one leader, and its term, for a while.
func (t *trial) leader() *member {
	var last *member
	for end := t.now + patience; t.now < end && t.failure == nil; t.sleep(250 * time.Millisecond) {
		var leaders []*member
		terms := map[int]bool{}
		for _, m := range t.servers {
			o := t.observe(m)
			if t.failure == nil && t.log == nil {
				t.electing = append(t.electing, o)
			}
			if !m.isCutOff {
				if terms[o.term] = true; o.isLeader {
					leaders = append(leaders, m)
				}
			}
		}
		if len(leaders) != 1 || len(terms) != 1 {
			last = nil
		} else if last == leaders[0] {
			return last
		} else {
			last = leaders[0]
		}
	}
	t.stop = noLeader
	return nil
}

// submit returns the log with a new command; nil if Start has not put it at the next index.
func (t *trial) submit(leader *member, log []entry) []entry {
	t.commands++
	command := fmt.Sprintf("command %d", t.commands)
	index, term, isLeader := 0, 0, false
	leader.Submit(command, func(i, t int, leads bool) { index, term, isLeader = i, t, leads })
	t.run(leader)
	noOps := index - len(log) - 1
	// A no-op fails MIT's tests of Raft, but many students add one for the later labs. An index that is only miscounted
	// is never applied.
	isNewTerm := len(log) == 0 || log[len(log)-1].term < term
	if !isLeader || noOps != 0 && !(isNewTerm && 0 < noOps && noOps <= mostNoOps &&
		(leader.isCutOff || t.wait(patience, func() bool { return leader.applied >= index }))) {
		t.stop = fmt.Sprintf("the leader's Start() returned (%d, %d, %v) for command number %d", index, term, isLeader, len(log)+1)
		return nil
	}
	log = log[:len(log):len(log)]
	for ; noOps > 0; noOps-- {
		log = append(log, entry{"", term})
	}
	return append(log, entry{command, term})
}

// agree commits some commands, and observes the connected servers.
func (t *trial) agree(count int) bool {
	leader := t.leader()
	if leader == nil {
		return false
	}
	log := t.log
	for ; count > 0; count-- {
		if log = t.submit(leader, log); log == nil {
			return false
		}
	}
	isApplied := func() bool {
		for _, m := range t.servers {
			if !m.isCutOff && m.applied < len(log) {
				return false
			}
		}
		return true
	}
	if !t.wait(patience, isApplied) {
		t.stop = "a command was not applied by all servers"
		t.observeAhead(leader, log, -1)
		return false
	}
	t.log = log
	return t.observeConnected()
}

func (t *trial) observeConnected() bool {
	t.sleep(30 * time.Millisecond)
	for _, m := range t.servers {
		if o := t.observe(m); m.isCutOff || t.failure != nil {
			continue
		} else if t.snapshot > 0 {
			t.compacted = append(t.compacted, o)
		} else {
			t.settled = append(t.settled, o)
		}
	}
	return t.failure == nil
}

// observeAhead takes -1 if the number of committed entries is not known.
func (t *trial) observeAhead(leader *member, log []entry, committed int) {
	if t.snapshot > 0 || t.failure != nil {
		return
	}
	if o := t.observe(leader); o.isLeader && o.term == log[len(log)-1].term {
		o.entries, o.committed = log, committed
		t.ahead = append(t.ahead, o)
	}
}

func (t *trial) agreeWithoutFaults() bool { return t.agree(0) && t.agree(1) && t.agree(4) }

// changeLeader tells the term from other numbers, and the commit index from the log's end. It also overwrites entries.
func (t *trial) changeLeader() bool {
	old := t.leader()
	if old == nil {
		return false
	}
	old.isCutOff = true
	log := t.log
	for count := 0; count < 3; count++ {
		if log = t.submit(old, log); log == nil {
			return false
		}
	}
	t.sleep(30 * time.Millisecond)
	t.observeAhead(old, log, len(t.log))
	if !t.agree(1) {
		return false
	}
	old.isCutOff, t.hasFault = false, true
	// Only now may the slice go on after the last entry: the next command could shorten it.
	if t.wait(2*time.Second, func() bool { return old.applied >= len(t.log) }) && !t.observeConnected() {
		return false
	}
	return t.agree(1)
}

// takeSnapshots ends one in each term, and leaves entries after the first two.
func (t *trial) takeSnapshots() bool {
	t.hasFault = false
	return t.servers[0].CanSnapshot() && t.compact(4) && t.agree(2) && t.compact(7) && t.compact(9) && t.agree(2)
}

func (t *trial) compact(index int) bool {
	t.snapshot = index
	for _, m := range t.servers {
		if !m.isCutOff {
			m.Snapshot(index, []byte(fmt.Sprintf("the state up to %d", index)))
			t.run(m)
		}
	}
	return t.observeConnected()
}

// installSnapshot lets a follower fall behind, and then restarts it.
func (t *trial) installSnapshot() bool {
	leader := t.leader()
	if leader == nil {
		return false
	}
	late := t.servers[(leader.id+1)%len(t.servers)]
	late.isCutOff = true
	if !t.agree(3) || !t.compact(13) {
		return false
	}
	late.isCutOff, t.hasFault = false, true
	if !t.agree(1) {
		return false
	}
	late.Kill()
	t.start(late.id, late.disk).wasWatched = true
	return t.failure == nil && t.agree(1)
}
