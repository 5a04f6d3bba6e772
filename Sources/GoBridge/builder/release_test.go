package builder

import "testing"

func TestStaleTicksFollowTheReleaseAndTheModule(t *testing.T) {
	for _, example := range []struct {
		text    string
		release int
		isKept  bool
	}{
		{"", 26, true},
		{"go 1.22", 22, true},
		{"go 1.22", 26, true},
		{"toolchain go1.24.1\ngo 1.22", 26, true},
		{"go 1.23.0", 26, false},
		{"go 1.23\ngodebug asynctimerchan=1", 26, true},
		{"go 1.22\ngodebug (\n\tasynctimerchan=0\n)", 26, false},
		{"", 27, false},
		{"go 1.15", 27, false},
		{"go 1.22", 28, false},
	} {
		if parseModule("", example.text).keepsStaleTicks(example.release) != example.isKept {
			t.Errorf("expected %v for %q with Go 1.%d", example.isKept, example.text, example.release)
		}
	}
}
