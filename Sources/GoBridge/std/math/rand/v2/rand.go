// Package rand does for math/rand/v2 what its parent does for math/rand.
package rand

import "quorum/sim"

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

func N[Int integer](n Int) Int {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return Int(Uint64() % uint64(n))
}

func ExpFloat64() float64                { return sim.Random().ExpFloat64() }
func Float32() float32                   { return sim.Random().Float32() }
func Float64() float64                   { return sim.Random().Float64() }
func Int() int                           { return sim.Random().Int() }
func Int32() int32                       { return sim.Random().Int31() }
func Int32N(n int32) int32               { return N(n) }
func Int64() int64                       { return sim.Random().Int63() }
func Int64N(n int64) int64               { return N(n) }
func IntN(n int) int                     { return N(n) }
func NormFloat64() float64               { return sim.Random().NormFloat64() }
func Perm(n int) []int                   { return sim.Random().Perm(n) }
func Shuffle(n int, swap func(i, j int)) { sim.Random().Shuffle(n, swap) }
func Uint() uint                         { return uint(Uint64()) }
func Uint32() uint32                     { return sim.Random().Uint32() }
func Uint32N(n uint32) uint32            { return N(n) }
func Uint64() uint64                     { return sim.Random().Uint64() }
func Uint64N(n uint64) uint64            { return N(n) }
func UintN(n uint) uint                  { return N(n) }
