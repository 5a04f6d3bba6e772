package builder

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

func TestEdition(t *testing.T) {
	const of2021, of2023 string = "rf.Snapshot(); rf.CondInstallSnapshot()", "rf.Snapshot(); cfg.ingestSnap()"
	for _, c := range []struct {
		module, imported, tester   string
		callsCondInstall, isStrict bool
	}{
		{"6.824", "labgob", "", true, false},
		{"6.824", "labgob", "rf.Start() /* rf.Snapshot() */", true, false},
		{"6.824", "labgob", of2021, true, false},
		{"6.824", "labgob", of2021 + "; cfg.ingestSnap()", true, true},
		{"6.824", "labgob", of2023 + " /* rf.CondInstallSnapshot() */", false, true},
		{"6.5840", "labgob", "", false, true},
		{"renamed", "tester1", "", false, true},
		// An old tester does not make a newer lab lenient.
		{"6.5840", "labgob", of2021, true, true},
		{"6.824", "tester1", of2021, true, true},
	} {
		tree, err := parser.ParseFile(token.NewFileSet(), "", "package raft; func apply() { "+c.tester+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		s := solution{
			module: module{name: c.module}, packages: []*pkg{{folder: "src/" + c.imported}},
			raft: &pkg{testers: []*ast.File{tree}},
		}
		if calls, isStrict := s.edition(); calls != c.callsCondInstall || isStrict != c.isStrict {
			t.Errorf("%+v gives %v and %v", c, calls, isStrict)
		}
	}
}
