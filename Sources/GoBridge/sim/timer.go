package sim

import (
	"reflect"
	"time"

	"quorum/race"
)

// Timer calls a function in the scheduler. The function must not wait.
type Timer struct {
	Fire func()
	// Channel is set if firing only sends to that channel. The server is then woken only if a goroutine waits there.
	Channel  reflect.Value
	server   *Server
	deadline time.Duration
	// isImmediate says that it was set without a delay.
	isImmediate bool
}

// Start sets the timer on the caller's server.
func (t *Timer) Start(delay time.Duration) {
	if t.Channel.IsValid() {
		race.ReleaseChannel(t.Channel)
	} else {
		race.Release(t)
	}
	t.startOn(current, delay)
}

func (t *Timer) startOn(s *Server, delay time.Duration) {
	t.Stop()
	t.isImmediate = delay <= 0
	// The bounds let time pass in any loop of timers, and prevent an overflow.
	const shortest, longest time.Duration = 100 * time.Microsecond, 1000 * time.Hour
	if delay < shortest {
		delay = shortest
	} else if delay > longest {
		delay = longest
	}
	t.server, t.deadline = s, s.now+delay
	index := len(s.timers)
	for s.timers = append(s.timers, nil); index > 0 && s.timers[index-1].deadline > t.deadline; index-- {
		s.timers[index] = s.timers[index-1]
	}
	s.timers[index] = t
}

// Stop cancels the timer, and returns whether it was set.
func (t *Timer) Stop() bool {
	s := t.server
	if s == nil {
		return false
	}
	s.timers, t.server = remove(s.timers, indexOf(s.timers, t)), nil
	return true
}

func (s *Server) fireTimer() {
	t := s.timers[0]
	t.Stop()
	s.Advance(t.deadline)
	t.Fire()
}

// hurryTimer fires a timer that a call from the tests need not wait for: one that has no delay, or one that the call
// itself uses as a sleep.
func (s *Server) hurryTimer(urgent *Goroutine) {
	for _, t := range s.timers {
		isDue := t.isImmediate
		if t.Channel.IsValid() {
			receivers := s.waiting[t.Channel.Pointer()]
			if len(receivers) == 0 {
				continue
			}
			wait := receivers[0].wait
			isDue = isDue || wait.goroutine == urgent && len(wait.cases) == 1
		}
		if isDue {
			t.Stop()
			t.Fire()
			return
		}
	}
}

// NextTimer returns the first time at which a timer would let a goroutine run.
func (s *Server) NextTimer() (deadline time.Duration, exists bool) {
	for _, t := range s.timers {
		if !t.Channel.IsValid() || len(s.waiting[t.Channel.Pointer()]) > 0 {
			return t.deadline, true
		}
	}
	return 0, false
}

// Advance moves the clock forward. It adds a few microseconds, because solutions take random numbers from the clock.
func (s *Server) Advance(to time.Duration) {
	if to >= s.now {
		s.now = to + time.Duration(s.random.Intn(20_000))
	}
}

// Time returns the server's clock.
func (s *Server) Time() time.Duration { return s.now }

// Now replaces time.Now. No two readings are equal.
func Now() time.Time {
	if noteOperation(); running != nil {
		current.now += 40 * time.Nanosecond
	}
	return Peek()
}

// Peek reads the clock without moving it.
func Peek() time.Time { return time.Unix(1_700_000_000, int64(current.now+current.Skew)).UTC() }

// KeepsStaleTicks says that a timer's channel keeps its value after Stop or Reset, as it did before Go 1.23.
var KeepsStaleTicks bool

// Go starts a goroutine from a timer's Fire.
func (t *Timer) Go(body func()) {
	current.Go("", func() {
		race.Acquire(t)
		body()
	})
}
