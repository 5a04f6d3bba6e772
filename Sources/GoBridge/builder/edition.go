package builder

import (
	"errors"
	"fmt"
	"go/ast"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// editionVariable lets a course choose the edition of MIT's tester, because a student chooses the solution's files.
// With a year, those files do not count. With "strict", they do, unless they choose the lenient edition of 2021.
const editionVariable string = "QUORUM_MIT_EDITION"

// CheckEdition returns an error if the course has not chosen an edition, and the solution's own must not be trusted.
// Testing it as a later one instead could blame a solution for what its lab allowed.
func CheckEdition(bridge fs.FS, folder string) error {
	choice := os.Getenv(editionVariable)
	if year, _ := strconv.Atoi(choice); choice == "" || year >= 2021 {
		return nil
	} else if choice != "strict" {
		return fmt.Errorf("%s is %q. Set it to a year from 2021 on, or unset it", editionVariable, choice)
	}
	// Build reports a solution that cannot be read.
	if s, err := read(bridge, folder, "", []string{"raft"}); err != nil || !s.isTestedLeniently() {
		return nil
	}
	return errors.New("the solution looks like one for MIT's tester of 2021, which is more lenient with snapshots " +
		"than later ones, and the course names no year.\n" +
		"The instructor must add the skeleton's year to the setting 'forms', as in mit-go-2021 or mit-go-2025.\n" +
		"If your skeleton is newer, hand in its own go.mod and tester instead.")
}

// isTestedLeniently is false for a Raft without Snapshot, on which no test with snapshots can run.
func (s *solution) isTestedLeniently() bool {
	_, isStrict := s.ownEdition()
	for _, f := range s.raft.files {
		for _, declaration := range f.ast.Decls {
			if method, is := declaration.(*ast.FuncDecl); is && method.Recv != nil && method.Name.Name == "Snapshot" {
				return !isStrict
			}
		}
	}
	return false
}

// edition returns the ways in which MIT's tester reads applyCh. See node.Edition.
func (s *solution) edition() (callsCondInstall, isStrict bool) {
	if year, err := strconv.Atoi(os.Getenv(editionVariable)); err == nil {
		return year <= 2022, year >= 2022
	}
	callsCondInstall, isStrict = s.ownEdition()
	return callsCondInstall, isStrict || os.Getenv(editionVariable) == "strict"
}

// ownEdition is the edition that the solution's files show. Any sign of one after 2021 makes the tests strict.
func (s *solution) ownEdition() (callsCondInstall, isStrict bool) {
	isRecent := strings.HasPrefix(s.module.name, "6.5840")
	for _, p := range s.packages {
		isRecent = isRecent || filepath.Base(p.folder) == "tester1"
	}
	uses := map[string]bool{}
	for index := 0; s.raft != nil && index < len(s.raft.testers); index++ {
		ast.Inspect(s.raft.testers[index].ast, func(node ast.Node) bool {
			if selector, isSelector := node.(*ast.SelectorExpr); isSelector {
				uses[selector.Sel.Name] = true
			}
			return true
		})
	}
	// The tester has had ingestSnap since 2022. One that never takes a snapshot says nothing about them.
	callsCondInstall = uses["CondInstallSnapshot"] || !uses["Snapshot"] && !isRecent
	return callsCondInstall, isRecent || uses["ingestSnap"] || !callsCondInstall
}
