// Package raft has files to add to a solution. They panic unless Go's constructs keep their meaning when rewritten.
package raft

import (
	stdcontext "context"
	"fmt"
	"sort"
	"sync"
	. "time"
)

type signal chan struct{}

type counts map[string]int

var (
	doubled = 2 * base
	base    = func() int { return 21 }()
	starts  int
)

func init() { starts++ }

func expect(what string, got ...interface{}) {
	if text := fmt.Sprintln(got...); text != what+"\n" {
		panic("expected " + what + ", got " + text)
	}
}

func checkLanguage() {
	expect("42 1", doubled, starts)
	checkChannels()
	checkSelect()
	checkGo()
	checkMaps()
	checkTime()
	checkTimersInMake()
	checkLoops()
	checkGenerics()
	checkLibrary()
	checkOrders()
}

func checkChannels() {
	buffered := make(chan interface{}, 2)
	buffered <- 1
	buffered <- nil
	go func() {
		defer close(buffered)
		buffered <- "third"
	}()
	length := len(buffered)
	var got []interface{}
	for item := range buffered {
		got = append(got, item)
	}
	var value, ok = <-buffered
	expect("2 [1 <nil> third] <nil> false", length, got, value, ok)

	nested := make(chan chan int, 1)
	nested <- make(chan int, 1)
	inner := <-nested
	nested <- inner
	<-nested <- 7
	expect("-7", -<-inner)

	defer func() { expect("send on closed channel", recover()) }()
	closing := make(signal)
	AfterFunc(Millisecond, func() { close(closing) })
	closing <- struct{}{}
}

func first(a, b chan int) int {
	select {
	case x := <-a:
		return x
	case y, ok := (<-b):
		if !ok {
			return -1
		}
		return y
	}
}

func checkSelect() {
	var never chan int
	ready := make(chan int, 3)
	results := map[string]int{}
	ready <- 5
	turns := 0
loop:
	for {
		select {
		default:
			if turns++; turns == 1 {
				break
			}
			break loop
		case results["got"] = <-ready:
			continue
		case never <- 1:
		}
		ready <- 6
	}
	close(ready)
	expect("6 2 -1", results["got"], turns, first(never, ready))
}

func pair() (int, string) { return 1, "a" }

func checkGo() {
	var group sync.WaitGroup
	var once sync.Once
	var mutex sync.Mutex
	var got []string
	firsts := 0
	note := func(items ...interface{}) {
		defer group.Done()
		once.Do(func() { firsts++ })
		mutex.Lock()
		defer mutex.Unlock()
		got = append(got, fmt.Sprint(items...))
	}
	group.Add(4)
	value := 1
	go note(value)
	go note(pair())
	go note([]interface{}{2, 3}...)
	go func(d Duration, p *int) { note(d, p == nil) }(1<<value, nil)
	value = 9
	group.Wait()
	sort.Strings(got)
	expect("[1 1a 2 3 2ns true] 9 1", got, value, firsts)
}

func checkMaps() {
	items := counts{"a": 1, "b": 2, "c": 3}
	sum, visits := 0, 0
	var key string
	for _, value := range items {
		sum += value
	}
	for key = range items {
		visits++
		for other := range items {
			if other != key {
				delete(items, other)
			}
		}
	}
	expect("6 1 true", sum, visits, items[key] > 0)
}

func checkTime() {
	start := Now()
	parent, cancel := stdcontext.WithTimeout(stdcontext.Background(), 20*Millisecond)
	defer cancel()
	child, stop := stdcontext.WithCancel(stdcontext.WithValue(parent, start, 1))
	defer stop()
	timer := NewTimer(Hour)
	wasSet := timer.Reset(Millisecond)
	<-timer.C
	<-child.Done()
	expect("true false context deadline exceeded true", wasSet, timer.Stop(), child.Err(), Since(start) >= 20*Millisecond)

	turns := 0
again:
	if turns++; Since(start) < 30*Millisecond {
		goto again
	}
	expect("true", turns > 0)
}

// checkTimersInMake waits for timers in the ways that a call from the tests may.
func checkTimersInMake() {
	<-NewTimer(0).C
	<-After(Millisecond)
	done := make(signal)
	AfterFunc(0, func() { close(done) })
	<-done
	select {
	case <-After(Hour):
		panic("the later timer has fired first")
	case <-After(0):
	}
}
