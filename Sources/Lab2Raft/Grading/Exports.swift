// Re-exports the modules that this lab's tests depend on.
@_exported import Harness
@_exported import Lab2RaftRules
