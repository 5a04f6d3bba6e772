// Package sync replaces the parts of the standard package that wait. Like every package below std, it needs to declare
// only the names that differ. builder/allowed.go lists the others that a solution may use.
package sync

import (
	"sync"

	"quorum/race"
	"quorum/sim"
)

type Mutex struct{ lock sim.Lock }

func (m *Mutex) Lock()         { m.lock.Acquire(false, true) }
func (m *Mutex) TryLock() bool { return m.lock.Acquire(false, false) }
func (m *Mutex) Unlock()       { m.lock.Release(false) }

type RWMutex struct{ lock sim.Lock }

func (m *RWMutex) Lock()                { m.lock.Acquire(false, true) }
func (m *RWMutex) TryLock() bool        { return m.lock.Acquire(false, false) }
func (m *RWMutex) Unlock()              { m.lock.Release(false) }
func (m *RWMutex) RLock()               { m.lock.Acquire(true, true) }
func (m *RWMutex) TryRLock() bool       { return m.lock.Acquire(true, false) }
func (m *RWMutex) RUnlock()             { m.lock.Release(true) }
func (m *RWMutex) RLocker() sync.Locker { return (*reader)(m) }

type reader RWMutex

func (r *reader) Lock()   { r.lock.Acquire(true, true) }
func (r *reader) Unlock() { r.lock.Release(true) }

type Cond struct {
	L       sync.Locker
	waiters sim.Queue
}

func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }
func (c *Cond) Signal()           { c.waiters.WakeOne() }
func (c *Cond) Broadcast()        { c.waiters.WakeAll() }

func (c *Cond) Wait() {
	sim.Interrupt()
	c.waiters.JoinAfter(c.L.Unlock, "in Cond.Wait")
	c.L.Lock()
}

type WaitGroup struct {
	count   int
	waiters sim.Queue
}

func (w *WaitGroup) Add(delta int) {
	if delta < 0 {
		race.Release(w)
	}
	if w.count += delta; w.count < 0 {
		panic("sync: negative WaitGroup counter")
	} else if w.count == 0 {
		w.waiters.WakeAll()
	}
}

func (w *WaitGroup) Done() { w.Add(-1) }

func (w *WaitGroup) Go(function func()) {
	w.Add(1)
	sim.Go(func() {
		defer w.Done()
		function()
	})
}

func (w *WaitGroup) Wait() {
	if w.count > 0 {
		w.waiters.Join("in WaitGroup.Wait")
	}
	race.Acquire(w)
}

type Once struct {
	mutex  Mutex
	isDone bool
}

func (o *Once) Do(function func()) {
	if o.isDone {
		race.Acquire(&o.isDone)
		return
	}
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if !o.isDone {
		defer func() {
			o.isDone = true
			race.Release(&o.isDone)
		}()
		function()
	}
}

func OnceFunc(function func()) func() {
	once := OnceValue(func() any {
		function()
		return nil
	})
	return func() { once() }
}

func OnceValue[T any](function func() T) func() T {
	once := OnceValues(func() (T, any) { return function(), nil })
	return func() T {
		value, _ := once()
		return value
	}
}

func OnceValues[First, Second any](function func() (First, Second)) func() (First, Second) {
	var once Once
	var first First
	var second Second
	var cause any
	return func() (First, Second) {
		once.Do(func() {
			// Each later call panics too. The first keeps the stack that names the line.
			defer func() {
				if cause = recover(); cause != nil {
					panic(cause)
				}
			}()
			first, second = function()
		})
		if cause != nil {
			panic(cause)
		}
		return first, second
	}
}

// Pool keeps its items, whatever the garbage collector does.
type Pool struct {
	New   func() any
	items []any
}

func (p *Pool) Put(item any) {
	race.Release(p)
	p.items = append(p.items, item)
}

func (p *Pool) Get() (item any) {
	if last := len(p.items) - 1; last >= 0 {
		race.Acquire(p)
		item, p.items = p.items[last], p.items[:last]
	} else if p.New != nil {
		item = p.New()
	}
	return item
}
