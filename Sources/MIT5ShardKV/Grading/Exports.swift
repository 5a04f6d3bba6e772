// Re-exports the modules that this lab's tests depend on.
@_exported import MIT4KVRaftGrading
