// Package reading finds the variables of Figure 2 in a solution, by watching it in a short run, and reads them.
package reading

import (
	"reflect"
	"strings"

	"quorum/node"
)

// A path leads from a server to one of its variables, through fields, pointers and the first element of a slice.
type path struct {
	name string
	// steps has the index of each field, or firstElement.
	steps []int
}

const firstElement int = -1

func (p path) then(name string, step int) path {
	return path{p.name + name, append(p.steps[:len(p.steps):len(p.steps)], step)}
}

func (p path) exists() bool { return p.name != "" }

// follow returns the invalid value if the path meets nil or an empty slice.
func (p path) follow(v reflect.Value) reflect.Value { return indirect(p.reach(v)) }

// reach is follow, but stops at a pointer or an interface at the path's end.
func (p path) reach(v reflect.Value) reflect.Value {
	for _, step := range p.steps {
		switch v = indirect(v); {
		case step == firstElement && v.Kind() == reflect.Slice && v.Len() > 0:
			v = v.Index(0)
		case step != firstElement && v.Kind() == reflect.Struct && step < v.NumField():
			v = v.Field(step)
		default:
			return reflect.Value{}
		}
	}
	return v
}

func indirect(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// scalar returns an int, a string or a bool, and nil for anything else.
func scalar(v reflect.Value) any {
	switch {
	case !v.IsValid():
		return nil
	case v.Kind() == reflect.String:
		return v.String()
	case v.Kind() == reflect.Bool:
		return v.Bool()
	}
	if number, isInteger := integer(v); isInteger {
		return number
	}
	return nil
}

func integer(v reflect.Value) (int, bool) {
	if v.IsValid() && v.CanInt() {
		return int(v.Int()), true
	} else if v.IsValid() && v.CanUint() {
		return int(v.Uint()), true
	}
	return 0, false
}

// walk visits each variable that can be reached from a value, in the order of the fields. It does not follow a pointer
// back to an enclosing value, or into the state of a lock, a timer or the persister.
func walk(v reflect.Value, p path, enclosing []string, visit func(path, reflect.Value)) {
	v = indirect(v)
	if !v.IsValid() || len(p.steps) > 5 {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		t := v.Type()
		isOwn := t.PkgPath() == "" || t.PkgPath() == "sync/atomic" || strings.HasPrefix(t.PkgPath(), "quorum/solution/")
		if !isOwn || t.Name() == "Persister" || contains(enclosing, t.String()) {
			return
		}
		for index := 0; index < t.NumField(); index++ {
			name := "." + t.Field(index).Name
			if t.PkgPath() == "sync/atomic" {
				name = ""
			}
			walk(v.Field(index), p.then(name, index), append(enclosing, t.String()), visit)
		}
	case reflect.Slice:
		visit(p, v)
		if v.Len() > 0 && indirect(v.Index(0)).Kind() == reflect.Struct {
			walk(v.Index(0), p.then("[0]", firstElement), enclosing, visit)
		}
	default:
		visit(p, v)
	}
}

func contains[T comparable](items []T, item T) bool {
	for _, other := range items {
		if other == item {
			return true
		}
	}
	return false
}

// viewer is a solution that says itself where its variables are.
type viewer interface{ QuorumView() any }

// root returns the value in which a server's variables are looked for.
func root(n *node.Node) (value reflect.Value, name string) {
	raft, hasView := n.Raft.Interface().(viewer)
	if !hasView {
		return n.Raft, "rf"
	}
	n.Examine("QuorumView()", func() { value = reflect.ValueOf(raft.QuorumView()) })
	return value, "QuorumView()"
}
