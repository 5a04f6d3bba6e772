// Package context replaces the contexts that can be cancelled.
package context

import (
	"context"
	"reflect"
	"time"

	"quorum/race"
	"quorum/sim"
)

type cancellable struct {
	context.Context
	done       chan struct{}
	err, cause error
	deadline   time.Time
	timer      sim.Timer
	children   []*cancellable
	// afterwards is the function of AfterFunc, until it has been started or stopped.
	afterwards func()
}

// nearest is the key under which a context finds its nearest cancellable ancestor.
type nearest struct{}

func (c *cancellable) Done() <-chan struct{} { return c.done }

func (c *cancellable) Err() error {
	if c.err != nil {
		race.Acquire(&c.timer)
	}
	return c.err
}

func (c *cancellable) Deadline() (time.Time, bool) {
	if earlier, exists := c.Context.Deadline(); c.deadline.IsZero() || exists && earlier.Before(c.deadline) {
		return earlier, exists
	}
	return c.deadline, true
}

func (c *cancellable) Value(key any) any {
	if key == (nearest{}) {
		return c
	}
	return c.Context.Value(key)
}

func (c *cancellable) cancel(err, cause error) {
	if c.err != nil {
		return
	}
	if c.err, c.cause = err, cause; cause == nil {
		c.cause = err
	}
	c.timer.Stop()
	race.Release(&c.timer)
	sim.CloseAtOnce(c.done)
	c.startAfterwards()
	for _, child := range c.children {
		child.cancel(err, cause)
	}
	c.children = nil
}

func (c *cancellable) startAfterwards() {
	if c.err != nil && c.afterwards != nil {
		c.timer.Go(c.afterwards)
		c.afterwards = nil
	}
}

func derive(parent context.Context) *cancellable {
	c := &cancellable{Context: parent, done: make(chan struct{})}
	ancestor, exists := parent.Value(nearest{}).(*cancellable)
	switch {
	case parent.Done() == nil:
	case parent.Err() != nil:
		c.cancel(parent.Err(), Cause(parent))
	case exists && parent.Done() == ancestor.done:
		ancestor.children = append(ancestor.children, c)
	default:
		// The parent is of the solution's own type.
		sim.Go(func() {
			if sim.Select(false, &sim.From(parent.Done()).Case, &sim.From(c.done).Case) == 0 {
				c.cancel(parent.Err(), Cause(parent))
			}
		})
	}
	return c
}

func AfterFunc(parent context.Context, function func()) (stop func() bool) {
	c := derive(parent)
	c.afterwards = function
	race.Release(&c.timer)
	c.startAfterwards()
	return func() bool {
		wasSet := c.afterwards != nil
		c.afterwards = nil
		c.cancel(context.Canceled, nil)
		return wasSet
	}
}

func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	c := derive(parent)
	return c, func() { c.cancel(context.Canceled, nil) }
}

func WithCancelCause(parent context.Context) (context.Context, func(error)) {
	c := derive(parent)
	return c, func(cause error) { c.cancel(context.Canceled, cause) }
}

func WithDeadlineCause(parent context.Context, deadline time.Time, cause error) (context.Context, context.CancelFunc) {
	c := derive(parent)
	c.deadline = deadline
	c.timer.Fire = func() { c.cancel(context.DeadlineExceeded, cause) }
	if delay := deadline.Sub(sim.Peek()); delay <= 0 {
		c.timer.Fire()
	} else if c.err == nil {
		race.ReleaseChannel(reflect.ValueOf(c.done))
		c.timer.Start(delay)
	}
	return c, func() { c.cancel(context.Canceled, nil) }
}

func WithDeadline(parent context.Context, deadline time.Time) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, deadline, nil)
}

func WithTimeout(parent context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	return WithTimeoutCause(parent, timeout, nil)
}

func WithTimeoutCause(parent context.Context, d time.Duration, cause error) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, sim.Now().Add(d), cause)
}

func Cause(c context.Context) error {
	if ancestor, exists := c.Value(nearest{}).(*cancellable); exists && c.Err() != nil && ancestor.cause != nil {
		return ancestor.cause
	}
	return c.Err()
}
