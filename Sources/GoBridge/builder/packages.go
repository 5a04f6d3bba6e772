package builder

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

// A solution is a student's Raft and services, with the packages of the same repository that they import.
type solution struct {
	bridge fs.FS
	module module
	fset   *token.FileSet
	// otherRafts has the folders that were not chosen.
	otherRafts []string
	// packages has each package after those that it imports.
	packages []*pkg
	// root is the folder that has the packages of MIT's labs.
	root string
	// raft is nil if no test needs it.
	raft *pkg
	// services has the others that are built, and absent says of each service why it would be missing.
	services []service
	absent   map[string]string
	// entries has the package of each of their entries.
	entries  map[string]*pkg
	byFolder map[string]*pkg
	// outside has the import paths that the go command resolves.
	outside []string
	// vendored has the files of those that the solution keeps in the folder vendor, by their names in the copy.
	vendored map[string]string
	// detectsRaces says that the program gets Go's race detector.
	detectsRaces bool
}

type pkg struct {
	folder string
	// path is its import path in the program.
	path  string
	files []*file
	// testers has the files of MIT's tester.
	testers []*file
	// names has those that its own files declare, and those that have been looked for in the tester's.
	names map[string]bool
	// kept and usedImports have what is needed of the tester's files.
	kept        map[ast.Decl]bool
	usedImports map[*ast.ImportSpec]bool
	// dependencies has the solution's packages that it imports.
	dependencies []*pkg
	// imports maps the paths that its files use to those in the program.
	imports map[string]string
	types   *types.Package
	info    *types.Info
}

type file struct {
	name string
	text []byte
	ast  *ast.File
}

const labrpcPath string = "quorum/mit/labrpc"

// unsupported has the packages that would wait for the real world.
var unsupported []string = []string{"C", "net", "net/rpc", "os/exec", "os/signal"}

func isStandard(path string) bool {
	info, err := os.Stat(filepath.Join(build.Default.GOROOT, "src", path))
	return path == "C" || err == nil && info.IsDir()
}

// load reads a package and all that it imports. The file view belongs to that package too, unless it is "".
func (s *solution) load(folder, view string) (*pkg, error) {
	if p, exists := s.byFolder[folder]; exists {
		return p, nil
	}
	p := &pkg{
		folder: folder, imports: map[string]string{}, names: map[string]bool{}, kept: map[ast.Decl]bool{},
		usedImports: map[*ast.ImportSpec]bool{},
	}
	// gob saves the path of a type, so its length must not depend on which services are built.
	p.path = "quorum/solution/p" + strconv.FormatInt(int64(len(s.byFolder)), 36)
	s.byFolder[folder] = p
	if err := s.readFiles(p, view); err != nil {
		return nil, err
	}
	for _, f := range p.files {
		for _, spec := range f.ast.Imports {
			if _, err := s.loadImport(p, spec); err != nil {
				return nil, err
			}
		}
		if err := s.follow(p, f.ast, f.ast); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// complete ends the loading, once nothing more can be needed of MIT's tester.
func (s *solution) complete() error {
	var roots []*pkg
	if s.raft != nil {
		roots = append(roots, s.raft)
	}
	for _, v := range s.services {
		for _, e := range v.entries {
			roots = append(roots, s.entries[e.name])
		}
	}
	s.packages = s.inOrder(roots...)
	for _, p := range s.packages {
		if err := s.addKept(p); err != nil {
			return err
		}
	}
	return nil
}

// inOrder returns some packages and all that they import, each after its imports.
func (s *solution) inOrder(roots ...*pkg) (order []*pkg) {
	isSeen := map[*pkg]bool{}
	var visit func(p *pkg)
	visit = func(p *pkg) {
		if !isSeen[p] {
			isSeen[p] = true
			for _, dependency := range p.dependencies {
				visit(dependency)
			}
			order = append(order, p)
		}
	}
	for _, p := range roots {
		visit(p)
	}
	return order
}

// loadImport returns nil for a package that is not the solution's.
func (s *solution) loadImport(p *pkg, spec *ast.ImportSpec) (*pkg, error) {
	imported, _ := strconv.Unquote(spec.Path.Value)
	for _, dependency := range p.dependencies {
		if dependency.path == p.imports[imported] {
			return dependency, nil
		}
	}
	if contains(s.outside, imported) {
		return nil, nil
	}
	folder := s.module.resolve(imported, p.folder)
	switch {
	case path.Base(imported) == "labrpc":
		p.imports[imported] = labrpcPath
	case path.Base(imported) == "go-deadlock":
		p.imports[imported] = "quorum/mit/deadlock"
	case imported == "github.com/google/uuid":
		p.imports[imported] = "quorum/mit/uuid"
	case strings.HasPrefix(imported, "quorum/"):
	case folder != "":
		dependency, err := s.load(folder, "")
		if err == nil {
			p.imports[imported], p.dependencies = dependency.path, append(p.dependencies, dependency)
		}
		return dependency, err
	case contains(unsupported, imported):
		return nil, fmt.Errorf("%s imports %s, which cannot run on a simulated clock. Remove it, or move the code that "+
			"needs it to a file whose name ends in _test.go", s.place(spec.Pos()), imported)
	case s.module.replaced(imported) != "":
		return nil, fmt.Errorf("%s imports %s, which go.mod puts in %s, but there is no package. If you hand in your "+
			"code, run go mod vendor, or move that package below the folder with go.mod", s.place(spec.Pos()), imported,
			shortened(s.module.replaced(imported)))
	default:
		s.outside = append(s.outside, imported)
		s.loadVendored(imported, map[string]bool{})
	}
	return nil, nil
}

func (s *solution) readFiles(p *pkg, view string) error {
	entries, err := os.ReadDir(p.folder)
	if err != nil {
		return err
	}
	var names []string
	for _, entry := range entries {
		if err := checkEncoding(filepath.Join(p.folder, entry.Name())); err != nil {
			return err
		}
		if matches, _ := build.Default.MatchFile(p.folder, entry.Name()); matches && isSource(entry.Name()) {
			names = append(names, filepath.Join(p.folder, entry.Name()))
		}
	}
	if view != "" && !contains(names, view) {
		names = append(names, view)
	}
	hasStandIns := filepath.Base(p.folder) == "tester1"
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err == nil {
			err = s.add(p, name, text, hasStandIns && filepath.Base(name) != "persister.go")
		}
		if err != nil {
			return err
		}
	}
	standIns, _ := fs.Glob(s.bridge, "mit/tester/*.go")
	for index := 0; hasStandIns && index < len(standIns); index++ {
		text, _ := fs.ReadFile(s.bridge, standIns[index])
		if err := s.add(p, filepath.Join(p.folder, "quorum_"+path.Base(standIns[index])), text, false); err != nil {
			return err
		}
	}
	return nil
}

func (s *solution) add(p *pkg, name string, text []byte, isOfTester bool) error {
	tree, err := parser.ParseFile(s.fset, name, text, 0)
	if err != nil {
		return syntaxErrors(err)
	}
	if isOfTester || belongsToTester(name, text, tree) {
		p.testers = append(p.testers, &file{name, text, tree})
		return nil
	}
	p.files = append(p.files, &file{name, text, tree})
	for _, declaration := range tree.Decls {
		if f, isFunction := declaration.(*ast.FuncDecl); !isFunction || f.Recv == nil {
			for _, name := range declared(declaration) {
				p.names[name] = true
			}
		}
	}
	return nil
}

// receiverOf returns the name of a method's type, and "" for a function.
func receiverOf(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
}

// place names a line so that an editor or a terminal can open it.
func (s *solution) place(position token.Pos) string {
	return shortened(s.fset.Position(position).String())
}

func contains(items []string, item string) bool {
	for _, other := range items {
		if other == item {
			return true
		}
	}
	return false
}
