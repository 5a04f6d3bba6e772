// Package time replaces the clock and the timers of the standard package.
package time

import (
	"reflect"
	"time"

	"quorum/sim"
)

func Now() time.Time                         { return sim.Now() }
func Since(t time.Time) time.Duration        { return Now().Sub(t) }
func Until(t time.Time) time.Duration        { return t.Sub(Now()) }
func Sleep(d time.Duration)                  { sim.Sleep(d) }
func After(d time.Duration) <-chan time.Time { return NewTimer(d).C }

func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

type Timer struct {
	C     <-chan time.Time
	timer sim.Timer
}

func NewTimer(d time.Duration) *Timer {
	t := newTimer(func() {})
	t.timer.Start(d)
	return t
}

func newTimer(didFire func()) *Timer {
	channel := make(chan time.Time, 1)
	return &Timer{C: channel, timer: sim.Timer{Channel: reflect.ValueOf(channel), Fire: func() {
		sim.To(channel).Offer(sim.Peek())
		didFire()
	}}}
}

func AfterFunc(d time.Duration, function func()) *Timer {
	t := &Timer{}
	t.timer.Fire = func() { t.timer.Go(function) }
	t.timer.Start(d)
	return t
}

func (t *Timer) Stop() bool {
	if t.timer.Fire == nil {
		panic("time: Stop or Reset called on uninitialized Timer")
	}
	wasSet := t.timer.Stop()
	if !sim.KeepsStaleTicks && len(t.C) > 0 {
		<-t.C
		return true
	}
	return wasSet
}

func (t *Timer) Reset(d time.Duration) bool {
	wasSet := t.Stop()
	t.timer.Start(d)
	return wasSet
}

type Ticker struct {
	C      <-chan time.Time
	timer  *Timer
	period time.Duration
}

func NewTicker(d time.Duration) *Ticker {
	t := &Ticker{}
	t.timer = newTimer(func() { t.timer.timer.Start(t.period) })
	t.C = t.timer.C
	t.Reset(d)
	return t
}

func (t *Ticker) Stop() {
	if t.timer != nil {
		t.timer.Stop()
	}
}

func (t *Ticker) Reset(d time.Duration) {
	if d <= 0 {
		panic("non-positive interval for a Ticker")
	}
	t.period = d
	t.timer.Reset(d)
}
