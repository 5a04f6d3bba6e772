package raft

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// checkOrders passes a plain variable between goroutines by each means that Go allows. None of that is a data race.
func checkOrders() {
	var shared int
	pass := func(give func(), take func()) {
		before := shared
		go func() {
			shared++
			give()
		}()
		take()
		expect("1", shared-before)
	}
	poll := func(isDone func() bool) func() {
		return func() {
			for !isDone() {
				time.Sleep(time.Millisecond)
			}
		}
	}
	for size := 0; size < 2; size++ {
		forth, back := make(signal, size), make(signal, size)
		pass(func() { forth <- struct{}{} }, func() { <-forth })
		pass(func() { close(forth) }, func() { <-forth })
		pass(func() { <-back }, func() {
			for count := 0; count <= size; count++ {
				back <- struct{}{}
			}
		})
	}

	var lock sync.RWMutex
	lock.Lock()
	pass(lock.Unlock, lock.RLock)
	pass(lock.RUnlock, lock.Lock)
	condition, isSet := sync.NewCond(&lock), false
	pass(func() { lock.Lock(); isSet = true; condition.Signal(); lock.Unlock() }, func() {
		for !isSet {
			condition.Wait()
		}
	})
	var group sync.WaitGroup
	group.Add(1)
	pass(group.Done, group.Wait)

	var number int32
	var shift uint = 1
	var value atomic.Value
	var table sync.Map
	pass(func() { defer atomic.AddInt32(&number, 1) }, poll(func() bool { return atomic.LoadInt32(&number) == 1 }))
	pass(func() { go atomic.StoreInt32(&number, 1<<shift) }, poll(func() bool {
		return atomic.CompareAndSwapInt32(&number, 2, 2<<shift)
	}))
	atomic.StoreInt32(&number, atomic.LoadInt32(&number)+1)
	expect("5", atomic.SwapInt32(&number, 0))
	pass(func() { value.Store("a") }, poll(func() bool { return value.Load() != nil }))
	pass(func() { table.Store(1, 1) }, poll(func() bool { _, exists := table.Load(1); return exists }))
	kept, existed := table.LoadOrStore(1, 2)
	added, _ := table.LoadOrStore(2, 3)
	removed, _ := table.LoadAndDelete(1)
	table.Range(func(key, value interface{}) bool { expect("2 3", key, value); return true })
	expect("1 true 3 1", kept, existed, added, removed)

	first, cancelFirst := context.WithCancel(context.Background())
	pass(cancelFirst, func() { <-first.Done() })
	second, cancelSecond := context.WithCancel(context.Background())
	pass(cancelSecond, poll(func() bool { return second.Err() != nil }))
	fired := make(signal)
	pass(func() { time.AfterFunc(0, func() { close(fired) }) }, func() { <-fired })

	var once sync.Once
	group.Add(2)
	for count := 0; count < 2; count++ {
		go func() {
			defer group.Done()
			once.Do(func() { shared = 0 })
			expect("0", shared)
		}()
	}
	group.Wait()
}
