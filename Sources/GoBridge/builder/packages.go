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

// A solution is a student's Raft and store, with the packages of the same repository that they import.
type solution struct {
	bridge fs.FS
	module module
	fset   *token.FileSet
	// otherRafts has the folders that were not chosen.
	otherRafts []string
	// packages has each package after those that it imports.
	packages []*pkg
	// store is nil if it is not built, and noStore then says why.
	raft, store *pkg
	noStore     string
	byFolder    map[string]*pkg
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
	// isOfStore says that Raft does not import it.
	isOfStore bool
	// leftOutNames has the names that the files of MIT's tester declare.
	leftOutNames map[string]bool
	// testers has those files.
	testers []*ast.File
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
	p := &pkg{folder: folder, isOfStore: s.raft != nil, imports: map[string]string{}}
	p.path = fmt.Sprintf("quorum/solution/p%d", len(s.byFolder))
	s.byFolder[folder] = p
	if err := s.readFiles(p, view); err != nil {
		return nil, err
	}
	for _, f := range p.files {
		for _, spec := range f.ast.Imports {
			if err := s.loadImport(p, spec); err != nil {
				return nil, err
			}
		}
	}
	s.packages = append(s.packages, p)
	return p, nil
}

func (s *solution) loadImport(p *pkg, spec *ast.ImportSpec) error {
	imported, _ := strconv.Unquote(spec.Path.Value)
	folder := s.module.resolve(imported, p.folder)
	switch {
	case path.Base(imported) == "labrpc":
		p.imports[imported] = labrpcPath
	case path.Base(imported) == "go-deadlock":
		p.imports[imported] = "quorum/mit/deadlock"
	case strings.HasPrefix(imported, "quorum/"):
	case folder != "":
		dependency, err := s.load(folder, "")
		if err != nil {
			return err
		}
		p.imports[imported] = dependency.path
	case contains(unsupported, imported):
		return fmt.Errorf("%s imports %s, which cannot run on a simulated clock. Remove it, or move the code that needs "+
			"it to a file whose name ends in _test.go", s.place(spec.Pos()), imported)
	case s.module.replaced(imported) != "":
		return fmt.Errorf("%s imports %s, which go.mod puts in %s, but there is no package. If you hand in your code, "+
			"run go mod vendor, or move that package below the folder with go.mod", s.place(spec.Pos()), imported,
			shortened(s.module.replaced(imported)))
	case !contains(s.outside, imported):
		s.outside = append(s.outside, imported)
		s.loadVendored(imported, map[string]bool{})
	}
	return nil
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
	isTester := filepath.Base(p.folder) == "tester1"
	for _, name := range names {
		if isTester && filepath.Base(name) != "persister.go" {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if err := s.add(p, name, text); err != nil {
			return err
		}
	}
	if !isTester {
		return nil
	}
	text, _ := fs.ReadFile(s.bridge, "mit/tester/annotations.go")
	return s.add(p, filepath.Join(p.folder, "quorum_annotations.go"), text)
}

func (s *solution) add(p *pkg, name string, text []byte) error {
	tree, err := parser.ParseFile(s.fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return syntaxErrors(err)
	}
	if belongsToTester(name, text, tree) {
		p.leaveOut(tree)
		p.testers = append(p.testers, tree)
	} else {
		p.files = append(p.files, &file{name, text, tree})
	}
	return nil
}

// leaveOut notes the names that a file of MIT's tester declares.
func (p *pkg) leaveOut(tree *ast.File) {
	if p.leftOutNames == nil {
		p.leftOutNames = map[string]bool{}
	}
	ast.Inspect(tree, func(node ast.Node) bool {
		switch declaration := node.(type) {
		case *ast.FuncDecl:
			p.leftOutNames[declaration.Name.Name] = true
		case *ast.TypeSpec:
			p.leftOutNames[declaration.Name.Name] = true
		case *ast.ValueSpec:
			for _, name := range declaration.Names {
				p.leftOutNames[name.Name] = true
			}
		default:
			return true
		}
		return false
	})
}

// belongsToTester recognises the files of MIT's tester that lie beside a solution: config.go until 2024, and from then
// on test.go, server.go and proxy.go.
func belongsToTester(name string, text []byte, tree *ast.File) bool {
	usesTesting, usesTester := false, false
	for _, spec := range tree.Imports {
		usesTesting = usesTesting || spec.Path.Value == `"testing"`
		usesTester = usesTester || strings.Contains(spec.Path.Value, "/tester1")
	}
	for _, declaration := range tree.Decls {
		f, isFunction := declaration.(*ast.FuncDecl)
		if isFunction && (f.Name.Name == "Make" || receiverOf(f) == "Raft") {
			return false
		}
	}
	base := filepath.Base(name)
	return usesTesting && (base == "config.go" || strings.Contains(string(text), "*testing.T")) ||
		usesTester && (base == "server.go" || base == "proxy.go" || base == "test.go")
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
