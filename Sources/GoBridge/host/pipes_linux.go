package host

import (
	"io"
	"syscall"
	"unsafe"
)

// A pipe bypasses Go's scheduler. Nothing else has to run while it waits, and the scheduler's bookkeeping for a system
// call would wake another thread for each event.
type pipe uintptr

func pipes() (io.Reader, io.Writer) { return pipe(0), pipe(1) }

func (p pipe) transfer(call uintptr, bytes []byte, isRaw bool) (int, error) {
	for {
		var count uintptr
		var errno syscall.Errno
		if isRaw {
			count, _, errno = syscall.RawSyscall(call, uintptr(p), uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)))
		} else {
			count, _, errno = syscall.Syscall(call, uintptr(p), uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)))
		}
		switch {
		case errno == syscall.EINTR:
		case errno != 0:
			return 0, errno
		case count == 0:
			return 0, io.EOF
		default:
			return int(count), nil
		}
	}
}

// Read goes through the scheduler after a long wait. Otherwise Go's monitor would keep interrupting an idle process,
// and grading has one for each of hundreds of clerks.
func (p pipe) Read(bytes []byte) (int, error) {
	return p.transfer(syscall.SYS_READ, bytes, p.becomesReadable())
}

// becomesReadable waits for a few milliseconds at most.
func (p pipe) becomesReadable() bool {
	const pollIn = 1
	request := struct {
		descriptor       int32
		events, received int16
	}{descriptor: int32(p), events: pollIn}
	limit := syscall.Timespec{Nsec: 5e6}
	ready, _, _ := syscall.RawSyscall6(
		syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&request)), 1, uintptr(unsafe.Pointer(&limit)), 0, 0, 0)
	return ready == 1
}

func (p pipe) Write(bytes []byte) (done int, err error) {
	for count := 0; done < len(bytes) && err == nil; done += count {
		count, err = p.transfer(syscall.SYS_WRITE, bytes[done:], true)
	}
	return done, err
}
