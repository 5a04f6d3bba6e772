package builder

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

// future is a standard library with names that no release has yet, and the bridge's replacements for it.
var future map[string]string = map[string]string{
	"sync": `package sync; type Mutex struct{}; func (*Mutex) Lock() {}; func (*Mutex) LockWithin() {}
		type Barrier struct{}; func Parallel() {}; var Default Mutex; const Most = 1
		type Map struct{}; func (*Map) Load() {}; func (*Map) All() {}`,
	"quorum/std/sync": `package sync; type Map struct{}; func (*Map) Load() {}
		type Mutex struct{}; func (*Mutex) Lock() {}`,
	"sync/atomic":  `package atomic; type Int32 struct{}; func (*Int32) Load() {}; func (*Int32) Wait() {}`,
	"strings":      `package strings; func Reverse() {}`,
	"hash/maphash": `package maphash; func MakeSeed() {}`,
	"reflect": `package reflect; type Value struct{}; func (Value) Len() {}
		func (Value) MapKeys() {}; func (Value) Recv() {}`,
	"quorum/std/reflect": `package reflect; type ValueMethods struct{}; func (ValueMethods) MapKeys() {}`,
}

func TestUnknownNamesOfTheLibraryAreRefused(t *testing.T) {
	for statement, refused := range map[string]string{
		"new(sync.Mutex).Lock()":                 "",
		"_ = sync.Most":                          "",
		"new(atomic.Int32).Load()":               "",
		"strings.Reverse()":                      "",
		"reflect.Value{}.Len()":                  "",
		"reflect.Value{}.MapKeys()":              "",
		"new(sync.Map).Load()":                   "",
		"new(sync.Map).All()":                    "sync.Map.All",
		"sync.Parallel()":                        "sync.Parallel",
		"_ = &sync.Default":                      "sync.Default",
		"var _ sync.Barrier":                     "sync.Barrier",
		"new(struct{ sync.Mutex }).LockWithin()": "sync.Mutex.LockWithin",
		"_ = (*atomic.Int32).Wait":               "sync/atomic.Int32.Wait",
		"maphash.MakeSeed(); sync.Parallel()":    "hash/maphash.MakeSeed",
		"reflect.Value{}.Recv()":                 "reflect.Value.Recv",
		"new(struct{ reflect.Value }).MapKeys()": "reflect.Value.MapKeys",
	} {
		s := &solution{fset: token.NewFileSet()}
		var check func(path, text string) *pkg
		library := func(path string) *types.Package {
			if future[path] == "" {
				return nil
			}
			return check(path, future[path]).types
		}
		check = func(path, text string) *pkg {
			tree, err := parser.ParseFile(s.fset, "raft.go", text, 0)
			if err != nil {
				t.Fatal(err)
			}
			p := &pkg{info: &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}}
			configuration := types.Config{
				Importer: importFunc(func(path string) (*types.Package, error) { return library(path), nil }),
				Error: func(err error) {
					if !err.(types.Error).Soft {
						t.Fatal(err)
					}
				},
			}
			p.types, _ = configuration.Check(path, s.fset, []*ast.File{tree}, p.info)
			return p
		}
		s.packages = []*pkg{check("quorum/solution/p0",
			`package raft; import ("hash/maphash"; "reflect"; "strings"; "sync"; "sync/atomic")`+
				"\nfunc f() { "+statement+" }")}
		err := s.checkLibrary(library)
		if (err == nil) != (refused == "") ||
			err != nil && !(strings.HasPrefix(err.Error(), "raft.go:2:") &&
				strings.Contains(err.Error(), " uses "+refused+",")) {
			t.Errorf("%s: expected a refusal of %q, got %v", statement, refused, err)
		}
	}
}
