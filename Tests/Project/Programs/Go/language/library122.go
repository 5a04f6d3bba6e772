//go:build go1.22

package raft

import (
	"context"
	"maps"
	"math/rand/v2"
	"sync"
	"time"
)

var (
	pcg    *rand.Rand = rand.New(rand.NewPCG(1, 2))
	chaCha *rand.Rand = rand.New(rand.NewChaCha8([32]byte{}))
)

func init() {
	laterChecks = append(laterChecks, checkOnce, checkAfterFunc, checkDeleteFunc)
	// MIT's servers share a package-level generator, so none of them can count on its first number.
	simulatedChecks = append(simulatedChecks, func() {
		expect("false", pcg.Uint64() == rand.NewPCG(1, 2).Uint64())
		expect("false", chaCha.Uint64() == rand.NewChaCha8([32]byte{}).Uint64())
	})
}

func checkOnce() {
	calls := 0
	slow := func() int {
		time.Sleep(time.Millisecond)
		calls++
		return calls
	}
	function, value := sync.OnceFunc(func() { slow() }), sync.OnceValue(slow)
	values := sync.OnceValues(func() (int, string) { return slow(), "a" })
	results := make(chan int)
	for count := 0; count < 2; count++ {
		go func() {
			function()
			first := value()
			second, _ := values()
			results <- 10*first + second
		}()
	}
	expect("23 23", <-results, <-results)

	failing := sync.OnceFunc(func() { panic(slow()) })
	for count := 0; count < 2; count++ {
		func() {
			defer func() { expect("4", recover()) }()
			failing()
		}()
	}
}

func checkAfterFunc() {
	parent, cancel := context.WithCancel(context.Background())
	done := make(signal)
	stopFirst := context.AfterFunc(parent, func() { panic("it was stopped") })
	stopSecond := context.AfterFunc(parent, func() { close(done) })
	expect("true false", stopFirst(), stopFirst())
	detached := context.WithoutCancel(parent)
	cancel()
	expect("false <nil>", stopSecond(), detached.Err())
	<-done
}

func checkDeleteFunc() {
	items := counts{"a": 1, "b": 2}
	maps.DeleteFunc(items, func(_ string, value int) bool { return value == 1 })
	expect("map[b:2]", items)
}
