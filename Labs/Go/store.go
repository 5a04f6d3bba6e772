// A key/value store on your Raft. Follow the steps in store.md.

package main

// Request is a clerk's request, which is also the command in the log.
type Request struct {
	Operation Operation
	// TODO step 1: the number of this attempt.
	// TODO step 3: the client's ID, and the operation's sequence number.
}

// Reply is a server's reply. If IsDone is false, the clerk should try another server. The operation may still take effect.
type Reply struct {
	IsDone bool
	Value  string
	// TODO step 1: the attempt that this reply answers.
}

func init() { Serve(NewKVServer, NewClerk, Request{}, Reply{}) }

// KVServer is one server. Reports show its fields.
type KVServer struct {
	node         *Node
	raft         Server
	maxRaftState int
	// TODO step 1: the keys and values, and the requests that wait for a log index.
	// TODO step 3: the duplicate table. Step 7 needs it in one struct with the keys and values.
}

// NewKVServer creates a server, new or restarted. maxRaftState is -1 in part 3A.
func NewKVServer(node *Node, raft Server, maxRaftState int) Store {
	return &KVServer{node: node, raft: raft, maxRaftState: maxRaftState}
}

// Inspect returns the sizes of the server's bookkeeping.
func (s *KVServer) Inspect() StoreState {
	// TODO steps 1 and 3: report the true sizes.
	return StoreState{DuplicateTableEntries: 0, WaitingRequests: 0}
}

// OnRequest handles a clerk's request.
func (s *KVServer) OnRequest(request any, from Sender) {
	s.node.Log("begin here (Lab 3A): OnRequest() hands nothing to Raft yet")
	// TODO step 1: pass ToBytes(request) to raft.Start. Refuse at once if this server is not the leader (3A.4).
}

// OnCommand executes a committed command.
func (s *KVServer) OnCommand(index, term int, command []byte) {
	// TODO step 1: decode it with FromBytes, execute it, and answer the request that waits here (3A.11).
	// TODO step 3: execute a write only if the duplicate table does not have it (3A.8).
}

// OnSnapshot continues from a snapshot.
func (s *KVServer) OnSnapshot(index int, data []byte) {
	// TODO step 7: replace the state, and refuse the requests that wait at the indexes that it covers (3B.16).
}

// AfterStep reacts to what Raft has done in this step.
func (s *KVServer) AfterStep() {
	// TODO step 4: refuse the waiting requests if this server no longer leads their term (3A.13).
	// TODO step 7: compare node.SavedBytes with maxRaftState, and call raft.Snapshot (3B.1).
}

// Clerk is the client side. Reports show its fields.
type Clerk struct {
	node *ClientNode
	// TODO step 2: the server that answered last.
	// TODO step 3: an ID from node.Random, and a sequence number.
}

// NewClerk creates a clerk.
func NewClerk(node *ClientNode) Client { return &Clerk{node: node} }

// Begin starts an operation.
func (c *Clerk) Begin(operation Operation) {
	c.node.Send(0, Request{Operation: operation})
	// TODO step 1: keep the request, and set a timer for its reply.
}

// OnReply handles a reply, which may be to an earlier attempt.
func (c *Clerk) OnReply(reply any, server int) {
	// TODO step 1: call node.Finish after a success, and try the next server after a refusal (3A.1).
}

// OnTimer handles a timer that has expired.
func (c *Clerk) OnTimer(name string) {
	// TODO step 1: no reply has come, so try the next server (3A.15).
}
