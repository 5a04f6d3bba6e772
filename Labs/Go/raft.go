// A Raft server. Read README.md, and then follow the steps in raft.md.
package main

// The milliseconds between heartbeats. A leader may send each follower at most ten a second (2A.14).
const heartbeatInterval = 100

// TODO step 1: the range of election timeouts (2A.9).

// RequestVote is the RPC of Figure 2.
type RequestVote struct {
	// TODO step 2: Term, and the candidate's ID.
	// TODO step 9: LastLogIndex and LastLogTerm.
}

// RequestVoteReply is the voter's reply.
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
	// TODO step 5: the term of the request, which the candidate no longer has when this reply arrives.
}

// AppendEntries is the RPC of Figure 2. A request without entries is a heartbeat.
type AppendEntries struct {
	// TODO step 3: Term.
	// TODO step 8: PrevLogIndex, PrevLogTerm, LeaderCommit and Entries, which is a []Entry.
	// TODO step 11: the number of this request.
}

// AppendEntriesReply is the follower's reply.
type AppendEntriesReply struct {
	Term    int
	Success bool
	// TODO steps 8, 10 and 11: whatever the leader needs to know about the request that this reply answers.
	// TODO step 12: the details of a conflict, so that the leader can skip a whole term (2B.21).
}

// TODO step 13: a struct for the term and the vote, to pass to node.Save and node.Load.
// TODO snapshots: InstallSnapshot (Figure 13, in one message, with Data as a []byte) and its reply. Pass both to Run.

func main() {
	Run(NewRaft, RequestVote{}, RequestVoteReply{}, AppendEntries{}, AppendEntriesReply{})
}

// Raft is one server. Reports show its fields.
type Raft struct {
	node *Node
	term int
	log  *Log
	// TODO step 1: votedFor, which begins as NoVote, and the role.
	// TODO step 7: commitIndex and lastApplied.
	// TODO step 8: nextIndex and matchIndex, as slices with one integer for each server.
}

// NewRaft creates a server, new or restarted.
func NewRaft(node *Node) Server {
	r := &Raft{node: node, log: NewLog(node)}
	node.Log("begin here (Lab 2A): no timer is running; set the election timer, and take this line out")
	// TODO step 1: set the election timer with node.SetTimer and node.Random (2A.16).
	// TODO step 13: restore the term and the vote with node.Load. NewLog restores the log.
	// TODO snapshots: if the log has a snapshot, continue from it, and pass it to node.ApplySnapshot.
	return r
}

// Inspect returns the server's variables, which the graders check after every step.
func (r *Raft) Inspect() RaftState {
	// TODO step 1: report the role and the vote.
	// TODO step 7: report the commit index.
	return RaftState{Role: Follower, Term: r.term, VotedFor: NoVote, CommitIndex: 0}
}

// OnTimer handles a timer that has expired. To repeat it, set it again.
func (r *Raft) OnTimer(name string) {
	// TODO step 1: reset the election timer and, unless this server leads, start an election (2A.8, 2A.10).
	// TODO step 2: ask each of node.Peers for its vote, with node.Send.
	// TODO step 3: use a second timer for heartbeats. It may expire after this server has lost its office (2A.5).
	// TODO step 7: a single server wins with its own vote.
	// TODO step 8: build each follower's heartbeat from its nextIndex.
	// TODO snapshots: send the snapshot to a follower that needs entries which the log no longer has.
}

// OnMessage handles a request or a reply from another server.
func (r *Raft) OnMessage(message any, from Sender) {
	// TODO steps 2 and 5: in each handler, adopt a newer term first, also from a reply (2A.12, 2A.20).
	switch message := message.(type) {
	case RequestVote:
		r.node.Reply(from, r.handleRequestVote(message))
	case RequestVoteReply:
		r.handleVoteReply(message, from.ID)
	case AppendEntries:
		r.node.Reply(from, r.handleAppendEntries(message))
	case AppendEntriesReply:
		r.handleAppendReply(message, from.ID)
	}
	// TODO snapshots: InstallSnapshot and its reply.
	// TODO step 13: call node.Save in every step that changes the term, the vote or the log, here and in the other
	// methods. Messages leave when the step ends, so one save is enough (2C.1, 2C.3).
	// TODO step 14: no new code. Run the whole lab, and then try more seeds.
}

func (r *Raft) handleRequestVote(request RequestVote) RequestVoteReply {
	// TODO step 2: the RequestVote receiver of Figure 2 (2A.2, 2A.16).
	// TODO step 6: the same request can arrive twice (2A.11).
	// TODO step 9: the election restriction of section 5.4.1 (2B.5).
	return RequestVoteReply{Term: r.term, VoteGranted: false}
}

func (r *Raft) handleVoteReply(reply RequestVoteReply, voter int) {
	// TODO step 2: become the leader with the votes of a majority (2A.3).
	// TODO step 3: a new leader sends its first heartbeats at once (2A.13).
	// TODO step 5: the reply may belong to an earlier election.
	// TODO step 8: a new leader initialises nextIndex and matchIndex (2C.7).
}

func (r *Raft) handleAppendEntries(request AppendEntries) AppendEntriesReply {
	// TODO steps 3 and 4: recognise the leader of the current term, and reject any other (2A.16 to 2A.18).
	// TODO step 8: the rest of the AppendEntries receiver of Figure 2, with log.Truncate and log.Append (2B.9).
	// TODO step 12: say where a conflict begins.
	// TODO snapshots: a late request can begin before the snapshot.
	return AppendEntriesReply{Term: r.term, Success: false}
}

// handleAppendReply updates what the leader knows about a follower. Replies can arrive late, twice and in any order.
func (r *Raft) handleAppendReply(reply AppendEntriesReply, follower int) {
	// TODO step 8: after a success, record the follower's progress, and try to commit (2B.10, 2B.11).
	// TODO steps 9 and 12: after a rejection, move nextIndex back, and retry.
	// TODO step 10: ignore stale replies (2B.25).
	// TODO step 11: send the entries that have collected while the request was in flight.
}

// Start appends a command and returns its index, if this server is the leader.
func (r *Raft) Start(command []byte) (index int, isLeader bool) {
	r.node.Log("begin here (Lab 2B): Start() takes no command yet")
	// TODO step 7: a leader appends the command, and returns its index (2B.3). Whenever the commit index rises,
	// pass the newly committed entries to node.Apply, in order (2B.16).
	// TODO step 11: the leader also starts to replicate the command at once (2B.19).
	return 0, false
}

// Snapshot discards the entries up to index, which the service's data replaces.
func (r *Raft) Snapshot(index int, data []byte) {
	r.node.Log("begin here (Lab 3B): Snapshot() discards no entries yet")
	// TODO snapshots: use log.Compact. The last section of raft.md has these steps.
}
