package builder

import "go/ast"

// watched adds the hook by which package sim finds a runaway to a function or a loop that has no other.
func (r *rewriter) watched(node ast.Node) string {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Body != nil {
			return r.withPrologue(n, n.Body, "_q.BeginFunction();")
		}
	case *ast.FuncLit:
		return r.withPrologue(n, n.Body, "_q.BeginFunction();")
	case *ast.RangeStmt:
		return r.withPrologue(n, n.Body, "_q.BeginIteration();")
	}
	return ""
}
