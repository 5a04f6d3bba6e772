// Package codec passes a solution's messages through gob, as labrpc does, and spells them in JSON for the tests.
package codec

import (
	"bytes"
	"encoding"
	"encoding/gob"
	"reflect"
)

// A pipe is kept for each type, because describing a type again takes ten times as long as copying a value.
type pipe struct {
	encoder *gob.Encoder
	decoder *gob.Decoder
}

var pipes map[reflect.Type]pipe = map[reflect.Type]pipe{}

// ThroughGob decodes what gob makes of source into target, which is a pointer. Unexported fields are lost, and zero
// values do not overwrite the target's.
func ThroughGob(source, target any) error {
	if copyScalars(source, target) {
		return nil
	}
	key := reflect.TypeOf(source)
	p, exists := pipes[key]
	if !exists {
		buffer := &bytes.Buffer{}
		p = pipe{gob.NewEncoder(buffer), gob.NewDecoder(buffer)}
	}
	// An error or a panic leaves the stream out of step.
	delete(pipes, key)
	if err := encode(p.encoder, reflect.ValueOf(source)); err != nil {
		return err
	}
	if err := p.decoder.Decode(target); err != nil {
		return err
	}
	pipes[key] = p
	return nil
}

// copyScalars is ThroughGob for a struct of scalars, as most replies are. It returns false for any other value.
func copyScalars(source, destination any) bool {
	from, to := reflect.ValueOf(source), reflect.ValueOf(destination)
	if from.Kind() != reflect.Pointer || reflect.TypeOf(destination) != from.Type() || from.IsNil() || to.IsNil() {
		return false
	}
	s := shapeOf(from.Type()).element
	for _, f := range s.fields {
		if !f.isScalar() {
			return false
		}
	}
	if s.kind != reflect.Struct || s.isTime || !s.isDefined() {
		return false
	}
	for _, f := range s.fields {
		if value := from.Elem().Field(f.index); !value.IsZero() {
			to.Elem().Field(f.index).Set(value)
		}
	}
	return true
}

// SurvivesGob says that ThroughGob would accept a value, and change nothing that Encode spells. It is false in doubt.
func SurvivesGob(v reflect.Value) bool {
	if !v.IsValid() {
		return false
	}
	v, s := target(v)
	return s.kind == reflect.Struct && s.isDefined() && survives(v, s, 0)
}

// survives takes a value of a plain type, within so many interfaces.
func survives(v reflect.Value, s *shape, depth int) bool {
	switch {
	case s.hasMap:
		// gob makes some nil maps empty.
		return false
	case s.isStatic:
	case s.kind == reflect.Struct:
		for _, f := range s.fields {
			if f.isStatic || f.kind == reflect.Pointer && v.Field(f.index).IsNil() {
				continue
			}
			if !survives(v.Field(f.index), f.shape, depth) {
				return false
			}
		}
	case s.kind == reflect.Slice, s.kind == reflect.Array:
		for index := 0; index < v.Len(); index++ {
			if !survives(v.Index(index), s.element, depth) {
				return false
			}
		}
	case s.kind == reflect.Pointer:
		return !v.IsNil() && survives(v.Elem(), s.element, depth)
	case !v.IsNil():
		v, s = target(v.Elem())
		return depth < deepest && s.isRegistered() && survives(v, s, depth+1)
	}
	return true
}

// LostFields names the fields within a type that gob leaves out because they are not exported.
func LostFields(t reflect.Type, seen map[reflect.Type]bool) (names []string) {
	if seen[t] || encodesItself(t) {
		return nil
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return LostFields(t.Elem(), seen)
	case reflect.Struct:
		for index := 0; index < t.NumField(); index++ {
			if field := t.Field(index); field.IsExported() {
				names = append(names, LostFields(field.Type, seen)...)
			} else {
				names = append(names, t.Name()+"."+field.Name)
			}
		}
	}
	return names
}

func ownEncoding(v reflect.Value) (bytes []byte) {
	copied := reflect.New(v.Type())
	copied.Elem().Set(v)
	switch encoder := copied.Interface().(type) {
	case gob.GobEncoder:
		bytes, _ = encoder.GobEncode()
	case encoding.BinaryMarshaler:
		bytes, _ = encoder.MarshalBinary()
	}
	return bytes
}

func decodeOwn(bytes []byte, v reflect.Value) {
	switch decoder := v.Addr().Interface().(type) {
	case gob.GobDecoder:
		_ = decoder.GobDecode(bytes)
	case encoding.BinaryUnmarshaler:
		_ = decoder.UnmarshalBinary(bytes)
	}
}
