package raft

import (
	"sync"
	"sync/atomic"
	"time"
)

// searches are spellings of one search.
var searches []func(items []int, item int) int = []func([]int, int) int{
	func(items []int, item int) (i int) {
		for ; items[i] != item; i++ {
		}
		return i
	},
	func(items []int, item int) (i int) {
		for items[i] != item {
			i++
		}
		return i
	},
	func(items []int, item int) int {
		for i := 0; ; i++ {
			if items[i] == item {
				return i
			}
		}
	},
	func(items []int, item int) int {
		rest := items
	search:
		for {
			if rest[0] == item {
				break search
			}
			rest = rest[1:]
		}
		return len(items) - len(rest)
	},
	func(items []int, item int) (i int) {
	again:
		if items[i] != item {
			i++
			goto again
		}
		return i
	},
}

// polls are spellings of one busy wait.
var polls []func(isReady func() bool) = []func(func() bool){
	func(isReady func() bool) {
		for !isReady() {
		}
	},
	func(isReady func() bool) {
		for turns := 0; !isReady(); turns++ {
		}
	},
	func(isReady func() bool) {
		for left := 1; left > 0; left-- {
			if !isReady() {
				left++
			}
		}
	},
	func(isReady func() bool) {
		for left := 1; left > 0; {
			if !isReady() {
				continue
			}
			left--
		}
	},
	func(isReady func() bool) {
	again:
		if !isReady() {
			goto again
		}
	},
	func(isReady func() bool) {
		for !isReady() {
			for i := 0; i < 1000; i++ {
			}
		}
	},
}

// compute runs loops that never wait, and that make more iterations together than any one of them may.
func compute() {
	items := make([]int, 10_000)
	items[len(items)-1] = 1
	for _, search := range searches {
		for round := 0; round < 8; round++ {
			expect("9999", search(items, 1))
		}
	}
	count := 0
	for count < 100_000 {
		count++
	}
	for {
		if count == 0 {
			break
		}
		count -= 1
	}
}

// fillAndEmpty is such a loop with operations, at one of which its goroutine may be delayed.
func fillAndEmpty() {
	count, queue := 0, make(chan int, 1000)
	for len(queue) < cap(queue) {
		queue <- 1
	}
	for len(queue) > 0 {
		count += <-queue
	}
	expect("1000", count)
}

func checkLoops() {
	compute()
	fillAndEmpty()
	for _, poll := range polls {
		var flag int32
		var mutex sync.Mutex
		done := make(signal)
		time.AfterFunc(time.Millisecond, func() { atomic.StoreInt32(&flag, 1) })
		poll(func() bool { return atomic.LoadInt32(&flag) == 1 })
		time.AfterFunc(time.Millisecond, func() { close(done) })
		poll(func() bool {
			mutex.Lock()
			defer mutex.Unlock()
			select {
			case <-done:
				return true
			default:
				return false
			}
		})
	}
}
