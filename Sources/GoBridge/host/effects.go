package host

import (
	"strconv"

	"quorum/codec"
)

// effects collects the lines of a step.
type effects struct{ bytes []byte }

// begin starts a line, which end must follow.
func (e *effects) begin(name string) *effects {
	e.bytes = append(append(append(e.bytes, `{"effect":"`...), name...), '"')
	return e
}

func (e *effects) end() { e.bytes = append(e.bytes, "}\n"...) }

func (e *effects) key(name string) []byte {
	return append(append(append(e.bytes, `,"`...), name...), `":`...)
}

func (e *effects) integer(name string, value int) *effects {
	e.bytes = strconv.AppendInt(e.key(name), int64(value), 10)
	return e
}

func (e *effects) text(name, value string) *effects {
	e.bytes = codec.AppendText(e.key(name), value)
	return e
}

func (e *effects) base64(name string, value []byte) *effects {
	e.bytes = codec.AppendBytes(e.key(name), value)
	return e
}

func (e *effects) json(name string, value []byte) *effects {
	e.bytes = append(e.key(name), value...)
	return e
}
