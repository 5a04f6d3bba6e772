package main

import (
	"math/rand"
	"sync"
	"unsafe"
)

// etcd draws its timeouts from a private generator, which it seeds with the time. This declaration reaches it.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

// lockedRand must have the layout of etcd's type of that name.
type lockedRand struct {
	_    sync.Mutex
	rand *rand.Rand
}

var random source

func init() { (*lockedRand)(globalRand).rand = rand.New(&random) }

// source is a linear congruential generator. Go's own takes too long to seed for every event.
type source uint64

func (s *source) Seed(seed int64) { *s = source(seed) }

func (s *source) Int63() int64 {
	*s = *s*6364136223846793005 + 1442695040888963407
	return int64(*s >> 1)
}
