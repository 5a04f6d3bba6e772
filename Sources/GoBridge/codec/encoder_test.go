package codec

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"math/rand"
	"reflect"
	"testing"
	"time"
)

type (
	entry struct {
		Term    int
		Command any
		hidden  bool
	}
	operation struct {
		Kind     label
		ID       int64
		Number   uint8
		Argument any
	}
	pair struct {
		Left  struct{ Flag bool }
		Done  chan bool
		Right *entry
		Bytes []byte
	}
	state struct {
		Term    int
		Log     []entry
		Others  []*entry
		Base    entry
		Numbers []int
	}
	table struct {
		Rows   map[[2]int]*entry
		Owners [2]any
	}
	session      struct{ LastUsed time.Time }
	chain        struct{ Next *chain }
	unregistered struct{ Field int }
)

func init() {
	for _, value := range []any{label(""), operation{}, &pair{}, packed{}, map[int]int{}, []entry{}} {
		Register(value)
	}
}

// command returns a value for an interface. One that is unusual is not plain, or is refused by gob.
func command(random *rand.Rand, mayBeUnusual bool) any {
	if mayBeUnusual && random.Intn(20) == 0 {
		unusual := []any{packed{1}, map[int]int{1: 2}, 1i, unregistered{1}, (*pair)(nil), []entry{{1, packed{}, true}}}
		return unusual[random.Intn(len(unusual))]
	}
	switch random.Intn(9) {
	case 0:
		return nil
	case 1:
		return []any{0, math.MinInt64, uint64(math.MaxUint64), true, "", label("a"), []byte{}}[random.Intn(7)]
	case 2, 3:
		return operation{"put", random.Int63() - random.Int63(), uint8(random.Intn(3)), command(random, mayBeUnusual)}
	case 4:
		if random.Intn(10) == 0 {
			return &pair{Right: &entry{Command: command(random, mayBeUnusual)}, Bytes: make([]byte, random.Intn(300))}
		}
	}
	return fmt.Sprint(random.Intn(1000), "\xff")
}

// change edits a log as a Raft does, and also in place.
func change(log []entry, random *rand.Rand, mayBeUnusual bool) []entry {
	if len(log) == 0 || random.Intn(5) > 0 {
		return append(log, entry{random.Intn(200) - 1, command(random, mayBeUnusual), false})
	}
	switch index := random.Intn(len(log)); random.Intn(8) {
	case 0:
		return log[:index]
	case 1:
		return log[index:]
	case 2, 3:
		log[index].Term++
	case 4:
		log[index].Command = command(random, mayBeUnusual)
	}
	for _, e := range log {
		if p, isPair := e.Command.(*pair); isPair && p != nil {
			p.Left.Flag = !p.Left.Flag
		}
	}
	return log
}

// outcome returns what gob decodes from a stream, between the errors and panics of both sides.
func outcome(values []any, newEncode func(*bytes.Buffer) func(any) error) (results []any, size int) {
	var buffer bytes.Buffer
	defer func() { results = append(results, fmt.Sprint(recover())) }()
	encode, decoder := newEncode(&buffer), gob.NewDecoder(&buffer)
	for _, value := range values {
		if err := encode(value); err != nil {
			return append(results, err.Error()), size
		}
		size += buffer.Len()
		decoded := reflect.New(reflect.TypeOf(value)).Interface()
		results = append(results, decoded, fmt.Sprint(decoder.Decode(decoded)), buffer.Len())
	}
	return results, size
}

// compare returns whether gob had to take over.
func compare(t *testing.T, values ...any) bool {
	var own *Encoder
	got, size := outcome(values, func(b *bytes.Buffer) func(any) error { own = NewEncoder(b); return own.Encode })
	expected, usual := outcome(values, func(b *bytes.Buffer) func(any) error { return gob.NewEncoder(b).Encode })
	if !reflect.DeepEqual(got, expected) {
		t.Fatalf("for %#v, gob gives\n%#v\nbut Encoder gives\n%#v", values, expected, got)
	}
	if margin := 100 + usual/20; own.gob == nil && (size > usual+margin || size < usual-margin) {
		t.Fatalf("for %#v, gob writes %d bytes, but Encoder %d", values, usual, size)
	}
	return own.gob != nil
}

func TestSizesDoNotDependOnEarlierRuns(t *testing.T) {
	type early struct{ Version int }
	type later struct{ Version int }
	size := func(value any) int {
		var buffer bytes.Buffer
		if err := NewEncoder(&buffer).Encode(value); err != nil {
			t.Fatal(err)
		}
		return buffer.Len()
	}
	first := size(map[string]early{})
	// gob names a type after the place where it first meets it, and needs another byte after 63 types.
	for length := 0; length < 64; length++ {
		size(reflect.Zero(reflect.ArrayOf(length, reflect.TypeOf(0))).Interface())
	}
	size(struct{ Shard map[string]later }{})
	if second := size(map[string]later{}); second != first {
		t.Errorf("equal values have %d and %d bytes", first, second)
	}
}

func TestEncoderWritesWhatGobReads(t *testing.T) {
	var dynamic any = operation{Argument: []entry{{Term: 1}}}
	number := 0
	plain := []any{
		0, -1, "", false, uint16(300), &number, []byte(nil), []string{"", "a"}, [][]int{nil, {0}}, label("a"), &dynamic,
		map[string]entry{"a": {1, operation{}, true}}, map[int][]int(nil), [2]int{}, [3]byte{200}, table{},
		struct{}{}, map[int]struct{}{1: {}}, 0.5, []float32{0, -1.5}, [0]int{},
		time.Unix(5, 6).UTC(), time.Time{}, map[int]session{1: {}, 2: {time.Unix(7, 0).UTC()}}, make([]session, 9),
		table{Rows: map[[2]int]*entry{{}: {}}, Owners: [2]any{1: map[int]int{}}},
		state{}, &state{Others: []*entry{{}}, Numbers: make([]int, 200)}, pair{Right: &entry{}, Bytes: []byte{}},
	}
	others := []any{
		nil, (*state)(nil), []*entry{nil}, struct{ hidden int }{}, chain{&chain{}}, packed{1}, 1i,
		map[int]*entry{0: nil}, struct{ Number *int }{&number}, func() {},
		entry{Command: unregistered{}}, struct{ At *time.Time }{&time.Time{}},
	}
	for _, first := range plain {
		for _, second := range plain {
			if compare(t, first, second, first) {
				t.Errorf("gob has taken over for %#v or %#v", first, second)
			}
		}
		for _, second := range others {
			compare(t, first, second, first, state{Base: entry{Command: operation{}}})
		}
	}
}

func TestAKeyMayBeNaN(t *testing.T) {
	if err := NewEncoder(&bytes.Buffer{}).Encode(map[float64]int{math.NaN(): 1}); err != nil {
		t.Error(err)
	}
}

func TestAMapHasTheSameBytesEachTime(t *testing.T) {
	rows := map[string]any{"a": operation{ID: 1}, "b": label("b"), "c": []entry{{Term: 2}}, "d": map[int]int{1: 2, 3: 4}}
	var first bytes.Buffer
	for count := 0; count < 20; count++ {
		var next bytes.Buffer
		if err := NewEncoder(&next).Encode(rows); count == 0 {
			first = next
		} else if err != nil || next.String() != first.String() {
			t.Fatalf("the bytes have changed, with the error %v", err)
		}
	}
	var decoded map[string]any
	if err := gob.NewDecoder(&first).Decode(&decoded); err != nil || !reflect.DeepEqual(decoded, rows) {
		t.Errorf("gob decodes %v, with the error %v", decoded, err)
	}
	if SurvivesGob(reflect.ValueOf(struct{ Maps []map[int]int }{make([]map[int]int, 1)})) ||
		SurvivesGob(reflect.ValueOf(entry{Command: map[int]int(nil)})) {
		t.Error("gob makes such a nil map empty")
	}
}

func TestEncoderFollowsALog(t *testing.T) {
	for seed := int64(0); seed < 30; seed++ {
		random, mayBeUnusual := rand.New(rand.NewSource(seed)), seed%3 == 0
		var log []entry
		for step := 0; step < 100; step++ {
			log = change(log, random, mayBeUnusual)
			first := entry{Command: command(random, false)}
			tookOver := compare(t, step, first, log)
			if compare(t, &state{Log: log, Base: first}); tookOver && !mayBeUnusual {
				t.Fatal("gob has taken over")
			}
		}
	}
	if memoOf(shapeOf(reflect.TypeOf([]entry{}))).items.Cap() == 0 {
		t.Error("the memo was never used")
	}
}

func TestWhatSurvivesIsUnchangedByGob(t *testing.T) {
	random, survivors := rand.New(rand.NewSource(1)), 0
	var log []entry
	for step := 0; step < 1000; step++ {
		if log = change(log, random, true); len(log) > 5 {
			log = log[3:]
		}
		sent, received := &state{Log: log, Others: [][]*entry{nil, {}, {{}}, {nil}}[step%4]}, &state{}
		if !SurvivesGob(reflect.ValueOf(sent)) {
			continue
		}
		survivors++
		if err := ThroughGob(sent, received); err != nil {
			t.Fatal(err)
		}
		got, expected := Encode("", reflect.ValueOf(sent)), Encode("", reflect.ValueOf(received))
		if !bytes.Equal(got, expected) {
			t.Fatalf("gob changes\n%s\ninto\n%s", got, expected)
		}
	}
	if survivors < 300 {
		t.Errorf("only %d values survive", survivors)
	}
	zero := 0
	if SurvivesGob(reflect.ValueOf(struct{ Number *int }{&zero})) {
		t.Error("gob drops a pointer to zero")
	}
}

func TestZeroDoesNotOverwriteAReply(t *testing.T) {
	type reply struct {
		Term, Index int
		Success     bool
		hidden      int
	}
	used := reply{1, 2, true, 3}
	if err := ThroughGob(&reply{Term: 5, hidden: 6}, &used); err != nil || used != (reply{5, 2, true, 3}) {
		t.Errorf("the reply is %v, with the error %v", used, err)
	}
}
