/// The state of a shrunk run that may omit parts of its test.
///
/// A test's expectations hold only for the whole test, so such a run ignores them. It can fail only by violating an
/// invariant, or with a history that is not linearizable. The history is checked during the run, so that the run ends
/// at the bad read.
package final class Reduction {
    private unowned let world: World
    /// The cluster's verdict on the run so far.
    private let verdict: () -> LabFailure?
    private var omittedClients: [Int: Bool] = [:]
    private var omittedKeys: [String: Bool] = [:]
    private var reads: Int = 0
    private var nextCheckedRead: Int = 0

    /// - Returns: nil unless shrinking has disabled the test's expectations for this run.
    package init?(of world: World, verdict: @escaping () -> LabFailure?) {
        guard world.leavesOut("expectations") else { return nil }
        self.world = world
        self.verdict = verdict
    }

    /// Ends the run if the read that has just returned, or an earlier one, is not linearizable.
    package func didRead() {
        reads += 1
        guard reads >= nextCheckedRead else { return }
        // Each check covers the whole history, so a long one is checked less often.
        nextCheckedRead = reads + reads / 32
        if let failure = verdict(), failure.severity == .safety { world.fail(failure) }
    }

    /// Whether to omit an operation, together with all others of its client or on its key.
    @_optimize(none)
    package func omits(client: Int, key: String) -> Bool {
        let omitsClient = omittedClients[client] ?? world.leavesOut("clients")
        omittedClients[client] = omitsClient
        if omitsClient { return true }
        let omitsKey = omittedKeys[key] ?? world.leavesOut("keys")
        omittedKeys[key] = omitsKey
        return omitsKey
    }

    /// Takes the place of an omitted operation. Time must pass, because a client may loop until a deadline.
    package func skipOperation() async throws { try await world.sleep(for: .milliseconds(2)) }
}

extension World {
    /// Whether to ignore a failure: either a test's own expectation in a shrunk run, or one that `checks` disables.
    package func ignores(_ failure: LabFailure) -> Bool {
        reduction != nil && !failure.isOfRule && !failure.isMisbehaviour
            || checks.excludes(failure) && !findings.keepsExpectations
    }
}
