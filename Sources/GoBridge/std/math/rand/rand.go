// Package rand draws a solution's random numbers from the run's seed.
package rand

import (
	"math/rand"

	"quorum/sim"
)

// Seed does nothing. MIT's servers share one generator, so a fixed seed does not give them equal numbers either.
func Seed(int64) {}

func NewSource(seed int64) rand.Source   { return sim.NewSource(seed) }
func ExpFloat64() float64                { return sim.Random().ExpFloat64() }
func Float32() float32                   { return sim.Random().Float32() }
func Float64() float64                   { return sim.Random().Float64() }
func Int() int                           { return sim.Random().Int() }
func Int31() int32                       { return sim.Random().Int31() }
func Int31n(n int32) int32               { return sim.Random().Int31n(n) }
func Int63() int64                       { return sim.Random().Int63() }
func Int63n(n int64) int64               { return sim.Random().Int63n(n) }
func Intn(n int) int                     { return sim.Random().Intn(n) }
func NormFloat64() float64               { return sim.Random().NormFloat64() }
func Perm(n int) []int                   { return sim.Random().Perm(n) }
func Read(p []byte) (int, error)         { return sim.Random().Read(p) }
func Shuffle(n int, swap func(i, j int)) { sim.Random().Shuffle(n, swap) }
func Uint32() uint32                     { return sim.Random().Uint32() }
func Uint64() uint64                     { return sim.Random().Uint64() }
