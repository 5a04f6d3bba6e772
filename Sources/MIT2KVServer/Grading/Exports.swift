// Re-exports the modules that this lab's tests depend on.
@_exported import Harness
@_exported import KeyValueClients
@_exported import MITKit
