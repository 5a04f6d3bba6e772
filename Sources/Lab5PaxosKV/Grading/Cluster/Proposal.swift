import LabKit
import Simulation

/// A call of `propose` or `read` on a server, and its result.
public final class Proposal: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The instance of the call.
    public let instance: Instance
    /// The server that was called.
    public let server: Int
    /// Whether the call has returned.
    package private(set) var isOver = false
    /// The value that the call returned.
    public private(set) var value: PaxosValue?
    /// The time at which the call returned.
    public private(set) var time = VirtualTime.zero
    /// The number of the operation in the run's record.
    var number: Int?
    /// Called when the call has returned, or a crash has ended it.
    package var didEnd: () -> Void = {}

    init(at instance: Instance, by server: Int) {
        self.instance = instance
        self.server = server
    }

    func end(_ value: PaxosValue?, at time: VirtualTime) {
        isOver = true
        self.value = value
        self.time = time
    }
}
