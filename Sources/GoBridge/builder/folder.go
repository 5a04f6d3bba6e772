package builder

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// findRoot returns the absolute paths of the folder with MIT's packages, and of the Raft's. The first lab that the tests
// take needs no Raft, and the second path is then "" if there is none.
func findRoot(folder string, needsRaft bool) (root, raft string, otherRafts []string, err error) {
	folder = aboveServices(filepath.Clean(folder))
	if raft, otherRafts, err = findRaft(folder); err != nil {
		for _, below := range []string{".", "src"} {
			if root, _ = filepath.Abs(filepath.Join(folder, below)); !needsRaft && hasSources(filepath.Join(root, "kvsrv1")) {
				return root, "", nil, nil
			}
		}
		return "", "", nil, err
	}
	if raft, err = filepath.Abs(raft); err != nil {
		return "", "", nil, err
	}
	// A link to the package alone does not lead to the packages beside it.
	if target, err := filepath.EvalSymlinks(raft); err == nil && findModule(raft).text == "" && isLink(raft) {
		raft = target
	}
	return filepath.Dir(raft), raft, otherRafts, nil
}

// aboveServices leads from the package of a service to the folder that has all of MIT's packages.
func aboveServices(folder string) string {
	full, _ := filepath.Abs(folder)
	for _, v := range services {
		for _, e := range v.entries {
			for _, name := range strings.Fields(e.folders) {
				if strings.HasSuffix(full, "/"+name) && declares(folder, e.function(), 1) && !declaresMake(folder) {
					return filepath.Join(folder, strings.Repeat("../", 1+strings.Count(name, "/")))
				}
			}
		}
	}
	return folder
}

// findRaft returns the folder of the package that declares Raft's Make: the given one, or the only one below it.
// Among several, it takes the one with MIT's name, and returns the others too.
func findRaft(folder string) (chosen string, others []string, err error) {
	info, err := os.Stat(folder)
	if err != nil || !info.IsDir() {
		return "", nil, fmt.Errorf("--go %s is not a folder. Name the top of your repository, such as ~/6.5840", folder)
	}
	if declaresMake(folder) {
		return folder, nil, nil
	}
	var found, usual []string
	var unreadable error
	visited := 0
	err = filepath.WalkDir(folder+"/", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return nil
		}
		name, relative := entry.Name(), strings.TrimPrefix(path, folder)
		if visited++; visited > 5000 {
			return fmt.Errorf("%s has over 5,000 folders. Name the one with MIT's packages, such as ~/6.5840/src", folder)
		} else if relative != "/" && (strings.HasPrefix(name, ".") || name == "vendor") || strings.Count(relative, "/") > 4 {
			return filepath.SkipDir
		}
		if declaresMake(path) {
			if found = append(found, path); name == "raft" || name == "raft1" {
				usual = append(usual, path)
			} else {
				others = append(others, path)
			}
		} else if unreadable == nil {
			unreadable = checkEncoding(filepath.Join(path, "raft.go"))
		}
		return nil
	})
	switch {
	case err != nil:
		return "", nil, err
	case len(found) == 1:
		return found[0], nil, nil
	case len(usual) == 1:
		return usual[0], others, nil
	case len(found) == 0 && unreadable != nil:
		return "", nil, unreadable
	case len(found) == 0:
		return "", nil, refuse("no package in %s declares MIT's func Make(peers, me, persister, applyCh). Name the "+
			"top of your repository, such as ~/6.5840", folder)
	}
	return "", nil, fmt.Errorf("%s has several Rafts. Name one of them with --go, or hand in only that one:\n  %s",
		folder, strings.Join(found, "\n  "))
}

func isLink(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}

func declaresMake(folder string) bool { return declares(folder, "Make", 4) }

// declares says whether a package has a function with at least so many parameters.
func declares(folder, name string, parameters int) bool {
	for _, f := range functionsIn(folder) {
		if f.Name.Name == name && f.Recv == nil && f.Type.Params.NumFields() >= parameters {
			return true
		}
	}
	return false
}

// parsed has the results of functionsIn.
var parsed map[string][]*ast.FuncDecl = map[string][]*ast.FuncDecl{}

func functionsIn(folder string) []*ast.FuncDecl {
	functions, isKnown := parsed[folder]
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if isKnown || !isSource(entry.Name()) {
			continue
		}
		// A file with a syntax error still counts, so that the error is reported.
		file, _ := parser.ParseFile(token.NewFileSet(), filepath.Join(folder, entry.Name()), nil, parser.SkipObjectResolution)
		for index := 0; file != nil && index < len(file.Decls); index++ {
			if f, isFunction := file.Decls[index].(*ast.FuncDecl); isFunction {
				functions = append(functions, f)
			}
		}
	}
	parsed[folder] = functions
	return functions
}

func isSource(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// A module is the go.mod around a solution. Before 2021, MIT's labs had none.
type module struct {
	// root is the folder below which import paths are looked up.
	root, name, text string
	// version is the minor version of its go line.
	version int
}

var (
	moduleLine *regexp.Regexp = regexp.MustCompile(`(?m)^\s*module\s+"?([^"\s]+).*`)
	goLine     *regexp.Regexp = regexp.MustCompile(`(?m)^\s*go\s+1\.(\d+)`)
	headerLine *regexp.Regexp = regexp.MustCompile(`(?m)^\s*(module\s|go\s+1|toolchain\s+go).*`)
)

func findModule(folder string) module {
	for root := folder; ; root = filepath.Dir(root) {
		if text, err := os.ReadFile(filepath.Join(root, "go.mod")); err == nil {
			return parseModule(root, string(text))
		}
		if root == filepath.Dir(root) {
			return module{root: filepath.Dir(folder)}
		}
	}
}

func parseModule(root, text string) module {
	m := module{root: root, text: text}
	if match := moduleLine.FindStringSubmatch(text); match != nil {
		m.name = match[1]
	}
	if match := goLine.FindStringSubmatch(text); match != nil {
		m.version, _ = strconv.Atoi(match[1])
	}
	return m
}

// resolve returns the folder of a package that belongs to the solution, or "" for any other package.
func (m module) resolve(path, importer string) string {
	candidates := []string{filepath.Join(filepath.Dir(importer), path), filepath.Join(m.root, path)}
	if strings.HasPrefix(path, ".") {
		candidates = []string{filepath.Join(importer, path)}
	} else if folder := m.replaced(path); folder != "" {
		candidates = []string{folder, m.vendorFolder(path)}
		// Go ignores a replacement that nothing requires, so a stale one must not hide the module's own package.
		if rest := strings.TrimPrefix(path, m.name+"/"); rest != path {
			candidates = append(candidates, filepath.Join(m.root, rest))
		}
	} else if rest := strings.TrimPrefix(path, m.name+"/"); rest != path {
		candidates = []string{filepath.Join(m.root, rest)}
	} else if isStandard(path) {
		return ""
	}
	for _, folder := range candidates {
		if hasSources(folder) {
			return folder
		}
	}
	return ""
}

func hasSources(folder string) bool {
	files, _ := filepath.Glob(filepath.Join(escaped(folder), "*.go"))
	return len(files) > 0
}

func escaped(path string) string {
	return strings.NewReplacer(`\`, `\\`, `[`, `\[`, `*`, `\*`, `?`, `\?`).Replace(path)
}
