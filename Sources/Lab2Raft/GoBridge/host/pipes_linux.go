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

func (p pipe) transfer(call uintptr, bytes []byte) (int, error) {
	for {
		count, _, errno := syscall.RawSyscall(call, uintptr(p), uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)))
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

func (p pipe) Read(bytes []byte) (int, error) { return p.transfer(syscall.SYS_READ, bytes) }

func (p pipe) Write(bytes []byte) (done int, err error) {
	for count := 0; done < len(bytes) && err == nil; done += count {
		count, err = p.transfer(syscall.SYS_WRITE, bytes[done:])
	}
	return done, err
}
