package host

import (
	"reflect"
	"testing"
)

func TestParse(t *testing.T) {
	limit := -1
	for line, expected := range map[string]event{
		`{"event":"start","state":{"a":["}\\",{}]},"bytes":"AP8=","snapshotBytes":null,"maxRaftState":-1}`: {
			Event: "start", Bytes: []byte{0, 255}, MaxRaftState: &limit,
		},
		`{"maxRaftState":null,"addresses":["a","b"],"wantsVariables":true,"snapshots":false,"seed":9007199254740991}`: {
			Addresses: []string{"a", "b"}, WantsVariables: true, Seed: 1<<53 - 1,
		},
		`{"from":"C1","message":{"Key":"\"}"},"id":7,"key":"é\u0000\\","value":""}`: {
			From: []byte(`"C1"`), Message: []byte(`{"Key":"\"}"}`), ID: 7,
		},
	} {
		expected.line = []byte(line + "\n")
		if got := parse(expected.line); !reflect.DeepEqual(got, expected) {
			t.Errorf("%s was read as %+v", line, got)
		}
	}
}
