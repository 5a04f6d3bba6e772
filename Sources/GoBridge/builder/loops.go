package builder

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// What a loop does decides how it is simulated, and not which of Go's spellings it has.

// loopEntry returns what must precede a statement, which is "" unless a loop that calls sim.Turn begins there.
func (r *rewriter) loopEntry(statement ast.Stmt) string {
	switch s := statement.(type) {
	case *ast.LabeledStmt:
		// Nothing may come between a loop and its label.
		entry := ""
		if _, isLabelled := s.Stmt.(*ast.LabeledStmt); !isLabelled {
			entry = r.loopEntry(s.Stmt)
		}
		if r.isJumpedBackTo(s.Label) {
			entry += fmt.Sprintf("_q.EnterLoop(%d); ", s.Pos())
		}
		return entry
	case *ast.ForStmt:
		if !isCounted(s) {
			return fmt.Sprintf("_q.EnterLoop(%d); ", s.Pos())
		}
	}
	return ""
}

func (r *rewriter) labelledStatement(s *ast.LabeledStmt) string {
	entry := r.loopEntry(s)
	if entry == "" {
		return ""
	}
	if loop, isLoop := s.Stmt.(*ast.ForStmt); isLoop {
		return entry + s.Label.Name + ": " + r.forStatement(loop)
	}
	return entry + r.at(s.Pos()) + r.renderWithin(s, s.Pos())
}

func (r *rewriter) forStatement(s *ast.ForStmt) string {
	prologue := fmt.Sprintf("_q.Turn(%d);", s.Pos())
	if isCounted(s) {
		prologue = "_q.Count();"
	} else if receives(s.Body) {
		prologue = "_q.Rest(); " + prologue
	}
	return r.at(s.Pos()) + r.withPrologue(s, s.Body, prologue)
}

// jump rewrites a goto that makes a loop.
func (r *rewriter) jump(s *ast.BranchStmt) string {
	if s.Tok != token.GOTO || r.pkg.info.Uses[s.Label].Pos() > s.Pos() {
		return ""
	}
	return fmt.Sprintf("{ _q.Turn(%d); goto %s }", r.pkg.info.Uses[s.Label].Pos(), s.Label.Name)
}

func (r *rewriter) isJumpedBackTo(label *ast.Ident) bool {
	return has(r.file.ast, func(node ast.Node) bool {
		jump, isJump := node.(*ast.BranchStmt)
		return isJump && r.jump(jump) != "" && r.pkg.info.Uses[jump.Label].Pos() == label.Pos()
	})
}

// isCounted says whether a counter ends the loop, so that it cannot be polling however long it takes. An event loop
// never counts, because it must rest between its events.
func isCounted(s *ast.ForStmt) bool {
	steps, tests := []ast.Stmt{s.Post}, operands(s.Cond, token.LAND)
	maySkip := has(s.Body, func(node ast.Node) bool {
		branch, isBranch := node.(*ast.BranchStmt)
		return isBranch && (branch.Tok == token.CONTINUE || branch.Tok == token.GOTO)
	})
	for _, statement := range s.Body.List {
		if !maySkip {
			steps, tests = append(steps, statement), append(tests, operands(exitTest(statement), token.LOR)...)
		}
	}
	for _, step := range steps {
		counter := counterOf(step)
		if counter == "" || isChangedElsewhere(counter, step, s.Body) {
			continue
		}
		for _, test := range tests {
			if comparison, isBinary := test.(*ast.BinaryExpr); isBinary &&
				(types.ExprString(comparison.X) == counter || types.ExprString(comparison.Y) == counter) {
				return !receives(s.Body)
			}
		}
	}
	return false
}

// operands splits an expression at each of its outermost operators of one kind.
func operands(e ast.Expr, operator token.Token) []ast.Expr {
	if binary, isBinary := unwrapped(e).(*ast.BinaryExpr); isBinary && binary.Op == operator {
		return append(operands(binary.X, operator), operands(binary.Y, operator)...)
	}
	return []ast.Expr{unwrapped(e)}
}

// exitTest returns the condition of an if statement that ends with break or return, and otherwise nil.
func exitTest(statement ast.Stmt) ast.Expr {
	test, isTest := statement.(*ast.IfStmt)
	if !isTest || len(test.Body.List) == 0 {
		return nil
	}
	switch test.Body.List[len(test.Body.List)-1].(type) {
	case *ast.BranchStmt, *ast.ReturnStmt:
		return test.Cond
	}
	return nil
}

// counterOf returns the text of what a statement counts up or down, or "".
func counterOf(statement ast.Stmt) string {
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		return types.ExprString(s.X)
	case *ast.AssignStmt:
		target := types.ExprString(s.Lhs[0])
		sum, isBinary := s.Rhs[0].(*ast.BinaryExpr)
		if s.Tok == token.ADD_ASSIGN || s.Tok == token.SUB_ASSIGN {
			sum, isBinary = &ast.BinaryExpr{X: s.Lhs[0], Op: token.ADD, Y: s.Rhs[0]}, true
		}
		if !isBinary || s.Tok == token.DEFINE || sum.Op != token.ADD && sum.Op != token.SUB {
			return ""
		}
		// A variable amount may be 0 for as long as the loop polls.
		if _, isLiteral := sum.Y.(*ast.BasicLit); isLiteral && types.ExprString(sum.X) == target {
			return target
		}
	}
	return ""
}

// isChangedElsewhere says whether a loop can undo its step, or declares the counter anew in each iteration.
func isChangedElsewhere(counter string, step ast.Stmt, body *ast.BlockStmt) bool {
	return has(body, func(node ast.Node) bool {
		var targets []ast.Expr
		switch s := node.(type) {
		case *ast.IncDecStmt:
			targets = []ast.Expr{s.X}
		case *ast.AssignStmt:
			targets = s.Lhs
		}
		for _, target := range targets {
			if node != step && types.ExprString(target) == counter {
				return true
			}
		}
		return false
	})
}

// receives says whether a loop's own goroutine has a receive in the body.
func receives(body *ast.BlockStmt) (isFound bool) {
	ast.Inspect(body, func(node ast.Node) bool {
		operation, isUnary := node.(*ast.UnaryExpr)
		isFound = isFound || isUnary && operation.Op == token.ARROW
		_, isFunction := node.(*ast.FuncLit)
		return !isFunction
	})
	return isFound
}

// has says whether a node or one of its descendants matches.
func has(root ast.Node, matches func(ast.Node) bool) (isFound bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		isFound = isFound || node != nil && matches(node)
		return !isFound
	})
	return isFound
}

// unwrapped removes parentheses.
func unwrapped(e ast.Expr) ast.Expr {
	if parenthesised, isWrapped := e.(*ast.ParenExpr); isWrapped {
		return unwrapped(parenthesised.X)
	}
	return e
}
