package reading

import (
	"bytes"
	"reflect"
	"unsafe"

	"quorum/node"
)

// A Cache reads one server's state again only if memory has changed on the way to its variables. The state is needed
// whenever a goroutine takes or releases a lock, and seldom differs.
type Cache struct {
	state State
	log   Log
	// watched is empty while nothing is cached.
	watched []watched
}

// A watched variable has a copy of its bytes. The race detector would take a copy by reflect for the solution's own.
type watched struct {
	variable    reflect.Value
	now, before []byte
	// target keeps what the variable pointed to from being freed, and replaced by something else at the same address.
	target   unsafe.Pointer
	wasEmpty bool
}

// update makes a new copy, and says whether the variables behind this one may have moved.
func (w *watched) update() (hasMoved bool) {
	for index := range w.now {
		w.before[index] = w.now[index]
	}
	words := (*[2]unsafe.Pointer)(unsafe.Pointer(w.variable.UnsafeAddr()))
	switch w.variable.Kind() {
	case reflect.Pointer:
		w.target, hasMoved = words[0], true
	case reflect.Interface:
		w.target, hasMoved = words[1], true
	case reflect.String:
		w.target = words[0]
	case reflect.Slice:
		hasMoved = w.target != words[0] || w.wasEmpty
		w.target, w.wasEmpty = words[0], w.variable.Len() == 0
	}
	return hasMoved
}

// Read returns what Layout.Read would.
func (c *Cache) Read(l *Layout, n *node.Node) (State, Log) {
	isValid, hasMoved := len(c.watched) > 0, len(c.watched) == 0
	for index := range c.watched {
		if w := &c.watched[index]; !bytes.Equal(w.now, w.before) {
			isValid, hasMoved = false, w.update() || hasMoved
		}
	}
	if isValid {
		return c.state, c.log
	}
	c.state, c.log = l.Read(n)
	// The solution's own methods may read anything.
	if _, hasView := n.Raft.Interface().(viewer); hasMoved && !hasView && !l.asksForRole {
		c.watched = c.watched[:0]
		for _, p := range l.paths() {
			c.watchAlong(p, n.Raft)
		}
	}
	return c.state, c.log
}

// paths returns all that Read follows.
func (l *Layout) paths() []path {
	return []path{
		l.term.path, l.votedFor.path, l.commit.path, l.role, l.log, l.end.path, l.snapshotIndex.path,
		l.snapshotTerm.path,
	}
}

// watchAlong watches the variable at the end of a path, and each pointer, interface and slice that leads there.
func (c *Cache) watchAlong(p path, root reflect.Value) {
	for count := 0; p.exists() && count <= len(p.steps); count++ {
		v := path{steps: p.steps[:count]}.reach(root)
		for ; v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface; v = v.Elem() {
			c.watch(v)
		}
		if v.Kind() != reflect.Struct {
			c.watch(v)
		}
	}
}

func (c *Cache) watch(v reflect.Value) {
	// A value without an address cannot change.
	if !v.CanAddr() {
		return
	}
	address, size := unsafe.Pointer(v.UnsafeAddr()), v.Type().Size()
	for _, w := range c.watched {
		if w.variable.UnsafeAddr() == uintptr(address) && w.variable.Type() == v.Type() {
			return
		}
	}
	w := watched{variable: v, now: unsafe.Slice((*byte)(address), size), before: make([]byte, size)}
	w.update()
	c.watched = append(c.watched, w)
}
