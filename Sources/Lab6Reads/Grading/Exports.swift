// This lab's tests also use these modules.
@_exported import KeyValueClients
@_exported import Lab2RaftGrading
