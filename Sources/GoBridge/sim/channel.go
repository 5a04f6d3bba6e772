package sim

import (
	"reflect"

	"quorum/race"
)

// Case is a send or a receive. Values stay in Go's own channels, so len and cap need no rewriting; only the waiting
// happens here.
type Case struct {
	channel reflect.Value
	// slot holds the value to send, or takes the one that is received.
	slot   reflect.Value
	isSend bool
	// handed is the value that a sender has left while this case waited.
	handed reflect.Value
	// OK says whether a receive got a value, as opposed to finding its channel closed.
	OK   bool
	wait *selection
}

// A selection is a goroutine that waits for one of its cases.
type selection struct {
	goroutine *Goroutine
	cases     []*Case
	chosen    int
	// hasTimedOut says that a timer has ended the wait.
	hasTimedOut bool
}

// Receiving is a case that receives into Value.
type Receiving[T any] struct {
	Case
	Value T
}

// From prepares a receive.
func From[T any](channel <-chan T) *Receiving[T] {
	r := &Receiving[T]{}
	r.channel, r.slot = reflect.ValueOf(channel), reflect.ValueOf(&r.Value).Elem()
	return r
}

// FromAny prepares a receive whose type is not known when compiling.
func FromAny(channel, slot reflect.Value) *Case { return &Case{channel: channel, slot: slot} }

// Receive replaces <-channel.
func Receive[T any](channel <-chan T) T {
	value, _ := ReceiveOK(channel)
	return value
}

// ReceiveOK replaces <-channel with two results.
func ReceiveOK[T any](channel <-chan T) (T, bool) {
	r := From(channel)
	Select(false, &r.Case)
	return r.Value, r.OK
}

// Sender separates a channel from its value, so that the value is converted as in an assignment.
type Sender[T any] struct{ channel chan<- T }

// To begins a send.
func To[T any](channel chan<- T) Sender[T] { return Sender[T]{channel} }

// With prepares the send.
func (s Sender[T]) With(value T) *Case {
	return &Case{channel: reflect.ValueOf(s.channel), slot: reflect.ValueOf(&value).Elem(), isSend: true}
}

// Send replaces channel <- value.
func (s Sender[T]) Send(value T) { Select(false, s.With(value)) }

// Offer sends a value if that needs no waiting.
func (s Sender[T]) Offer(value T) { s.With(value).try() }

// Close replaces close.
func Close[T any](channel chan<- T) {
	Interrupt()
	CloseAtOnce(channel)
}

// CloseAtOnce is Close without an interruption.
func CloseAtOnce[T any](channel chan<- T) {
	close(channel)
	wakeAll(reflect.ValueOf(channel).Pointer())
}

func wakeAll(key uintptr) {
	for len(current.waiting[key]) > 0 {
		current.waiting[key][0].complete(false)
	}
}

// Select replaces a select statement. It returns the index of the case that has happened, or -1 for the default.
func Select(hasDefault bool, cases ...*Case) int {
	noteOperation()
	if Interrupt(); IsActive() && len(cases) == 1 && cases[0].isSend {
		if waiting := current.waiting[cases[0].channel.Pointer()]; len(waiting) > 0 && !waiting[0].isSend {
			running.beforeSend(waiting[0].wait)
		}
	}
	chosen := choose(hasDefault, cases)
	if running != nil && chosen >= 0 {
		race.AcquireChannel(cases[chosen].channel)
		running.hasUnlocked = false
		if !cases[chosen].isSend {
			running.activity.receives++
		}
	}
	return chosen
}

func choose(hasDefault bool, cases []*Case) int {
	ready := -1
	if len(cases) == 1 && cases[0].try() {
		ready = 0
	} else if len(cases) > 1 {
		for _, index := range Random().Perm(len(cases)) {
			if cases[index].try() {
				ready = index
				break
			}
		}
	}
	if ready >= 0 || hasDefault {
		return ready
	}
	wait := &selection{goroutine: running, cases: cases}
	for _, c := range cases {
		if key := c.channel.Pointer(); key != 0 && IsActive() {
			c.wait = wait
			current.waiting[key] = append(current.waiting[key], c)
		}
	}
	race.Release(wait)
	Wait(reasonOf(cases))
	if chosen := cases[wait.chosen]; chosen.handed.IsValid() {
		chosen.slot.Set(chosen.handed)
	} else if chosen.isSend && !chosen.OK {
		// The channel has been closed, so this panics with Go's own error.
		chosen.channel.TrySend(chosen.slot)
	}
	if wait.hasTimedOut && len(cases) > 1 {
		running.afterTimeout()
	}
	return wait.chosen
}

func reasonOf(cases []*Case) string {
	switch {
	case len(cases) != 1:
		return "in a select"
	case cases[0].isSend:
		return "to send on a channel"
	}
	return "to receive from a channel"
}

// try carries out the case if it need not wait.
func (c *Case) try() bool {
	if c.channel.IsNil() {
		return false
	}
	var partner *Case
	for _, other := range current.waiting[c.channel.Pointer()] {
		if other.isSend != c.isSend {
			partner = other
			break
		}
	}
	if partner != nil {
		// The value may bypass Go's own channel, which would have put the two in order.
		race.Acquire(partner.wait)
		if c.channel.Cap() > 0 {
			race.ReleaseChannel(c.channel)
		}
	}
	if c.isSend {
		if partner == nil {
			return c.channel.TrySend(c.slot)
		}
		partner.handed = c.slot
	} else if value, ok := c.channel.TryRecv(); value.IsValid() {
		c.slot.Set(value)
		if c.OK = ok; partner == nil {
			return true
		}
		// The buffer was full, and has room again.
		partner.channel.TrySend(partner.slot)
	} else if partner == nil {
		return false
	} else {
		c.slot.Set(partner.slot)
		c.OK = true
	}
	partner.complete(true)
	return true
}

// complete wakes the goroutine that waits for this case, and withdraws its other cases.
func (c *Case) complete(ok bool) {
	c.OK = ok
	c.wait.chosen = indexOf(c.wait.cases, c)
	for _, other := range c.wait.cases {
		key := other.channel.Pointer()
		if queue := current.waiting[key]; len(queue) > 1 {
			current.waiting[key] = remove(queue, indexOf(queue, other))
		} else {
			delete(current.waiting, key)
		}
	}
	// News from another goroutine may be out of date by the time that it is used. A timer's is not.
	c.wait.goroutine.mayBeStale, c.wait.hasTimedOut = running != nil, running == nil
	c.wait.goroutine.Wake()
}

// ChannelLoop replaces a range over a channel.
type ChannelLoop[T any] struct {
	channel <-chan T
	site    int
}

// RangeChannel returns the loop, and a zero value with which to declare its variable.
func RangeChannel[T any](site int, channel <-chan T) (loop ChannelLoop[T], zero T) {
	EnterLoop(site)
	return ChannelLoop[T]{channel, site}, zero
}

// Next receives a value, and returns false once the channel is closed.
func (l ChannelLoop[T]) Next(variable *T) bool {
	Rest()
	Turn(l.site)
	value, ok := ReceiveOK(l.channel)
	if ok && variable != nil {
		*variable = value
	}
	return ok
}
