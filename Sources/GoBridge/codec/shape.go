package codec

import (
	"encoding"
	"encoding/gob"
	"reflect"
	"strings"
	"time"
)

// A shape keeps what reflect would otherwise be asked about a type for each message.
type shape struct {
	t    reflect.Type
	kind reflect.Kind
	// name is how a message spells the type. Like gob, it does not tell a pointer from its target.
	name   string
	fields []field
	// element is that of a slice, an array, a map or a pointer.
	element, key                   *shape
	isBytes, isTime, encodesItself bool
	// isPlain says that this package knows exactly what gob does with the type. Any other is left to gob.
	isPlain bool
	// isStatic says that a value holds no pointer and no interface, so that its type says all about it.
	isStatic bool
	// isFlat says that a value holds no pointer and no slice, so that equal memory means an equal value. The value in
	// an interface must be flat too.
	isFlat bool
	// hasMap does not look into interfaces.
	hasMap bool
	// isNumbered says that the type is in the history.
	isNumbered bool
	inGob      inGob
}

// A field is one that gob sends.
type field struct {
	*shape
	index int
	name  string
}

var (
	shapes map[reflect.Type]*shape = map[reflect.Type]*shape{}
	// lastShape saves most lookups, because all commands of a log have one type.
	lastShape *shape = &shape{}
)

func shapeOf(t reflect.Type) *shape {
	if lastShape.t != t {
		s := shapes[t]
		if s == nil {
			s = newShape(t)
		}
		lastShape = s
	}
	return lastShape
}

// newShape finds a recursive type neither plain, static nor flat, because it meets that type's unfinished shape.
func newShape(t reflect.Type) *shape {
	s := &shape{t: t, kind: t.Kind(), name: strings.TrimLeft(t.String(), "*"), encodesItself: encodesItself(t)}
	shapes[t] = s
	isPlain, isStatic, isFlat := s.isScalar() || s.kind == reflect.Float32 || s.kind == reflect.Float64, true, true
	switch s.kind {
	case reflect.Interface:
		isPlain, isStatic = t.NumMethod() == 0, false
	case reflect.Pointer:
		// gob turns a pointer to any other zero value into nil.
		s.element = shapeOf(t.Elem())
		isPlain, isStatic, isFlat = s.element.isPlain && s.element.kind == reflect.Struct && !s.element.isTime, false, false
	case reflect.Slice, reflect.Array:
		s.element = shapeOf(t.Elem())
		s.isBytes = s.kind == reflect.Slice && s.element.kind == reflect.Uint8
		isPlain, isStatic, isFlat = s.element.isPlain, s.element.isStatic, false
	case reflect.Map:
		s.key, s.element = shapeOf(t.Key()), shapeOf(t.Elem())
		isPlain, isStatic, isFlat = s.key.isPlain && s.element.isPlain, s.key.isStatic && s.element.isStatic, false
	case reflect.Struct:
		for index := 0; index < t.NumField(); index++ {
			if f := t.Field(index); f.IsExported() && f.Type.Kind() != reflect.Chan && f.Type.Kind() != reflect.Func {
				s.fields = append(s.fields, field{shapeOf(f.Type), index, f.Name})
			}
		}
		isPlain = len(s.fields) > 0 || t.NumField() == 0
		for _, f := range s.fields {
			isPlain, isStatic, isFlat = isPlain && f.isPlain, isStatic && f.isStatic, isFlat && f.isFlat
			s.hasMap = s.hasMap || f.hasMap
		}
	}
	s.hasMap = s.hasMap || s.kind == reflect.Map || s.element != nil && s.element.hasMap
	s.isTime = t == typeOf[time.Time]()
	s.isPlain, s.isStatic, s.isFlat = s.isTime || isPlain && !implementsAny(t, coders), isStatic, isFlat
	return s
}

// isScalar holds for booleans, integers and strings.
func (s *shape) isScalar() bool {
	return reflect.Bool <= s.kind && s.kind <= reflect.Uintptr || s.kind == reflect.String
}

// target follows pointers as far as they are not nil.
func target(v reflect.Value) (reflect.Value, *shape) {
	s := shapeOf(v.Type())
	// A type can point to itself.
	for count := 0; s.kind == reflect.Pointer && !v.IsNil() && count < deepest; count++ {
		v, s = v.Elem(), s.element
	}
	return v, s
}

// deepest bounds the interfaces within each other that this package follows itself. A value may contain itself.
const deepest int = 8

func typeOf[T any]() reflect.Type { return reflect.TypeOf((*T)(nil)).Elem() }

var (
	encoders []reflect.Type = []reflect.Type{typeOf[gob.GobEncoder](), typeOf[encoding.BinaryMarshaler]()}
	coders   []reflect.Type = append(encoders, typeOf[gob.GobDecoder](), typeOf[encoding.BinaryUnmarshaler]())
)

func implementsAny(t reflect.Type, interfaces []reflect.Type) bool {
	for _, other := range interfaces {
		if reflect.PointerTo(t).Implements(other) {
			return true
		}
	}
	return false
}

// encodesItself says whether gob calls a struct's own methods, instead of sending its exported fields.
func encodesItself(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && t.PkgPath() != "" && implementsAny(t, encoders)
}
