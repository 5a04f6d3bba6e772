// Package rpc has the names of MIT's package.
package rpc

type (
	Err      string
	Tversion uint64
)

const (
	OK, ErrNoKey, ErrVersion, ErrMaybe = "OK", "ErrNoKey", "ErrVersion", "ErrMaybe"
	ErrWrongLeader, ErrWrongGroup      = "ErrWrongLeader", "ErrWrongGroup"
)

type GetArgs struct{ Key string }

type PutArgs struct {
	Key, Value string
	Version    Tversion
}

// Reply answers any request.
type Reply struct {
	Value   string
	Version Tversion
	Err     Err
}
