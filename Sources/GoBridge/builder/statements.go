package builder

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

func (r *rewriter) receive(e *ast.UnaryExpr) string {
	if e.Op != token.ARROW {
		return ""
	}
	if _, hasOK := r.pkg.info.TypeOf(e).(*types.Tuple); hasOK {
		return "_q.ReceiveOK(" + r.placed(e.X) + ")"
	}
	return "_q.Receive(" + r.placed(e.X) + ")"
}

// goStatement evaluates the function and its arguments at once, as Go does, and calls it later.
func (r *rewriter) goStatement(s *ast.GoStmt) string {
	var prologue string
	var evaluated func(e ast.Expr, name string) string
	evaluated = func(e ast.Expr, name string) string {
		kind := r.pkg.info.Types[e]
		// The constant of a shift takes the parameter's type.
		if shift, isBinary := e.(*ast.BinaryExpr); isBinary && shift.Op == token.SHL && r.pkg.info.Types[shift.X].Value != nil {
			return r.placed(shift.X) + " << " + evaluated(shift.Y, name)
		}
		// A variable would give a constant its default type, and cannot hold a generic function.
		if kind.Value != nil || kind.IsNil() || kind.IsBuiltin() || r.isDeclaredFunction(e) {
			return r.placed(e)
		}
		if results, isTuple := kind.Type.(*types.Tuple); isTuple {
			for index := 1; index < results.Len(); index++ {
				name += fmt.Sprintf(", _qr%d", index)
			}
		}
		prologue += name + " := " + r.placed(e) + "; "
		return name
	}
	function := evaluated(s.Call.Fun, "_qf")
	var arguments []string
	for index, argument := range s.Call.Args {
		arguments = append(arguments, evaluated(argument, fmt.Sprintf("_qa%d", index)))
	}
	call := function + "(" + strings.Join(arguments, ", ")
	if s.Call.Ellipsis.IsValid() {
		call += "..."
	}
	return "{ " + prologue + r.at(s.Pos()) + "_q.Go(func() { " + call + ") }) }"
}

func (r *rewriter) isDeclaredFunction(e ast.Expr) bool {
	var name *ast.Ident
	switch e := unwrapped(e).(type) {
	case *ast.Ident:
		name = e
	case *ast.SelectorExpr:
		name = e.Sel
	case *ast.IndexExpr:
		return r.isDeclaredFunction(e.X)
	case *ast.IndexListExpr:
		return r.isDeclaredFunction(e.X)
	}
	function, isFunction := r.pkg.info.Uses[name].(*types.Func)
	return isFunction && function.Type().(*types.Signature).Recv() == nil
}

// selectStatement becomes a switch, so that break and labels keep their meaning.
func (r *rewriter) selectStatement(s *ast.SelectStmt) string {
	var names, operations []string
	cases, body, hasDefault := "", "", false
	for _, statement := range s.Body.List {
		clause := statement.(*ast.CommClause)
		if clause.Comm == nil {
			hasDefault = true
			body += "\ndefault:"
		} else {
			name := fmt.Sprintf("_qc%d", len(names))
			operation, argument, assignment := r.communication(clause.Comm, name)
			body += fmt.Sprintf("\ncase %d: %s", len(names), assignment)
			names, operations, cases = append(names, name), append(operations, operation), cases+", "+argument
		}
		body += r.at(clause.Colon+1) + r.renderWithin(clause, clause.Colon+1)
	}
	if !hasDefault {
		// Without this, the switch would not end a function as the select did.
		body += "\ndefault: panic(0)"
	}
	header := "switch "
	if names != nil {
		header += strings.Join(names, ", ") + " := " + strings.Join(operations, ", ") + "; "
	}
	return fmt.Sprintf("%s%s_q.Select(%v%s) {%s\n}", header, r.at(s.Pos()), hasDefault, cases, body)
}

// communication returns the text that prepares a case, that passes it to Select, and that takes its results.
func (r *rewriter) communication(statement ast.Stmt, name string) (operation, argument, assignment string) {
	var receive ast.Expr
	switch s := statement.(type) {
	case *ast.SendStmt:
		return "_q.To(" + r.placed(s.Chan) + ").With(" + r.placed(s.Value) + ")", name, ""
	case *ast.ExprStmt:
		receive = s.X
	case *ast.AssignStmt:
		receive = s.Rhs[0]
		targets, values := r.placed(s.Lhs[0]), name+".Value"
		if len(s.Lhs) == 2 {
			targets, values = targets+", "+r.placed(s.Lhs[1]), values+", "+name+".OK"
		}
		assignment = targets + " " + s.Tok.String() + " " + values + ";"
	}
	return "_q.From(" + r.placed(unwrapped(receive).(*ast.UnaryExpr).X) + ")", "&" + name + ".Case", assignment
}

// rangeStatement turns a loop over a channel or a map into one with three clauses, whose variables are shared between
// iterations in just the same releases of Go.
func (r *rewriter) rangeStatement(s *ast.RangeStmt) string {
	function, variables := fmt.Sprintf("RangeChannel(%d, ", s.Pos()), []ast.Expr{s.Key}
	switch coreType(r.pkg.info.TypeOf(s.X)).(type) {
	case *types.Chan:
	case *types.Map:
		function, variables = "RangeMap(", append(variables, s.Value)
	default:
		return ""
	}
	declared := "_qloop"
	var addresses, targets, values []string
	for index, variable := range variables {
		name, address := "_", "nil"
		if variable != nil && isVariable(types.ExprString(variable)) {
			// An existing variable may have another type, or no address.
			if name = r.render(variable); s.Tok == token.ASSIGN {
				name = fmt.Sprintf("_qv%d", index)
				targets, values = append(targets, r.placed(variable)), append(values, name)
			}
			address = "&" + name
		}
		declared, addresses = declared+", "+name, append(addresses, address)
	}
	body := r.placed(s.Body)
	if targets != nil {
		body = fmt.Sprintf("{ %s = %s; %s }", strings.Join(targets, ", "), strings.Join(values, ", "), body)
	}
	return fmt.Sprintf("for %s := _q.%s%s); %s_qloop.Next(%s); %s", declared, function, r.placed(s.X), r.at(s.Pos()),
		strings.Join(addresses, ", "), body)
}

// coreType returns the underlying type. For a type parameter, it returns that of one of the types that it allows.
func coreType(t types.Type) types.Type {
	if union, isUnion := t.(*types.Union); isUnion {
		return coreType(union.Term(0).Type())
	}
	if constraint, isInterface := t.Underlying().(*types.Interface); isInterface {
		for index := 0; index < constraint.NumEmbeddeds(); index++ {
			if core := coreType(constraint.EmbeddedType(index)); !types.IsInterface(core) {
				return core
			}
		}
	}
	return t.Underlying()
}
