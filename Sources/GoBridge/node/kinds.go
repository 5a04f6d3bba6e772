package node

import (
	"reflect"
	"strconv"
	"strings"

	"quorum/mit/labrpc"
)

// A Kind is a server or a client of one of MIT's services. Sources/GoBridge/README.md lists them.
type Kind struct {
	// Service is the name under which the builder knows its packages.
	Service string
	HasRaft bool
	// Server is the kind that a client calls, and is empty for a server.
	Server string
	// start names the function that must return at once. It is empty if that function may wait, as a client's may.
	start string
	// make returns the client, or the server, or a list of a server's parts.
	make func(*Node, Setup) reflect.Value
	// operate runs in a goroutine of the node.
	operate func(*Node, Operation) Result
}

// Setup has the arguments of all kinds.
type Setup struct {
	ID, Size, MaxRaftState, Group int
	Disk                          Disk
	// Addresses has a client's servers, or else the servers that keep the configurations.
	Addresses []string
	// Ordinal counts the nodes of the run that may have made a clerk before this one.
	Ordinal int
}

// IsClient says whether the kind performs one operation at a time, and serves no requests.
func (k *Kind) IsClient() bool { return k.Server != "" }

// Kinds has them by their names in the protocol.
var Kinds map[string]*Kind

func init() {
	Kinds = map[string]*Kind{
		"store": {Service: "kvraft", HasRaft: true, start: "StartKVServer()", make: func(n *Node, s Setup) reflect.Value {
			return n.apply("kvraft.StartKVServer", n.peers(s.Size), s.ID, s.Disk, s.MaxRaftState)
		}},
		"clerk": {Service: "kvraft", Server: "store", operate: useStore, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("kvraft.MakeClerk", n.ends(s.Addresses))
		}},

		"master": {Service: "shardctrler", HasRaft: true, start: "StartServer()", make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardctrler.StartServer", n.peers(s.Size), s.ID, s.Disk)
		}},
		"masterClerk": {Service: "shardctrler", Server: "master", operate: administer, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardctrler.MakeClerk", n.ends(s.Addresses))
		}},
		// Many of these ask for their first configuration before they return.
		"groupStore": {Service: "shardkv", HasRaft: true, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardkv.StartServer", n.peers(s.Size), s.ID, s.Disk, s.MaxRaftState, s.Group,
				n.ends(s.Addresses), n.connector(s))
		}},
		"groupClerk": {Service: "shardkv", Server: "groupStore", operate: useShard, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardkv.MakeClerk", n.ends(s.Addresses), n.connector(s))
		}},

		"singleServer": {Service: "kvsrv1", start: "StartKVServer()", make: func(n *Node, _ Setup) reflect.Value {
			// The first parameter has come in 2026.
			const name string = "kvsrv1.StartKVServer"
			arguments := []any{nil, n.peers(1), 0, 0, Disk{}}
			if n.solution.function(name).Type().In(0).Kind() == reflect.Slice {
				arguments = arguments[1:]
			}
			return n.apply(name, arguments...)
		}},
		"singleClerk": {Service: "kvsrv1", Server: "singleServer", operate: useVersions, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("kvsrv1.MakeClerk", n.client(s), s.Addresses[0])
		}},

		"stateMachine": {Service: "rsm", HasRaft: true, start: "MakeRSM()", operate: submit, make: makeStateMachine},
		"versionedStore": {Service: "kvraft1", HasRaft: true, start: "StartKVServer()", make: func(n *Node, s Setup) reflect.Value {
			return n.apply("kvraft1.StartKVServer", n.peers(s.Size), 0, s.ID, s.Disk, s.MaxRaftState)
		}},
		"versionedClerk": {Service: "kvraft1", Server: "versionedStore", operate: useVersions, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("kvraft1.MakeClerk", n.client(s), append([]string(nil), s.Addresses...))
		}},

		"shardServer": {Service: "shardkv1", HasRaft: true, start: "StartServerShardGrp()", make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardgrp.StartServerShardGrp", n.peers(s.Size), s.Group, s.ID, s.Disk, s.MaxRaftState)
		}},
		"shardController": {Service: "shardkv1", Server: "shardServer", operate: control, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardctrler1.MakeShardCtrler", n.client(s))
		}},
		"shardClerk": {Service: "shardkv1", Server: "shardServer", operate: useVersions, make: func(n *Node, s Setup) reflect.Value {
			return n.apply("shardkv1.MakeClerk", n.client(s), n.apply("shardctrler1.MakeShardCtrler", n.client(s)))
		}},
	}
}

func (n *Node) ends(names []string) []*labrpc.ClientEnd {
	ends := make([]*labrpc.ClientEnd, len(names))
	for index, name := range names {
		ends[index] = n.end(Address{Name: name})
	}
	return ends
}

func (n *Node) client(s Setup) *labrpc.Clnt { return labrpc.NewClnt(n.connector(s)) }

// connector returns MIT's make_end. A solution gets the tests' names, but can also make up MIT's, as in server-0-0.
func (n *Node) connector(s Setup) func(name string) *labrpc.ClientEnd {
	return func(name string) *labrpc.ClientEnd {
		if parts := strings.Split(name, "-"); len(parts) == 3 && parts[0] == "server" {
			name = "S" + parts[1] + "." + parts[2]
			if index, err := strconv.ParseUint(parts[2], 10, 8); err == nil && parts[1] == "0" && int(index) < len(s.Addresses) {
				name = s.Addresses[index]
			}
		} else if name == "" {
			name = "nobody"
		}
		return n.end(Address{Name: name})
	}
}
