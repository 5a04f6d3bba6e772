package builder

import (
	"errors"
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

// Status is the exit status of labs for an error.
func Status(err error) int {
	if errors.As(err, new(compileError)) {
		return 3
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
