package builder

import (
	"go/parser"
	"go/token"
	"os"
	"strings"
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
			raft: &pkg{testers: []*file{{ast: tree}}},
		}
		if calls, isStrict := s.edition(); calls != c.callsCondInstall || isStrict != c.isStrict {
			t.Errorf("%+v gives %v and %v", c, calls, isStrict)
		}
	}
}

func TestCourseChoosesEdition(t *testing.T) {
	const snapshot string = "func (rf *Raft) Snapshot(int, []byte) {}"
	for _, c := range []struct {
		choice, tester, method, problem string
		callsCondInstall, isStrict      bool
	}{
		{"2021", "cfg.ingestSnap()", snapshot, "", true, false},
		{"2022", "", snapshot, "", true, true},
		{"2023", "", snapshot, "", false, true},
		{"", "", snapshot, "", true, false},
		{"strict", "cfg.ingestSnap()", snapshot, "", true, true},
		{"strict", "", "", "", true, true},
		{"strict", "", snapshot, "mit-go-2021", true, true},
		{"latest", "", snapshot, "Set it to a year", true, false},
	} {
		t.Setenv(editionVariable, c.choice)
		folder := t.TempDir()
		tester := `package raft; import "testing"; func apply() { rf.Snapshot(); rf.CondInstallSnapshot(); `
		if err := write(folder, map[string]string{
			"go.mod":         "module 6.824",
			"raft/raft.go":   "package raft; func Make(a, b, c, d int) {}; " + c.method,
			"raft/config.go": tester + c.tester + " }",
		}); err != nil {
			t.Fatal(err)
		}
		err := CheckEdition(os.DirFS(".."), folder)
		if (err == nil) != (c.problem == "") ||
			err != nil && (!strings.Contains(err.Error(), c.problem) || Status(err) != 2) {
			t.Errorf("%+v gives %v", c, err)
		}
		s, err := read(os.DirFS(".."), folder, "", []string{"raft"})
		if err != nil {
			t.Fatal(err)
		}
		if calls, isStrict := s.edition(); calls != c.callsCondInstall || isStrict != c.isStrict {
			t.Errorf("%+v gives %v and %v", c, calls, isStrict)
		}
	}
}
