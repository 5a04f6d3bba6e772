// Package rand draws what MIT's nrand reads from the run's seed.
package rand

import (
	"io"

	"quorum/sim"
)

type reader struct{}

func (reader) Read(p []byte) (int, error) { return Read(p) }

var Reader io.Reader = reader{}

func Read(p []byte) (int, error) { return sim.Random().Read(p) }

func Text() string {
	const alphabet string = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	text := make([]byte, 26)
	for index := range text {
		text[index] = alphabet[sim.Random().Intn(len(alphabet))]
	}
	return string(text)
}
