package codec

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"sort"
	"strconv"
	"unicode/utf8"

	"quorum/sim"
)

// encoding/json cannot spell these messages: it follows tags that gob ignores, and forgets an interface's type.

// scratch saves growing a buffer for each message. It is nil while it is in use, because a GobEncode could wait.
var scratch []byte

// Encode returns a message of the protocol with this type. A reply has none.
func Encode(kind string, value reflect.Value) []byte {
	out := append(scratch[:0], '{')
	scratch = nil
	if kind != "" {
		out = append(AppendText(append(out, `"type":`...), kind), ',')
	}
	if value, s := target(value); s.kind == reflect.Struct {
		out = bytes.TrimSuffix(appendFields(out, value, s), []byte(","))
	} else {
		out = appendValue(append(out, `"value":`...), value, s, "")
	}
	scratch = append(out, '}')
	return append([]byte(nil), scratch...)
}

// AppendValue appends a value as a message spells it.
func AppendValue(out []byte, v reflect.Value) []byte {
	return appendValue(out, v, shapeOf(v.Type()), "")
}

// AppendText appends a string of JSON.
func AppendText(out []byte, text string) []byte {
	for index := 0; index < len(text); index++ {
		if c := text[index]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			quoted, _ := json.Marshal(text)
			return append(out, quoted...)
		}
	}
	return append(append(append(out, '"'), text...), '"')
}

// AppendBytes appends a string in base64.
func AppendBytes(out, bytes []byte) []byte {
	start := len(out) + 1
	out = append(append(out, '"'), make([]byte, base64.StdEncoding.EncodedLen(len(bytes)))...)
	base64.StdEncoding.Encode(out[start:], bytes)
	return append(out, '"')
}

func appendFields(out []byte, v reflect.Value, s *shape) []byte {
	for index, f := range s.fields {
		if index > 0 {
			out = append(out, ',')
		}
		out = appendValue(append(append(append(out, '"'), f.name...), `":`...), v.Field(f.index), f.shape, f.name)
	}
	return out
}

func appendList(out []byte, count int, item func([]byte, int) []byte) []byte {
	out = append(out, '[')
	for index := 0; index < count; index++ {
		if index > 0 {
			out = append(out, ',')
		}
		out = item(out, index)
	}
	return append(out, ']')
}

func appendValue(out []byte, v reflect.Value, s *shape, name string) []byte {
	// The protocol's integers have 53 bits, so greater ones travel as text.
	const limit int64 = 1 << 53
	switch kind := s.kind; {
	case s.encodesItself:
		return AppendBytes(out, ownEncoding(v))
	case kind == reflect.Struct:
		return append(appendFields(append(out, '{'), v, s), '}')
	case kind == reflect.Interface && !v.IsNil():
		return appendDynamic(out, v.Elem(), name)
	case kind == reflect.Bool:
		return strconv.AppendBool(out, v.Bool())
	case v.CanInt() && -limit < v.Int() && v.Int() < limit:
		return strconv.AppendInt(out, v.Int(), 10)
	case v.CanInt():
		return append(strconv.AppendInt(append(out, '"'), v.Int(), 10), '"')
	case v.CanUint() && v.Uint() < uint64(limit):
		return strconv.AppendUint(out, v.Uint(), 10)
	case v.CanUint():
		return append(strconv.AppendUint(append(out, '"'), v.Uint(), 10), '"')
	case v.CanFloat():
		return AppendText(out, strconv.FormatFloat(v.Float(), 'g', -1, 64))
	case v.CanComplex():
		return AppendText(out, strconv.FormatComplex(v.Complex(), 'g', -1, 128))
	case kind == reflect.String && !utf8.ValidString(v.String()):
		// gob keeps any bytes of a string, but JSON would replace these.
		return append(AppendBytes(append(out, `{"bytes":`...), []byte(v.String())), '}')
	case kind == reflect.String:
		return AppendText(out, v.String())
	case s.isBytes:
		return AppendBytes(out, v.Bytes())
	case kind == reflect.Slice, kind == reflect.Array:
		return appendList(out, v.Len(), func(out []byte, i int) []byte {
			return appendValue(out, v.Index(i), s.element, "")
		})
	case kind == reflect.Map && !v.IsNil():
		keys := v.MapKeys()
		sort.Slice(keys, func(i, j int) bool { return sim.IsLess(keys[i], keys[j]) })
		return appendList(out, len(keys), func(out []byte, i int) []byte {
			out = append(appendValue(append(out, '['), keys[i], s.key, ""), ',')
			return append(appendValue(out, v.MapIndex(keys[i]), s.element, ""), ']')
		})
	case kind == reflect.Pointer && !v.IsNil():
		return appendValue(out, v.Elem(), s.element, name)
	}
	return append(out, "null"...)
}

var stringType reflect.Type = reflect.TypeOf("")

// appendDynamic appends the value of an interface. The tests' commands are strings, and reports show their bytes only
// under certain names.
func appendDynamic(out []byte, v reflect.Value, name string) []byte {
	s := shapeOf(v.Type())
	if isCommand := s.t == stringType; isCommand && (name == "Command" || name == "Data") {
		return AppendBytes(out, []byte(v.String()))
	} else if isCommand {
		return append(AppendBytes(append(out, `{"command":`...), []byte(v.String())), '}')
	}
	out = AppendText(append(out, `{"type":`...), s.name)
	return append(appendValue(append(out, `,"value":`...), v, s, ""), '}')
}
