package reading

import (
	"encoding/json"
	"reflect"
	"strings"
)

// A sending has the integers of a request, and those of its sender at that moment.
type sending struct {
	request, sender map[string]int
	server          int
	// values has all of the sender's variables, because a role need not be an integer.
	values map[string]any
}

// sendingsPerServer is how many requests of each type the trial keeps from one server.
const sendingsPerServer int = 8

// integersOf returns the type of a request, and its integers by their names. It leaves out those in lists.
func integersOf(request []byte) (kind string, integers map[string]int) {
	var fields map[string]any
	_ = json.Unmarshal(request, &fields)
	integers = map[string]int{}
	var collect func(prefix string, object map[string]any)
	collect = func(prefix string, object map[string]any) {
		for name, value := range object {
			if number, isNumber := value.(float64); isNumber {
				integers[prefix+name] = int(number)
			} else if inner, isObject := value.(map[string]any); isObject {
				collect(prefix+name+".", inner)
			}
		}
	}
	collect("", fields)
	kind, _ = fields["type"].(string)
	return kind, integers
}

func (t *trial) watchRequest(m *member, request []byte) {
	// Make has not returned yet.
	if m.Node == nil || !m.Raft.IsValid() {
		return
	}
	kind, integers := integersOf(request)
	if m.requests[kind]++; m.requests[kind] > sendingsPerServer {
		return
	}
	s := sending{integers, map[string]int{}, m.id, map[string]any{}}
	value, name := root(m.Node)
	walk(value, path{name: name}, nil, func(p path, v reflect.Value) {
		s.values[p.name] = scalar(v)
		if number, isInteger := integer(v); isInteger {
			s.sender[p.name] = number
		}
	})
	t.sendings[kind] = append(t.sendings[kind], s)
}

// findTermsOfRequests finds the fields that have the sender's term most often, and in most requests of their type. Not
// all must have it, because a goroutine can send after its term has ended. A pre-vote has the next term.
func (l *Layout) findTermsOfRequests(t *trial) {
	l.termsOfRequests = map[string][]string{}
	for kind, sendings := range t.sendings {
		matches, most := map[string]int{}, len(sendings)/2+1
		for _, s := range sendings {
			for name, value := range s.request {
				if term := s.sender[l.term.name]; value > 0 && (value == term || value == term+1) {
					if matches[name]++; matches[name] > most {
						most = matches[name]
					}
				}
			}
		}
		var found, telling []string
		for name, count := range matches {
			if count != most {
				continue
			}
			if found = append(found, name); strings.Contains(strings.ToLower(name), "term") {
				telling = append(telling, name)
			}
		}
		// The trial has few terms, so a small ID or index often does as well as the term.
		if l.termsOfRequests[kind] = found; telling != nil {
			l.termsOfRequests[kind] = telling
		}
	}
}

// TermOf returns the term in which a request was made. It is not known if the trial has found no field with it, or
// several that now differ. Among several, one with the sender's ID gives way.
func (l *Layout) TermOf(request []byte, sender int) (term int, isKnown bool) {
	kind, integers := integersOf(request)
	for _, name := range l.termsOfRequests[kind] {
		value, exists := integers[name]
		if !exists || isKnown && value != term && value != sender && term != sender {
			return 0, false
		} else if !isKnown || value != sender {
			term, isKnown = value, true
		}
	}
	return term, isKnown
}
