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
	key := reflect.TypeOf(source)
	p, exists := pipes[key]
	if !exists {
		buffer := &bytes.Buffer{}
		p = pipe{gob.NewEncoder(buffer), gob.NewDecoder(buffer)}
	}
	// An error or a panic leaves the stream out of step.
	delete(pipes, key)
	if err := p.encoder.Encode(source); err != nil {
		return err
	}
	if err := p.decoder.Decode(target); err != nil {
		return err
	}
	pipes[key] = p
	return nil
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

var (
	gobEncoder reflect.Type = reflect.TypeOf((*gob.GobEncoder)(nil)).Elem()
	marshaler  reflect.Type = reflect.TypeOf((*encoding.BinaryMarshaler)(nil)).Elem()
)

// encodesItself says whether gob calls a struct's own methods, instead of sending its exported fields.
func encodesItself(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && t.PkgPath() != "" &&
		(reflect.PointerTo(t).Implements(gobEncoder) || reflect.PointerTo(t).Implements(marshaler))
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
