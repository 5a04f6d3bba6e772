package raft

import (
	"io/ioutil"
	"time"
)

// simulatedChecks has those of the files that older releases leave out.
var simulatedChecks []func()

// checkSimulated is for Make to call. It adds the checks that a real clock is too coarse or too busy for.
func checkSimulated() {
	checkTimersInMake()
	// Grading lets no file be written, so none is written at home either.
	expect("<nil>", ioutil.WriteFile("no such folder/log", nil, 0o644))
	for _, check := range simulatedChecks {
		check()
	}
	// A check that waits for ever must not pass.
	watchdog := time.AfterFunc(time.Second, func() { panic("the checks of the language have not ended") })
	go func() {
		defer watchdog.Stop()
		start := time.Now()
		compute()
		expect("true", time.Since(start) < time.Millisecond)
		fillAndEmpty()
		expect("true", time.Since(start) < 15*time.Millisecond)
		checkLanguage()
		checkPrograms()
	}()
}
