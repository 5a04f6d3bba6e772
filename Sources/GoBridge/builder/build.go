// Package builder makes a program for the tests from a solution of MIT's labs. It rewrites a copy of the solution
// onto package sim, and builds that copy together with package host.
package builder

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"go/build"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// Build returns the path of the program, which it builds only if the cache lacks it. It tells the user on standard error
// which fields the program reads.
func Build(bridge fs.FS, cache, parts, folder, view string, detectsRaces bool) (string, error) {
	s, err := read(bridge, folder, view, servicesFor(parts))
	if err != nil {
		return "", err
	}
	s.detectsRaces = detectsRaces
	result := filepath.Join(cache, s.fingerprint())
	description, isWhole := lookUp(result)
	if !isWhole {
		if description, err = s.build(cache, result); err != nil {
			return "", withTrueCause(err, cache)
		}
		fmt.Fprintf(os.Stderr, "Built %s\n", shortened(s.packages[len(s.packages)-1].folder))
	}
	fmt.Fprint(os.Stderr, s.choice())
	os.Stderr.Write(description)
	prune(cache, result)
	return filepath.Join(result, "raft"), nil
}

// choice names the Raft that is tested, and any others in the folder that the user has named.
func (s *solution) choice() string {
	if s.raft == nil {
		return ""
	}
	text := "The Raft is in " + shortened(s.raft.folder) + ".\n"
	for _, other := range s.otherRafts {
		text += "Not tested: the Raft in " + other + ". To test it instead, name that folder with --go.\n"
	}
	return text
}

func read(bridge fs.FS, folder, view string, wanted []string) (*solution, error) {
	root, raft, others, err := findRoot(folder, needsRaft(wanted))
	if err != nil {
		return nil, err
	}
	if view != "" {
		if info, err := os.Stat(view); err != nil || info.IsDir() {
			return nil, fmt.Errorf("--inspect %s is not a file. Name the one that declares QuorumView", view)
		}
		view, _ = filepath.Abs(view)
	}
	toolchain, _ := goCommand(".", "env", "GOROOT")
	build.Default.GOROOT = strings.TrimSpace(toolchain)
	s := &solution{bridge: bridge, root: root, fset: token.NewFileSet(), byFolder: map[string]*pkg{}}
	s.vendored, s.entries = map[string]string{}, map[string]*pkg{}
	if s.module = findModule(raft); raft == "" {
		s.module = findModule(filepath.Join(root, "kvsrv1"))
	}
	// From Go 1.22 on, each iteration has its own loop variables. An older compiler would silently share them.
	if s.module.version >= 22 && release() < 22 {
		return nil, fmt.Errorf("%s asks for Go 1.%d, but the go on your PATH is 1.%d. Install a newer one from go.dev",
			shortened(filepath.Join(s.module.root, "go.mod")), s.module.version, release())
	}
	s.otherRafts = others
	if needsRaft(wanted) {
		if s.raft, err = s.load(raft, view); err != nil {
			return nil, err
		}
	}
	if err := s.loadServices(wanted); err != nil {
		return nil, err
	}
	return s, s.complete()
}

// fingerprint covers all that the program depends on. This executable stands for the bridge and for Go.
func (s *solution) fingerprint() string {
	hash := sha256.New()
	executable, _ := os.Executable()
	own, _ := os.ReadFile(executable)
	hash.Write(own)
	fmt.Fprint(hash, s.module.text, s.absent, s.vendored, s.detectsRaces, s.root)
	for _, p := range s.packages {
		for _, f := range p.files {
			fmt.Fprintf(hash, "\x00%s\x00%s", f.name, f.text)
		}
	}
	for _, v := range s.services {
		fmt.Fprint(hash, v.name)
	}
	fmt.Fprint(hash, fmt.Sprint(s.edition()))
	return fmt.Sprintf("raft-%x", hash.Sum(nil)[:12])
}

// prune removes the programs that have not been used for a day.
func prune(cache, used string) {
	_ = os.Chtimes(used, time.Now(), time.Now())
	entries, _ := os.ReadDir(cache)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && strings.HasPrefix(entry.Name(), "raft-") &&
			time.Since(info.ModTime()) > 24*time.Hour {
			os.RemoveAll(filepath.Join(cache, entry.Name()))
		}
	}
}

// build leaves the program and its description in the folder result, which appears only once it is complete.
func (s *solution) build(cache, result string) (description []byte, err error) {
	partial, err := os.MkdirTemp(cache, "raft-partial-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(partial)
	workspace := filepath.Join(partial, "source")
	if err := s.writeSources(workspace); err != nil {
		return nil, err
	}
	program := filepath.Join(partial, "raft")
	if err := s.compile(workspace, program); err != nil {
		return nil, err
	}
	os.RemoveAll(workspace)
	if description, err = s.runTrial(program); err != nil {
		return nil, err
	}
	if description, err = keepResults(program, description); err != nil {
		return nil, err
	}
	return description, publish(partial, result, description)
}

func (s *solution) compile(workspace, program string) error {
	arguments, flags := []string{"build", "-ldflags=-w", "-o", program}, s.module.compilerFlags(release())
	if s.detectsRaces {
		return compileWithDetector(workspace, arguments, flags)
	}
	if output, err := goCommand(workspace, append(arguments, solutionFlags+flags, "./program")...); err != nil {
		// The type check has passed, so the rewriter may be at fault.
		return fmt.Errorf("the tests' copy of the solution does not compile. If go build accepts your code, write "+
			"these lines in another way:\n%.2000s", strings.TrimSpace(output))
	}
	return nil
}

// solutionFlags comes before the compiler's flags for the solution's packages.
const solutionFlags string = "-gcflags=quorum/solution/...="

// keepResults takes the output of the trial run. It appends the results to the program, and returns the description.
func keepResults(program string, output []byte) ([]byte, error) {
	end := bytes.LastIndexByte(output, 0)
	if end < 0 {
		return output, nil
	}
	file, err := os.OpenFile(program, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	_, err = file.Write(output[end+1:])
	return output[:end], err
}

func (s *solution) writeSources(workspace string) error {
	files := s.moduleFiles()
	_ = fs.WalkDir(s.bridge, ".", func(path string, entry fs.DirEntry, _ error) error {
		if text, err := fs.ReadFile(s.bridge, path); err == nil {
			files[path] = string(text)
		}
		return nil
	})
	if err := write(workspace, files); err != nil {
		return err
	}
	compiled, err := s.compiled(workspace)
	if err != nil {
		return err
	}
	if err := s.check(compiled); err != nil {
		return err
	}
	replacement := func(path string) (replacing *types.Package) {
		if sources, _ := fs.Glob(s.bridge, strings.TrimPrefix(path, "quorum/")+"/*.go"); sources != nil {
			replacing, _ = compiled.Import(path)
		}
		return replacing
	}
	if err := s.checkLibrary(replacement); err != nil {
		return err
	}
	files = map[string]string{"program/main.go": s.main()}
	var makeRaft types.Object
	if s.raft != nil {
		makeRaft = s.raft.types.Scope().Lookup("Make")
	}
	for _, p := range s.packages {
		folder := strings.TrimPrefix(p.path, "quorum/")
		var inits []string
		for index, f := range p.files {
			r := &rewriter{fset: s.fset, pkg: p, file: f, replacement: replacement, makeRaft: makeRaft}
			files[fmt.Sprintf("%s/file%03d.go", folder, index)] = r.rewrite()
			inits = append(inits, r.inits...)
		}
		files[folder+"/quorum_globals.go"] = registration(p, inits)
	}
	return write(workspace, files)
}

func write(folder string, files map[string]string) error {
	for name, text := range files {
		path := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
