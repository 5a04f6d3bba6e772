// This lab's graders also use the modules that it builds on.
@_exported import Harness
@_exported import Lab2RaftRules
