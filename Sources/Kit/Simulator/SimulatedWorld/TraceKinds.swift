import Simulation

/// The trace events of a cluster. Their texts are part of a run's digest, so they must not change.
extension TraceKind {
    /// A server hands an entry to its service.
    package static let applied = TraceKind(code: 30, verb: "applies")
    /// The test cuts a server off.
    package static let cutOff = TraceKind(code: 31, verb: "is cut off")
    /// The test connects a server again.
    package static let connected = TraceKind(code: 32, verb: "is connected")
    /// The test changes individual links.
    package static let linksChanged = TraceKind(code: 33, verb: "changes the network:")
    /// A machine is paused.
    package static let paused = TraceKind(code: 34, verb: "stands still for")
    /// The rate of a machine's clock changes.
    package static let clockChanged = TraceKind(code: 35, verb: "has a clock from now on that runs at")
    /// The adversary of a randomized fault search takes an action.
    package static let adversary: TraceKind = TraceKind(code: 36, verb: "makes a move:")
    /// A machine uses its disk. The text says how.
    package static let disk: TraceKind = TraceKind(code: 37, verb: "")
    /// A machine loses power. The text says what its files lose.
    package static let powerLoss: TraceKind = TraceKind(code: 38, verb: "")
    package static let harmlessPowerLoss: TraceKind = TraceKind(code: 39, verb: "loses power, but no data")
}
