// Package race connects the bridge to Go's race detector.
//
// The detector must see only the order that Go's own locks and channels would make. So the scheduler and its hand-overs
// are hidden, and package sim declares each order itself. Only the solution and labrpc are instrumented, but the runtime
// reports its work on maps and slices for any package. A report therefore counts only if both accesses are the solution's.
package race

import (
	"io"
	"os"
	"strconv"
	"strings"
	"syscall"
)

// An Access is one side of a data race.
type Access struct {
	Address uintptr
	IsWrite bool
	// IsInCall says that the access is that of Call to its arguments or its reply.
	IsInCall bool
	// Function and Place name the solution's innermost call. Place is a path, a colon and a line. Both are
	// empty for the reading of a reply whose handler has returned.
	Function, Place string
}

// A Log has the detector's reports.
type Log struct {
	file *os.File
	// offset and count say how much has been read.
	offset int64
	count  int
}

// OpenLog takes over standard error, where the detector writes.
func OpenLog() (*Log, error) {
	// A new file gets the lowest free descriptor.
	syscall.Close(2)
	file, err := os.CreateTemp("", "quorum-races-")
	if err != nil {
		return nil, err
	}
	return &Log{file: file}, os.Remove(file.Name())
}

// Read returns the solution's races since the last call, each with its earlier access first.
func (l *Log) Read() [][2]Access {
	if count() == l.count {
		return nil
	}
	text, _ := io.ReadAll(io.NewSectionReader(l.file, l.offset, 1<<30))
	l.offset, l.count = l.offset+int64(len(text)), count()
	return parse(string(text))
}

func parse(text string) (races [][2]Access) {
	for _, report := range strings.Split(text, "WARNING: DATA RACE\n")[1:] {
		sections := strings.Split(report, "\n\n")
		if len(sections) < 2 {
			continue
		}
		later, isOwn := parseAccess(sections[0])
		if earlier, isAlsoOwn := parseAccess(sections[1]); isOwn && isAlsoOwn {
			races = append(races, [2]Access{earlier, later})
		}
	}
	return races
}

// parseAccess reads a heading such as "Previous write at 0x00c000 by goroutine 7:", and two lines for each call.
func parseAccess(section string) (access Access, isOwn bool) {
	lines := strings.Split(strings.TrimSpace(section), "\n")
	kind, rest, _ := strings.Cut(lines[0], " at ")
	digits, _, _ := strings.Cut(rest, " ")
	address, _ := strconv.ParseUint(digits, 0, 64)
	access = Access{Address: uintptr(address), IsWrite: strings.Contains(strings.ToLower(kind), "write")}
	// The tests' own calls of GetState and QuorumView take no lock.
	if strings.Contains(section, " quorum/reading.") || strings.Contains(section, " quorum/node.(*Node).IsLeader") {
		return access, false
	}
	for lines = lines[1:]; len(lines) >= 2; lines = lines[2:] {
		function := strings.TrimSuffix(strings.TrimSpace(lines[0]), "()")
		switch {
		case strings.HasPrefix(function, "quorum/solution/"):
			place, _, _ := strings.Cut(strings.TrimSpace(lines[1]), " +0x")
			access.Function, access.Place = function, place
			return access, true
		case function == "quorum/mit/labrpc.WillSendReply":
			return access, true
		case strings.HasPrefix(function, "quorum/race."), strings.HasPrefix(function, "quorum/mit/labrpc."):
			access.IsInCall = true
		case access.IsInCall:
		case !strings.HasPrefix(function, "runtime.") && !strings.HasPrefix(function, "sync/atomic.") &&
			!strings.HasPrefix(function, "internal/runtime/"):
			return access, false
		}
	}
	return access, false
}
