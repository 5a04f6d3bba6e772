package codec

import (
	"reflect"
	"strconv"

	"quorum/sim"
)

// typeOfName has the types that can be sent in an interface.
var typeOfName map[string]reflect.Type = basicTypes()

// basicTypes returns those that gob itself registers.
func basicTypes() map[string]reflect.Type {
	types := map[string]reflect.Type{}
	for _, value := range []any{
		false, "", 0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0),
		uintptr(0), float32(0), 0.0, complex64(0), 0i,
		[]bool{}, []string{}, []int{}, []int8{}, []int16{}, []int32{}, []int64{}, []uint{}, []uint8{}, []uint16{},
		[]uint32{}, []uint64{}, []uintptr{}, []float32{}, []float64{}, []complex64{}, []complex128{},
	} {
		types[reflect.TypeOf(value).String()] = reflect.TypeOf(value)
	}
	return types
}

// TypeOf returns the type that Encode has given a request.
func TypeOf(request []byte) string {
	if in := NewScanner(request); in.find("type") {
		return string(in.Text())
	}
	return ""
}

// Decode returns the value of a type that a message spells.
func Decode(message []byte, t reflect.Type) reflect.Value {
	result, in, s := reflect.New(t).Elem(), NewScanner(message), shapeOf(t)
	base := s
	for base.kind == reflect.Pointer {
		base = base.element
	}
	if base.kind == reflect.Struct || in.find("value") {
		in.decode(result, s)
	}
	return result
}

// decode reads into a zero value. It skips what does not fit, because a handler may have another type than its caller.
func (in *Scanner) decode(v reflect.Value, s *shape) {
	switch first := in.peek(); {
	case first == 'n':
		in.Raw()
	case s.kind == reflect.Pointer:
		v.Set(reflect.New(s.element.t))
		in.decode(v.Elem(), s.element)
	case first == '"':
		in.decodeText(v, s)
	case first == '{':
		in.decodeObject(v, s)
	case first == '[':
		in.decodeList(v, s)
	case v.CanInt():
		v.SetInt(in.Integer())
	case v.CanUint():
		v.SetUint(uint64(in.Integer()))
	case s.kind == reflect.Bool:
		v.SetBool(in.Flag())
	default:
		in.Raw()
	}
}

func (in *Scanner) decodeText(v reflect.Value, s *shape) {
	switch {
	case s.kind == reflect.Interface:
		v.Set(reflect.ValueOf(string(in.Bytes())))
	case s.kind == reflect.String:
		v.SetString(string(in.Text()))
	case s.isBytes:
		if bytes := in.Bytes(); len(bytes) > 0 {
			v.SetBytes(bytes)
		}
	case s.kind == reflect.Struct:
		decodeOwn(in.Bytes(), v)
	case v.CanInt():
		number, _ := strconv.ParseInt(string(in.Text()), 10, 64)
		v.SetInt(number)
	case v.CanUint():
		number, _ := strconv.ParseUint(string(in.Text()), 10, 64)
		v.SetUint(number)
	case v.CanFloat():
		number, _ := strconv.ParseFloat(string(in.Text()), 64)
		v.SetFloat(number)
	case v.CanComplex():
		number, _ := strconv.ParseComplex(string(in.Text()), 128)
		v.SetComplex(number)
	default:
		in.Raw()
	}
}

func (in *Scanner) decodeList(v reflect.Value, s *shape) {
	switch s.kind {
	case reflect.Slice:
		if count := in.count(); count > 0 {
			v.Set(reflect.MakeSlice(s.t, count, count))
		}
		fallthrough
	case reflect.Array:
		for index := 0; in.More(); index++ {
			in.decode(v.Index(index), s.element)
		}
	case reflect.Map:
		for v.Set(reflect.MakeMap(s.t)); in.More(); {
			key, value := reflect.New(s.key.t).Elem(), reflect.New(s.element.t).Elem()
			in.More()
			in.decode(key, s.key)
			in.More()
			in.decode(value, s.element)
			in.More()
			v.SetMapIndex(key, value)
		}
	default:
		in.Raw()
	}
}

func (in *Scanner) decodeObject(v reflect.Value, s *shape) {
	var dynamic *shape
	for in.More() {
		key := in.Key()
		switch f := s.field(key); {
		case f != nil:
			in.decode(v.Field(f.index), f.shape)
		case s.kind == reflect.String && string(key) == "bytes":
			v.SetString(string(in.Bytes()))
		case s.kind == reflect.Interface && string(key) == "command":
			in.decode(v, s)
		case s.kind == reflect.Interface && string(key) == "type":
			dynamic = registered(in.Text())
		case dynamic != nil && string(key) == "value":
			value := reflect.New(dynamic.t).Elem()
			in.decode(value, dynamic)
			v.Set(value)
		default:
			in.Raw()
		}
	}
}

func (s *shape) field(name []byte) *field {
	for index := range s.fields {
		if s.fields[index].name == string(name) {
			return &s.fields[index]
		}
	}
	return nil
}

func registered(name []byte) *shape {
	t, isKnown := typeOfName[string(name)]
	if !isKnown {
		sim.Abort(sim.Crashed, "received a "+string(name)+" in an interface, but has not registered that type,",
			"Do both sides call labgob.Register for it?")
	}
	return shapeOf(t)
}
