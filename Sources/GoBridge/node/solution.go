package node

import "reflect"

// Solution has what the builder has found of the names by which MIT's tester reaches a solution.
type Solution struct {
	// Names has functions and values, by names such as "kvraft.MakeClerk".
	Names map[string]any
	// Packages has the packages of each service that the program holds, in the order of their initialisation.
	Packages map[string][]string
	Edition  Edition
	// counters has the results of findCounters.
	counters map[*Kind]map[string]int64
}

const makeRaft string = "raft.Make"

// Has says whether the program holds a service, such as "raft" or "kvraft".
func (s *Solution) Has(service string) bool { return s.Packages[service] != nil }

func (s *Solution) function(name string) reflect.Value { return reflect.ValueOf(s.Names[name]) }

// apply calls a function of the solution, and returns its first result. The builder has checked its signature.
func (n *Node) apply(name string, arguments ...any) reflect.Value {
	return n.callWith(n.solution.function(name), arguments)[0]
}

// method calls a method of a value of the solution.
func (n *Node) method(receiver reflect.Value, name string, arguments ...any) []reflect.Value {
	return n.callWith(receiver.MethodByName(name), arguments)
}

// callWith converts the arguments to the solution's own types, which the bridge cannot name.
func (n *Node) callWith(function reflect.Value, arguments []any) []reflect.Value {
	values := make([]reflect.Value, len(arguments))
	for index, argument := range arguments {
		switch t := function.Type().In(index); argument := argument.(type) {
		case nil:
			values[index] = reflect.Zero(t)
		case Disk:
			values[index] = n.persister(t, argument)
		case Config:
			values[index] = argument.as(t)
		case reflect.Value:
			values[index] = argument
		default:
			values[index] = reflect.ValueOf(argument).Convert(t)
		}
	}
	return function.Call(values)
}
