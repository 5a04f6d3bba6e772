package kvraft

// Like MIT's file of this name, this one belongs to the tester. The server needs only its constant.
import (
	"os/exec"
	"testing"

	tester "6.5840/tester1"
)

const Gid = tester.GRP0

func MakeTest(*testing.T) *exec.Cmd { return nil }
