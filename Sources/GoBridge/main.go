// Command quorum builds a program for the tests from a solution that was written for MIT's labs. `labs --go` runs it.
//
// Its arguments are a cache, whether the store is unused, ifPossible or required, the solution's folder and,
// optionally, a file with QuorumView. It prints the program's path. Sources/Docs/go.md describes the result.
// With --race in front, the program has Go's race detector.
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
	arguments, detectsRaces := os.Args[1:], os.Args[1] == "--race"
	if detectsRaces {
		arguments = arguments[1:]
	}
	program, err := "", builder.CheckEdition(packages, arguments[2])
	if err == nil {
		program, err = builder.Build(packages, arguments[0], arguments[1], arguments[2], append(arguments, "")[3], detectsRaces)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(builder.Status(err))
	}
	fmt.Println(program)
}
