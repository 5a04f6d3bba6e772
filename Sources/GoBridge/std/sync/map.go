package sync

import (
	"quorum/race"
	"quorum/sim"
)

// Map is simulated for the order of Range, and because the race detector does not see into the standard one here.
type Map struct{ items map[any]any }

// use begins each operation. It puts all of them in order, which is more than Go promises, and can only hide a race.
func (m *Map) use() map[any]any {
	sim.Interrupt()
	if race.Acquire(m); m.items == nil {
		m.items = map[any]any{}
	}
	race.Release(m)
	return m.items
}

func (m *Map) Load(key any) (value any, exists bool) {
	value, exists = m.use()[key]
	return value, exists
}

func (m *Map) Store(key, value any) { m.use()[key] = value }
func (m *Map) Delete(key any)       { delete(m.use(), key) }

func (m *Map) Clear() {
	m.use()
	m.items = nil
}

func (m *Map) Swap(key, value any) (previous any, existed bool) {
	previous, existed = m.Load(key)
	m.items[key] = value
	return previous, existed
}

func (m *Map) LoadOrStore(key, value any) (actual any, existed bool) {
	if actual, existed = m.Load(key); !existed {
		actual, m.items[key] = value, value
	}
	return actual, existed
}

func (m *Map) LoadAndDelete(key any) (value any, existed bool) {
	value, existed = m.Load(key)
	delete(m.items, key)
	return value, existed
}

func (m *Map) CompareAndSwap(key, old, value any) bool {
	present, exists := m.Load(key)
	if exists = exists && present == old; exists {
		m.items[key] = value
	}
	return exists
}

func (m *Map) CompareAndDelete(key, old any) bool {
	present, exists := m.Load(key)
	if exists = exists && present == old; exists {
		delete(m.items, key)
	}
	return exists
}

func (m *Map) Range(visit func(key, value any) bool) {
	var keys []any
	for key := range m.use() {
		keys = append(keys, key)
	}
	sim.Shuffle(keys)
	for _, key := range keys {
		if value, exists := m.Load(key); exists && !visit(key, value) {
			return
		}
	}
}
