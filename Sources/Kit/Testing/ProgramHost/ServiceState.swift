import Harness

/// A state of the tests' own service, which a program replicates. It is kept here, because each machine has its own
/// copy of a solution's static variables.
package struct ServiceState {
    /// Those that any server of the run has reached, by the program's numbers for them.
    package static let reached = PerRun<[Int: ServiceState]>([:])

    package let snapshot: [UInt8]
    /// That of the request which has led to it.
    package let response: (any Sendable)?

    package init(snapshot: [UInt8], response: (any Sendable)?) {
        self.snapshot = snapshot
        self.response = response
    }
}
