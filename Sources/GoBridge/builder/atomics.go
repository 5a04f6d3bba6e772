package builder

import (
	"go/ast"
	"go/token"
	"go/types"
)

// atomicCall lets package sim interrupt a goroutine right before an atomic operation, once its operands are known.
func (r *rewriter) atomicCall(call *ast.CallExpr) string {
	var name *ast.Ident
	switch function := unwrapped(call.Fun).(type) {
	case *ast.Ident:
		name = function
	case *ast.SelectorExpr:
		name = function.Sel
	}
	function, isFunction := r.pkg.info.Uses[name].(*types.Func)
	if !isFunction || function.Pkg() == nil || function.Pkg().Path() != "sync/atomic" {
		return ""
	}
	if last := len(call.Args) - 1; last >= 0 && r.hasOwnType(call.Args[last]) {
		text := r.render(call.Fun) + "("
		for _, argument := range call.Args[:last] {
			text += r.placed(argument) + ", "
		}
		return text + "_q.Atomic(" + r.placed(call.Args[last]) + "))"
	}
	return "_q.Atomic(" + r.placed(call.Fun) + ")" + r.at(call.Lparen) + r.renderWithin(call, call.Lparen)
}

// hasOwnType says whether an argument is one value, whose type does not come from its parameter.
func (r *rewriter) hasOwnType(argument ast.Expr) bool {
	kind := r.pkg.info.Types[argument]
	_, isTuple := kind.Type.(*types.Tuple)
	hasOwnType := kind.Value == nil && !kind.IsNil() && !isTuple
	ast.Inspect(argument, func(node ast.Node) bool {
		if shift, isBinary := node.(*ast.BinaryExpr); isBinary && (shift.Op == token.SHL || shift.Op == token.SHR) {
			hasOwnType = false
		}
		return true
	})
	return hasOwnType
}
