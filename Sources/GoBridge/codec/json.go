package codec

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"unicode/utf8"

	"quorum/sim"
)

// encoding/json cannot spell these messages: it follows tags that gob ignores, and forgets an interface's type.

// A field is one that gob sends.
type field struct {
	index int
	name  string
}

var (
	fieldsOfType map[reflect.Type][]field = map[reflect.Type][]field{}
	// typeOfName has the types that can be sent in an interface.
	typeOfName map[string]reflect.Type = map[string]reflect.Type{}
)

func init() {
	// These are the types that gob itself registers.
	for _, value := range []any{
		false, "", 0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0),
		uintptr(0), float32(0), 0.0, complex64(0), 0i,
	} {
		Register(value)
		Register(reflect.Zero(reflect.SliceOf(reflect.TypeOf(value))).Interface())
	}
}

// Register makes the type of a value known to Decode.
func Register(value any) { typeOfName[nameOf(reflect.TypeOf(value))] = reflect.TypeOf(value) }

// Like gob, nameOf does not tell a pointer from its target.
func nameOf(t reflect.Type) string { return strings.TrimLeft(t.String(), "*") }

func fields(t reflect.Type) []field {
	list, exists := fieldsOfType[t]
	if exists {
		return list
	}
	for index := 0; index < t.NumField(); index++ {
		if f := t.Field(index); f.IsExported() && f.Type.Kind() != reflect.Chan && f.Type.Kind() != reflect.Func {
			list = append(list, field{index, f.Name})
		}
	}
	fieldsOfType[t] = list
	return list
}

// Encode returns a message of the protocol with this type. A reply has none.
func Encode(kind string, value reflect.Value) []byte {
	out := append(make([]byte, 0, 192), '{')
	if kind != "" {
		out = append(AppendText(append(out, `"type":`...), kind), ',')
	}
	for value.Kind() == reflect.Pointer && !value.IsNil() {
		value = value.Elem()
	}
	if value.Kind() != reflect.Struct {
		return append(appendValue(append(out, `"value":`...), value, ""), '}')
	}
	for _, f := range fields(value.Type()) {
		out = append(appendField(out, value, f), ',')
	}
	return append(bytes.TrimSuffix(out, []byte(",")), '}')
}

// Decode returns the value of a type that a message spells.
func Decode(message any, t reflect.Type) reflect.Value {
	result := reflect.New(t).Elem()
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		message = message.(map[string]any)["value"]
	}
	decode(message, result)
	return result
}

// AppendValue appends a value as a message spells it.
func AppendValue(out []byte, v reflect.Value) []byte { return appendValue(out, v, "") }

// AppendText appends a string of JSON.
func AppendText(out []byte, text string) []byte {
	quoted, _ := json.Marshal(text)
	return append(out, quoted...)
}

// AppendBytes appends a string in base64.
func AppendBytes(out, bytes []byte) []byte {
	start := len(out) + 1
	out = append(append(out, '"'), make([]byte, base64.StdEncoding.EncodedLen(len(bytes)))...)
	base64.StdEncoding.Encode(out[start:], bytes)
	return append(out, '"')
}

func appendField(out []byte, parent reflect.Value, f field) []byte {
	return appendValue(append(append(append(out, '"'), f.name...), `":`...), parent.Field(f.index), f.name)
}

func appendAll(out []byte, brackets string, count int, item func([]byte, int) []byte) []byte {
	out = append(out, brackets[0])
	for index := 0; index < count; index++ {
		if index > 0 {
			out = append(out, ',')
		}
		out = item(out, index)
	}
	return append(out, brackets[1])
}

func appendValue(out []byte, v reflect.Value, name string) []byte {
	// The protocol's integers have 53 bits, so greater ones travel as text.
	const limit int64 = 1 << 53
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		return strconv.AppendBool(out, v.Bool())
	case v.CanInt() && -limit < v.Int() && v.Int() < limit:
		return strconv.AppendInt(out, v.Int(), 10)
	case v.CanInt():
		return AppendText(out, strconv.FormatInt(v.Int(), 10))
	case v.CanUint() && v.Uint() < uint64(limit):
		return strconv.AppendUint(out, v.Uint(), 10)
	case v.CanUint():
		return AppendText(out, strconv.FormatUint(v.Uint(), 10))
	case v.CanFloat():
		return AppendText(out, strconv.FormatFloat(v.Float(), 'g', -1, 64))
	case v.CanComplex():
		return AppendText(out, strconv.FormatComplex(v.Complex(), 'g', -1, 128))
	case kind == reflect.String && !utf8.ValidString(v.String()):
		// gob keeps any bytes of a string, but JSON would replace these.
		return append(AppendBytes(append(out, `{"bytes":`...), []byte(v.String())), '}')
	case kind == reflect.String:
		return AppendText(out, v.String())
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return AppendBytes(out, v.Bytes())
	case kind == reflect.Slice, kind == reflect.Array:
		return appendAll(out, "[]", v.Len(), func(out []byte, i int) []byte { return appendValue(out, v.Index(i), "") })
	case kind == reflect.Map && !v.IsNil():
		keys := v.MapKeys()
		sort.Slice(keys, func(i, j int) bool { return sim.IsLess(keys[i], keys[j]) })
		return appendAll(out, "[]", len(keys), func(out []byte, i int) []byte {
			out = append(appendValue(append(out, '['), keys[i], ""), ',')
			return append(appendValue(out, v.MapIndex(keys[i]), ""), ']')
		})
	case encodesItself(v.Type()):
		return AppendBytes(out, ownEncoding(v))
	case kind == reflect.Struct:
		list := fields(v.Type())
		return appendAll(out, "{}", len(list), func(out []byte, i int) []byte { return appendField(out, v, list[i]) })
	case kind == reflect.Pointer && !v.IsNil():
		return appendValue(out, v.Elem(), name)
	case kind == reflect.Interface && !v.IsNil():
		return appendDynamic(out, v.Elem(), name)
	}
	return append(out, "null"...)
}

// appendDynamic appends the value of an interface. The tests' commands are strings, and reports show their bytes only
// under certain names.
func appendDynamic(out []byte, v reflect.Value, name string) []byte {
	if command, isCommand := v.Interface().(string); isCommand && (name == "Command" || name == "Data") {
		return AppendBytes(out, []byte(command))
	} else if isCommand {
		return append(AppendBytes(append(out, `{"command":`...), []byte(command)), '}')
	}
	out = AppendText(append(out, `{"type":`...), nameOf(v.Type()))
	return append(appendValue(append(out, `,"value":`...), v, ""), '}')
}

func decode(from any, v reflect.Value) {
	if from == nil {
		return
	}
	text, isText := from.(string)
	number, _ := from.(float64)
	list, _ := from.([]any)
	object, _ := from.(map[string]any)
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		v.SetBool(from == true)
	case v.CanInt() && isText:
		large, _ := strconv.ParseInt(text, 10, 64)
		v.SetInt(large)
	case v.CanInt():
		v.SetInt(int64(number))
	case v.CanUint() && isText:
		large, _ := strconv.ParseUint(text, 10, 64)
		v.SetUint(large)
	case v.CanUint():
		v.SetUint(uint64(number))
	case v.CanFloat():
		number, _ = strconv.ParseFloat(text, 64)
		v.SetFloat(number)
	case v.CanComplex():
		value, _ := strconv.ParseComplex(text, 128)
		v.SetComplex(value)
	case kind == reflect.String && !isText:
		v.SetString(string(bytesOf(object["bytes"].(string))))
	case kind == reflect.String:
		v.SetString(text)
	case kind == reflect.Slice && text != "":
		v.SetBytes(bytesOf(text))
	case kind == reflect.Slice && len(list) > 0, kind == reflect.Array:
		if kind == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), len(list), len(list)))
		}
		for index, item := range list {
			decode(item, v.Index(index))
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for _, pair := range list {
			key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			decode(pair.([]any)[0], key)
			decode(pair.([]any)[1], value)
			v.SetMapIndex(key, value)
		}
	case kind == reflect.Struct && isText:
		decodeOwn(bytesOf(text), v)
	case kind == reflect.Struct:
		for _, f := range fields(v.Type()) {
			decode(object[f.name], v.Field(f.index))
		}
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		decode(from, v.Elem())
	case kind == reflect.Interface && isText:
		v.Set(reflect.ValueOf(string(bytesOf(text))))
	case kind == reflect.Interface && object["type"] == nil:
		decode(object["command"], v)
	case kind == reflect.Interface:
		t, isKnown := typeOfName[object["type"].(string)]
		if !isKnown {
			sim.Abort(sim.Crashed, "received a "+object["type"].(string)+" in an interface, but has not registered that type,",
				"Do both sides call labgob.Register for it?")
		}
		value := reflect.New(t).Elem()
		decode(object["value"], value)
		v.Set(value)
	}
}

func bytesOf(text string) []byte {
	bytes, _ := base64.StdEncoding.DecodeString(text)
	return bytes
}
