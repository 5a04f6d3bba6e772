package builder

import (
	"bytes"
	"errors"
	"fmt"
	"go/scanner"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// compileError lists the mistakes in a solution, each with its file and line.
type compileError []string

func (e compileError) Error() string {
	if len(e) > 10 {
		e = append(e[:10:10], "too many errors")
	}
	return "the solution does not compile:\n" + strings.Join(e, "\n")
}

// A refusal says why MIT's tester could not run a solution either.
type refusal struct{ error }

func refuse(format string, arguments ...any) error { return refusal{fmt.Errorf(format, arguments...)} }

// Status is the exit status for an error. Grading blames a solution only for 3 and 5, because any other error may be a
// limit of the bridge.
func Status(err error) int {
	if errors.As(err, new(compileError)) {
		return 3
	} else if errors.As(err, new(refusal)) {
		return 5
	}
	return 2
}

// withTrueCause replaces the error of a build that has failed through no fault of the solution or of the bridge.
func withTrueCause(err error, cache string) error {
	if wanted.Err() != nil {
		return errors.New("the build was interrupted")
	} else if Status(err) != 2 || !isOutOfSpace(err.Error()) {
		return err
	}
	goCache, _ := goCommand("/", "env", "GOCACHE")
	// The go command does not always name the file, and has removed what it had written.
	fullest, least := [2]string{cache, "XDG_CACHE_HOME"}, ^uint64(0)
	for _, place := range [][2]string{fullest, {os.TempDir(), "TMPDIR"}, {strings.TrimSpace(goCache), "GOCACHE"}} {
		var disk syscall.Statfs_t
		if syscall.Statfs(place[0], &disk) == nil && uint64(disk.Bavail)*uint64(disk.Bsize) < least {
			fullest, least = place, uint64(disk.Bavail)*uint64(disk.Bsize)
		}
	}
	return fmt.Errorf("the build has run out of disk space. The folder with the least room is %s, with %d MB "+
		"free. Make room there, or set %s to another folder", fullest[0], least>>20, fullest[1])
}

func isOutOfSpace(message string) bool {
	return strings.Contains(message, syscall.ENOSPC.Error()) || strings.Contains(message, syscall.EDQUOT.Error())
}

// checkEncoding refuses a source file in UTF-16, which Go would take for one that belongs to no package.
func checkEncoding(name string) error {
	if base := filepath.Base(name); !isSource(base) || base[0] == '.' || base[0] == '_' {
		return nil
	}
	text, _ := os.ReadFile(name)
	if bytes.HasPrefix(text, []byte("\xff\xfe")) || bytes.HasPrefix(text, []byte("\xfe\xff")) {
		return compileError{shortened(name) + ":1:1: the file is in UTF-16, which Go cannot read. Save it as UTF-8"}
	}
	return nil
}

func syntaxErrors(err error) error {
	var list scanner.ErrorList
	if !errors.As(err, &list) {
		return err
	}
	list.RemoveMultiples()
	var lines compileError
	for _, item := range list {
		lines = append(lines, shortened(item.Error()))
	}
	return lines
}

// shortened makes a path at the start of a text relative to the current folder, if it is below that.
func shortened(text string) string {
	here, _ := os.Getwd()
	return strings.TrimPrefix(text, here+"/")
}
