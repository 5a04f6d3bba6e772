// Package lock keeps the holder's ID in a key. Like many solutions, it creates that key in MakeLock.
package lock

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
)

type Lock struct {
	ck       kvtest.IKVClerk
	name, id string
}

func MakeLock(ck kvtest.IKVClerk, name string) *Lock {
	ck.Put(name, "", 0)
	return &Lock{ck, name, kvtest.RandValue(10)}
}

func (lk *Lock) Acquire() {
	for {
		holder, version, _ := lk.ck.Get(lk.name)
		if holder == lk.id || holder == "" && lk.ck.Put(lk.name, lk.id, version) == rpc.OK {
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func (lk *Lock) Release() {
	_, version, _ := lk.ck.Get(lk.name)
	lk.ck.Put(lk.name, "", version)
}
