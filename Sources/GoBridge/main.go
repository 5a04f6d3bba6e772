// Command quorum builds a program for the tests from a solution that was written for MIT's labs. `labs --go` runs it.
//
// Its arguments are a cache, the parts that will be tested (such as Lab3A,Lab3B, or else ifPossible for all), the
// solution's folder and, optionally, a file with QuorumView. It prints the program's path. Sources/Docs/go.md describes
// the result. With --race in front, the program has Go's race detector. With --survey and a folder, it builds nothing,
// and prints which labs have been begun.
// A course chooses the edition of MIT's tester with a variable, which builder/edition.go describes.
package main

import (
	"embed"
	"fmt"
	"os"

	"quorum/builder"
)

//go:embed codec host mit node race reading sim std
var packages embed.FS

func main() {
	builder.FollowParent()
	output, err := run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(builder.Status(err))
	}
	fmt.Print(output)
}

func run(arguments []string) (string, error) {
	if arguments[0] == "--survey" {
		return builder.Survey(arguments[1])
	}
	detectsRaces := arguments[0] == "--race"
	if detectsRaces {
		arguments = arguments[1:]
	}
	if err := builder.CheckEdition(packages, arguments[2]); err != nil {
		return "", err
	}
	program, err := builder.Build(packages, arguments[0], arguments[1], arguments[2], append(arguments, "")[3], detectsRaces)
	return program + "\n", err
}
