//go:build go1.22

package rand

import (
	"math/rand/v2"

	"quorum/sim"
)

func NewPCG(first, second uint64) *rand.PCG { return rand.NewPCG(first^uint64(sim.Salt()), second) }

func NewChaCha8(seed [32]byte) *rand.ChaCha8 {
	salt := sim.Salt()
	for index := 0; index < 8; index++ {
		seed[index] ^= byte(salt >> (8 * index))
	}
	return rand.NewChaCha8(seed)
}
