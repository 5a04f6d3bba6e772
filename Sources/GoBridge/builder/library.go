package builder

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// A replacer returns a package of the bridge, or nil if there is none with that path.
type replacer func(path string) *types.Package

// checkLibrary refuses the first use of the standard library that is neither simulated nor known to be harmless.
func (s *solution) checkLibrary(replacement replacer) error {
	first, refused := token.NoPos, ""
	verdicts := map[types.Object]string{}
	for _, p := range s.packages {
		converted := map[*ast.Ident]bool{}
		for e := range p.info.Types {
			if selector, isSelector := e.(*ast.SelectorExpr); isSelector && p.methodsOf(selector, replacement) != nil {
				converted[selector.Sel] = true
			}
		}
		for use, object := range p.info.Uses {
			name, isKnown := verdicts[object]
			if !isKnown {
				name = escapingName(object, replacement)
				verdicts[object] = name
			}
			if name != "" && !converted[use] && (first == token.NoPos || use.Pos() < first) {
				first, refused = use.Pos(), name
			}
		}
	}
	if first == token.NoPos {
		return nil
	}
	return fmt.Errorf("%s uses %s, which the tests do not simulate. Do without it, or move the code that needs it to a "+
		"file whose name ends in _test.go", s.place(first), refused)
}

// escapingName returns the full name of an object that could escape the simulation, and "" for any other.
func escapingName(object types.Object, replacement replacer) string {
	library, name, receiver := object.Pkg(), object.Name(), receiverName(object)
	if _, isConstant := object.(*types.Const); isConstant || library == nil ||
		receiver == "" && object.Parent() != library.Scope() || isOfModule(library.Path()) {
		return ""
	}
	other := replacement("quorum/std/" + library.Path())
	if receiver == "" && other != nil && other.Scope().Lookup(name) != nil || hasMethod(other, receiver, name) {
		return ""
	} else if receiver != "" {
		name = receiver + "." + name
	}
	if isAllowed(library.Path(), name) {
		return ""
	}
	return library.Path() + "." + name
}

// isOfModule says whether a package of the tests' copy lies outside the standard library.
func isOfModule(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return first == "quorum" || strings.Contains(first, ".")
}

// receiverName returns the name of a method's type. It returns "" for any other object, and for the method of an
// interface, which does nothing by itself.
func receiverName(object types.Object) string {
	function, isFunction := object.(*types.Func)
	if !isFunction || function.Type().(*types.Signature).Recv() == nil {
		return ""
	}
	receiver := function.Type().(*types.Signature).Recv().Type()
	if pointer, isPointer := receiver.(*types.Pointer); isPointer {
		receiver = pointer.Elem()
	}
	if named, isNamed := receiver.(*types.Named); isNamed && !types.IsInterface(named) {
		return named.Obj().Name()
	}
	return ""
}

// hasMethod says whether a package, which may be nil, declares this method. One that is embedded does not count.
func hasMethod(library *types.Package, receiver, name string) bool {
	if library == nil || library.Scope().Lookup(receiver) == nil {
		return false
	}
	method, _, _ := types.LookupFieldOrMethod(library.Scope().Lookup(receiver).Type(), true, library, name)
	return method != nil && method.Pkg() == library
}

// methodsOf returns the type of package std that replaces the selected method of a type that is itself not replaced,
// or nil. Its name is that of the type, followed by Methods.
func (p *pkg) methodsOf(selector *ast.SelectorExpr, replacement replacer) types.Object {
	method, operand := p.info.Uses[selector.Sel], p.info.Types[selector.X]
	receiver := receiverName(method)
	if receiver == "" || !operand.IsValue() ||
		!types.Identical(operand.Type, method.Type().(*types.Signature).Recv().Type()) {
		return nil
	}
	if other := replacement("quorum/std/" + method.Pkg().Path()); hasMethod(other, receiver+"Methods", method.Name()) {
		return other.Scope().Lookup(receiver + "Methods")
	}
	return nil
}
