package builder

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

// The files of MIT's tester lie among the solution's, and use the real network and clock. They are left out, apart from
// the declarations that the solution needs: for example Tgid, IKVClerk, and nearly all of shardcfg.go.

// belongsToTester recognises those files: config.go until 2024, and from then on test.go, server.go and proxy.go. A
// service's own server.go declares a function that the tester calls.
func belongsToTester(name string, text []byte, tree *ast.File) bool {
	usesTesting, usesTester := false, false
	for _, spec := range tree.Imports {
		usesTesting = usesTesting || spec.Path.Value == `"testing"`
		usesTester = usesTester || strings.Contains(spec.Path.Value, "/tester1")
	}
	for _, declaration := range tree.Decls {
		f, isFunction := declaration.(*ast.FuncDecl)
		if isFunction && (f.Recv == nil && isEntry(f.Name.Name) || contains([]string{"Raft", "KVServer"}, receiverOf(f))) {
			return false
		}
	}
	base := filepath.Base(name)
	return usesTesting && (base == "config.go" || strings.Contains(string(text), "*testing.T")) ||
		usesTester && (base == "server.go" || base == "proxy.go" || base == "test.go")
}

func isEntry(function string) bool {
	for _, v := range services {
		for _, e := range v.entries {
			if e.function() == function {
				return true
			}
		}
	}
	return function == "Make"
}

// declared returns the package-level names of a declaration. A method has the name of its type.
func declared(declaration ast.Decl) (names []string) {
	switch d := declaration.(type) {
	case *ast.FuncDecl:
		if d.Recv != nil {
			return []string{receiverOf(d)}
		}
		return []string{d.Name.Name}
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			if t, isType := spec.(*ast.TypeSpec); isType {
				names = append(names, t.Name.Name)
			} else if values, areValues := spec.(*ast.ValueSpec); areValues {
				for _, name := range values.Names {
					names = append(names, name.Name)
				}
			}
		}
	}
	return names
}

// references calls a function for each package-level name that a node uses, with the import of its package or nil.
func references(node ast.Node, tree *ast.File, visit func(spec *ast.ImportSpec, name string)) {
	ignored := map[*ast.Ident]bool{tree.Name: true}
	ast.Inspect(node, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncDecl:
			ignored[n.Name] = true
		case *ast.KeyValueExpr:
			if key, isName := n.Key.(*ast.Ident); isName {
				ignored[key] = true
			}
		case *ast.SelectorExpr:
			ignored[n.Sel] = true
			if qualifier, isName := n.X.(*ast.Ident); isName && qualifier.Obj == nil {
				for _, spec := range tree.Imports {
					if ignored[qualifier] = isNamed(spec, qualifier.Name); ignored[qualifier] {
						visit(spec, n.Sel.Name)
						break
					}
				}
			}
		case *ast.Ident:
			if !ignored[n] && (n.Obj == nil || n.Obj == tree.Scope.Lookup(n.Name)) {
				visit(nil, n.Name)
			}
		}
		return true
	})
}

// isNamed guesses the name of a package that may not have been read. MIT's tester1 declares the package tester.
func isNamed(spec *ast.ImportSpec, name string) bool {
	if spec.Name != nil {
		return spec.Name.Name == name
	}
	imported, _ := strconv.Unquote(spec.Path.Value)
	return strings.TrimSuffix(path.Base(strings.TrimSuffix(imported, "/v2")), "1") == strings.TrimSuffix(name, "1")
}

// follow loads the packages that a node of one of a package's files uses, and keeps what it needs of the tester.
func (s *solution) follow(p *pkg, node ast.Node, tree *ast.File) (err error) {
	references(node, tree, func(spec *ast.ImportSpec, name string) {
		owner := p
		if spec != nil && err == nil {
			p.usedImports[spec] = true
			owner, err = s.loadImport(p, spec)
		}
		if owner != nil && err == nil {
			err = s.keep(owner, name)
		}
	})
	return err
}

// keep adds a name of the tester to a package, with all that it needs. What takes a testing.T is of no use here.
func (s *solution) keep(p *pkg, name string) error {
	if p.names[name] {
		return nil
	}
	p.names[name] = true
	for _, f := range p.testers {
		for _, declaration := range f.ast.Decls {
			if p.kept[declaration] || !contains(declared(declaration), name) || usesTesting(declaration, f.ast) {
				continue
			}
			p.kept[declaration] = true
			if err := s.follow(p, declaration, f.ast); err != nil {
				return err
			}
		}
	}
	return nil
}

func usesTesting(declaration ast.Decl, tree *ast.File) (uses bool) {
	references(declaration, tree, func(spec *ast.ImportSpec, _ string) {
		uses = uses || spec != nil && spec.Path.Value == `"testing"`
	})
	return uses
}

// addKept gives a package a copy of each of the tester's files that it needs, in which all else is blank.
func (s *solution) addKept(p *pkg) error {
	for _, f := range p.testers {
		text, isNeeded := append([]byte(nil), f.text...), false
		blank := func(node ast.Node) {
			for at := s.fset.File(node.Pos()).Offset(node.Pos()); at < s.fset.File(node.Pos()).Offset(node.End()); at++ {
				if text[at] != '\n' {
					text[at] = ' '
				}
			}
		}
		for _, declaration := range f.ast.Decls {
			isNeeded = isNeeded || p.kept[declaration]
			if d, isGeneral := declaration.(*ast.GenDecl); isGeneral && d.Tok == token.IMPORT && d.Lparen.IsValid() {
				for _, spec := range d.Specs {
					if !p.usedImports[spec.(*ast.ImportSpec)] {
						blank(spec)
					}
				}
			} else if !p.kept[declaration] && !(isGeneral && d.Tok == token.IMPORT && p.usedImports[d.Specs[0].(*ast.ImportSpec)]) {
				blank(declaration)
			}
		}
		if !isNeeded {
			continue
		}
		tree, err := parser.ParseFile(s.fset, f.name, text, 0)
		if err != nil {
			return syntaxErrors(err)
		}
		p.files = append(p.files, &file{f.name, text, tree})
	}
	return nil
}

// isOfTester says whether a file of the tester declares a name.
func (p *pkg) isOfTester(name string) bool {
	for _, f := range p.testers {
		for _, declaration := range f.ast.Decls {
			if contains(declared(declaration), name) {
				return true
			}
		}
	}
	return false
}
