package builder

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// emptyPool replaces sync.Pool within the standard library. Under the detector, the real one orders any two goroutines
// that call fmt.Sprintf, and does so at random, so races would come and go.
const emptyPool string = `package sync
type Pool struct{ New func() any }
func (p *Pool) Put(any) {}
func (p *Pool) Get() any { if p.New == nil { return nil }; return p.New() }
`

// compileWithDetector links Go's race detector, but instruments only the solution, and labrpc for the sake of its
// calls' lines. Package race says why. The flag also makes the atomics in package sync/atomic visible. Without inlining, no
// code of the bridge lands in the solution's functions.
func compileWithDetector(workspace string, arguments []string, flags string) error {
	compiler := cCompiler()
	if compiler == "" {
		return errors.New("Go's race detector needs a C compiler. Install gcc or clang")
	}
	os.Setenv("CGO_ENABLED", "1")
	os.Setenv("CC", compiler)
	// The trial run must not fail because it has found a race.
	os.Setenv("GORACE", "exitcode=0 atexit_sleep_ms=0")
	overlay, _ := json.Marshal(map[string]map[string]string{
		"Replace": {filepath.Join(build.Default.GOROOT, "src/sync/pool.go"): filepath.Join(workspace, "pool.txt")},
	})
	if err := write(workspace, map[string]string{"overlay.json": string(overlay), "pool.txt": emptyPool}); err != nil {
		return err
	}
	arguments = append(arguments, "-overlay=overlay.json", "-race", "-gcflags=all=-race=false", "-gcflags=sync/atomic=-race",
		"-gcflags=quorum/mit/labrpc=-race -l", solutionFlags+"-race -l "+flags, "./program")
	if output, err := goCommand(workspace, arguments...); err != nil {
		lines := strings.Split(strings.TrimSpace(output), "\n")
		for len(lines) > 1 && strings.HasPrefix(lines[0], "#") {
			lines = lines[1:]
		}
		return fmt.Errorf("go build -race has failed with %s (%.200s). It needs a C compiler and the C library's "+
			"headers, as in the package build-essential", compiler, lines[0])
	}
	return nil
}

// cCompiler returns "" if there is none. Some builds of Go name one that does not exist.
func cCompiler() string {
	chosen, _ := goCommand("/", "env", "CC")
	for _, command := range []string{strings.TrimSpace(chosen), "gcc", "clang", "cc"} {
		name, _, _ := strings.Cut(command, " ")
		if _, err := exec.LookPath(name); err == nil {
			return command
		}
	}
	return ""
}
