// This file connects a Raft and a store in Go to the tests, by Quorum's protocol. You need not edit it.
//
// The library calls your code once for each event. That call is a step, and nothing else runs during it.

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"reflect"
)

const protocolVersion = 1

// Role is one of the states of Figure 4. Only a Raft with PreVote needs PreCandidate.
type Role int

// The roles.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

func (r Role) String() string {
	return [...]string{"follower", "preCandidate", "candidate", "leader"}[r]
}

// NoVote is the VotedFor of a server that has not voted in its term. Zero would be a vote for server 0.
const NoVote = -1

// RaftState is what Inspect returns. Log reports the log by itself.
type RaftState struct {
	Role        Role
	Term        int
	VotedFor    int
	CommitIndex int
}

// Entry is a command, and the term in which a leader received it. The command of a no-op is nil.
type Entry struct {
	Term    int    `json:"term"`
	Command []byte `json:"command"`
}

// Sender is where a message came from. Pass it to Node.Reply to answer a request.
type Sender struct {
	ID      int // The server that sent the message; -1 for a clerk.
	address string
	request *int64
}

// Server has the methods that the library calls. One process hosts many servers, so keep no state in globals.
type Server interface {
	// OnTimer handles a timer that has expired.
	OnTimer(name string)
	// OnMessage handles a request or a reply, which is a value of one of the types that were passed to Run.
	OnMessage(message any, from Sender)
	// Start appends a command and returns its index, if this server is the leader.
	Start(command []byte) (index int, isLeader bool)
	// Snapshot compacts the log, because the service has made a snapshot up to index.
	Snapshot(index int, data []byte)
	// Inspect returns the server's variables, which the graders check after every step.
	Inspect() RaftState
}

// machine has what the nodes of servers and of clerks have in common.
type machine struct {
	ServerCount int // The number of servers.
	Now         int // The time on this machine's clock, in milliseconds.

	host  *protocolHost
	start *protocolEvent
	seed  uint64
}

// Node is the machine that one server runs on. Use no other clock, randomness, network or disk, and no goroutines.
type Node struct {
	machine
	Me    int   // This server's ID, from 0 to ServerCount-1.
	Peers []int // The IDs of the other servers.
	// SavedBytes is the size of Raft's state on the disk when this step began. Only a store with snapshots has it.
	SavedBytes int

	server    Server
	store     Store
	applied   []func() // What Raft has applied, and the store has not taken yet.
	hasLog    bool
	lastSave  int64
	afterSave map[int64]func()
}

// Random returns a random integer from low to high, inclusive. The test's seed determines it.
func (n *machine) Random(low, high int) int {
	if low > high {
		panic(fmt.Sprintf("the range from %d to %d is empty", low, high))
	}
	// SplitMix64, because reseeding math/rand for each event is much slower.
	n.seed += 0x9E3779B97F4A7C15
	bits := (n.seed ^ n.seed>>30) * 0xBF58476D1CE4E5B9
	bits = (bits ^ bits>>27) * 0x94D049BB133111EB
	return low + int((bits^bits>>31)%uint64(high-low+1))
}

// SetTimer calls OnTimer(name) once, after so many milliseconds. This replaces a timer of the same name.
func (n *machine) SetTimer(name string, after int) {
	n.emit(`{"effect":"timer","name":%s,"after":%d}`, toJSON(name), after)
}

// CancelTimer stops the timer of this name, if it is running.
func (n *machine) CancelTimer(name string) {
	n.emit(`{"effect":"timer","name":%s}`, toJSON(name))
}

// Send sends a request when this step ends. It may be lost, delayed, repeated or reordered, without notice.
func (n *Node) Send(to int, request any) {
	n.emit(`{"effect":"send","to":%d,"message":%s}`, to, n.host.encodeMessage(request))
}

// Reply answers a request, now or in a later step. A peer's request waits for two seconds at most.
func (n *Node) Reply(to Sender, reply any) {
	if to.request == nil {
		panic(fmt.Sprintf("cannot reply with %T, because the message did not arrive as a request", reply))
	}
	n.emit(`{"effect":"send","to":%s,"inReplyTo":%d,"message":%s}`, to.address, *to.request, n.host.encodeMessage(reply))
}

// Save writes state, the log and the snapshot to the disk, atomically. The fields of state must be exported.
func (n *Node) Save(state any) {
	n.host.requireExported(reflect.TypeOf(state))
	n.emit(`{"effect":"save","state":%s}`, toJSON(state))
}

// SaveInBackground is like Save, but takes 1 to 5 ms, and afterwards calls then in a step of its own.
// No lab requires it.
func (n *Node) SaveInBackground(state any, then func()) {
	n.host.requireExported(reflect.TypeOf(state))
	n.lastSave++
	n.afterSave[n.lastSave] = then
	n.emit(`{"effect":"save","state":%s,"id":%d}`, toJSON(state), n.lastSave)
}

// Load reads what was on the disk when this server started into the pointer state.
// If the disk was new, it changes nothing and returns false.
func (n *Node) Load(state any) bool {
	if n.start.State == nil {
		return false
	}
	fromJSON(*n.start.State, state)
	return true
}

// Apply passes a committed entry to the service, unless it is a no-op.
func (n *Node) Apply(index int, entry Entry) {
	if entry.Command != nil && n.start.Kind == "store" {
		n.applied = append(n.applied, func() { n.store.OnCommand(index, entry.Term, entry.Command) })
	} else if entry.Command != nil {
		n.emit(`{"effect":"apply","index":%d,"term":%d,"command":%s}`, index, entry.Term, toJSON(entry.Command))
	}
}

// ApplySnapshot passes a snapshot to the service. The index and term are those of the last entry that it covers.
func (n *Node) ApplySnapshot(index, term int, data []byte) {
	if n.start.Kind == "store" {
		n.applied = append(n.applied, func() { n.store.OnSnapshot(index, data) })
		return
	}
	n.emit(`{"effect":"apply","index":%d,"term":%d,"snapshot":%s}`, index, term, bytesToJSON(data))
}

// Log adds a line to the reports and the timeline. Use it instead of fmt.Printf.
func (n *machine) Log(format string, arguments ...any) {
	n.emit(`{"effect":"log","text":%s}`, toJSON(fmt.Sprintf(format, arguments...)))
}

// Log is the replicated log, which reports each of its changes to the tests. Indexes start at 1.
// A change survives a crash only after Node.Save.
type Log struct {
	node     *Node
	snapshot protocolSnapshot
	entries  []Entry
}

// NewLog returns the log that the server last saved.
func NewLog(node *Node) *Log {
	if node.hasLog {
		panic("a server has only one Log; use Truncate to remove its entries")
	}
	node.hasLog = true
	return &Log{node: node, snapshot: node.start.Snapshot, entries: node.start.Entries}
}

// LastIndex is the index of the last entry, even if the snapshot has replaced it; 0 in a new log.
func (l *Log) LastIndex() int { return l.snapshot.Index + len(l.entries) }

// LastTerm is the term of the entry at LastIndex; 0 in a new log.
func (l *Log) LastTerm() int {
	term, _ := l.TermAt(l.LastIndex())
	return term
}

// SnapshotIndex is the index of the last entry that the snapshot covers; 0 without a snapshot.
func (l *Log) SnapshotIndex() int { return l.snapshot.Index }

// SnapshotTerm is the term of the entry at SnapshotIndex; 0 without a snapshot.
func (l *Log) SnapshotTerm() int { return l.snapshot.Term }

// Snapshot is the service's state at SnapshotIndex.
func (l *Log) Snapshot() []byte { return l.snapshot.Data }

// TermAt returns an entry's term, or -1 and false before SnapshotIndex and after LastIndex. Index 0 has term 0.
func (l *Log) TermAt(index int) (term int, ok bool) {
	switch {
	case index < l.snapshot.Index || index > l.LastIndex():
		return -1, false
	case index == l.snapshot.Index:
		return l.snapshot.Term, true
	}
	return l.Entry(index).Term, true
}

// Entry returns the entry at an index.
func (l *Log) Entry(index int) Entry { return l.entries[l.offset(index, l.LastIndex())] }

// EntriesFrom returns a copy of at most so many entries from index on, which are none if it is LastIndex()+1.
func (l *Log) EntriesFrom(index, atMost int) []Entry {
	entries := l.entries[l.offset(index, l.LastIndex()+1):]
	if len(entries) > atMost {
		entries = entries[:atMost]
	}
	return append([]Entry{}, entries...)
}

// Append adds entries to the end.
func (l *Log) Append(entries ...Entry) {
	if len(entries) > 0 {
		l.node.emit(`{"effect":"append","index":%d,"entries":%s}`, l.LastIndex()+1, toJSON(entries))
		l.entries = append(l.entries, entries...)
	}
}

// Truncate removes the entry at index and all that follow it, if there are any.
func (l *Log) Truncate(index int) {
	if index <= l.LastIndex() {
		l.entries = l.entries[:l.offset(index, l.LastIndex())]
		l.node.emit(`{"effect":"truncate","index":%d}`, index)
	}
}

// Compact replaces the entries up to index with a snapshot. The index may be past the end. Later entries stay.
func (l *Log) Compact(index, term int, data []byte) {
	switch {
	case index < l.snapshot.Index:
		panic(fmt.Sprintf("cannot compact up to %d, because the snapshot is already at %d", index, l.snapshot.Index))
	case index < l.LastIndex():
		l.entries = l.entries[index-l.snapshot.Index:]
	default:
		l.entries = nil
	}
	l.snapshot = protocolSnapshot{Index: index, Term: term, Data: data}
	l.node.emit(`{"effect":"compact","index":%d,"term":%d,"data":%s}`, index, term, bytesToJSON(data))
}

func (l *Log) String() string {
	return fmt.Sprintf("Log(snapshotIndex: %d, lastIndex: %d, lastTerm: %d)",
		l.snapshot.Index, l.LastIndex(), l.LastTerm())
}

func (l *Log) offset(index, highest int) int {
	if index <= l.snapshot.Index || index > highest {
		panic(fmt.Sprintf("index %d is outside %v", index, l))
	}
	return index - l.snapshot.Index - 1
}

// Operation is what a client asks of its clerk. Kind is "get", "put" or "append", and the value of a get is empty.
type Operation struct{ Kind, Key, Value string }

// StoreState is what a store's Inspect returns.
type StoreState struct{ DuplicateTableEntries, WaitingRequests int }

// Store is a key/value server of Lab 3. It shares its node with its Raft, whose methods it may call. Timers belong to
// Raft.
type Store interface {
	// OnRequest handles a clerk's request. Answer it with Node.Reply, now or in any later step.
	OnRequest(request any, from Sender)
	// OnCommand executes a command that Raft has passed to Node.Apply. Raft's method has returned by now.
	OnCommand(index, term int, command []byte)
	// OnSnapshot takes over a snapshot that Raft has passed to Node.ApplySnapshot.
	OnSnapshot(index int, data []byte)
	// AfterStep runs at the end of each step of this server, also one that only Raft has handled.
	AfterStep()
	// Inspect returns the sizes of the server's bookkeeping.
	Inspect() StoreState
}

// Client is a clerk. It performs one operation at a time.
type Client interface {
	// Begin starts an operation, which ends with ClientNode.Finish in a later step.
	Begin(operation Operation)
	// OnReply handles a reply, which may be late or repeated.
	OnReply(reply any, server int)
	// OnTimer handles a timer that has expired.
	OnTimer(name string)
}

// ClientNode is the machine that one clerk runs on. Each clerk numbers the servers in its own order, from 0.
type ClientNode struct {
	machine
	clerk Client
}

// Send sends a request when this step ends. It may be lost, delayed, repeated or reordered, without notice.
func (n *ClientNode) Send(server int, request any) {
	n.emit(`{"effect":"send","to":%s,"message":%s}`, toJSON(n.start.Addresses[server]), n.host.encodeMessage(request))
}

// Finish ends the current operation. The result of a put or an append is ignored.
func (n *ClientNode) Finish(value string) { n.emit(`{"effect":"return","value":%s}`, toJSON(value)) }

// ToBytes encodes a command or a snapshot. The fields of a struct must be exported.
func ToBytes(value any) []byte {
	theHost.requireExported(reflect.TypeOf(value))
	return toJSON(value)
}

// FromBytes decodes what ToBytes has made into a pointer. It adds to a map that exists, so pass a new value.
func FromBytes(data []byte, pointer any) { fromJSON(data, pointer) }

// Serve adds a store to the program. Call it before Run, with one value of each type of message between clerk and
// store. maxRaftState is -1 if the store is to take no snapshots.
func Serve(
	newStore func(node *Node, raft Server, maxRaftState int) Store, newClerk func(*ClientNode) Client, messages ...any,
) {
	theHost.newStore, theHost.newClerk = newStore, newClerk
	theHost.register(messages)
}

// Run answers the tests' events until they end. It calls newServer whenever a server starts or restarts.
// Pass one value of each type of message. A message is a struct whose fields are exported.
func Run(newServer func(*Node) Server, messages ...any) {
	host := theHost
	host.newServer = newServer
	host.register(messages)
	nodes := map[int64]hosted{}
	input := json.NewDecoder(os.Stdin)
	for {
		event := new(protocolEvent)
		err := input.Decode(event)
		if err == io.EOF {
			return
		}
		// Another version may have fields of other types, so its number explains more than the error does.
		if event.Event == "start" && event.Version != protocolVersion {
			exitWith("quorum.go knows protocol version %d, but the tests use %d", protocolVersion, event.Version)
		}
		if err != nil {
			exitWith("quorum.go cannot read an event: %v", err)
		}
		if event.Event == "start" {
			nodes[event.Handle] = host.newNode(event)
		}
		fields := nodes[event.Handle].step(event)
		fmt.Fprintf(host.output, `{"effect":"done","handle":%d%s}`+"\n", event.Handle, fields)
		if err := host.output.Flush(); err != nil {
			exitWith("quorum.go cannot write to the tests: %v", err)
		}
	}
}

// The rest of this file is private to the library.

// protocolOutput is the real standard output. A stray fmt.Println goes to standard error instead.
var protocolOutput = func() *os.File {
	output := os.Stdout
	os.Stdout = os.Stderr
	return output
}()

// protocolEvent has the fields of all events.
type protocolEvent struct {
	Event, Name, Kind, Operation, Key, Value  string
	Handle, Seed                              int64
	Time, Version, Servers, Index, SavedBytes int
	ID                                        *int64
	MaxRaftState                              *int
	State                                     *json.RawMessage
	Snapshot                                  protocolSnapshot
	Entries                                   []Entry
	Addresses                                 []string
	WantsVariables                            bool
	From, Message                             json.RawMessage
	Command, Data                             []byte
}

type protocolSnapshot struct {
	Index, Term int
	Data        []byte
}

// protocolHost is what the nodes of this process have in common.
type protocolHost struct {
	output       *bufio.Writer
	messageTypes map[string]reflect.Type
	checkedTypes map[reflect.Type]bool
	newServer    func(*Node) Server
	newStore     func(*Node, Server, int) Store
	newClerk     func(*ClientNode) Client
}

var theHost *protocolHost = &protocolHost{
	output:       bufio.NewWriterSize(protocolOutput, 1<<16),
	messageTypes: map[string]reflect.Type{},
	checkedTypes: map[reflect.Type]bool{},
}

// hosted is a server or a clerk.
type hosted interface {
	// step handles an event, and returns the further fields of done.
	step(event *protocolEvent) string
}

func (h *protocolHost) newNode(start *protocolEvent) hosted {
	if start.Kind == "clerk" {
		return &ClientNode{machine: machine{ServerCount: len(start.Addresses), host: h, start: start}}
	}
	node := &Node{Me: int(*start.ID), afterSave: map[int64]func(){}}
	node.machine = machine{ServerCount: start.Servers, host: h, start: start}
	for server := 0; server < node.ServerCount; server++ {
		if server != node.Me {
			node.Peers = append(node.Peers, server)
		}
	}
	return node
}

func (h *protocolHost) register(messages []any) {
	for _, message := range messages {
		t := reflect.TypeOf(message)
		if t == nil || t.Kind() != reflect.Struct || t.Name() == "" {
			exitWith("%v cannot be a message, because it is not a named struct", t)
		}
		if _, found := t.FieldByName("Type"); found {
			exitWith("%s has a field named Type, which the protocol uses for the struct's name", t.Name())
		}
		h.requireExported(t)
		h.messageTypes[t.Name()] = t
	}
}

// requireExported rejects fields that encoding/json would silently leave out.
func (h *protocolHost) requireExported(t reflect.Type) {
	if t == nil || h.checkedTypes[t] {
		return
	}
	h.checkedTypes[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		h.requireExported(t.Elem())
	case reflect.Struct:
		for i := 0; i < t.NumField(); i++ {
			field := t.Field(i)
			if !field.IsExported() && !(field.Anonymous && field.Type.Kind() == reflect.Struct) {
				exitWith("cannot send or save %s.%s; begin the field's name with a capital", t.Name(), field.Name)
			}
			h.requireExported(field.Type)
		}
	}
}

func (h *protocolHost) encodeMessage(message any) string {
	t := reflect.TypeOf(message)
	if t == nil || h.messageTypes[t.Name()] != t {
		panic(fmt.Sprintf("cannot send a %T; send a struct, not a pointer, and pass its type to Run or Serve", message))
	}
	fields := toJSON(message)[1:]
	if len(fields) == 1 {
		return `{"type":"` + t.Name() + `"}`
	}
	return `{"type":"` + t.Name() + `",` + string(fields)
}

func (h *protocolHost) decodeMessage(text []byte) any {
	var header struct{ Type string }
	fromJSON(text, &header)
	message := reflect.New(h.messageTypes[header.Type])
	fromJSON(text, message.Interface())
	return message.Elem().Interface()
}

func (n *Node) deliver(event *protocolEvent) {
	switch event.Event {
	case "start":
		n.server = n.host.newServer(n)
		if limit := -1; event.Kind == "store" && n.host.newStore != nil {
			if event.MaxRaftState != nil {
				limit = *event.MaxRaftState
			}
			n.store = n.host.newStore(n, n.server, limit)
		}
	case "timer":
		n.server.OnTimer(event.Name)
	case "message":
		message, from := n.host.decodeMessage(event.Message), Sender{-1, string(event.From), event.ID}
		if event.From[0] == '"' {
			n.store.OnRequest(message, from)
			return
		}
		fromJSON(event.From, &from.ID)
		n.server.OnMessage(message, from)
	case "command":
		if index, isLeader := n.server.Start(event.Command); isLeader {
			n.emit(`{"effect":"accept","index":%d}`, index)
		}
	case "snapshot":
		n.server.Snapshot(event.Index, event.Data)
	case "saved":
		then := n.afterSave[*event.ID]
		delete(n.afterSave, *event.ID)
		then()
	default:
		exitWith("quorum.go does not know the event %q", event.Event)
	}
}

// emit adds an effect to this step. Run sees a failed write when it flushes.
func (n *machine) emit(format string, arguments ...any) {
	fmt.Fprintf(n.host.output, format, arguments...)
	n.host.output.WriteByte('\n')
}

func (n *Node) step(event *protocolEvent) (fields string) {
	if event.Event == "inspect" {
		return `,"variables":` + string(toJSON(variableInFull(reflect.ValueOf(n.store), 8)))
	}
	n.Now, n.seed, n.SavedBytes = event.Time, uint64(event.Seed), event.SavedBytes
	n.deliver(event)
	if n.store != nil {
		n.feedStore()
		n.store.AfterStep()
		n.feedStore()
		sizes := n.store.Inspect()
		fields = fmt.Sprintf(`,"store":{"duplicateTableEntries":%d,"waitingRequests":%d}`,
			sizes.DuplicateTableEntries, sizes.WaitingRequests)
		if event.Event == "start" {
			fields += `,"inspectable":true`
		}
	}
	state := n.server.Inspect()
	if state.VotedFor != NoVote {
		fields += fmt.Sprintf(`,"votedFor":%d`, state.VotedFor)
	}
	fields += fmt.Sprintf(`,"role":"%v","term":%d,"commitIndex":%d`, state.Role, state.Term, state.CommitIndex)
	return fields + n.variables(n.store, n.server)
}

func (n *Node) feedStore() {
	// The slice can grow during this loop, if the store calls Raft.
	for index := 0; index < len(n.applied); index++ {
		n.applied[index]()
	}
	n.applied = nil
}

func (n *ClientNode) step(event *protocolEvent) string {
	n.Now, n.seed = event.Time, uint64(event.Seed)
	switch event.Event {
	case "start":
		n.clerk = n.host.newClerk(n)
	case "operation":
		n.clerk.Begin(Operation{event.Operation, event.Key, event.Value})
	case "timer":
		n.clerk.OnTimer(event.Name)
	case "message":
		for server, address := range n.start.Addresses {
			if string(event.From) == `"`+address+`"` {
				n.clerk.OnReply(n.host.decodeMessage(event.Message), server)
			}
		}
	}
	return n.variables(n.clerk)
}

// variables returns the field of done that shows the fields of some structs, if the tests want it.
func (n *machine) variables(owners ...any) string {
	if !n.start.WantsVariables {
		return ""
	}
	all := map[string]any{}
	for _, owner := range owners {
		fields, _ := summarizeVariable(reflect.ValueOf(owner), 3).(map[string]any)
		for name, value := range fields {
			if _, isTaken := all[name]; isTaken {
				all["store."+name] = all[name]
			}
			all[name] = value
		}
	}
	return `,"variables":` + string(toJSON(all))
}

// isVariable leaves out the fields that only lead to the library, or to the server's Raft.
func isVariable(t reflect.Type) bool {
	return t != reflect.TypeOf(&Node{}) && t != reflect.TypeOf(&ClientNode{}) && t.Kind() != reflect.Func &&
		!t.Implements(reflect.TypeOf((*Server)(nil)).Elem())
}

// variableInFull describes a store for the event inspect, so that reports can compare the rows of its tables.
func variableInFull(v reflect.Value, depth int) any {
	for v.Kind() == reflect.Interface || v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	items := []any{}
	switch kind := v.Kind(); {
	case depth < 0 || !v.IsValid():
		return nil
	case kind == reflect.String:
		return v.String()
	case kind == reflect.Map:
		for row := v.MapRange(); row.Next(); {
			items = append(items, []any{variableInFull(row.Key(), depth-1), variableInFull(row.Value(), depth-1)})
		}
		return map[string]any{"rows": items}
	case (kind == reflect.Slice || kind == reflect.Array) && v.Type().Elem().Kind() != reflect.Uint8:
		for i := 0; i < v.Len(); i++ {
			items = append(items, variableInFull(v.Index(i), depth-1))
		}
		return items
	case kind == reflect.Struct:
		fields := map[string]any{}
		for i := 0; i < v.NumField(); i++ {
			if field := v.Field(i); isVariable(field.Type()) {
				fields[v.Type().Field(i).Name] = variableInFull(field, depth-1)
			}
		}
		return fields
	}
	return summarizeVariable(v, 0)
}

// summarizeVariable describes a value for the reports, in a bounded size and without memory addresses.
func summarizeVariable(v reflect.Value, depth int) any {
	const maxItems, maxFields, maxInteger = 16, 32, 1<<53 - 1
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v = reflect.Indirect(v); !v.IsValid() {
		return nil
	}
	kind := v.Kind()
	isList := kind == reflect.Slice || kind == reflect.Array
	switch {
	case v.Type() == reflect.TypeOf(Follower):
		return Role(v.Int()).String()
	case v.Type() == reflect.TypeOf(Log{}):
		first := v.FieldByName("snapshot").FieldByName("Index").Int()
		return map[string]any{"snapshotIndex": first, "lastIndex": first + int64(v.FieldByName("entries").Len())}
	case kind == reflect.Bool:
		return v.Bool()
	case v.CanInt() && -maxInteger <= v.Int() && v.Int() <= maxInteger:
		return v.Int()
	case v.CanUint() && v.Uint() <= maxInteger:
		return v.Uint()
	case v.CanFloat() && math.Abs(v.Float()) <= maxInteger:
		return v.Float()
	case v.CanInt() || v.CanUint() || v.CanFloat():
		return fmt.Sprint(v)
	case kind == reflect.String:
		return fmt.Sprintf("%.80s", v.String())
	case isList && v.Type().Elem().Kind() == reflect.Uint8:
		return fmt.Sprintf("%d bytes", v.Len())
	case (isList || kind == reflect.Map) && (depth < 0 || v.Len() > maxItems):
		return fmt.Sprintf("%d items", v.Len())
	case isList:
		items := make([]any, v.Len())
		for i := range items {
			items[i] = summarizeVariable(v.Index(i), depth-1)
		}
		return items
	case kind == reflect.Map:
		items := map[string]any{}
		for _, key := range v.MapKeys() {
			items[fmt.Sprint(summarizeVariable(key, 0))] = summarizeVariable(v.MapIndex(key), depth-1)
		}
		return items
	case kind == reflect.Struct && depth >= 0:
		fields := map[string]any{}
		for i := 0; i < v.NumField() && i < maxFields; i++ {
			if field := v.Field(i); isVariable(field.Type()) {
				fields[v.Type().Field(i).Name] = summarizeVariable(field, depth-1)
			}
		}
		return fields
	}
	return v.Type().String()
}

func toJSON(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

// bytesToJSON writes nil as no bytes, where toJSON would write null.
func bytesToJSON(data []byte) []byte {
	if data == nil {
		return []byte(`""`)
	}
	return toJSON(data)
}

func fromJSON(text []byte, pointer any) {
	if err := json.Unmarshal(text, pointer); err != nil {
		panic(err)
	}
}

func exitWith(format string, arguments ...any) {
	fmt.Fprintln(os.Stderr, fmt.Sprintf(format, arguments...))
	os.Exit(1)
}
