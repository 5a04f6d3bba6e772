package builder

import (
	"strings"
	"testing"
)

func TestReplacementsNameFolders(t *testing.T) {
	m := parseModule("/labs/src", `module labs
go 1.21
replace example.com/one => ../one // a comment
// replace example.com/old => ../old
replace (
	example.com/one/deep v1.0.0 => "./a folder"
	example.com/fork => example.org/fork v1.0.0
	two => /two
)`)
	for path, expected := range map[string]string{
		"example.com/one": "/labs/one", "example.com/one/part": "/labs/one/part", "example.com/oneself": "",
		"example.com/one/deep/part": "/labs/src/a folder/part", "example.com/old": "", "example.com/fork": "",
		"two": "/two",
	} {
		if folder := m.replaced(path); folder != expected {
			t.Errorf("%s is in %q instead of %q", path, folder, expected)
		}
	}
	if text := m.requirements(); !strings.Contains(text, `replace example.com/one => "/labs/one" //`) ||
		!strings.Contains(text, `v1.0.0 => "/labs/src/a folder"`) || strings.Contains(text, "module") {
		t.Errorf("the copy has the requirements %s", text)
	}
}
