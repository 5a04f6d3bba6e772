package builder

import (
	"path/filepath"
	"strings"
)

// A service is what one part of MIT's labs builds. node.Kinds starts its servers and clients.
type service struct {
	name string
	// parts has the parts of Quorum that test it.
	parts string
	// uses has the other services that it cannot do without.
	uses    string
	entries []entry
	// witness is a method that calls nothing in MIT's skeleton. It lies in the package of the last entry.
	witness string
}

// An entry is a function that MIT's tester calls.
type entry struct {
	// name is the one in node.Solution, and ends with that of the function.
	name string
	// folders has the places in which MIT has had its package.
	folders string
	// forms has the parameters that it has had, and methods those of its result. Types are named without their package.
	forms, methods []string
}

var (
	appendingClerk []string = []string{"Get(string) string", "Put(string, string)", "Append(string, string)"}
	versionedClerk []string = []string{"Get(string) string, Tversion, Err", "Put(string, string, Tversion) Err"}
)

const groupServer string = "[]*ClientEnd, Tgid, int, *Persister, int"

// services has each service after those that it uses. Raft has its own rules, because its folder may have any name.
var services []service = []service{
	{name: "raft", parts: "Lab2A Lab2B Lab2C MIT3A MIT3B MIT3C MIT3D"},
	{name: "kvraft", parts: "Lab3A Lab3B", uses: "raft", witness: "Clerk.Get", entries: []entry{
		{"kvraft.StartKVServer", "kvraft", []string{"[]*ClientEnd, int, *Persister, int"}, nil},
		{"kvraft.MakeClerk", "kvraft", []string{"[]*ClientEnd"}, appendingClerk},
	}},
	{name: "shardctrler", parts: "Lab4A", uses: "raft", witness: "ShardCtrler.Query ShardMaster.Query", entries: []entry{
		{"shardctrler.StartServer", "shardctrler shardmaster", []string{"[]*ClientEnd, int, *Persister"}, nil},
		{"shardctrler.MakeClerk", "shardctrler shardmaster", []string{"[]*ClientEnd"}, []string{
			"Join(map[int][]string)", "Leave([]int)", "Move(int, int)", "Query(int) Config",
		}},
	}},
	{name: "shardkv", parts: "Lab4B", uses: "raft shardctrler", witness: "ShardKV.Get", entries: []entry{
		{"shardkv.StartServer", "shardkv", []string{
			"[]*ClientEnd, int, *Persister, int, int, []*ClientEnd, func(string) *ClientEnd",
		}, nil},
		{"shardkv.MakeClerk", "shardkv", []string{"[]*ClientEnd, func(string) *ClientEnd"}, appendingClerk},
	}},
	{name: "kvsrv1", parts: "MIT2A", witness: "Clerk.Get", entries: []entry{
		{"kvsrv1.StartKVServer", "kvsrv1", []string{
			"*TesterClnt, []*ClientEnd, Tgid, int, *Persister", "[]*ClientEnd, Tgid, int, *Persister",
		}, nil},
		{"kvsrv1.MakeClerk", "kvsrv1", []string{"*Clnt, string"}, versionedClerk},
	}},
	{name: "lock", parts: "MIT2B", uses: "kvsrv1", witness: "Lock.Acquire", entries: []entry{
		{"lock.MakeLock", "kvsrv1/lock", []string{"IKVClerk, string"}, []string{"Acquire()", "Release()"}},
	}},
	{name: "rsm", parts: "MIT4A MIT4C", uses: "raft", witness: "RSM.Submit", entries: []entry{
		{"rsm.MakeRSM", "kvraft1/rsm", []string{"[]*ClientEnd, int, *Persister, int, StateMachine"}, []string{
			"Submit(any) Err, any",
		}},
	}},
	{name: "kvraft1", parts: "MIT4B MIT4C", uses: "raft", witness: "Clerk.Get", entries: []entry{
		{"kvraft1.StartKVServer", "kvraft1", []string{groupServer}, nil},
		{"kvraft1.MakeClerk", "kvraft1", []string{"*Clnt, []string"}, versionedClerk},
	}},
	{name: "shardkv1", parts: "MIT5A MIT5B MIT5C", uses: "raft kvsrv1", witness: "ShardCtrler.InitConfig", entries: []entry{
		{"shardgrp.StartServerShardGrp", "shardkv1/shardgrp", []string{groupServer}, nil},
		{"shardkv1.MakeClerk", "shardkv1", []string{"*Clnt, *ShardCtrler"}, versionedClerk},
		{"shardctrler1.MakeShardCtrler", "shardkv1/shardctrler", []string{"*Clnt"}, []string{
			"InitConfig(*ShardConfig)", "InitController()", "ChangeConfigTo(*ShardConfig)", "Query() *ShardConfig",
		}},
	}},
}

func (e entry) function() string { return e.name[strings.Index(e.name, ".")+1:] }

// folder returns "" if no package below the root declares the function.
func (e entry) folder(root string) string {
	for _, name := range strings.Fields(e.folders) {
		if folder := filepath.Join(root, name); declares(folder, e.function(), 1) {
			return folder
		}
	}
	return ""
}

// absence says why a solution lacks the service, and is "" if it has it.
func (v service) absence(root string) string {
	for _, e := range v.entries {
		if e.folder(root) == "" {
			return "there is no package " + strings.Fields(e.folders)[0] + " that declares MIT's func " + e.function()
		}
	}
	for _, other := range services {
		if contains(strings.Fields(v.uses), other.name) && other.absence(root) != "" {
			return other.absence(root)
		}
	}
	return ""
}

// anyParts stands for the parts of all services that a solution has.
const anyParts string = "ifPossible"

// servicesFor returns the names of the services that a list of parts tests.
func servicesFor(parts string) (names []string) {
	for _, v := range services {
		for _, part := range strings.Fields(v.parts) {
			if (parts == anyParts || contains(strings.Split(parts, ","), part)) && !contains(names, v.name) {
				names = append(names, v.name)
			}
		}
	}
	return names
}

func needsRaft(names []string) bool {
	for _, v := range services {
		if contains(names, v.name) && contains(strings.Fields(v.name+" "+v.uses), "raft") {
			return true
		}
	}
	return len(names) == 0
}

// loadServices reads the packages of the wanted services, and of no others: an unfinished lab must neither stop nor
// slow the tests of an earlier one. It fails if the solution has none of them.
func (s *solution) loadServices(wanted []string) (err error) {
	s.absent = map[string]string{}
	var needed, causes []string
	for _, v := range services {
		s.absent[v.name] = "the program was built for other tests"
		if cause := v.absence(s.root); contains(wanted, v.name) && cause == "" {
			needed = append(append(needed, v.name), strings.Fields(v.uses)...)
		} else if contains(wanted, v.name) {
			s.absent[v.name], causes = cause, append(causes, cause)
		}
	}
	if len(needed) == 0 && len(causes) > 0 {
		return refuse("the solution cannot take these tests, because %s.\n%s", causes[0], survey(s.root, "").names())
	}
	// Before 2021, only kvraft shows the trial run where the log begins after a snapshot.
	if contains(needed, "shardkv") && hasSources(filepath.Join(s.root, "shardmaster")) {
		needed = append(needed, "kvraft")
	}
	for _, v := range services[1:] {
		if !contains(needed, v.name) || v.absence(s.root) != "" {
			continue
		}
		s.services = append(s.services, v)
		for _, e := range v.entries {
			if s.entries[e.name], err = s.load(e.folder(s.root), ""); err != nil {
				return err
			}
		}
	}
	return nil
}
