package sim

import (
	"flag"
	"reflect"
)

// Each server has its own value of every package-level variable. The values are swapped when the server changes.
var (
	variables    []reflect.Value
	initialisers map[string]func() = map[string]func(){}
)

// Register declares a package's variables by their addresses, and the function that initialises them again.
func Register(path string, initialise func(), addresses ...any) {
	initialisers[path] = initialise
	for _, address := range addresses {
		variables = append(variables, reflect.ValueOf(address).Elem())
	}
}

// Initialise does for the caller's server what Go does when a process with these packages starts. So a service
// makes the same runs, whichever others the program has.
func Initialise(packages []string) {
	// Defining a flag twice would panic.
	flag.CommandLine = flag.NewFlagSet("raft", flag.ContinueOnError)
	current.isInitialising = true
	for _, path := range packages {
		initialisers[path]()
	}
	current.isInitialising = false
}

// Enter makes the server the one on which channels, timers and package-level variables act.
func (s *Server) Enter() {
	if current == s {
		return
	}
	for index, variable := range variables {
		current.saved(index).Set(variable)
		variable.Set(s.saved(index))
	}
	current = s
}

// IsInVariable says whether an address lies in a package-level variable, which all servers have in the same place.
func IsInVariable(address uintptr) bool {
	for _, variable := range variables {
		if address-variable.UnsafeAddr() < variable.Type().Size() {
			return true
		}
	}
	return false
}

func (s *Server) saved(index int) reflect.Value {
	if index == len(s.globals) {
		s.globals = append(s.globals, reflect.New(variables[index].Type()).Elem())
	}
	return s.globals[index]
}
