package reading

import (
	"strconv"
	"time"

	"quorum/node"
	"quorum/sim"
)

// A cluster has three servers, and a network that takes a millisecond and loses nothing.
type cluster struct {
	solution *node.Solution
	servers  [3]*member
	// clerk is nil unless the servers are those of a service.
	clerk *member
	now   time.Duration
	// arriving has what the network delivers at the next millisecond.
	arriving []func()
	// failure is the first one of any server. It ends the run.
	failure *sim.Failure
	// didRun is called for each server that may have changed.
	didRun func(*member)
	// didSend is called for each request, if it is set.
	didSend func(*member, []byte)
}

type member struct {
	*node.Node
	cluster  *cluster
	id       int
	disk     node.Disk
	isCutOff bool
	// applied is the highest index that has come on applyCh.
	applied int
	// hasHeard and hasSent say whether a request has arrived, and whether one has left.
	hasHeard, hasSent, wasWatched bool
	// requests counts those of each type that didSend has seen.
	requests map[string]int
}

func (c *cluster) start(id int, disk node.Disk) *member {
	m := &member{cluster: c, id: id, disk: disk, requests: map[string]int{}}
	c.servers[id] = m
	m.Node = node.Start(sim.NewServer(c.now, uint64(c.now)+uint64(id)), c.solution, id, len(c.servers), disk, m)
	c.note(m)
	return m
}

// startService starts the servers and the clerk of a service. A server's name is its number.
func (c *cluster) startService(server, clerk string, maxRaftState int) {
	var names []string
	for id := range c.servers {
		m := &member{cluster: c, id: id}
		c.servers[id], names = m, append(names, strconv.Itoa(id))
		setup := node.Setup{ID: id, Size: len(c.servers), MaxRaftState: maxRaftState}
		m.Node = node.StartKind(sim.NewServer(0, uint64(id)), c.solution, node.Kinds[server], setup, m)
		c.note(m)
	}
	c.clerk = &member{cluster: c}
	c.clerk.Node = node.StartKind(sim.NewServer(0, 7), c.solution, node.Kinds[clerk], node.Setup{Addresses: names}, c.clerk)
}

// perform runs the cluster until the clerk has the result of an operation.
func (c *cluster) perform(operation node.Operation) (result node.Result, isDone bool) {
	c.clerk.Operate(operation, func(r node.Result) { result, isDone = r, true })
	isDone = c.wait(patience, func() bool { return isDone })
	return result, isDone
}

func (c *cluster) note(m *member) {
	if c.failure == nil {
		c.failure = m.Failure
	}
}

func (c *cluster) members() []*member { return append(c.servers[:], c.clerk) }

func (c *cluster) end() {
	for _, m := range c.members() {
		if m != nil {
			m.Kill()
		}
	}
}

// wait runs the cluster until a condition holds, and returns false if that takes too long.
func (c *cluster) wait(limit time.Duration, isDone func() bool) bool {
	for end := c.now + limit; c.failure == nil && c.now < end; {
		if isDone() {
			return c.failure == nil
		}
		c.now += time.Millisecond
		for _, m := range c.members() {
			if m == nil {
				continue
			}
			if deadline, exists := m.NextTimer(); exists && deadline <= c.now || m.HasWork() {
				c.run(m)
			}
		}
		arriving := c.arriving
		c.arriving = nil
		for _, deliver := range arriving {
			deliver()
		}
	}
	return false
}

func (c *cluster) sleep(duration time.Duration) { c.wait(duration, func() bool { return false }) }

// run brings a server up to the present.
func (c *cluster) run(m *member) {
	m.Run(c.now)
	m.Advance(c.now)
	if c.note(m); c.failure == nil {
		c.didRun(m)
	}
}

// deliver lets a message act on a server, unless that incarnation has ended.
func (m *member) deliver(act func()) {
	c := m.cluster
	c.arriving = append(c.arriving, func() {
		if c.servers[m.id] != m && c.clerk != m || c.failure != nil {
			return
		}
		c.run(m)
		act()
		c.run(m)
	})
}

func (m *member) Send(to node.Address, call int, request []byte) {
	if m.hasSent = true; m.cluster.didSend != nil {
		m.cluster.didSend(m, request)
	}
	if to.Name != "" {
		to.Peer, _ = strconv.Atoi(to.Name)
	}
	receiver := m.cluster.servers[to.Peer]
	if receiver == nil || m.isCutOff || receiver.isCutOff {
		// A solution may try again at once, so the failure takes a while.
		(&sim.Timer{Fire: func() { m.EndCall(call, nil, false) }}).Start(20 * time.Millisecond)
		return
	}
	receiver.deliver(func() {
		receiver.hasHeard = true
		receiver.Handle(request, false, func(reply []byte) { m.deliver(func() { m.EndCall(call, reply, false) }) })
	})
}

func (m *member) Save(disk node.Disk) { m.disk = disk }

func (m *member) Reach(int64, string) {}

func (m *member) Apply(applied node.Applied) bool {
	if applied.Index > m.applied {
		m.applied = applied.Index
	}
	return false
}
