package host

import "quorum/codec"

// An event has the fields of all events.
type event struct {
	Event       string
	Handle      int
	Time        int64
	Seed        uint64
	ID, Servers int
	Call, Index int
	Ordinal     int
	// From and Message are JSON. From is a number for a peer, and a name for a clerk or its server.
	From, Message  []byte
	Command, Data  []byte
	Bytes          []byte
	SnapshotBytes  []byte
	WantsVariables bool
	Snapshots      bool
	Kind           string
	MaxRaftState   *int
	Group          int
	Addresses      []string
	// line is the whole event. Only operations are decoded from it with a library, because they are rare.
	line []byte
}

// parse returns an event that refers to the line.
func parse(line []byte) (e event) {
	e.line = line
	for in := codec.NewScanner(line); in.More(); {
		switch string(in.Key()) {
		case "event":
			e.Event = string(in.Text())
		case "handle":
			e.Handle = int(in.Integer())
		case "time":
			e.Time = in.Integer()
		case "seed":
			e.Seed = uint64(in.Integer())
		case "id":
			e.ID = int(in.Integer())
		case "servers":
			e.Servers = int(in.Integer())
		case "call":
			e.Call = int(in.Integer())
		case "index":
			e.Index = int(in.Integer())
		case "ordinal":
			e.Ordinal = int(in.Integer())
		case "from":
			e.From = in.Raw()
		case "message":
			e.Message = in.Raw()
		case "command":
			e.Command = in.Bytes()
		case "data":
			e.Data = in.Bytes()
		case "bytes":
			e.Bytes = in.Bytes()
		case "snapshotBytes":
			e.SnapshotBytes = in.Bytes()
		case "wantsVariables":
			e.WantsVariables = in.Flag()
		case "snapshots":
			e.Snapshots = in.Flag()
		case "kind":
			e.Kind = string(in.Text())
		case "maxRaftState":
			if value := in; string(in.Raw()) != "null" {
				limit := int(value.Integer())
				e.MaxRaftState = &limit
			}
		case "addresses":
			for e.Addresses = []string{}; in.More(); {
				e.Addresses = append(e.Addresses, string(in.Text()))
			}
		case "group":
			e.Group = int(in.Integer())
		default:
			in.Raw()
		}
	}
	return e
}
