// Package labrpc stands in for MIT's package of that name, as far as a solution uses it.
package labrpc

import (
	"bytes"
	"encoding/gob"

	"quorum/codec"
	"quorum/race"
	"quorum/sim"
)

// The delays of MIT's network, in milliseconds. They have no type there either.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = LONGDELAY + 100
)

// Marshall returns a value in gob.
func Marshall(value any) []byte {
	var buffer bytes.Buffer
	require("Marshall", codec.NewEncoder(&buffer).Encode(value))
	return buffer.Bytes()
}

// Unmarshall decodes the result of Marshall into a pointer's target.
func Unmarshall(data []byte, target any) {
	require("Unmarshall", gob.NewDecoder(bytes.NewReader(data)).Decode(target))
}

func require(function string, err error) {
	if err != nil {
		sim.Abort(sim.Crashed, "failed in labrpc."+function+" ("+err.Error()+")",
			"Does the type have exported fields? Is each type in an interface registered with labgob.Register?")
	}
}

// ClientEnd reaches one peer.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd returns an end that passes its calls to a function.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd { return &ClientEnd{call} }

// Call sends a request, and waits for the reply. It returns false if the network says that none will come.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	sim.BeforeEncode()
	encode(args)
	return e.call(method, args, reply)
}

// Clnt is the type of that name in MIT's package tester1.
type Clnt struct {
	end func(server string) *ClientEnd
}

// NewClnt returns a client that gets its ends from a function.
func NewClnt(end func(server string) *ClientEnd) *Clnt { return &Clnt{end} }

// Call is that of the named server's end.
func (c *Clnt) Call(server, method string, args, reply any) bool {
	return c.end(server).Call(method, args, reply)
}

// WillDecodeReply is called within Call. The detector must see this write before those of the bridge.
func WillDecodeReply(reply any) { decode(reply) }

// WillSendReply is called when a handler has returned.
func WillSendReply(reply any) { encode(reply) }

// The race detector shows a function above only if that calls another one of this package.
func encode(args any)  { race.Encode(args) }
func decode(reply any) { race.Decode(reply) }
