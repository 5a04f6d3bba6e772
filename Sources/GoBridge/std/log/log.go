// Package log sends a solution's log to the reports, which have their own times, wherever its output is set to go.
package log

import (
	"fmt"
	"io"
	"strings"

	"quorum/sim"
)

type Logger struct{ prefix string }

func New(_ io.Writer, prefix string, _ int) *Logger { return &Logger{prefix} }

func (l *Logger) Print(a ...any)   { sim.Print(func() string { return l.prefix + fmt.Sprint(a...) }) }
func (l *Logger) Println(a ...any) { sim.Print(func() string { return l.prefix + fmt.Sprintln(a...) }) }

func (l *Logger) Printf(format string, a ...any) {
	sim.Print(func() string { return l.prefix + fmt.Sprintf(format, a...) })
}

func (l *Logger) Output(_ int, text string) error {
	l.Print(text)
	return nil
}

func (l *Logger) Fatal(a ...any)                 { fatal(fmt.Sprint(a...)) }
func (l *Logger) Fatalf(format string, a ...any) { fatal(fmt.Sprintf(format, a...)) }
func (l *Logger) Fatalln(a ...any)               { fatal(fmt.Sprintln(a...)) }
func (l *Logger) Panic(a ...any)                 { panic(fmt.Sprint(a...)) }
func (l *Logger) Panicf(format string, a ...any) { panic(fmt.Sprintf(format, a...)) }
func (l *Logger) Panicln(a ...any)               { panic(fmt.Sprintln(a...)) }
func (l *Logger) Prefix() string                 { return l.prefix }
func (l *Logger) SetPrefix(prefix string)        { l.prefix = prefix }
func (l *Logger) Flags() int                     { return 0 }
func (l *Logger) SetFlags(int)                   {}
func (l *Logger) Writer() io.Writer              { return io.Discard }
func (l *Logger) SetOutput(io.Writer)            {}

func fatal(text string) {
	sim.Abort(sim.Crashed, "called log.Fatal with \""+strings.TrimSpace(text)+"\"", "Why did that check fail?")
}

func Default() *Logger                    { return &Logger{} }
func Print(a ...any)                      { Default().Print(a...) }
func Printf(format string, a ...any)      { Default().Printf(format, a...) }
func Println(a ...any)                    { Default().Println(a...) }
func Output(depth int, text string) error { return Default().Output(depth, text) }
func Fatal(a ...any)                      { Default().Fatal(a...) }
func Fatalf(format string, a ...any)      { Default().Fatalf(format, a...) }
func Fatalln(a ...any)                    { Default().Fatalln(a...) }
func Panic(a ...any)                      { Default().Panic(a...) }
func Panicf(format string, a ...any)      { Default().Panicf(format, a...) }
func Panicln(a ...any)                    { Default().Panicln(a...) }
