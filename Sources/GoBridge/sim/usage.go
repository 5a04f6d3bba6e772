package sim

import (
	"fmt"
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"syscall"
	"time"
)

const megabyte int = 1 << 20

const (
	// mostGrowth bounds what one stretch adds to the memory, so that a report comes before grading's limit of 256 MB.
	mostGrowth int = 64 * megabyte
	// mostMemory bounds all servers of a process together.
	mostMemory int = 512 * megabyte
)

// longestComputation lets the report come before the tests' own watchdog, which cannot name a line.
var longestComputation time.Duration = watchdog() * 6 / 10

func watchdog() time.Duration {
	if seconds, err := strconv.Atoi(os.Getenv("LAB_WATCHDOG")); err == nil && 0 < seconds && seconds < 1e8 {
		return time.Duration(seconds) * time.Second
	}
	return 10 * time.Second
}

// LimitsWholeProcess makes the limit on processor time apply to all stretches together.
var LimitsWholeProcess bool

// A usage has the measurements from the first check of a stretch.
type usage struct {
	began  time.Time
	memory int
	// processorTime is 0 until the stretch has taken a while, because reading it is slow.
	processorTime time.Duration
}

// nextCollection is the memory at which garbage must be told from what is in use.
var nextCollection int = mostGrowth

// excess returns nil while the stretch is within its limits.
func (u *usage) excess() *Failure {
	memory := memoryInUse()
	if u.began.IsZero() {
		u.began, u.memory = time.Now(), memory
	}
	if memory > nextCollection || memory > u.memory+mostGrowth {
		runtime.GC()
		memory = memoryInUse()
		nextCollection = memory + mostGrowth
		// A large buffer that is never touched does no harm, so the second limit needs resident memory too.
		if memory > u.memory+mostGrowth*3/4 {
			return &Failure{Text: "fills the memory in a loop that does not end", Advice: loopAdvice, IsMeasured: true}
		} else if _, peak := resources(); memory > mostMemory && peak > mostMemory {
			return &Failure{
				Text:   fmt.Sprintf("and the other servers use over %d MB. It was last", mostMemory/megabyte),
				Advice: "Does a list, or the number of goroutines, grow without a limit?", IsMeasured: true,
			}
		}
	}
	if !LimitsWholeProcess && time.Since(u.began) < 50*time.Millisecond {
		return nil
	}
	used, _ := resources()
	if !LimitsWholeProcess && u.processorTime == 0 {
		u.processorTime = used
	}
	if used-u.processorTime < longestComputation {
		return nil
	}
	// As in the tests' own watchdog: a loop that spins in one run usually spins in the next ones too.
	if os.Getenv("LAB_WATCHDOG") == "" {
		longestComputation = time.Second
	}
	return &Failure{
		Text: "has been computing for too long", IsMeasured: true,
		Advice: "Does a loop never end? Does a request cause the next ones at once?",
	}
}

var memorySamples []metrics.Sample = []metrics.Sample{
	{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"},
}

// memoryInUse includes garbage.
func memoryInUse() (bytes int) {
	metrics.Read(memorySamples)
	for _, sample := range memorySamples {
		if sample.Value.Kind() == metrics.KindUint64 {
			bytes += int(sample.Value.Uint64())
		}
	}
	return bytes
}

// resources returns the processor time of the process, and the most memory that has been resident.
func resources() (used time.Duration, peak int) {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u)
	if peak = int(u.Maxrss); runtime.GOOS != "darwin" {
		peak *= 1024
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()), peak
}
