package sim

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"
)

// Integers returns the integers within the server's package-level variables, so that they can be set. An integer has
// the same key in each server.
func (s *Server) Integers() map[string]reflect.Value {
	s.Enter()
	integers := map[string]reflect.Value{}
	for index, variable := range variables {
		collectIntegers(variable, fmt.Sprint(index), 4, integers)
	}
	return integers
}

func collectIntegers(v reflect.Value, key string, depth int, integers map[string]reflect.Value) {
	switch t := v.Type(); {
	case v.CanInt() || v.CanUint():
		// Otherwise reflect would not set an unexported field.
		integers[key] = reflect.NewAt(t, unsafe.Pointer(v.UnsafeAddr())).Elem()
	case depth == 0:
	case t.Kind() == reflect.Pointer && !v.IsNil():
		collectIntegers(v.Elem(), key, depth-1, integers)
	case t.Kind() == reflect.Struct && (t.PkgPath() == "" || t.PkgPath() == "sync/atomic" ||
		strings.HasPrefix(t.PkgPath(), "quorum/solution/")):
		for index := 0; index < t.NumField(); index++ {
			collectIntegers(v.Field(index), fmt.Sprint(key, ".", index), depth-1, integers)
		}
	}
}
