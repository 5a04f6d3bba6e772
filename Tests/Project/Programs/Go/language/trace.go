package raft

import (
	"fmt"
	"runtime"
)

// The command generate adds the programs, and the native test then adds what each of them has done.
var (
	programs []func(*trace)
	recorded []string
)

// A trace has what a generated program has done, in order.
type trace struct {
	text  []byte
	kept  []func() int
	cells [4]int
}

func traceOf(program func(*trace)) string {
	t := &trace{}
	program(t)
	for _, closure := range t.kept {
		t.note(closure())
	}
	t.print(t.cells)
	return string(t.text)
}

// checkPrograms runs them all at once, so that they interleave.
func checkPrograms() {
	expect("true", len(recorded) > 0 && len(recorded) == len(programs))
	done := make(signal)
	for index := range programs {
		go func(index int) {
			if got := traceOf(programs[index]); got != recorded[index] {
				panic(fmt.Sprintf("program%d has done %q, but natively %q", index, got, recorded[index]))
			}
			done <- struct{}{}
		}(index)
	}
	for range programs {
		<-done
	}
}

func (t *trace) print(items ...interface{}) { t.text = append(t.text, fmt.Sprint(items...)+" "...) }
func (t *trace) keep(closure func() int)    { t.kept = append(t.kept, closure) }

func (t *trace) note(value int) int {
	t.print(value)
	return value
}

func (t *trace) catch() {
	cause := recover()
	_, isOfRuntime := cause.(runtime.Error)
	t.print(cause, isOfRuntime)
}

// Each of these returns a channel in some state, and notes that it was evaluated.

func (t *trace) never(value int) chan int {
	t.note(value)
	return nil
}

func (t *trace) room(value int) chan int {
	t.note(value)
	return make(chan int, 1)
}

func (t *trace) ready(value int) chan int {
	channel := t.room(value)
	channel <- value
	return channel
}

func (t *trace) closed(value int) chan int {
	channel := t.room(value)
	close(channel)
	return channel
}

func (t *trace) stream(count int) numbers {
	channel := make(numbers)
	go fill(channel, []int{5, 6, 7}[:t.note(count)]...)
	return channel
}

func former[T any](value, _ T) T             { return value }
func apply[T any](value T, function func(T)) { function(value) }
