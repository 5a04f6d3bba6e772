package codec

import (
	"bytes"
	"encoding/gob"
	"math/bits"
	"reflect"
)

// inGob has what gob writes about a plain type. It is taken from gob's own output, and never changes within a process.
type inGob struct {
	// id is encoded, and nil until gob has been asked.
	id []byte
	// definitions are those of the type and of the types within it, in the order in which gob sends them.
	definitions []string
	// name is encoded, and nil until the type is known to be registered.
	name []byte
}

// isDefined says whether the type is plain, and fills in its ID and definitions. That numbers it.
func (s *shape) isDefined() bool {
	if s.inGob.id != nil || !s.isPlain || s.kind == reflect.Pointer {
		return s.inGob.id != nil
	}
	s.noteNumbered()
	messages := messagesOf(reflect.New(s.t))
	for index, message := range messages {
		if index < len(messages)-1 {
			s.inGob.definitions = append(s.inGob.definitions, string(message))
		} else {
			_, size := readUint(message)
			s.inGob.id = message[:size]
		}
	}
	return s.inGob.id != nil
}

// isRegistered is isDefined for the type of a value in an interface, and also fills in its name.
func (s *shape) isRegistered() bool {
	if s.inGob.name != nil || !s.isPlain || s.kind == reflect.Pointer || s.kind == reflect.Interface {
		return s.inGob.name != nil
	}
	value := reflect.Zero(s.t).Interface()
	messages := messagesOf(reflect.ValueOf(&value))
	if messages == nil || !s.isDefined() {
		return false
	}
	// The ID of all interfaces and a zero come first.
	name := messages[0][2:]
	length, size := readUint(name)
	s.inGob.name = name[:size+length]
	return true
}

// messagesOf returns what a new encoder writes for a value, without the lengths. It returns nil after an error.
func messagesOf(v reflect.Value) (messages [][]byte) {
	var buffer bytes.Buffer
	if gob.NewEncoder(&buffer).EncodeValue(v) != nil {
		return nil
	}
	for buffer.Len() > 0 {
		length, size := readUint(buffer.Bytes())
		messages = append(messages, buffer.Next(size + length)[size:])
	}
	return messages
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

func appendCounted[T string | []byte](out []byte, bytes T) []byte {
	return append(appendUint(out, uint64(len(bytes))), bytes...)
}
