package host

import (
	"encoding/json"
	"reflect"

	"quorum/node"
	"quorum/reading"
)

// These are the effects of Sources/GoBridge/README.md.

func (s *server) operate(e *event) {
	var operation node.Operation
	_ = json.Unmarshal(e.line, &operation)
	id := e.ID
	s.Operate(operation, func(result node.Result) {
		fields, _ := json.Marshal(result)
		if s.out.begin("return"); id != 0 {
			s.out.integer("id", id)
		}
		s.out.bytes = append(append(s.out.bytes, ','), fields[1:len(fields)-1]...)
		s.out.end()
	})
}

func (s *server) Reach(state int64, request string) {
	if s.out.begin("reach").integer("state", int(state)); request != "" {
		s.out.text("request", request)
	}
	s.out.end()
}

// A configReport is what the tests have been told of a server's configurations.
type configReport struct {
	// reader is nil until the server has started.
	reader *reading.Configs
	all    []*node.Config
	number int
}

// hasNewConfig says whether a controller's list has grown, so that a goroutine may be making its last element.
func (s *server) hasNewConfig() bool {
	return s.kind == "master" && s.configs.reader != nil && s.configs.reader.Count() != len(s.configs.all)
}

// reportConfigs adds to the effect done.
func (s *server) reportConfigs() {
	r := &s.configs
	if s.kind != "master" && s.kind != "groupStore" || !s.Instance.IsValid() {
		return
	}
	isFirst := r.reader == nil
	if isFirst {
		r.reader = reading.FindConfigs(s.Node)
	}
	if s.kind == "groupStore" {
		if newest := r.reader.Newest(r.number); newest != nil {
			text, _ := json.Marshal(newest)
			r.number = newest.Number
			s.out.json("config", text)
		}
		return
	}
	// A goroutine may wait in the middle of making a configuration, but a client must not learn of one before the tests.
	if !s.hasNewConfig() || s.IsBusy() && !s.hasAnswered && !isFirst {
		return
	}
	all, kept := r.reader.All(), 0
	for kept < len(all) && kept < len(r.all) && reflect.DeepEqual(all[kept], r.all[kept]) {
		kept++
	}
	text, _ := json.Marshal(append([]*node.Config{}, all[kept:]...))
	r.all = all
	s.out.integer("keptConfigs", kept).json("configs", text)
}
