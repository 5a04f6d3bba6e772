// Package kvtest has the names of MIT's package that a solution needs, and one that the tests must leave out.
package kvtest

import (
	"math/rand"
	"strconv"
	"testing"

	"6.5840/kvsrv1/rpc"
)

type IKVClerk interface {
	Get(string) (string, rpc.Tversion, rpc.Err)
	Put(string, string, rpc.Tversion) rpc.Err
}

func RandValue(length int) string { return strconv.FormatInt(1<<62|rand.Int63(), 36)[:length] }

func MakeTest(t *testing.T) { t.Parallel() }
