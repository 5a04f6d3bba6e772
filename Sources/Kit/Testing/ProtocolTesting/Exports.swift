// A test of another protocol needs only this import.
@_exported import Harness
@_exported import Linearizability
@_exported import SimulatedFiles
