package builder

import (
	"go/ast"
	"path/filepath"
	"strings"
)

// edition returns the ways in which the solution's own edition of MIT's tester reads applyCh. See node.Edition.
//
// Any sign of an edition after 2021 makes the tests strict, so adding an old config.go to a newer lab gains nothing.
func (s *solution) edition() (callsCondInstall, isStrict bool) {
	isRecent := strings.HasPrefix(s.module.name, "6.5840")
	for _, p := range s.packages {
		isRecent = isRecent || filepath.Base(p.folder) == "tester1"
	}
	uses := map[string]bool{}
	for _, tree := range s.raft.testers {
		ast.Inspect(tree, func(node ast.Node) bool {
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
