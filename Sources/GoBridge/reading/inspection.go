package reading

import (
	"encoding/json"
	"reflect"
	"strings"

	"quorum/codec"
	"quorum/node"
)

// StoreVariables returns all of a store's variables for the event inspect, without those of its Raft.
func StoreVariables(n *node.Node) map[string]any {
	var raft reflect.Type
	if n.Raft.IsValid() {
		raft = indirect(n.Raft).Type()
	}
	// The server may not have started yet.
	if fields, exist := inFull(n.Instance, raft, 8).(map[string]any); exist {
		return fields
	}
	return map[string]any{}
}

// inFull returns nil for a value with nothing to compare, such as a channel, a lock or a time.
func inFull(v reflect.Value, raft reflect.Type, depth int) any {
	if v = indirect(v); depth < 0 || !v.IsValid() {
		return nil
	}
	items := []any{}
	switch t := v.Type(); v.Kind() {
	case reflect.Map:
		// Such a table holds the requests that wait, and differs between servers.
		if t.Elem().Kind() == reflect.Chan {
			return nil
		}
		for row := v.MapRange(); row.Next(); {
			items = append(items, []any{inFull(row.Key(), raft, depth-1), inFull(row.Value(), raft, depth-1)})
		}
		return map[string]any{"rows": items}
	case reflect.Slice, reflect.Array:
		if t.Elem().Kind() == reflect.Uint8 {
			return nil
		}
		for index := 0; index < v.Len(); index++ {
			items = append(items, inFull(v.Index(index), raft, depth-1))
		}
		return items
	case reflect.Struct:
		isOwn := t.PkgPath() == "" || strings.HasPrefix(t.PkgPath(), "quorum/solution/")
		if !isOwn || t == raft || t.Name() == "Persister" {
			return nil
		}
		fields := map[string]any{}
		for index := 0; index < t.NumField(); index++ {
			if value := inFull(v.Field(index), raft, depth-1); value != nil {
				fields[t.Field(index).Name] = value
			}
		}
		return fields
	}
	if _, isInteger := integer(v); isInteger {
		// Spelled as in a message, so that a client's ID is recognised.
		return json.RawMessage(codec.AppendValue(nil, v))
	}
	return scalar(v)
}
