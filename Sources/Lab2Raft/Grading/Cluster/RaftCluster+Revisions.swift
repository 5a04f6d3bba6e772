import Harness

// The parts of Lab 2's scenarios that differ between revisions, so that no test has to branch.

extension RaftCluster {
    /// How long a server gets to react to a rejection with a newer term.
    package var timeToReactToRejection: Duration {
        .milliseconds(world.revision.waitsLongerAfterStaleRefusal ? 650 : 400)
    }

    /// The time allowed for a leader to time out a request whose reply is delayed.
    package var timeToAbandonRequest: Duration { .milliseconds(world.revision.allowsOneRequestAtATime ? 1300 : 300) }

    /// The probability of a power failure after each save, in a test with random faults.
    package var powerFailureRate: Double { world.revision.cutsPowerOften ? 0.03 : 0.003 }

    /// Checks that the leader commits commands within a time limit, if each is submitted when the previous one is
    /// committed. The check ends if the leader steps down. Versions 1 to 3 omit it.
    /// - Throws: `tooSlow`.
    package func expectCommits(ofSingleCommands count: Int, within limit: Duration) async throws {
        guard world.revision.timesSingleCommands else { return }
        let leader: Int = try await checkOneLeader()
        let start: VirtualTime = world.now
        world.enforces(limit, .tooSlow)
        for number in 0..<count {
            guard let submission = submit("single, \(number)", to: leader), submission.isLeader else { return }
            while let state = inspect(leader), state.role == .leader, state.commitIndex < submission.index {
                guard world.now - start <= limit else {
                    return try reportSlowSingleCommands(by: leader, committed: number, of: count, within: limit)
                }
                try await sleep(for: .milliseconds(1))
            }
        }
    }

    // Swift 6.3 crashes in a release build if the typed throw of `report` is inlined into the caller's loop.
    @inline(never)
    private func reportSlowSingleCommands(by leader: Int, committed: Int, of count: Int, within limit: Duration) throws
    {
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader], term: status(of: leader)?.term, section: "5.3",
                message: """
                    S\(leader) was given one command at a time, each after the previous one was committed. It has \
                    committed \(committed) of \(count) in \(limit.inSeconds) s, though a message takes only a few \
                    milliseconds. \(situation)
                    """,
                question: "Does the leader send a single new entry at once, or wait for more or for a heartbeat?"))
    }
}
