// This lab's graders also use the modules that it builds on.
@_exported import KeyValueClients
@_exported import Lab2RaftGrading
