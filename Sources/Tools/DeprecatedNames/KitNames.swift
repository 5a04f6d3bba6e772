import Experiments
import Harness

// This module holds released names that the kit no longer uses. `LabHarness` exports it to hidden tests.

extension World {
    /// The former spelling of `now.seconds`.
    @available(*, deprecated, renamed: "now.seconds")
    public var seconds: Double { now.seconds }
}

/// The former spelling of `ReplicaGroup`.
@available(*, deprecated, renamed: "ReplicaGroup")
public typealias ServiceGroup<Server: RaftService> = ReplicaGroup<Server>

/// The former spelling of `BoundToMachine`.
@available(*, deprecated, renamed: "BoundToMachine")
public typealias Dependent = BoundToMachine

extension Machine {
    /// The former spelling of `bind(_:)`.
    @available(*, deprecated, renamed: "bind(_:)")
    public func adopt(_ dependent: BoundToMachine) -> Bool { bind(dependent) }
}

/// The former spelling of `RequestHandler`.
@available(*, deprecated, renamed: "RequestHandler")
public typealias Service = RequestHandler

extension Network {
    /// The former spelling of `attach(_:handler:)`.
    @available(*, deprecated, renamed: "attach(_:handler:)")
    public func attach(_ machine: Machine, service: any RequestHandler) { attach(machine, handler: service) }
}

/// The fault profiles of a key/value test.
@available(*, deprecated, message: "the seed chooses the fault profile")
public enum Weather: String, CaseIterable, Sendable {
    case fair = "nothing else goes wrong"
    case duplicates = "three requests in ten arrive twice"
    case reordering = "requests wait up to 40 ms, one reply in ten is late"
    case powerFailures = "servers crash right after a save"
    case longPartitions = "partitions last up to 6 s"
}

extension Experiment {
    /// It has no effect.
    @available(*, deprecated, message: "runs no longer record abstract states")
    public var wantsStates: Bool {
        get { false }
        set {}
    }
}

extension Outcome {
    /// It is always nil.
    @available(*, deprecated, message: "runs no longer record abstract states")
    public var states: Set<UInt64>? {
        get { nil }
        set {}
    }
}
