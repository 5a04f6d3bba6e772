// Package daemon has the flags with which MIT's tester of 2026 starts the process of a server.
package daemon

// MaxRaftState is that of the server that is starting.
var MaxRaftState int = -1
