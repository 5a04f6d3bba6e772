package builder

import (
	"fmt"
	"go/types"
	"strings"
)

// checkServices checks the names and types by which MIT's tester reaches the services.
func (s *solution) checkServices() error {
	for _, v := range s.services {
		for _, e := range v.entries {
			if err := s.checkEntry(e); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *solution) checkEntry(e entry) error {
	p := s.entries[e.name]
	// A solution that has changed MIT's tester too may be correct, so this is no refusal.
	mismatch := func(expected string) error {
		return fmt.Errorf("%s: MIT's tester, and so these tests, need %s. Restore that from the lab's skeleton",
			shortened(p.folder), expected)
	}
	function := signatureOf(p, e.function())
	if function == nil || function.Results().Len() != 1 || !contains(e.forms, parameters(function)) && !s.takesControllerAsInterface(e, function) {
		return mismatch("func " + e.function() + "(" + e.forms[0] + ") with one result")
	}
	for _, method := range e.methods {
		name, _, _ := strings.Cut(method, "(")
		found := methodOf(function.Results().At(0).Type(), name)
		if found == nil || !strings.HasPrefix(name+"("+parameters(found)+") "+spelled(found.Results(), 0), method) {
			return mismatch("the method " + method + " on the result of " + e.function())
		}
		if name == "Query" && !isConfig(found.Results().At(0).Type()) {
			return mismatch("a configuration with the fields Num, Shards and Groups")
		}
	}
	for index := 0; index < function.Params().Len(); index++ {
		t := function.Params().At(index).Type()
		own, isInterface := t.Underlying().(*types.Interface)
		expected := calledInterfaces[spell(t)]
		if expected != nil && (!isInterface || own.NumMethods() != len(expected)) {
			return mismatch("an interface " + spell(t) + " with just the methods " + strings.Join(expected, "; "))
		}
		for _, method := range expected {
			name, _, _ := strings.Cut(method, "(")
			if found := methodOf(t, name); found == nil ||
				strings.TrimSpace(name+"("+parameters(found)+") "+spelled(found.Results(), 0)) != method {
				return mismatch("the method " + method + " in " + spell(t))
			}
		}
		if spell(t) == "*Persister" && !(s.hasMember(t, "raftstate", byteSlice) && s.hasMember(t, "snapshot", byteSlice)) {
			return mismatch("a Persister with the fields raftstate and snapshot")
		}
	}
	return nil
}

// takesControllerAsInterface accepts a clerk that needs only some of the controller's methods, as MIT's tester does.
func (s *solution) takesControllerAsInterface(e entry, function *types.Signature) bool {
	if e.name != "shardkv1.MakeClerk" || function.Params().Len() != 2 || spell(function.Params().At(0).Type()) != "*Clnt" {
		return false
	}
	made := signatureOf(s.entries["shardctrler1.MakeShardCtrler"], "MakeShardCtrler")
	return made != nil && made.Results().Len() == 1 && types.AssignableTo(made.Results().At(0).Type(), function.Params().At(1).Type())
}

var byteSlice types.Type = types.NewSlice(types.Typ[types.Byte])

// calledInterfaces has the interfaces that the bridge implements for a solution.
var calledInterfaces map[string][]string = map[string][]string{
	"IKVClerk": versionedClerk, "StateMachine": {"DoOp(any) any", "Snapshot() []byte", "Restore([]byte)"},
}

func signatureOf(p *pkg, name string) *types.Signature {
	if function, exists := p.types.Scope().Lookup(name).(*types.Func); exists {
		return function.Type().(*types.Signature)
	}
	return nil
}

func methodOf(owner types.Type, name string) *types.Signature {
	if method, _, _ := types.LookupFieldOrMethod(owner, false, nil, name); method != nil {
		if function, isMethod := method.(*types.Func); isMethod {
			return function.Type().(*types.Signature)
		}
	}
	return nil
}

// parameters leaves out one that is variadic, as a caller may.
func parameters(function *types.Signature) string {
	if function.Variadic() {
		return spelled(function.Params(), 1)
	}
	return spelled(function.Params(), 0)
}

func spelled(tuple *types.Tuple, dropped int) string {
	var names []string
	for index := 0; index < tuple.Len()-dropped; index++ {
		names = append(names, spell(tuple.At(index).Type()))
	}
	return strings.Join(names, ", ")
}

func spell(t types.Type) string {
	if function, isFunction := t.(*types.Signature); isFunction {
		return "func(" + parameters(function) + ") " + spelled(function.Results(), 0)
	}
	text := types.TypeString(t, func(*types.Package) string { return "" })
	return strings.NewReplacer("interface{}", "any", "uint8", "byte").Replace(text)
}

// isConfig says whether node.ConfigOf can read a type.
func isConfig(t types.Type) bool {
	field := func(name string) types.Type {
		if object, _, _ := types.LookupFieldOrMethod(t, false, nil, name); object != nil {
			return object.Type().Underlying()
		}
		return types.Typ[types.Invalid]
	}
	isInteger := func(t types.Type) bool {
		basic, isBasic := t.Underlying().(*types.Basic)
		return isBasic && basic.Info()&(types.IsInteger|types.IsUnsigned) == types.IsInteger
	}
	shards, isArray := field("Shards").(*types.Array)
	groups, isMap := field("Groups").(*types.Map)
	return isInteger(field("Num")) && isArray && isInteger(shards.Elem()) && isMap && isInteger(groups.Key()) &&
		spell(groups.Elem()) == "[]string"
}
