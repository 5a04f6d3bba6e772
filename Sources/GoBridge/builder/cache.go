package builder

import (
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
)

// An entry of the cache is a folder with the program, its description, and a checksum of both. A cleaner or a full disk
// can damage any of them.

// checksum returns "" if a file is missing, or the program cannot be run.
func checksum(entry string, description []byte) string {
	name := filepath.Join(entry, "raft")
	program, err := os.ReadFile(name)
	if info, _ := os.Stat(name); err != nil || info == nil || info.Mode()&0o100 == 0 {
		return ""
	}
	return fmt.Sprintln(len(program), crc32.ChecksumIEEE(program), crc32.ChecksumIEEE(description))
}

// lookUp returns the description in an entry, if the entry is whole.
func lookUp(entry string) (description []byte, isWhole bool) {
	description, _ = os.ReadFile(filepath.Join(entry, "description"))
	expected, _ := os.ReadFile(filepath.Join(entry, "checksum"))
	return description, len(expected) > 0 && string(expected) == checksum(entry, description)
}

// publish makes an entry of a folder that has the program.
func publish(partial, entry string, description []byte) error {
	files := map[string]string{"description": string(description), "checksum": checksum(partial, description)}
	if err := write(partial, files); err != nil {
		return err
	}
	var err error
	// Another command may be building the same program, or running it already.
	for attempt := 0; attempt < 3; attempt++ {
		if err = os.Rename(partial, entry); err == nil {
			return nil
		} else if _, isWhole := lookUp(entry); isWhole {
			return nil
		}
		os.RemoveAll(entry)
	}
	return err
}
