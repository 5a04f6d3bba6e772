package reading

import (
	"reflect"
	"regexp"
	"sort"
	"strings"

	"quorum/codec"
	"quorum/node"
	"quorum/sim"
)

// Layout says where a solution keeps the variables of Figure 2. A part is missing if the trial has not reached it.
type Layout struct {
	term, votedFor, commit number
	role                   path
	// The values of role. That of a candidate is nil if it does not differ from a follower's.
	leader, candidate any
	// asksForRole says that the trial has seen no leader, so that only GetState can show one.
	asksForRole bool
	// hasDirectGetState says that GetState needs no other goroutine.
	hasDirectGetState bool
	// termsOfRequests has the fields that may hold the term, for each type of request.
	termsOfRequests map[string][]string

	log, entryTerm, entryCommand path
	// first is the index of the log's first element, before any snapshot.
	first int
	// end is the last index, if the slice has dead entries after it.
	end number
	// hidesNoOps says that Start and applyCh count only the entries that hold a command.
	hidesNoOps bool

	snapshotIndex, snapshotTerm number
	// After a snapshot, the first element has this index more than the snapshot: 0 for a dummy entry, or else 1.
	firstAfterSnapshot int

	// Missing says what keeps the solution from being tested, and missingForSnapshots the same for tests of snapshots.
	Missing, missingForSnapshots string
	// HidesConfigs says that the shard controller works, but keeps its configurations where Configs cannot find them.
	HidesConfigs bool
	// Runaway is the failure that has ended the trial, if time or memory has run out.
	Runaway *sim.Failure
	// HasView says that the variables were looked for in the solution's own QuorumView.
	HasView bool
	// StopKind is the kind of failure that a run gets if it needs what the trial has not reached.
	StopKind string
	// stop says why the trial ended early.
	stop       string
	lostFields []string
	// reusedReply is the first warning of that kind.
	reusedReply string
}

// NoTerm is the only thing that can be Missing through a known fault of the solution.
const NoTerm string = "the current term: GetState() always returns term 0, although servers send requests"

// A number is a variable plus a constant.
type number struct {
	path
	offset int
}

// Find runs a solution, and looks for variables that have the true values throughout.
func Find(solution *node.Solution) *Layout {
	l := &Layout{}
	seen := map[reflect.Type]bool{}
	node.DidSend = func(args, reply reflect.Type) {
		l.lostFields = append(append(l.lostFields, codec.LostFields(args, seen)...), codec.LostFields(reply, seen)...)
	}
	node.DidReuseReply = func(warning string) { l.reusedReply, node.DidReuseReply = warning+"\n", nil }
	t := runTrial(solution)
	node.DidSend, node.DidReuseReply, l.stop = nil, nil, t.stop
	l.StopKind = t.stopKind()
	l.noteRunaway(t.failure)
	if len(t.fresh) < len(t.servers) {
		return l
	}
	_, l.HasView = t.servers[0].Raft.Interface().(viewer)
	for _, find := range []func(*trial) string{l.findTerm, l.findVote, l.findRole, l.findLog, l.findCommit} {
		if l.Missing = find(t); l.Missing != "" {
			return l
		}
	}
	l.hasDirectGetState = t.canAskForRole
	l.findTermsOfRequests(t)
	l.missingForSnapshots = l.findSnapshot(t)
	if solution.Has("kvraft") && l.log.exists() && !l.hidesNoOps && !t.servers[0].CanSnapshot() {
		l.findSnapshotOfStore(t)
	}
	if solution.Has("shardctrler") && l.log.exists() {
		l.checkConfigs(solution)
	}
	return l
}

func joined(lists ...[]observation) (all []observation) {
	for _, list := range lists {
		all = append(all, list...)
	}
	return all
}

// narrow keeps the candidates that fit every observation. After a fault, a solution's bug can make all of them wrong;
// such an observation is ignored, and the tests then find the bug.
func narrow[T any](candidates []T, observations []observation, fits func(T, observation) bool) []T {
	for _, o := range observations {
		var fitting []T
		for _, candidate := range candidates {
			if fits(candidate, o) {
				fitting = append(fitting, candidate)
			}
		}
		if len(fitting) > 0 || !o.followsFault {
			candidates = fitting
		}
	}
	return candidates
}

// numbers returns the variables that have a true value in all observations, apart from one of these constants.
func (t *trial) numbers(observations []observation, truth func(observation) int, offsets ...int) []number {
	var all []number
	for _, offset := range offsets {
		for _, name := range t.order {
			all = append(all, number{t.paths[name], offset})
		}
	}
	return narrow(all, observations, func(n number, o observation) bool { return o.values[n.name] == truth(o)-n.offset })
}

// named keeps the candidates whose last field matches a pattern, shallowest first. The first pattern that matches wins.
func named(candidates []number, patterns ...string) []number {
	for _, pattern := range patterns {
		expression := regexp.MustCompile("(?i)" + pattern)
		var found []number
		for _, n := range candidates {
			if expression.MatchString(strings.ReplaceAll(n.name[strings.LastIndex(n.name, ".")+1:], "_", "")) {
				found = append(found, n)
			}
		}
		if sort.SliceStable(found, func(i, j int) bool { return len(found[i].steps) < len(found[j].steps) }); found != nil {
			return found
		}
	}
	return nil
}

// choose takes the only candidate, or else one with a telling name. Among several without one, it takes none.
func choose(candidates []number, patterns ...string) number {
	if len(candidates) != 1 {
		candidates = named(candidates, patterns...)
	}
	return append(candidates, number{})[0]
}

func (l *Layout) findTerm(t *trial) string {
	all := joined(t.campaigning, t.electing, t.settled, t.ahead, t.compacted)
	if all == nil {
		all = t.fresh
	}
	candidates := t.numbers(all, func(o observation) int { return o.term }, 0)
	// In MIT's skeleton, the term is always 0, like every field.
	if len(narrow([]int{0}, all, func(zero int, o observation) bool { return o.term == zero })) > 0 {
		for _, m := range t.servers {
			if m.hasSent {
				return NoTerm
			}
		}
		l.term = append(named(candidates, "term"), number{})[0]
		return ""
	}
	if l.term = choose(candidates, "^(cur.*|my)?term$", "term"); !l.term.exists() {
		return "the current term: no integer field has the value that GetState() returns"
	}
	return ""
}

func (l *Layout) findVote(t *trial) string {
	const usual, similar string = "^voted?for(id)?$", "vot.*(for|to|id|cand)|^voted?$"
	all := t.numbers(nil, nil, 0)
	candidates := t.numbers(t.campaigning, func(o observation) int { return o.server }, 0, -1)
	// A vote is none at first, and some other server has given the leader one.
	candidates = narrow(candidates, t.fresh[1:], func(n number, o observation) bool {
		return o.values[n.name] == t.fresh[0].values[n.name]
	})
	// With a bug, a candidate may not note its own vote, so a name that leaves no doubt is enough.
	l.votedFor = append(named(candidates, usual, similar), append(named(all, usual), number{})...)[0]
	if !l.votedFor.exists() && (len(t.campaigning) > 0 || len(t.settled) > 0) {
		return "votedFor: no integer field with a name like that holds a candidate's own number. Renaming yours may be enough"
	}
	return ""
}

const usualRole string = "^(cur.*|my|raft|server|node|peer)?(role|state|status)$"

// findCandidateRole is for a trial without a leader. Reports would otherwise say that nobody has been a candidate.
func (l *Layout) findCandidateRole(t *trial) {
	if len(t.campaigning) == 0 {
		return
	}
	values := t.campaigning[0].values
	candidates := narrow(t.numbers(nil, nil, 0), t.campaigning, func(n number, o observation) bool {
		return values[n.name] != nil && o.values[n.name] == values[n.name]
	})
	candidates = narrow(candidates, t.fresh, func(n number, o observation) bool {
		return o.values[n.name] != values[n.name]
	})
	if found := named(candidates, usualRole); found != nil {
		l.role, l.candidate = found[0].path, values[found[0].name]
	}
}

func (l *Layout) findRole(t *trial) string {
	all := joined(t.settled, t.fresh, t.campaigning, t.electing, t.ahead, t.compacted)
	var leader observation
	for _, o := range all {
		if o.isLeader && leader.values == nil {
			leader = o
		}
	}
	if leader.values == nil {
		l.asksForRole = t.canAskForRole
		l.findCandidateRole(t)
		return ""
	}
	candidates := narrow(t.numbers(nil, nil, 0), all, func(n number, o observation) bool {
		return leader.values[n.name] != nil && (o.values[n.name] == leader.values[n.name]) == o.isLeader
	})
	l.role = choose(candidates, usualRole, "role|stat|ident|type|leader").path
	if !l.role.exists() {
		return "the role: no field has one value exactly when GetState() says that the server leads"
	}
	l.leader = leader.values[l.role.name]
	for _, o := range t.campaigning {
		if value := o.values[l.role.name]; !o.isLeader && value != t.fresh[0].values[l.role.name] {
			l.candidate = value
		}
	}
	if l.candidate == nil {
		l.candidate = l.thirdRoleOfSenders(t)
	}
	return ""
}

// thirdRoleOfSenders is for a server whose first request is a pre-vote. It returns the role in which servers with their
// own vote have sent requests, apart from a leader's and a new server's; nil unless there is exactly one.
func (l *Layout) thirdRoleOfSenders(t *trial) (role any) {
	for _, sendings := range t.sendings {
		for _, s := range sendings {
			value := s.values[l.role.name]
			if s.sender[l.term.name] == 0 || s.sender[l.votedFor.name]+l.votedFor.offset != s.server ||
				value == nil || value == l.leader || value == t.fresh[0].values[l.role.name] {
				continue
			}
			if role != nil && role != value {
				return nil
			}
			role = value
		}
	}
	return role
}

func (l *Layout) findCommit(t *trial) string {
	var known []observation
	for _, o := range joined(t.settled, t.ahead) {
		if o.committed > 0 {
			known = append(known, o)
		}
	}
	if !l.log.exists() {
		return ""
	}
	truth := func(o observation) int { return l.indexIn(o, o.committed) }
	offsets := []int{0, 1, -1}
	if known == nil {
		// Nothing was applied, so only the first value and the name can tell.
		known, truth, offsets = t.fresh, func(observation) int { return 0 }, []int{0, 1}
	}
	candidates := t.numbers(known, truth, offsets...)
	l.commit = append(named(candidates, "^commit(ted)?(index|idx)?$", "^(my|last|v)commit(ted)?(index|idx)?$", "com+it"), number{})[0]
	if !l.commit.exists() {
		return "commitIndex: no integer field with a name like that follows the committed entries. Renaming yours may be enough"
	}
	return ""
}
