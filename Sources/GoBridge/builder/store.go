package builder

import (
	"go/token"
	"go/types"
	"path/filepath"
)

// loadStore reads the package kvraft beside Raft's, if the command may need it.
func (s *solution) loadStore(need string) (err error) {
	folder := filepath.Join(filepath.Dir(s.raft.folder), "kvraft")
	switch {
	case need == "unused":
		s.noStore = "the program was built for the tests of Raft"
		return nil
	case declares(folder+"1", "StartKVServer", 4):
		s.noStore = "kvraft1 has versioned puts. Lab 3 needs the Get, Put and Append of MIT's labs up to 2024"
	case !declares(folder, "StartKVServer", 4):
		s.noStore = "there is no package kvraft beside the Raft that declares MIT's func StartKVServer"
	default:
		s.store, err = s.load(folder, "")
		return err
	}
	if need == "required" {
		return refuse("the solution has no store for Lab 3: %s. Test Lab2 or MIT3 instead", s.noStore)
	}
	return nil
}

// checkStore checks the names and types by which MIT's tester reaches a store.
func (s *solution) checkStore() error {
	mismatch := func(expected string) error {
		return refuse("%s: MIT's tester, and so these tests, need %s. Restore that from the lab's skeleton",
			shortened(s.store.folder), expected)
	}
	raft := signatureOf(s.raft, "Make").Params()
	ends, integer := raft.At(0).Type(), types.Typ[types.Int]
	if resultOf(signatureOf(s.store, "StartKVServer"), ends, integer, raft.At(2).Type(), integer) == nil {
		return mismatch("func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, " +
			"maxraftstate int) *KVServer, with the Raft in " + shortened(s.raft.folder))
	}
	clerk := resultOf(signatureOf(s.store, "MakeClerk"), ends)
	if clerk == nil {
		return mismatch("func MakeClerk(servers []*labrpc.ClientEnd) *Clerk")
	}
	for _, method := range [][2]string{{"Get", "(key string) string"}, {"Put", "(key, value string)"}, {"Append", "(key, value string)"}} {
		expected, _ := types.Eval(token.NewFileSet(), nil, token.NoPos, "*new(func"+method[1]+")")
		if !s.hasMember(clerk, method[0], expected.Type) {
			return mismatch("a Clerk with the method " + method[0] + method[1])
		}
	}
	return nil
}

func signatureOf(p *pkg, name string) *types.Signature {
	if function, exists := p.types.Scope().Lookup(name).(*types.Func); exists {
		return function.Type().(*types.Signature)
	}
	return nil
}

// resultOf returns nil unless a function takes these types, and returns one pointer.
func resultOf(function *types.Signature, parameters ...types.Type) types.Type {
	if function == nil || function.Params().Len() != len(parameters) || function.Results().Len() != 1 {
		return nil
	}
	for index, expected := range parameters {
		if !types.Identical(function.Params().At(index).Type(), expected) {
			return nil
		}
	}
	if pointer, isPointer := function.Results().At(0).Type().(*types.Pointer); isPointer {
		return pointer
	}
	return nil
}
