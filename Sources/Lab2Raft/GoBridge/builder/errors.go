package builder

import (
	"errors"
	"fmt"
	"go/scanner"
	"os"
	"strings"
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
