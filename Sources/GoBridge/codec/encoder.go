package codec

import (
	"bytes"
	"encoding/gob"
	"io"
	"math"
	"math/bits"
	"reflect"
	"sort"
	"time"

	"quorum/sim"
)

// Encoder writes gob's format. A solution makes a new one for each save, for which gob would describe all types and
// encode the whole log again. A value that is not plain is left to gob.
type Encoder struct {
	output io.Writer
	sent   sent
	gob    *gob.Encoder
}

// sent has what a stream has said about types.
type sent struct {
	shapes      []*shape
	definitions []string
}

// NewEncoder replaces gob's.
func NewEncoder(output io.Writer) *Encoder { return &Encoder{output: output} }

// Encode replaces gob's.
func (e *Encoder) Encode(value any) error { return e.EncodeValue(reflect.ValueOf(value)) }

// shared keeps its buffers. None of the solution's code runs while it is in use.
var shared writer

// EncodeValue replaces gob's.
func (e *Encoder) EncodeValue(v reflect.Value) error {
	// Any other writer could fail, or tell how the bytes are divided among its calls.
	if buffer, _ := e.output.(*bytes.Buffer); buffer != nil && v.IsValid() && v.CanInterface() {
		w := &shared
		w.sent, w.whole, w.part = e.sent, w.whole[:0], w.part[:0]
		if v, s := target(v); s.isDefined() {
			if w.introduce(s); w.outermost(v, s) {
				e.sent, w.whole = w.sent, appendUint(w.whole, uint64(len(w.part)))
				buffer.Grow(len(w.whole) + len(w.part))
				buffer.Write(w.whole)
				buffer.Write(w.part)
				return nil
			}
		}
	}
	if e.gob == nil {
		e.gob = gob.NewEncoder(e.output)
	}
	return encode(e.gob, v)
}

// A writer encodes plain values. Its methods return false if they meet any other, or one that gob refuses.
type writer struct {
	sent
	// whole has the finished messages, and part the current one, which lacks its length.
	whole, part []byte
	// spare has buffers for the values in interfaces, and depth counts those in use.
	spare [deepest][]byte
	depth int
	// memo is set if the bytes are for it. They then leave out all definitions.
	memo *memo
}

func (w *writer) endMessage() { w.whole, w.part = appendCounted(w.whole, w.part), w.part[:0] }

// introduce writes the definitions that the stream lacks, and then the type's ID. Each definition ends a message, even
// in the middle of a value.
func (w *writer) introduce(s *shape) {
	if w.memo != nil {
		w.memo.note(s)
	} else if !contains(w.shapes, s) {
		w.shapes = append(w.shapes, s)
		for _, definition := range s.inGob.definitions {
			if !contains(w.definitions, definition) {
				w.definitions, w.part = append(w.definitions, definition), append(w.part, definition...)
				w.endMessage()
			}
		}
	}
	w.part = append(w.part, s.inGob.id...)
}

// outermost writes a value that is neither a field nor an element.
func (w *writer) outermost(v reflect.Value, s *shape) bool {
	if s.kind != reflect.Struct || s.isTime {
		w.part = append(w.part, 0)
	}
	return w.value(v, s)
}

func (w *writer) value(v reflect.Value, s *shape) bool {
	switch {
	case s.isTime:
		encoded, err := v.Interface().(time.Time).GobEncode()
		w.part = appendCounted(w.part, encoded)
		return err == nil
	case s.kind == reflect.Struct:
		return w.fields(v, s)
	case s.kind == reflect.Interface:
		return w.dynamic(v)
	case s.kind == reflect.Pointer:
		return !v.IsNil() && w.fields(v.Elem(), s.element)
	case s.kind == reflect.String:
		w.part = appendCounted(w.part, v.String())
	case s.isBytes:
		w.part = appendCounted(w.part, v.Bytes())
	case s.kind == reflect.Slice, s.kind == reflect.Array:
		return w.elements(v, s)
	case s.kind == reflect.Map:
		return w.rows(v, s)
	case s.kind == reflect.Bool && v.Bool():
		w.part = append(w.part, 1)
	case s.kind == reflect.Bool:
		w.part = append(w.part, 0)
	case v.CanInt():
		w.part = appendInt(w.part, v.Int())
	case v.CanFloat():
		w.part = appendUint(w.part, bits.ReverseBytes64(math.Float64bits(v.Float())))
	default:
		w.part = appendUint(w.part, v.Uint())
	}
	return true
}

func (w *writer) fields(v reflect.Value, s *shape) bool {
	previous := -1
	for number, f := range s.fields {
		value := v.Field(f.index)
		isAlwaysSent := f.kind == reflect.Struct && !f.isTime || f.kind == reflect.Array
		if f.kind == reflect.Slice && value.Len() == 0 || !isAlwaysSent && value.IsZero() {
			continue
		}
		w.part, previous = appendUint(w.part, uint64(number-previous)), number
		if !w.value(value, f.shape) {
			return false
		}
	}
	w.part = append(w.part, 0)
	return true
}

func (w *writer) elements(v reflect.Value, s *shape) bool {
	w.part = appendUint(w.part, uint64(v.Len()))
	index := 0
	if s.kind == reflect.Slice && s.element.isFlat && v.Len() >= shortestMemo && w.depth == 0 {
		index = memoOf(s).write(v, w)
	}
	for ; index < v.Len(); index++ {
		if !w.value(v.Index(index), s.element) {
			return false
		}
	}
	return true
}

// rows writes a map in the order of its keys. gob's order is random, and with interfaces even the length depends on it.
func (w *writer) rows(v reflect.Value, s *shape) bool {
	keys := v.MapKeys()
	sort.Slice(keys, func(i, j int) bool {
		if s.key.kind == reflect.String {
			return keys[i].String() < keys[j].String()
		}
		return sim.IsLess(keys[i], keys[j])
	})
	w.part = appendUint(w.part, uint64(len(keys)))
	for _, key := range keys {
		// The row of a NaN cannot be looked up.
		if row := v.MapIndex(key); !row.IsValid() || !w.value(key, s.key) || !w.value(row, s.element) {
			return false
		}
	}
	return true
}

// dynamic writes an interface. Its value has messages of its own, within the current one.
func (w *writer) dynamic(v reflect.Value) bool {
	if v.IsNil() {
		w.part = append(w.part, 0)
		return true
	}
	value, s := target(v.Elem())
	if w.depth == deepest || w.memo != nil && (!s.isFlat || v.Elem().Kind() == reflect.Pointer) || !s.isRegistered() {
		return false
	}
	w.part = append(w.part, s.inGob.name...)
	w.introduce(s)
	whole := w.whole
	w.whole, w.part = w.part, w.spare[w.depth]
	w.depth++
	isPlain := w.outermost(value, s)
	w.endMessage()
	w.depth--
	w.whole, w.part, w.spare[w.depth] = whole, w.whole, w.part
	return isPlain
}

func contains[T comparable](items []T, item T) bool {
	for _, other := range items {
		if other == item {
			return true
		}
	}
	return false
}
