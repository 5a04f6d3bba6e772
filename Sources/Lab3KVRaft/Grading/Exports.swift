// Re-exports the modules that this lab's tests depend on.
@_exported import KeyValueClients
@_exported import Lab2RaftGrading
