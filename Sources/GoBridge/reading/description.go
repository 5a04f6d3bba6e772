package reading

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"quorum/codec"
	"quorum/node"
)

func (n number) String() string {
	if n.offset == 0 {
		return n.name
	}
	return fmt.Sprintf("%s%+d", n.name, n.offset)
}

// Describe tells the user which fields the tests read, and what they cannot check.
func (l *Layout) Describe() string {
	var out strings.Builder
	line := func(exists bool, name, format string, arguments ...any) {
		if exists {
			fmt.Fprintf(&out, "  %-12s %s\n", name, fmt.Sprintf(format, arguments...))
		}
	}
	line(l.term.exists(), "currentTerm", "%v", l.term)
	line(l.votedFor.exists(), "votedFor", "%v", l.votedFor)
	line(l.role.exists() && l.candidate == nil, "role", "%s (leader %#v)", l.role.name, l.leader)
	line(l.role.exists() && l.leader == nil, "role", "%s (candidate %#v)", l.role.name, l.candidate)
	line(l.candidate != nil && l.leader != nil, "role", "%s (leader %#v, candidate %#v)",
		l.role.name, l.leader, l.candidate)
	place := fmt.Sprintf("index 1 is element %d", 1-l.first)
	if l.hidesNoOps {
		place = "Start() and applyCh do not count its no-ops, but reports do"
	}
	line(l.log.exists(), "log", "%s, with %s and %s; %s", l.log.name, l.entryTerm.name, l.entryCommand.name, place)
	line(l.end.exists(), "last index", "%v", l.end)
	line(l.commit.exists(), "commitIndex", "%v", l.commit)
	line(l.snapshotIndex.exists(), "snapshot", "%v and %v", l.snapshotIndex, l.snapshotTerm)
	line(l.log.exists() && !l.KnowsSnapshots(), "snapshot", "not found; only the tests with snapshots need it")
	text := out.String()
	if text != "" {
		text = "The tests read these fields, which had the true values in a trial run:\n" + text
	}
	if l.stop != "" {
		text += "The trial run ended early, because " + l.stop + ".\n"
	}
	if l.lostFields != nil {
		text += "warning: gob does not send " + strings.Join(l.lostFields, ", ") + ". Begin such names with a capital.\n"
	}
	return text + l.reusedReply
}

// Remedy tells the user how to have a design read.
const Remedy string = "Complete this method with your own names, and save it in a file beside raft.go, such as view.go:"

// Template is the method with which a user says where the variables are.
const Template string = `package raft

// The tests call this between steps, so it needs no lock. It must not change anything.
func (rf *Raft) QuorumView() interface{} {
	type entry struct { Term int; Command interface{} }
	var view struct {
		Term, VotedFor, CommitIndex, SnapshotIndex, SnapshotTerm int
		Role string
		Log  []entry
	}
	view.Term = rf.currentTerm
	view.VotedFor = rf.votedFor // -1 for none
	view.Role = "follower"      // or "candidate", or "leader"
	view.CommitIndex = rf.commitIndex
	view.SnapshotIndex, view.SnapshotTerm = 0, 0 // those of the snapshot's last entry
	for _, e := range rf.log[1:] { // the entries after the snapshot, without a dummy
		view.Log = append(view.Log, entry{e.Term, e.Command})
	}
	return view
}`

// Unknown says why the trial has not shown where the log is; it is empty if the log was found.
func (l *Layout) Unknown() string {
	if l.log.exists() {
		return ""
	}
	return l.stop
}

// KnowsSnapshots says whether the trial has seen where the log begins after a snapshot.
func (l *Layout) KnowsSnapshots() bool { return l.snapshotIndex.exists() }

// HasDirectGetState says whether GetState reads the fields itself, and does not wait for another goroutine to do so.
func (l *Layout) HasDirectGetState() bool { return l.hasDirectGetState }

// MissingForSnapshots says what keeps the solution's snapshots from being read, if anything.
func (l *Layout) MissingForSnapshots() string { return l.missingForSnapshots }

// LogName is what the solution calls its log.
func (l *Layout) LogName() string { return l.log.name }

// Variables appends a server's simple fields as an object of JSON, for reports.
func Variables(out []byte, n *node.Node) []byte {
	out = append(out, '{')
	names := map[string]bool{"me": true, "dead": true, "kv.me": true, "kv.dead": true}
	show := func(p path, v reflect.Value) {
		name, value := strings.TrimPrefix(p.name, "."), scalar(v)
		text := spelling(value, v)
		if text == "" || names[name] || strings.Contains(name, "[") || len(names) > 40 {
			return
		}
		if len(names) > 4 {
			out = append(out, ',')
		}
		names[name] = true
		out = append(append(codec.AppendText(out, name), ':'), text...)
	}
	var enclosing []string
	if n.Raft.IsValid() {
		walk(n.Raft, path{}, nil, show)
		enclosing = []string{indirect(n.Raft).Type().String()}
	}
	walk(n.Instance, path{name: "kv"}, enclosing, show)
	return append(out, '}')
}

// spelling returns "" for a variable that reports leave out, such as a time in nanoseconds or a long list.
func spelling(value any, v reflect.Value) string {
	switch value := value.(type) {
	case bool:
		return strconv.FormatBool(value)
	case string:
		return string(codec.AppendText(nil, fmt.Sprintf("%.40s", value)))
	case int:
		if -1e6 <= value && value <= 1e6 {
			return strconv.Itoa(value)
		}
	}
	if v.Kind() != reflect.Slice || v.Len() == 0 || v.Len() > 9 || v.Type().Elem().Kind() == reflect.Uint8 {
		return ""
	}
	items := make([]string, v.Len())
	for index := range items {
		if items[index] = spelling(scalar(v.Index(index)), reflect.Value{}); items[index] == "" {
			return ""
		}
	}
	return "[" + strings.Join(items, ",") + "]"
}
