package codec

import (
	"encoding/gob"
	"io"
	"reflect"
	"unsafe"
)

// gob numbers the types in the order in which a process first encodes them, and the numbers are in the bytes of values
// that are not plain. So a process that skips the trial run must first do to gob what the trial has done.

// A History lists the types that gob has registered or numbered, in that order. It is valid only for this executable.
type History []act

type act struct {
	// offset is the distance of the type's descriptor from that of int. Package reflect cannot find a type by its name.
	offset     int
	isRegister bool
	// name is empty unless the solution has chosen it.
	name string
}

var (
	history History
	anchor  reflect.Value = reflect.ValueOf(reflect.TypeOf(0))
)

func record(t reflect.Type, a act) {
	a.offset = int(reflect.ValueOf(t).Pointer() - anchor.Pointer())
	if !contains(history, a) {
		history = append(history, a)
	}
}

// HistorySoFar takes the size of the executable. It returns false if a type lies outside that, because it was made
// while the program ran.
func HistorySoFar(size int) (History, bool) {
	for _, a := range history {
		if a.offset < -size || a.offset > size {
			return nil, false
		}
	}
	return history, true
}

// Repeat does to gob what another process has done.
func (h History) Repeat() {
	for _, a := range h {
		descriptor := reflect.NewAt(anchor.Type().Elem(), unsafe.Add(anchor.UnsafePointer(), a.offset))
		switch t := descriptor.Interface().(reflect.Type); {
		case !a.isRegister:
			number(t)
		case a.name == "":
			Register(reflect.Zero(t).Interface())
		default:
			RegisterName(a.name, reflect.Zero(t).Interface())
		}
	}
}

func number(t reflect.Type) {
	// A type has its number before its own GobEncode is called, which may not expect a zero value.
	defer func() { _ = recover() }()
	v := reflect.New(t).Elem()
	if t.Kind() == reflect.Pointer {
		v = reflect.New(t.Elem())
	}
	_ = gob.NewEncoder(io.Discard).EncodeValue(v)
}

// Register replaces gob's, and also makes the type known to Decode.
func Register(value any) {
	gob.Register(value)
	didRegister("", value)
}

// RegisterName replaces gob's.
func RegisterName(name string, value any) {
	gob.RegisterName(name, value)
	didRegister(name, value)
}

func didRegister(name string, value any) {
	t := reflect.TypeOf(value)
	typeOfName[shapeOf(t).name] = t
	record(t, act{isRegister: true, name: name})
}

func (s *shape) noteNumbered() {
	if !s.isNumbered {
		s.isNumbered = true
		record(s.t, act{})
	}
}

// encode lets gob encode a value, and notes the types that it numbers.
func encode(encoder *gob.Encoder, v reflect.Value) error {
	if v.IsValid() {
		shapeOf(v.Type()).noteNumbered()
	}
	err := encoder.EncodeValue(v)
	if err == nil {
		noteDynamicTypes(v, shapeOf(v.Type()))
	}
	return err
}

func noteDynamicTypes(v reflect.Value, s *shape) {
	if s.isStatic || s.encodesItself || !v.IsValid() {
		return
	}
	switch s.kind {
	case reflect.Pointer:
		noteDynamicTypes(v.Elem(), s.element)
	case reflect.Interface:
		if !v.IsNil() {
			dynamic := shapeOf(v.Elem().Type())
			dynamic.noteNumbered()
			noteDynamicTypes(v.Elem(), dynamic)
		}
	case reflect.Struct:
		for _, f := range s.fields {
			noteDynamicTypes(v.Field(f.index), f.shape)
		}
	case reflect.Map:
		for row := v.MapRange(); row.Next(); {
			noteDynamicTypes(row.Key(), s.key)
			noteDynamicTypes(row.Value(), s.element)
		}
	default:
		for index := 0; index < v.Len(); index++ {
			noteDynamicTypes(v.Index(index), s.element)
		}
	}
}
