package node

import (
	"reflect"
	"strings"

	"quorum/codec"
	"quorum/mit/labrpc"
	"quorum/race"
	"quorum/sim"
)

// A call is one that a goroutine waits for.
type call struct {
	caller *sim.Goroutine
	// reply is nil if the call has failed.
	reply     []byte
	mayDepose bool
}

// DidSend receives the type of each request and of its reply, if it is set.
var DidSend func(args, reply reflect.Type)

func (n *Node) call(to Address, method string, args, reply any) bool {
	if !sim.IsActive() {
		return false
	}
	if DidSend != nil {
		DidSend(reflect.TypeOf(args), reflect.TypeOf(reply))
	}
	service, name, _ := strings.Cut(method, ".")
	if to.Name != "" || n.receiver(service).IsValid() {
		// The receiver tells a request to its service from one to its Raft by the full name.
		name = method
	} else if n.Raft.IsValid() && (service != typeName(n.Raft) || handlerIndex(n.Raft.Type(), name) < 0) {
		sim.Abort(sim.Crashed, "called \""+method+"\", which names no RPC handler,", adviceOnHandlers)
	}
	sent := reflect.ValueOf(args)
	if !codec.SurvivesGob(sent) {
		sent = reflect.New(reflect.TypeOf(args))
		throughGob(args, sent.Interface(), "the arguments of ", method)
	}
	request := codec.Encode(name, sent)
	counted := n.countRequest(to, request)
	c := &call{caller: sim.Running()}
	n.lastCall++
	n.calls[n.lastCall] = c
	n.outside.Send(to, n.lastCall, request)
	sim.Wait("for the reply to " + name)
	sim.SetStale(false)
	if c.reply == nil {
		return false
	}
	if n.countAnswer(counted, name); c.mayDepose {
		sim.HoldBackNews()
	}
	n.warnOfUsedReply(method, reply)
	labrpc.WillDecodeReply(reply)
	throughGob(codec.Decode(c.reply, reflect.TypeOf(reply)).Interface(), reply, "the reply to ", method)
	return true
}

const adviceOnHandlers string = "Is the name spelt like \"Raft.RequestVote\"? A handler is exported, takes args and " +
	"*reply, and returns nothing."

func typeName(v reflect.Value) string { return reflect.Indirect(v).Type().Name() }

// receiver returns the invalid value if the node serves no type of that name besides its Raft.
func (n *Node) receiver(service string) reflect.Value {
	for _, receiver := range n.receivers {
		if typeName(receiver) == service {
			return receiver
		}
	}
	return reflect.Value{}
}

type methodKey struct {
	receiver reflect.Type
	name     string
}

// handlers caches the lookups by name, which are slow.
var handlers map[methodKey]int = map[methodKey]int{}

// handlerIndex returns -1 if there is no such method, or if it is not a handler.
func handlerIndex(receiver reflect.Type, name string) int {
	index, isKnown := handlers[methodKey{receiver, name}]
	if !isKnown {
		index = -1
		method, exists := receiver.MethodByName(name)
		if t := method.Type; exists && t.NumIn() == 3 && t.NumOut() == 0 && t.In(2).Kind() == reflect.Pointer {
			index = method.Index
		}
		handlers[methodKey{receiver, name}] = index
	}
	return index
}

func throughGob(source, target any, subject, method string) {
	// A reply without fields is harmless, although gob has nothing to send.
	if t := reflect.TypeOf(source); t.Kind() == reflect.Pointer && t.Elem().Size() == 0 {
		return
	}
	// gob's own locks would put all calls in order.
	race.Hide()
	err := codec.ThroughGob(source, target)
	if race.Show(); err != nil {
		sim.Abort(sim.Crashed, "could not pass "+subject+method+" through gob ("+err.Error()+")",
			"Does the type have exported fields? Is each type in an interface registered with labgob.Register?")
	}
}

// EndCall wakes the goroutine that waits for a call. The reply is nil if the call has failed.
func (n *Node) EndCall(number int, reply []byte, mayDepose bool) {
	if c, exists := n.calls[number]; exists {
		delete(n.calls, number)
		c.reply, c.mayDepose = reply, mayDepose
		c.caller.Wake()
	}
}

// Handle starts a goroutine for a request, and passes its reply to a function.
func (n *Node) Handle(request []byte, mayDepose bool, answer func(reply []byte)) {
	if n.kind != nil && !n.Instance.IsValid() {
		n.postponed = append(n.postponed, func() { n.Handle(request, false, answer) })
		return
	}
	name := codec.TypeOf(request)
	receiver := n.Raft
	if service, method, isOfService := strings.Cut(name, "."); isOfService {
		if receiver = n.receiver(service); !receiver.IsValid() || handlerIndex(receiver.Type(), method) < 0 {
			n.Fail(sim.Failure{
				Kind: sim.Crashed, Text: "got a call of \"" + name + "\", which names none of its RPC handlers.",
				Advice: adviceOnHandlers,
			})
		}
		name = method
		n.traffic.commands++
	}
	if !receiver.IsValid() || handlerIndex(receiver.Type(), name) < 0 {
		return
	}
	handler := receiver.Method(handlerIndex(receiver.Type(), name))
	n.Go(name+"()", func() {
		if race.Acquire(n); mayDepose {
			sim.HoldBackNews()
		}
		reply := reflect.New(handler.Type().In(1).Elem())
		handler.Call([]reflect.Value{codec.Decode(request, handler.Type().In(0)), reply})
		labrpc.WillSendReply(reply.Interface())
		answer(codec.Encode("", reply))
	})
}
