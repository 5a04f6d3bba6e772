/// How much harm a finding does. The most serious comes first.
public enum Severity: String, CaseIterable, Codable, Comparable, Sendable {
    /// A safety property of the protocol, linearizability or durability is violated.
    case safety
    /// There is no progress, or the code crashes, hangs or cannot be run.
    case liveness
    /// The solution needs too many messages, bytes or milliseconds.
    case efficiency
    /// A rule about timers or roles is broken, without harm to safety or progress in this run.
    case convention

    /// Whether the finding concerns only efficiency or convention, so that the run can continue.
    public var isSlip: Bool { self > .liveness }

    /// The more serious severity is the smaller one.
    public static func < (left: Severity, right: Severity) -> Bool {
        allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
}
