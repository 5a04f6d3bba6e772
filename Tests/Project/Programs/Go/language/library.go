package raft

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/ioutil"
	"log"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"time"
)

// laterChecks has the checks of the files that older releases leave out.
var laterChecks []func()

// ownContext is cancelled by a channel that package context does not know.
type ownContext struct {
	context.Context
	done signal
}

func (c ownContext) Done() <-chan struct{} { return c.done }

func (c ownContext) Err() error {
	select {
	case <-c.done:
		return context.Canceled
	default:
		return nil
	}
}

// checkLibrary also uses what solutions commonly do, none of which may be refused.
func checkLibrary() {
	var buffer bytes.Buffer
	_, file, _, _ := runtime.Caller(0)
	fmt.Fprint(&buffer, strings.ToUpper(filepath.Base(file)), strconv.Itoa(int(math.Max(1, 2))),
		os.Getenv("NO_SUCH_NAME"))
	expect("LIBRARY.GO2 true true", buffer.String(), len(debug.Stack()) > 0, os.Getpid() > 0)
	log.SetFlags(log.Flags() &^ log.Ldate)
	_, err := os.Stat("no such file")
	expect("true 1s", errors.Is(err, os.ErrNotExist), time.Unix(1, 0).Sub(time.Unix(0, 0)).Round(time.Second))

	folder, err := ioutil.TempDir("", "language")
	expect("<nil> <nil> <nil>", err, ioutil.WriteFile(filepath.Join(folder, "log"), nil, 0o644), os.RemoveAll(folder))

	items := reflect.ValueOf(counts{"a": 1, "b": 2})
	var got []string
	for _, key := range items.MapKeys() {
		got = append(got, key.String())
	}
	for item := items.MapRange(); item.Next(); {
		got = append(got, fmt.Sprint(item.Key(), item.Value()))
	}
	sort.Strings(got)
	expect("[a a 1 b b 2]", got)

	parent := ownContext{context.Background(), make(signal)}
	child, cancel := context.WithCancel(parent)
	defer cancel()
	close(parent.done)
	<-child.Done()
	expect("context canceled", child.Err())

	for _, check := range laterChecks {
		check()
	}
}
