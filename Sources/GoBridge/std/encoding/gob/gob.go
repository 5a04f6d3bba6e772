// Package gob notes the types that a solution registers, so that a message can name one to another process. It also has
// a quicker encoder.
package gob

import (
	"io"

	"quorum/codec"
)

type Encoder = codec.Encoder

func NewEncoder(w io.Writer) *Encoder { return codec.NewEncoder(w) }

func Register(value any) { codec.Register(value) }

func RegisterName(name string, value any) { codec.RegisterName(name, value) }
