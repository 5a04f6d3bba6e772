// Package ioutil has the older names of the functions of package os that write files.
package ioutil

import (
	"io/fs"
	"os"

	simulated "quorum/std/os"
)

func WriteFile(name string, data []byte, mode fs.FileMode) error {
	return simulated.WriteFile(name, data, mode)
}

func TempFile(folder, pattern string) (*os.File, error) { return simulated.CreateTemp(folder, pattern) }
func TempDir(folder, pattern string) (string, error)    { return simulated.MkdirTemp(folder, pattern) }
