import LabKit
import Simulation

/// A client's write or read at a replica, and its result.
public final class ClientCall: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The replica that was called.
    public let replica: Int
    /// The write, or nil for a read.
    public let write: Write?
    /// The time at which the call began.
    public let start: VirtualTime
    /// The time at which the call returned, or nil if it has not.
    public private(set) var end: VirtualTime?
    /// The time at which this replica first applied the write, or nil if it has not.
    package internal(set) var applied: VirtualTime?
    /// The value that a read returned.
    public private(set) var value: String?

    init(_ write: Write?, by replica: Int, at time: VirtualTime) {
        self.write = write
        self.replica = replica
        start = time
    }

    /// Whether the call has returned.
    package var isOver: Bool { end != nil }

    func end(_ value: String?, at time: VirtualTime) {
        self.value = value
        end = time
    }
}
