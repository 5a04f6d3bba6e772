// Package uuid stands in for github.com/google/uuid, with which many solutions name their locks and requests. The
// run's seed decides all its identifiers.
package uuid

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strings"

	"quorum/std/crypto/rand"
)

type UUID [16]byte

var Nil UUID

func New() (id UUID) {
	_, _ = rand.Read(id[:])
	// These bits say that it is a random one.
	id[6], id[8] = id[6]&0x0f|0x40, id[8]&0x3f|0x80
	return id
}

func NewString() string        { return New().String() }
func NewRandom() (UUID, error) { return New(), nil }
func NewUUID() (UUID, error)   { return New(), nil }
func NewV7() (UUID, error)     { return New(), nil }

func Must(id UUID, err error) UUID {
	if err != nil {
		panic(err)
	}
	return id
}

func Parse(text string) (id UUID, err error) {
	bytes, err := hex.DecodeString(strings.ReplaceAll(text, "-", ""))
	if err != nil || len(bytes) != len(id) {
		return Nil, fmt.Errorf("%q is not a UUID", text)
	}
	return *(*UUID)(bytes), nil
}

func MustParse(text string) UUID { return Must(Parse(text)) }

func (id UUID) ID() uint32 { return binary.BigEndian.Uint32(id[:]) }

func (id UUID) String() string {
	return fmt.Sprintf("%x-%x-%x-%x-%x", id[:4], id[4:6], id[6:8], id[8:10], id[10:])
}
