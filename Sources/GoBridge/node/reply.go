package node

import (
	"reflect"

	"quorum/sim"
)

// DidReuseReply receives the warnings of warnOfUsedReply, if it is set.
var DidReuseReply func(warning string)

// warnOfUsedReply does what labgob does before it decodes a reply.
func (n *Node) warnOfUsedReply(method string, reply any) {
	if n.Note == nil && DidReuseReply == nil {
		return
	}
	value := reflect.Indirect(reflect.ValueOf(reply))
	if value.Kind() != reflect.Struct {
		return
	}
	for index := 0; index < value.NumField(); index++ {
		field, declaration := value.Field(index), value.Type().Field(index)
		isSimple := field.CanInt() || field.CanUint() || field.CanFloat() || field.Kind() == reflect.Bool ||
			field.Kind() == reflect.String
		if !isSimple || field.IsZero() || !declaration.IsExported() {
			continue
		}
		warning := "warning: the reply to " + method + " at " + sim.Place() + ", is decoded into a variable whose " +
			declaration.Name + " is set. gob does not overwrite it with zero, so use a new variable for each call."
		if sim.Print(func() string { return warning }); DidReuseReply != nil {
			DidReuseReply(warning)
		}
		return
	}
}
