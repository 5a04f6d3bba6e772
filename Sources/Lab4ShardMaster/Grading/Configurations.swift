import Harness

/// The run's configuration log and its waiting administrators. It is used only on the run's thread.
package final class Configurations: @unchecked Sendable {
    /// An administrator's request that has no answer yet.
    struct Waiting {
        let since: VirtualTime
        let request: () -> String
    }

    package var log: ConfigurationLog
    /// Whether the servers' configurations are inspected. Otherwise there is nothing to compare results with.
    package var areChecked = false
    /// The unanswered requests, keyed by the number of the administrator's machine.
    private(set) var waiting: [Int: Waiting] = [:]
    private unowned let world: World
    /// Receives the target of each move before it is sent.
    var willMove: ((_ group: Int) -> Void)?
    /// Whether the groups are real, so that the last one could not leave without its data.
    package var groupsHaveData: Bool = false

    var isAboutUndefinedRequests: Bool { world.findings.circumstances.contains(.undefinedAtMIT) }

    init(shards: Int, world: World) {
        log = ConfigurationLog(shards: shards)
        self.world = world
    }

    /// Runs a check that records configurations, and reports the log's non-fatal findings.
    package func check<Result>(
        _ body: (inout ConfigurationLog) throws(LabFailure) -> Result
    ) throws(LabFailure) -> Result {
        defer { for finding in log.takeFindings() { world.violate(finding) } }
        return try body(&log)
    }

    func administrator(_ machine: Int, didSend request: @autoclosure @escaping () -> String) {
        waiting[machine] = Waiting(since: world.now, request: request)
    }

    func name(of machine: Int) -> String { world.names[machine] }

    func administratorDidStopWaiting(_ machine: Int) { waiting[machine] = nil }

    /// Checks an operation that has just returned. The test may learn of a failure much later, so it is dated here.
    func checkReturn(of operation: Int?, to machine: Int, _ body: (inout ConfigurationLog) throws(LabFailure) -> Void)
        throws(LabFailure)
    {
        do {
            try check(body)
        } catch {
            var failure: LabFailure = error.showing(operations: [operation])
            failure.nodes = [machine]
            failure.lastEvent = world.now
            throw failure
        }
    }
}
