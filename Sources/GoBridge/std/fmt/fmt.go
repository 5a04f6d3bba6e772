// Package fmt sends what a solution prints to the reports.
package fmt

import (
	"fmt"
	"io"
	"os"

	"quorum/sim"
)

func Print(a ...any) (int, error)                 { return Fprint(os.Stdout, a...) }
func Printf(format string, a ...any) (int, error) { return Fprintf(os.Stdout, format, a...) }
func Println(a ...any) (int, error)               { return Fprintln(os.Stdout, a...) }

func Fprint(w io.Writer, a ...any) (int, error) {
	return write(w, func() string { return fmt.Sprint(a...) })
}

func Fprintf(w io.Writer, format string, a ...any) (int, error) {
	return write(w, func() string { return fmt.Sprintf(format, a...) })
}

func Fprintln(w io.Writer, a ...any) (int, error) {
	return write(w, func() string { return fmt.Sprintln(a...) })
}

func write(w io.Writer, format func() string) (int, error) {
	if _, isFile := w.(*os.File); !isFile {
		return io.WriteString(w, format())
	}
	sim.Print(format)
	return 0, nil
}
