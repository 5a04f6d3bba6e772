package node

import (
	"reflect"
	"strings"

	"quorum/codec"
	"quorum/sim"
)

// A call is one that a goroutine waits for.
type call struct {
	caller *sim.Goroutine
	// reply is nil if the call has failed.
	reply any
}

// DidSend receives the type of each request and of its reply, if it is set.
var DidSend func(args, reply reflect.Type)

func (n *Node) call(to int, method string, args, reply any) bool {
	if !sim.IsActive() {
		return false
	}
	if DidSend != nil {
		DidSend(reflect.TypeOf(args), reflect.TypeOf(reply))
	}
	service, name, _ := strings.Cut(method, ".")
	if n.Raft.IsValid() && (service != reflect.Indirect(n.Raft).Type().Name() || !isHandler(n.method(name))) {
		sim.Abort(sim.Crashed, "called \""+method+"\", which names no RPC handler,",
			"Is the name spelt like \"Raft.RequestVote\"? A handler is exported, takes args and *reply, and returns nothing.")
	}
	sent := reflect.New(reflect.TypeOf(args))
	throughGob(args, sent.Interface(), "the arguments of "+method)
	c := &call{caller: sim.Running()}
	n.lastCall++
	n.calls[n.lastCall] = c
	n.outside.Send(to, n.lastCall, codec.Encode(name, sent))
	sim.Wait("for the reply to " + name)
	sim.Refresh()
	if c.reply == nil {
		return false
	}
	throughGob(codec.Decode(c.reply, reflect.TypeOf(reply)).Interface(), reply, "the reply to "+method)
	return true
}

func isHandler(method reflect.Value) bool {
	if !method.IsValid() {
		return false
	}
	t := method.Type()
	return t.NumIn() == 2 && t.NumOut() == 0 && t.In(1).Kind() == reflect.Pointer
}

func throughGob(source, target any, subject string) {
	// A reply without fields is harmless, although gob has nothing to send.
	if t := reflect.TypeOf(source); t.Kind() == reflect.Pointer && t.Elem().Size() == 0 {
		return
	}
	if err := codec.ThroughGob(source, target); err != nil {
		sim.Abort(sim.Crashed, "could not pass "+subject+" through gob ("+err.Error()+")",
			"Does the type have exported fields? Is each type in an interface registered with labgob.Register?")
	}
}

// EndCall wakes the goroutine that waits for a call. The reply is nil if the call has failed.
func (n *Node) EndCall(number int, reply any) {
	if c, exists := n.calls[number]; exists {
		delete(n.calls, number)
		c.reply = reply
		c.caller.Wake()
	}
}

// Handle starts a goroutine for a request, and passes its reply to a function.
func (n *Node) Handle(request map[string]any, answer func(reply []byte)) {
	name, _ := request["type"].(string)
	handler := n.method(name)
	if !isHandler(handler) {
		return
	}
	n.Go(name+"()", func() {
		reply := reflect.New(handler.Type().In(1).Elem())
		handler.Call([]reflect.Value{codec.Decode(request, handler.Type().In(0)), reply})
		answer(codec.Encode("", reply))
	})
}
