package sim

import (
	"fmt"
	"math/rand"
	"reflect"
	"sort"
)

// Source is SplitMix64. Seeding math/rand's own generator takes longer than a whole step.
type Source uint64

// Uint64 returns the next number.
func (s *Source) Uint64() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Int63 implements rand.Source.
func (s *Source) Int63() int64 { return int64(s.Uint64() >> 1) }

// Seed implements rand.Source.
func (s *Source) Seed(seed int64) { *s = Source(seed ^ Salt()) }

// NewSource returns a generator.
func NewSource(seed int64) *Source {
	source := new(Source)
	source.Seed(seed)
	return source
}

// Salt returns what to mix into a generator's seed. MIT's servers share a package-level generator, and so draw different
// numbers from it even if its seed is fixed. Here each server has its own, which therefore gets a seed of its own.
func Salt() int64 {
	if current.isInitialising {
		return Random().Int63()
	}
	return 0
}

// Random returns the generator of the caller's server. An inspection gets another, so that it cannot change the run.
func Random() *rand.Rand {
	if running == nil {
		return rand.New(new(Source))
	}
	return current.random
}

// Shuffle puts keys into an order that depends only on their values and on the seed.
func Shuffle[K any](keys []K) {
	sort.Slice(keys, func(i, j int) bool { return IsLess(reflect.ValueOf(keys[i]), reflect.ValueOf(keys[j])) })
	Random().Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
}

// IsLess orders the keys of a map.
func IsLess(a, b reflect.Value) bool {
	if a.CanInt() && b.CanInt() {
		return a.Int() < b.Int()
	}
	return fmt.Sprintf("%#v", a) < fmt.Sprintf("%#v", b)
}

// MapLoop replaces a range over a map.
type MapLoop[K comparable, V any] struct {
	items map[K]V
	keys  []K
}

// RangeMap returns the loop, and zero values with which to declare its variables.
func RangeMap[K comparable, V any](items map[K]V) (loop *MapLoop[K, V], key K, value V) {
	loop = &MapLoop[K, V]{items: items}
	for key := range items {
		loop.keys = append(loop.keys, key)
	}
	Shuffle(loop.keys)
	return loop, key, value
}

// Next sets the variables that are not nil to the next item that has not been deleted.
func (l *MapLoop[K, V]) Next(key *K, value *V) bool {
	for len(l.keys) > 0 {
		next := l.keys[0]
		l.keys = l.keys[1:]
		item, exists := l.items[next]
		if !exists {
			continue
		}
		if key != nil {
			*key = next
		}
		if value != nil {
			*value = item
		}
		return true
	}
	return false
}
