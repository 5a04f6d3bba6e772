package tester

import (
	"quorum/mit/daemon"
	"quorum/mit/labrpc"
)

// Clnt reaches servers by their names.
type Clnt = labrpc.Clnt

// TesterClnt lets a server call MIT's tester. Solutions only pass it on.
type TesterClnt struct{}

var MaxRaftState int = daemon.MaxRaftState
