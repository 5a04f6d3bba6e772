package reading

import (
	"reflect"

	"quorum/node"
)

// State has a server's variables, apart from the entries of its log.
type State struct {
	Role string
	// VotedFor is not a server's number if there is no vote.
	Term, VotedFor, Commit int
	// The log holds the entries after SnapshotIndex, up to Last.
	SnapshotIndex, SnapshotTerm, Last int
}

// Log reads a server's entries. It is valid until the server runs again.
type Log struct {
	layout *Layout
	slice  reflect.Value
	first  int
}

func (n number) in(root reflect.Value, otherwise int) int {
	if value, exists := integer(n.follow(root)); exists && n.exists() {
		return value + n.offset
	}
	return otherwise
}

func atLeast(bound, value int) int {
	if value < bound {
		return bound
	}
	return value
}

// Read returns a server's state.
func (l *Layout) Read(n *node.Node) (State, Log) {
	value, _ := root(n)
	s := State{Role: "follower", Term: atLeast(0, l.term.in(value, 0)), VotedFor: l.votedFor.in(value, -1)}
	// An integer that is never initialised looks like a vote for server 0.
	if s.Term == 0 {
		s.VotedFor = -1
	}
	if role := scalar(l.role.follow(value)); role != nil && role == l.leader {
		s.Role = "leader"
	} else if role != nil && role == l.candidate {
		s.Role = "candidate"
	}
	if l.asksForRole {
		if isLeader, _ := n.IsLeader(); isLeader {
			s.Role = "leader"
		}
	}
	log := Log{layout: l, slice: l.log.follow(value), first: l.first}
	if !l.log.exists() {
		return s, log
	}
	if s.SnapshotIndex = atLeast(0, l.snapshotIndex.in(value, 0)); s.SnapshotIndex > 0 {
		s.SnapshotTerm, log.first = atLeast(0, l.snapshotTerm.in(value, 0)), s.SnapshotIndex+l.firstAfterSnapshot
	}
	if log.slice.IsValid() {
		s.Last = log.first + log.slice.Len() - 1
	}
	if end := l.end.in(value, s.Last); end < s.Last {
		s.Last = end
	}
	s.Last, s.Commit = atLeast(s.SnapshotIndex, s.Last), atLeast(0, l.commit.in(value, 0))
	return s, log
}

// Term returns the term of an entry after the snapshot.
func (l Log) Term(index int) int {
	term, _ := integer(l.layout.entryTerm.follow(l.slice.Index(index - l.first)))
	return term
}

// Command returns the command of an entry after the snapshot, and false for a no-op.
func (l Log) Command(index int) (string, bool) {
	if value := l.layout.entryCommand.follow(l.slice.Index(index - l.first)); value.Kind() == reflect.String {
		return value.String(), true
	}
	return "", false
}

// Index returns the place in the log, which ends at last, of the command that Start and applyCh give a number.
func (l Log) Index(number, last int) int {
	if !l.layout.hidesNoOps {
		return number
	}
	index := 0
	for number > 0 && index < last {
		index++
		if _, isCommand := l.Command(index); isCommand {
			number--
		}
	}
	return index + number
}
