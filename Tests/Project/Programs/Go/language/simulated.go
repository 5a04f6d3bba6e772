package raft

import "time"

// checkSimulated is for Make to call. It adds the checks that a real clock is too coarse or too busy for.
func checkSimulated() {
	checkTimersInMake()
	// A check that waits for ever must not pass.
	watchdog := time.AfterFunc(time.Second, func() { panic("the checks of the language have not ended") })
	go func() {
		defer watchdog.Stop()
		start := time.Now()
		compute()
		expect("true", time.Since(start) < time.Millisecond)
		checkLanguage()
	}()
}
