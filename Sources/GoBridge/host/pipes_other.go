//go:build !linux

package host

import (
	"io"
	"os"
)

func pipes() (io.Reader, io.Writer) { return os.Stdin, os.Stdout }
