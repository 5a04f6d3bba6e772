package kvraft

import (
	"time"

	"6.824/labrpc"
)

type Op struct {
	Kind, Key, Value string
	Client           int64
	Sequence         int
}

type Reply struct {
	IsDone bool
	Value  string
}

type Clerk struct {
	servers          []*labrpc.ClientEnd
	id               int64
	sequence, leader int
}

// The clock is a common source of IDs, although a poor one.
func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, id: time.Now().UnixNano()}
}

func (ck *Clerk) Get(key string) string    { return ck.perform("Get", key, "") }
func (ck *Clerk) Put(key, value string)    { ck.perform("Put", key, value) }
func (ck *Clerk) Append(key, value string) { ck.perform("Append", key, value) }

func (ck *Clerk) perform(kind, key, value string) string {
	ck.sequence++
	op := Op{kind, key, value, ck.id, ck.sequence}
	for attempt := 1; ; attempt++ {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Execute", &op, &reply) && reply.IsDone {
			return reply.Value
		}
		if ck.leader = (ck.leader + 1) % len(ck.servers); attempt%len(ck.servers) == 0 {
			time.Sleep(30 * time.Millisecond)
		}
	}
}
