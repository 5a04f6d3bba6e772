package codec

import (
	"bytes"
	"reflect"
	"unsafe"

	"quorum/sim"
)

// shortestMemo is the length from which a memo saves time.
const shortestMemo int = 8

// A memo has the slice of a type that a server has encoded last, so that only a log's changed end is encoded again.
type memo struct {
	element *shape
	// items is a copy of the elements up to the first one that is not flat. It keeps their strings from being freed, so
	// an equal address means an equal string.
	items reflect.Value
	// writer has their bytes, and offsets says where each begins, and where the last one ends.
	writer  writer
	offsets []int
	// debuts has the first element with each type in an interface. The stream may need its definition there.
	debuts []debut
}

type debut struct {
	shape *shape
	index int
}

func memoOf(s *shape) *memo {
	m, exists := sim.Cache()[s].(*memo)
	if !exists {
		m = &memo{element: s.element, items: reflect.New(s.t).Elem(), offsets: []int{0}}
		m.writer.memo, sim.Cache()[s] = m, m
	}
	return m
}

// write writes the first elements of a slice, and returns their number.
func (m *memo) write(slice reflect.Value, w *writer) int {
	m.update(slice)
	next := 0
	for _, d := range m.debuts {
		if d.index >= next {
			w.part = append(w.part, m.writer.part[m.offsets[next]:m.offsets[d.index]]...)
			w.value(slice.Index(d.index), m.element)
			next = d.index + 1
		}
	}
	w.part = append(w.part, m.writer.part[m.offsets[next]:]...)
	return m.items.Len()
}

func (m *memo) update(slice reflect.Value) {
	same := m.commonPrefix(slice)
	m.cut(same)
	end := same
	for ; end < slice.Len() && m.writer.value(slice.Index(end), m.element); end++ {
		m.offsets = append(m.offsets, len(m.writer.part))
	}
	m.cut(end)
	if m.items.SetLen(same); end > same {
		m.items.Set(reflect.AppendSlice(m.items, slice.Slice(same, end)))
	}
}

// cut keeps the bytes of so many elements.
func (m *memo) cut(count int) {
	m.offsets, m.writer.part = m.offsets[:count+1], m.writer.part[:m.offsets[count]]
	for len(m.debuts) > 0 && m.debuts[len(m.debuts)-1].index >= count {
		m.debuts = m.debuts[:len(m.debuts)-1]
	}
}

// commonPrefix counts the first elements whose memory has not changed.
func (m *memo) commonPrefix(slice reflect.Value) (count int) {
	size, most := int(m.element.t.Size()), m.items.Len()
	if slice.Len() < most {
		most = slice.Len()
	}
	old := unsafe.Slice((*byte)(m.items.UnsafePointer()), most*size)
	now := unsafe.Slice((*byte)(slice.UnsafePointer()), most*size)
	if bytes.Equal(old, now) {
		return most
	}
	for bytes.Equal(old[count*size:][:size], now[count*size:][:size]) {
		count++
	}
	return count
}

// note is called for each type in an interface of the element that is being added.
func (m *memo) note(s *shape) {
	for _, d := range m.debuts {
		if d.shape == s {
			return
		}
	}
	m.debuts = append(m.debuts, debut{s, len(m.offsets) - 1})
}
