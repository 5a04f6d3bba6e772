package sim

// Queue is a list of goroutines that wait for the same thing.
type Queue []*Goroutine

// Join suspends the caller until it is woken. The reason completes the sentence "It waits …".
func (q *Queue) Join(reason string) {
	if running != nil {
		*q = append(*q, running)
	}
	Wait(reason)
}

// WakeOne wakes the goroutine that has waited longest.
func (q *Queue) WakeOne() {
	if len(*q) > 0 {
		(*q)[0].Wake()
		*q = (*q)[1:]
	}
}

// WakeAll empties the queue.
func (q *Queue) WakeAll() {
	for len(*q) > 0 {
		q.WakeOne()
	}
}
