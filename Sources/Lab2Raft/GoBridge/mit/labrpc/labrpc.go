// Package labrpc stands in for MIT's package of that name, as far as a Raft uses it.
package labrpc

// ClientEnd reaches one peer.
type ClientEnd struct {
	call func(method string, args, reply any) bool
}

// NewClientEnd returns an end that passes its calls to a function.
func NewClientEnd(call func(method string, args, reply any) bool) *ClientEnd { return &ClientEnd{call} }

// Call sends a request, and waits for the reply. It returns false if the network says that none will come.
func (e *ClientEnd) Call(method string, args, reply any) bool { return e.call(method, args, reply) }
