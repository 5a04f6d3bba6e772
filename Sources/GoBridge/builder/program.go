package builder

import (
	"fmt"
	"go/types"
	"sort"
	"strings"
)

// main returns the program's main package, which hands the solution to package host.
func (s *solution) main() string {
	names, packages, imported := map[string]string{}, map[string][]string{}, map[string]bool{}
	qualified := func(path, name string) string {
		imported[path] = true
		return aliasOf(path) + "." + name
	}
	folder := s.root
	if s.raft != nil {
		names["raft.Make"], packages["raft"] = qualified(s.raft.path, "Make"), paths(s.inOrder(s.raft))
		if len(s.services) == 0 {
			folder = s.raft.folder
		}
	}
	for _, v := range s.services {
		var roots []*pkg
		for _, e := range v.entries {
			names[e.name], roots = qualified(s.entries[e.name].path, e.function()), append(roots, s.entries[e.name])
		}
		packages[v.name] = paths(s.inOrder(roots...))
	}
	// MIT's tester registers this type for the solution.
	if rsm := s.entries["rsm.MakeRSM"]; rsm != nil {
		if op, exists := rsm.types.Scope().Lookup("Op").(*types.TypeName); exists {
			names["rsm.Op"] = "*new(" + qualified(rsm.path, op.Name()) + ")"
		}
	}
	if lock := s.entries["lock.MakeLock"]; lock != nil {
		results := methodOf(signatureOf(lock, "MakeLock").Params().At(0).Type(), "Get").Results()
		named := func(index int) string {
			object := results.At(index).Type().(interface{ Obj() *types.TypeName }).Obj()
			return qualified(object.Pkg().Path(), object.Name())
		}
		names["lock.clerk"] = "node.NewLockClerk[" + named(1) + ", " + named(2) + "]"
	}
	var imports, fields []string
	for path := range imported {
		imports = append(imports, fmt.Sprintf("%s %q", aliasOf(path), path))
	}
	for name, value := range names {
		fields = append(fields, fmt.Sprintf("%q: %s", name, value))
	}
	sort.Strings(imports)
	sort.Strings(fields)
	callsCondInstall, isStrict := s.edition()
	return fmt.Sprintf(mainFile, strings.Join(imports, "; "), strings.Join(fields, ", "), packages, callsCondInstall,
		isStrict, s.absent, folder, s.module.keepsStaleTicks(release()))
}

const mainFile string = `package main
import ("quorum/host"; "quorum/node"; %s)
func main() {
	host.Main(host.Program{
		Solution: node.Solution{
			Names: map[string]any{%s}, Packages: %#v, Edition: node.Edition{CallsCondInstall: %v, IsStrict: %v},
		},
		Absent: %#v, Folder: %q, KeepsStaleTicks: %v,
	})
}
`

func paths(packages []*pkg) (all []string) {
	for _, p := range packages {
		all = append(all, p.path)
	}
	return all
}
