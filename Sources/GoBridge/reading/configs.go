package reading

import (
	"reflect"
	"strconv"

	"quorum/node"
	"quorum/sim"
)

// Configs finds the values of MIT's type Config in a server of the shard controller or of a group.
type Configs struct {
	server reflect.Value
	// lists leads to slices and maps of them, and singles to single ones.
	lists, singles []path
}

// FindConfigs looks at a server that has started.
func FindConfigs(n *node.Node) *Configs {
	c := &Configs{server: n.Instance}
	c.search(n.Instance, path{}, indirect(n.Raft).Type())
	return c
}

func (c *Configs) search(v reflect.Value, p path, raft reflect.Type) {
	switch t := v.Type(); {
	case isConfig(t):
		c.singles = append(c.singles, p)
	case (t.Kind() == reflect.Slice || t.Kind() == reflect.Map && t.Key().Kind() == reflect.Int) && isConfig(t.Elem()):
		c.lists = append(c.lists, p)
	default:
		// A clerk's configuration is not the server's.
		if v = indirect(v); v.Kind() != reflect.Struct || len(p.steps) == 4 || v.Type() == raft || v.Type().Name() == "Clerk" {
			return
		}
		for index := 0; index < v.NumField(); index++ {
			c.search(v.Field(index), p.then("."+v.Type().Field(index).Name, index), raft)
		}
	}
}

func isConfig(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || t.Name() != "Config" {
		return false
	}
	number, _ := t.FieldByName("Num")
	shards, _ := t.FieldByName("Shards")
	groups, _ := t.FieldByName("Groups")
	return number.Type == reflect.TypeOf(0) && groups.Type == reflect.TypeOf(map[int][]string{}) &&
		shards.Type != nil && shards.Type.Kind() == reflect.Array && shards.Type.Elem().Kind() == reflect.Int
}

// longest returns the invalid value if there is no list. A skeleton's list may be left over beside the real one.
func (c *Configs) longest() (longest reflect.Value) {
	for _, p := range c.lists {
		if list := p.follow(c.server); list.IsValid() && (!longest.IsValid() || list.Len() > longest.Len()) {
			longest = list
		}
	}
	return longest
}

func element(list reflect.Value, index int) reflect.Value {
	if list.Kind() == reflect.Map {
		return indirect(list.MapIndex(reflect.ValueOf(index).Convert(list.Type().Key())))
	}
	return indirect(list.Index(index))
}

// Count returns the length of All.
func (c *Configs) Count() int {
	if list := c.longest(); list.IsValid() {
		return list.Len()
	}
	return 0
}

// All returns a controller's configurations.
func (c *Configs) All() (all []*node.Config) {
	for list, index := c.longest(), 0; list.IsValid() && index < list.Len(); index++ {
		all = append(all, node.ConfigOf(element(list, index)))
	}
	return all
}

// Newest returns the configuration with the highest number, if that differs from a known one. It may be one that the
// server has fetched but not applied.
func (c *Configs) Newest(known int) *node.Config {
	newest, highest := reflect.Value{}, 0
	consider := func(v reflect.Value) {
		if v.IsValid() && int(v.FieldByName("Num").Int()) > highest {
			newest, highest = v, int(v.FieldByName("Num").Int())
		}
	}
	for _, p := range c.singles {
		consider(p.follow(c.server))
	}
	if count := c.Count(); count > 0 {
		consider(element(c.longest(), count-1))
	}
	if highest == known {
		return nil
	}
	return node.ConfigOf(newest)
}

// checkConfigs lets groups join a controller, and notes if its queries return what none of its lists holds.
func (l *Layout) checkConfigs(solution *node.Solution) {
	c := &cluster{solution: solution, didRun: func(*member) {}}
	defer c.end()
	c.startService("master", "masterClerk", -1)
	const joins int = 3
	var last *node.Config
	for group := 1; group <= joins; group++ {
		_, isDone := c.perform(node.Operation{Operation: "join", Joining: map[int][]string{group: {strconv.Itoa(group)}}})
		result, isAnswered := c.perform(node.Operation{Operation: "query", Number: -1})
		if !isDone || !isAnswered {
			l.noteRunaway(c.failure)
			return
		}
		last = result.Config
	}
	for _, m := range c.servers {
		if all := FindConfigs(m.Node).All(); len(all) == joins+1 && reflect.DeepEqual(all[joins], last) {
			return
		}
	}
	// Other numbers are a bug, which the tests report without reading anything.
	l.HidesConfigs = last.Number == joins
}

func (l *Layout) noteRunaway(failure *sim.Failure) {
	if failure != nil && failure.IsMeasured {
		l.Runaway = failure
	}
}
