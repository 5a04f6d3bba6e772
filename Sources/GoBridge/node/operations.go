package node

import (
	"fmt"
	"reflect"

	"quorum/race"
	"quorum/sim"
)

// An Operation has the fields of the event of that name.
type Operation struct {
	Operation string `json:"operation"`
	Key       string `json:"key"`
	Value     string `json:"value"`
	Version   uint64 `json:"version"`
	// Result answers what a lock has asked.
	Result  string           `json:"result,omitempty"`
	Lock    string           `json:"lock,omitempty"`
	Request string           `json:"request,omitempty"`
	Shard   int              `json:"shard,omitempty"`
	Group   int              `json:"group,omitempty"`
	Number  int              `json:"number,omitempty"`
	Joining map[int][]string `json:"joining,omitempty"`
	Leaving []int            `json:"leaving,omitempty"`
	Config  *Config          `json:"config,omitempty"`
}

// A Result has the fields of the effect return.
type Result struct {
	Value   string     `json:"value"`
	Version uint64     `json:"version,omitempty"`
	Result  string     `json:"result,omitempty"`
	State   int64      `json:"state,omitempty"`
	Config  *Config    `json:"config,omitempty"`
	Asks    *Operation `json:"asks,omitempty"`
}

// Operate starts a goroutine for an operation, and passes its result to a function.
func (n *Node) Operate(operation Operation, finish func(Result)) {
	// A client may wait while it is made, for example to register itself.
	if !n.Instance.IsValid() {
		n.postponed = append(n.postponed, func() { n.Operate(operation, finish) })
		return
	}
	name := operationCall
	if !n.kind.IsClient() {
		name = "Submit()"
		n.traffic.commands++
	}
	n.Go(name, func() {
		race.Acquire(n)
		result := n.kind.operate(n, operation)
		if n.kind.IsClient() {
			race.Release(n)
		}
		finish(result)
	})
}

// useStore calls a clerk with Get, Put and Append.
func useStore(n *Node, o Operation) (result Result) {
	switch o.Operation {
	case "get":
		result.Value = n.method(n.Instance, "Get", o.Key)[0].String()
	case "put":
		n.method(n.Instance, "Put", o.Key, o.Value)
	default:
		n.method(n.Instance, "Append", o.Key, o.Value)
	}
	return result
}

// useShard is useStore with a key that lies in the shard which the tests expect. At MIT, only a key's first byte counts,
// so most keys get a digit and a bar in front. A key that looks like that gets them too, or two keys could become one.
func useShard(n *Node, o Operation) Result {
	const shards int = 10
	if key := o.Key; key != "" && (int(key[0])%shards != o.Shard || len(key) > 1 && key[1] == '|') {
		o.Key = fmt.Sprintf("%d|%s", (o.Shard+shards-'0'%shards)%shards, key)
	}
	return useStore(n, o)
}

// resultsByError has the protocol's names for the values of MIT's rpc.Err.
var resultsByError map[string]string = map[string]string{
	"OK": "ok", "ErrNoKey": "noKey", "ErrVersion": "wrongVersion", "ErrMaybe": "maybe",
}

// useVersions calls a clerk whose puts have versions, or one of the locks that use it.
func useVersions(n *Node, o Operation) (result Result) {
	switch o.Operation {
	case "get":
		results := n.method(n.Instance, "Get", o.Key)
		result = Result{Value: results[0].String(), Version: results[1].Uint(), Result: resultsByError[results[2].String()]}
		if result.Result != "ok" && result.Result != "noKey" {
			refuseError("Get()", results[2], "OK or ErrNoKey")
		} else if result.Version >= 1<<53 {
			sim.Abort(sim.Misuse, fmt.Sprintf("returned version %d from Get()", result.Version),
				"Does a version begin at 1, and grow by one with each put?")
		}
	case "put":
		err := n.method(n.Instance, "Put", o.Key, o.Value, o.Version)[0]
		if result.Result = resultsByError[err.String()]; result.Result == "" {
			refuseError("Put()", err, "OK, ErrNoKey, ErrVersion or ErrMaybe")
		}
	default:
		return n.useLock(o)
	}
	return result
}

func refuseError(method string, err reflect.Value, allowed string) {
	sim.Abort(sim.Misuse, fmt.Sprintf("returned the error %.60q from %s", err.String(), method),
		"That method must keep trying until it can return "+allowed+". Does each handler set reply.Err?")
}

// administer calls the clerk of the shard controller of the labs up to 2024.
func administer(n *Node, o Operation) (result Result) {
	switch o.Operation {
	case "join":
		n.method(n.Instance, "Join", o.Joining)
	case "leave":
		n.method(n.Instance, "Leave", o.Leaving)
	case "move":
		n.method(n.Instance, "Move", o.Shard, o.Group)
	default:
		result.Config = ConfigOf(n.method(n.Instance, "Query", o.Number)[0])
	}
	return result
}

// control calls a shard controller of the labs since 2025.
func control(n *Node, o Operation) (result Result) {
	switch o.Operation {
	case "initConfig":
		n.method(n.Instance, "InitConfig", *o.Config)
	case "initController":
		n.method(n.Instance, "InitController")
	case "changeConfig":
		n.method(n.Instance, "ChangeConfigTo", *o.Config)
	default:
		result.Config = ConfigOf(n.method(n.Instance, "Query")[0])
	}
	return result
}
