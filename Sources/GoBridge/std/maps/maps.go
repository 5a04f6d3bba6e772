// Package maps lets the seed decide the order in which a function visits a map.
package maps

import "quorum/sim"

func All[Map ~map[K]V, K comparable, V any](items Map) func(func(K, V) bool) {
	return func(yield func(K, V) bool) {
		for loop, key, value := sim.RangeMap(map[K]V(items)); loop.Next(&key, &value) && yield(key, value); {
		}
	}
}

func Keys[Map ~map[K]V, K comparable, V any](items Map) func(func(K) bool) {
	return func(yield func(K) bool) { All(items)(func(key K, _ V) bool { return yield(key) }) }
}

func Values[Map ~map[K]V, K comparable, V any](items Map) func(func(V) bool) {
	return func(yield func(V) bool) { All(items)(func(_ K, value V) bool { return yield(value) }) }
}

func DeleteFunc[Map ~map[K]V, K comparable, V any](items Map, isUnwanted func(K, V) bool) {
	All(items)(func(key K, value V) bool {
		if isUnwanted(key, value) {
			delete(items, key)
		}
		return true
	})
}
