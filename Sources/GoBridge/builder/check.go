package builder

import (
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"regexp"
	"strings"
)

type importFunc func(path string) (*types.Package, error)

func (f importFunc) Import(path string) (*types.Package, error) { return f(path) }

// compiled returns an importer of the bridge's packages and of those from outside, which the go command compiles.
func (s *solution) compiled(workspace string) (types.Importer, error) {
	arguments := []string{"list", "-e", "-export", "-f", "{{.ImportPath}} {{.Export}}", "./std/...", "./mit/...", "./sim"}
	output, err := goCommand(workspace, append(arguments, s.outside...)...)
	if err != nil {
		return nil, fmt.Errorf("go list has failed:\n%s", output)
	}
	exports := map[string]string{}
	for _, line := range strings.Split(output, "\n") {
		path, export, _ := strings.Cut(line, " ")
		exports[path] = export
	}
	return importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		if exports[path] != "" {
			return os.Open(exports[path])
		}
		return nil, errors.New(s.module.whyMissing(path))
	}), nil
}

// whyMissing explains why there is no package with an import path.
func (m module) whyMissing(path string) string {
	switch first := strings.Split(path, "/")[0]; {
	case !strings.Contains(first, ".") || strings.HasPrefix(first, ".") || first == m.name:
		return "it is neither in the solution's repository, nor in this release of Go"
	case m.text == "":
		return "there is no go.mod in the Raft's folder or above it. The tests need the whole module, such as 6.5840/src"
	}
	for _, word := range strings.Fields(moduleLine.ReplaceAllString(m.text, "")) {
		if strings.HasPrefix(path+"/", strings.Trim(word, `"`)+"/") {
			return "run go mod download in the solution's folder first"
		}
	}
	return "it is not in the module " + m.name + ", and go.mod requires no module that has it"
}

// check finds the types of all expressions, and reports the solution's mistakes as the compiler would.
func (s *solution) check(outside types.Importer) error {
	checked := map[string]*types.Package{}
	for _, p := range s.packages {
		p := p
		var mistakes compileError
		configuration := types.Config{
			Error: func(err error) { mistakes = append(mistakes, shortened(err.Error())) },
			Importer: importFunc(func(path string) (*types.Package, error) {
				if mapped, exists := p.imports[path]; exists {
					path = mapped
				}
				if own := checked[path]; own != nil {
					return own, nil
				}
				return outside.Import(path)
			}),
		}
		p.info = &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{},
			Uses: map[*ast.Ident]types.Object{},
		}
		var trees []*ast.File
		for _, f := range p.files {
			trees = append(trees, f.ast)
		}
		if p.types, _ = configuration.Check(p.path, s.fset, trees, p.info); mistakes != nil {
			return p.explained(mistakes)
		}
		checked[p.path] = p.types
	}
	if s.raft != nil {
		if err := s.checkInterface(); err != nil {
			return err
		}
	}
	return s.checkServices()
}

// explained says why a name is undefined here, if the solution may compile with MIT's tester.
func (p *pkg) explained(mistakes compileError) error {
	text := strings.Join(mistakes, "\n")
	isTesters := ofStandIn.MatchString(text)
	for _, match := range undefined.FindAllStringSubmatch(text, -1) {
		isTesters = isTesters || p.isOfTester(match[1])
	}
	if !isTesters {
		return mistakes
	}
	return fmt.Errorf("the tests replace labrpc and leave out most of MIT's tester, so move what your code needs from "+
		"them into a file of its own. Without them, %v", mistakes)
}

// Go 1.20 has reworded these messages.
var (
	undefined *regexp.Regexp = regexp.MustCompile(`(?:undefined|undeclared name): (\w+)`)
	ofStandIn *regexp.Regexp = regexp.MustCompile(
		`(undefined: |not declared by package )(labrpc|tester)\b|undefined \(type \*?(labrpc|tester)\.`)
)

// checkInterface checks the names and types by which MIT's tester, and so the bridge, reaches a solution.
func (s *solution) checkInterface() error {
	raft := s.raft
	makeRaft, _ := raft.types.Scope().Lookup("Make").(*types.Func)
	if makeRaft == nil {
		return refuse("no file of %s that this system builds declares Make. Check its build constraints", raft.folder)
	}
	mismatch := func(expected string) error {
		return refuse("%s: MIT's tester, and so these tests, need %s. Restore that from the lab's skeleton",
			s.place(makeRaft.Pos()), expected)
	}
	signature := makeRaft.Type().(*types.Signature)
	parameter := func(index int) types.Type { return signature.Params().At(index).Type() }
	count := signature.Params().Len()
	if signature.Variadic() {
		count--
	}
	const form string = "func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)"
	if count != 4 || signature.Results().Len() != 1 || parameter(1).String() != "int" ||
		parameter(0).String() != "[]*"+labrpcPath+".ClientEnd" {
		return mismatch(form)
	}
	channel, isChannel := parameter(3).Underlying().(*types.Chan)
	if _, isPointer := parameter(2).(*types.Pointer); !isPointer || !isChannel {
		return mismatch(form)
	}
	for _, member := range []struct {
		owner            types.Type
		name, kind, need string
	}{
		{parameter(2), "raftstate", "[]byte", "a Persister with the field raftstate []byte"},
		{parameter(2), "snapshot", "[]byte", "a Persister with the field snapshot []byte"},
		{channel.Elem(), "CommandValid", "bool", "an ApplyMsg with the field CommandValid bool"},
		{channel.Elem(), "CommandIndex", "int", "an ApplyMsg with the field CommandIndex int"},
		{signature.Results().At(0).Type(), "Start", "func(interface{}) (int, int, bool)", "the method Start"},
		{signature.Results().At(0).Type(), "GetState", "func() (int, bool)", "the method GetState"},
	} {
		expected, _ := types.Eval(token.NewFileSet(), nil, token.NoPos, "*new("+member.kind+")")
		if !s.hasMember(member.owner, member.name, expected.Type) {
			return mismatch(member.need)
		}
	}
	return nil
}

func (s *solution) hasMember(owner types.Type, name string, expected types.Type) bool {
	for _, p := range s.packages {
		if member, _, _ := types.LookupFieldOrMethod(owner, true, p.types, name); member != nil {
			return types.Identical(member.Type(), expected)
		}
	}
	return false
}
