package main

import (
	"bufio"
	"encoding/json"
	"os"
	"strconv"
	"strings"
)

// An object has keys and values in turn. Unlike a map, it keeps their order, and is quick to build and write.
type object []any

var output = bufio.NewWriterSize(os.Stdout, 1<<16)

func emit(effect string, fields ...any) {
	line := appendJSON(output.AvailableBuffer(), append(object{"effect", effect}, fields...))
	must(output.Write(append(line, '\n')))
}

// appendJSON has shortcuts for the most frequent types. A plain string is a name, which needs no escapes.
func appendJSON(line []byte, value any) []byte {
	switch value := value.(type) {
	case string:
		return append(append(append(line, '"'), value...), '"')
	case uint64:
		return strconv.AppendUint(line, value, 10)
	case object:
		line = append(line, '{')
		for i := 0; i < len(value); i += 2 {
			if i > 0 {
				line = append(line, ',')
			}
			line = append(appendJSON(line, value[i]), ':')
			line = appendJSON(line, value[i+1])
		}
		return append(line, '}')
	}
	return append(line, must(json.Marshal(value))...)
}

// logEffects forwards etcd's log, in which S0 is called 1.
type logEffects struct{}

func (logEffects) Write(line []byte) (int, error) {
	type anyText string
	emit("log", "text", anyText(strings.TrimSpace(string(line))))
	return len(line), nil
}
