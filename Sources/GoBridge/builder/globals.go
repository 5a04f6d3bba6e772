package builder

import (
	"fmt"
	"go/types"
	"strings"
)

// initialisers returns a function for each package-level initialiser of the file. They must be in this file, because
// they use its imports.
func (r *rewriter) initialisers() (text string) {
	for index, initialiser := range r.pkg.info.InitOrder {
		if r.fset.File(initialiser.Rhs.Pos()) != r.fset.File(r.file.ast.Pos()) {
			continue
		}
		var names []string
		for _, variable := range initialiser.Lhs {
			names = append(names, variable.Name())
		}
		statement := strings.Join(names, ", ") + " = " + r.placed(initialiser.Rhs)
		// An assertion such as `var _ Interface = nil` has no effect, and may not compile without its type.
		if len(names) == 1 && names[0] == "_" && r.pkg.info.Types[initialiser.Rhs].IsNil() {
			statement = ""
		}
		text += fmt.Sprintf("func _qvariable%d() { %s }\n", index, statement)
	}
	return text
}

// registration returns a file that lets each server have its own package-level variables.
func registration(p *pkg, inits []string) string {
	body, addresses := "", ""
	for index := range p.info.InitOrder {
		body += fmt.Sprintf("_qvariable%d(); ", index)
	}
	for _, name := range inits {
		body += name + "(); "
	}
	for _, name := range p.types.Scope().Names() {
		if _, isVariable := p.types.Scope().Lookup(name).(*types.Var); isVariable {
			addresses += ", &" + name
		}
	}
	return fmt.Sprintf("package %s\nimport _q \"quorum/sim\"\nfunc init() { _q.Register(%q, func() { %s}%s) }\n",
		p.types.Name(), p.path, body, addresses)
}
