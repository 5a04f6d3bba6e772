// Package gob notes the types that a solution registers, so that a message can name one to another process.
package gob

import (
	"encoding/gob"

	"quorum/codec"
)

func Register(value any) {
	gob.Register(value)
	codec.Register(value)
}

func RegisterName(name string, value any) {
	gob.RegisterName(name, value)
	codec.Register(value)
}
