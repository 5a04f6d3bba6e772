package reading

import (
	"bytes"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unsafe"

	"quorum/codec"
	"quorum/node"
)

// Grading starts a process for each incarnation of a server, and the trial run would take most of its time. So the
// builder appends the trial's results to the executable, followed by their length and a mark.

// results has all that a trial leaves behind in a process.
type results struct {
	layout  Layout
	history codec.History
}

const (
	mark         string = "\nthe results of Quorum's trial run\n"
	lengthDigits int    = 10
)

// Saved returns the bytes to append to this executable. It returns none if each process must repeat the trial.
func (l *Layout) Saved() []byte {
	// On macOS, they would break the executable's signature.
	file, size := executable()
	defer file.Close()
	history, isRepeatable := codec.HistorySoFar(int(size))
	if runtime.GOOS != "linux" || !isRepeatable {
		return nil
	}
	text := strings.Join(flatten(nil, reflect.ValueOf(results{*l, history})), "\n")
	length := strconv.Itoa(len(text))
	return []byte(text + strings.Repeat("0", lengthDigits-len(length)) + length + mark)
}

// Load has the same effect as Find, but takes the saved results if there are any.
func Load(solution *node.Solution) *Layout {
	file, size := executable()
	defer file.Close()
	// before returns the bytes that end where the previous ones began.
	before := func(count int) []byte {
		bytes := make([]byte, count)
		size -= int64(count)
		_, _ = file.ReadAt(bytes, size)
		return bytes
	}
	if !bytes.Equal(before(len(mark)), []byte(mark)) {
		return Find(solution)
	}
	length, _ := strconv.Atoi(string(before(lengthDigits)))
	var r results
	fill(reflect.ValueOf(&r).Elem(), strings.Split(string(before(length)), "\n"))
	r.history.Repeat()
	return &r.layout
}

// executable returns nil, whose methods only fail, if the file cannot be read.
func executable() (*os.File, int64) {
	name, _ := os.Executable()
	file, _ := os.Open(name)
	if info, err := file.Stat(); err == nil {
		return file, info.Size()
	}
	return file, 0
}

// Neither gob nor encoding/json reads unexported fields, and gob would number these types.

// scalars has a value of each type that an interface in a Layout may hold.
var scalars map[string]any = map[string]any{"int": 0, "string": "", "bool": false}

// flatten appends a word for each scalar within a value, and for each length.
func flatten(words []string, v reflect.Value) []string {
	switch v.Kind() {
	case reflect.Bool:
		return append(words, strconv.FormatBool(v.Bool()))
	case reflect.Int:
		return append(words, strconv.FormatInt(v.Int(), 10))
	case reflect.String:
		return append(words, strconv.Quote(v.String()))
	case reflect.Interface, reflect.Pointer:
		if words = append(words, v.Elem().Kind().String()); !v.IsNil() {
			words = flatten(words, v.Elem())
		}
	case reflect.Struct:
		for index := 0; index < v.NumField(); index++ {
			words = flatten(words, v.Field(index))
		}
	case reflect.Map:
		words = append(words, strconv.Itoa(v.Len()))
		for row := v.MapRange(); row.Next(); {
			words = flatten(flatten(words, row.Key()), row.Value())
		}
	default:
		words = append(words, strconv.Itoa(v.Len()))
		for index := 0; index < v.Len(); index++ {
			words = flatten(words, v.Index(index))
		}
	}
	return words
}

// fill undoes flatten in a zero value, and returns the remaining words.
func fill(v reflect.Value, words []string) []string {
	v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
	if v.Kind() == reflect.Struct {
		for index := 0; index < v.NumField(); index++ {
			words = fill(v.Field(index), words)
		}
		return words
	}
	next := func(t reflect.Type) reflect.Value {
		value := reflect.New(t).Elem()
		words = fill(value, words)
		return value
	}
	word := words[0]
	words = words[1:]
	switch kind := v.Kind(); {
	case word == reflect.Invalid.String(), word == "0":
	case kind == reflect.Bool:
		v.SetBool(word == "true")
	case kind == reflect.String:
		text, _ := strconv.Unquote(word)
		v.SetString(text)
	case kind == reflect.Interface:
		v.Set(next(reflect.TypeOf(scalars[word])))
	case kind == reflect.Pointer:
		v.Set(next(v.Type().Elem()).Addr())
	case kind == reflect.Int:
		v.SetInt(int64(integerIn(word)))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for count := integerIn(word); count > 0; count-- {
			v.SetMapIndex(next(v.Type().Key()), next(v.Type().Elem()))
		}
	default:
		for count := integerIn(word); count > 0; count-- {
			v.Set(reflect.Append(v, next(v.Type().Elem())))
		}
	}
	return words
}

func integerIn(word string) int {
	number, _ := strconv.Atoi(word)
	return number
}
