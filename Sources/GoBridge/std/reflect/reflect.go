// Package reflect lets the seed decide the order in which reflection visits a map.
package reflect

import (
	"reflect"
	"sort"

	"quorum/sim"
)

// ValueMethods has the methods that replace those of reflect.Value. The builder converts their receiver to this type.
type ValueMethods reflect.Value

func (v ValueMethods) MapKeys() []reflect.Value {
	keys := reflect.Value(v).MapKeys()
	sort.Slice(keys, func(i, j int) bool { return sim.IsLess(keys[i], keys[j]) })
	sim.Random().Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	return keys
}

func (v ValueMethods) MapRange() *MapIter {
	return &MapIter{items: reflect.Value(v), keys: v.MapKeys()}
}

type MapIter struct {
	items, key reflect.Value
	keys       []reflect.Value
}

func (m *MapIter) Key() reflect.Value   { return m.key }
func (m *MapIter) Value() reflect.Value { return m.items.MapIndex(m.key) }

func (m *MapIter) Next() bool {
	for len(m.keys) > 0 {
		if m.key, m.keys = m.keys[0], m.keys[1:]; m.Value().IsValid() {
			return true
		}
	}
	return false
}
