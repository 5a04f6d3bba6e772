package codec

import (
	"math"
	"reflect"
	"testing"
	"time"
)

type label string

type packed struct{ hidden byte }

func (p packed) MarshalBinary() ([]byte, error) { return []byte{p.hidden}, nil }

func (p *packed) UnmarshalBinary(bytes []byte) error {
	p.hidden = bytes[0]
	return nil
}

// A message that has been spelt in JSON must arrive as it does through gob alone.
func TestJSONKeepsWhatGobKeeps(t *testing.T) {
	Register(label(""))
	const binary string = "\x00\xff\xc3(\xed\xa0\x80"
	for _, value := range []any{
		"", "é\ufffd\x00", `\"}\\`, binary, []string{"a", binary},
		map[string]string{"\xfe": binary, "\xff": ""}, []byte(binary),
		[]any{binary, label(binary), []string{binary}, 2i, uintptr(1)}, int64(math.MinInt64), uint64(math.MaxUint64),
		math.Inf(-1), 1.5 - 2i, [2]byte{1, 255}, packed{7}, &packed{8}, time.Unix(1, 2).UTC(),
	} {
		kind := reflect.StructOf([]reflect.StructField{{Name: "Field", Type: reflect.TypeOf(value)}})
		sent, expected := reflect.New(kind), reflect.New(kind)
		sent.Elem().Field(0).Set(reflect.ValueOf(value))
		if err := ThroughGob(sent.Interface(), expected.Interface()); err != nil {
			t.Fatal(err)
		}
		message := Encode("", expected)
		if got := Decode(message, sent.Type()); !reflect.DeepEqual(got.Interface(), expected.Interface()) {
			t.Errorf("%#v has arrived as %#v", value, got.Elem().Field(0))
		}
	}
}
