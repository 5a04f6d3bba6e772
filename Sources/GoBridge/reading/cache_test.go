package reading

import (
	"math/rand"
	"reflect"
	"testing"

	"quorum/node"
)

type (
	testEntry struct{ term, index int }
	durable   struct {
		term int32
		log  []testEntry
	}
	testRaft struct {
		disk   *durable
		role   any
		commit int
	}
)

func testLayout() *Layout {
	at := func(steps ...int) number { return number{path: path{"a name", steps}} }
	return &Layout{
		term: at(0, 0), log: at(0, 1).path, role: at(1).path, commit: number{at(2).path, -1},
		snapshotIndex: at(0, 1, firstElement, 1), snapshotTerm: at(0, 1, firstElement, 0),
		leader: "lead\ner", candidate: 2, termsOfRequests: map[string][]string{"Vote": {"Term", ""}, "Other": nil},
	}
}

func TestCacheSeesEachChange(t *testing.T) {
	l, rf, random := testLayout(), &testRaft{disk: &durable{}}, rand.New(rand.NewSource(1))
	n := &node.Node{Raft: reflect.ValueOf(rf)}
	changes := []func(int){
		func(int) {},
		func(value int) { rf.commit = value },
		func(value int) { rf.disk.term = int32(value) },
		func(value int) { rf.role = []any{nil, l.leader, l.candidate, &rf.commit}[value%4] },
		func(value int) { rf.disk = &durable{int32(value), rf.disk.log} },
		func(value int) { rf.disk.log = append(rf.disk.log, testEntry{value, value}) },
		func(value int) { rf.disk.log = rf.disk.log[:value%(len(rf.disk.log)+1)] },
		func(value int) { rf.disk.log = rf.disk.log[value%(len(rf.disk.log)+1):] },
		func(value int) {
			if len(rf.disk.log) > 0 {
				rf.disk.log[0].index = value
			}
		},
	}
	var cache Cache
	for step := 0; step < 20_000; step++ {
		changes[random.Intn(len(changes))](random.Intn(6))
		got, log := cache.Read(l, n)
		if expected, _ := l.Read(n); got != expected || log.slice.Len() != len(rf.disk.log) {
			t.Fatalf("in step %d, the cache has %v instead of %v", step, got, expected)
		}
	}
}

func TestALayoutCanBeSaved(t *testing.T) {
	for _, saved := range []Layout{*testLayout(), {leader: true, lostFields: []string{"invalid"}}, {}} {
		var loaded Layout
		rest := fill(reflect.ValueOf(&loaded).Elem(), flatten(nil, reflect.ValueOf(saved)))
		if len(rest) > 0 || !reflect.DeepEqual(loaded, saved) {
			t.Errorf("%v was loaded as %v", saved, loaded)
		}
	}
}
