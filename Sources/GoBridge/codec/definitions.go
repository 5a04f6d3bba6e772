package codec

import (
	"bytes"
	"encoding/gob"
	"hash/crc32"
	"math/bits"
	"reflect"
)

// inGob has what a stream says about a plain type. gob's own IDs and names depend on what the process has encoded
// before, so the size of a snapshot would depend on earlier runs. These depend on the type alone.
type inGob struct {
	// id is encoded, and nil until the type is defined.
	id []byte
	// definitions are those of the type and of the types within it.
	definitions []string
	// name is encoded, and nil until the type is known to be registered.
	name []byte
}

// All IDs in this range have the same size, and gob does not count that far.
const firstID, lastID int64 = 1 << 10, 1<<15 - 1

var isTaken map[int64]bool = map[int64]bool{}

// isDefined says whether the type is plain, and fills in its ID and definitions.
func (s *shape) isDefined() bool {
	if s.inGob.id != nil || !s.isPlain || s.kind == reflect.Pointer {
		return s.inGob.id != nil
	}
	id := s.builtInID()
	if id == 0 {
		id = firstID + int64(crc32.ChecksumIEEE([]byte(s.name)))%(lastID-firstID)
		for isTaken[id] {
			id = firstID + (id-firstID+1)%(lastID-firstID)
		}
		isTaken[id] = true
		s.define(id)
	}
	s.inGob.id = appendInt(nil, id)
	return true
}

// builtInID returns 0 for a type that needs a definition.
func (s *shape) builtInID() int64 {
	switch zero := reflect.Zero(s.t); {
	case s.kind == reflect.Bool:
		return 1
	case zero.CanInt():
		return 2
	case zero.CanUint():
		return 3
	case zero.CanFloat():
		return 4
	case s.isBytes:
		return 5
	case s.kind == reflect.String:
		return 6
	case s.kind == reflect.Interface:
		return 8
	}
	return 0
}

// define encodes gob's struct wireType. Each field follows its distance from the one before, and 0 ends a struct.
func (s *shape) define(id int64) {
	field := map[reflect.Kind]byte{reflect.Array: 1, reflect.Slice: 2, reflect.Struct: 3, reflect.Map: 4}[s.kind]
	if s.isTime {
		field = 5
	}
	out := append(appendInt(nil, -id), field, 1, 1)
	out = append(appendInt(append(appendCounted(out, s.t.Name()), 1), id), 0)
	switch {
	case s.isTime:
	case s.kind == reflect.Struct:
		out = appendUint(append(out, 1), uint64(len(s.fields)))
		for _, f := range s.fields {
			out = append(s.appendPart(appendCounted(append(out, 1), f.name), f.shape), 0)
		}
	case s.kind == reflect.Map:
		out = s.appendPart(s.appendPart(out, s.key), s.element)
	case s.kind == reflect.Array:
		out = appendInt(append(s.appendPart(out, s.element), 1), int64(s.t.Len()))
	default:
		out = s.appendPart(out, s.element)
	}
	s.inGob.definitions = append(s.inGob.definitions, string(append(out, 0, 0)))
}

// appendPart appends the ID of a type within this one, and takes over its definitions.
func (s *shape) appendPart(out []byte, part *shape) []byte {
	if part.kind == reflect.Pointer {
		part = part.element
	}
	part.isDefined()
	s.inGob.definitions = append(s.inGob.definitions, part.inGob.definitions...)
	return append(append(out, 1), part.inGob.id...)
}

// isRegistered is isDefined for the type of a value in an interface, and also fills in its name.
func (s *shape) isRegistered() bool {
	if s.inGob.name != nil || !s.isPlain || s.kind == reflect.Pointer || s.kind == reflect.Interface {
		return s.inGob.name != nil
	}
	// Only gob knows the name, and it numbers the type when it is asked.
	s.noteNumbered()
	value := reflect.Zero(s.t).Interface()
	var stream bytes.Buffer
	if gob.NewEncoder(&stream).Encode(&value) != nil {
		return false
	}
	// The message's length, the ID of all interfaces and a zero come first.
	_, size := readUint(stream.Bytes())
	name := stream.Bytes()[size+2:]
	length, size := readUint(name)
	s.inGob.name = name[:size+length]
	return s.isDefined()
}

// gob writes a small number as one byte, and any other as its negated size and then its bytes.

func readUint(in []byte) (number, size int) {
	if in[0] < 128 {
		return int(in[0]), 1
	}
	size = 1 - int(int8(in[0]))
	for _, next := range in[1:size] {
		number = number<<8 | int(next)
	}
	return number, size
}

func appendUint(out []byte, number uint64) []byte {
	if number < 128 {
		return append(out, byte(number))
	}
	size := (bits.Len64(number) + 7) / 8
	for out = append(out, byte(-size)); size > 0; size-- {
		out = append(out, byte(number>>(8*(size-1))))
	}
	return out
}

// appendInt uses the lowest bit to say that the others are complemented.
func appendInt(out []byte, number int64) []byte { return appendUint(out, uint64(number<<1^number>>63)) }

func appendCounted[T string | []byte](out []byte, bytes T) []byte {
	return append(appendUint(out, uint64(len(bytes))), bytes...)
}
