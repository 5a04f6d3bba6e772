import Harness
import LabKit

// When and to whom scenarios submit their commands.

extension RaftCluster {
    /// Lets all servers agree on a command before a scenario's faults begin. An empty log stays empty, and
    /// only a leader is elected, so that the faults also hit requests that begin at index 0.
    package func prepareForFaults(with command: String) async throws {
        if lastApplied == 0 {
            try await checkOneLeader()
        } else {
            try await agree(on: command, servers: size, retry: true)
        }
    }

    /// From now on, each new leader gets a command in the instant of its election. The command races with the tasks
    /// that the leader has just started.
    /// - Parameter isChosen: whether this leader gets one.
    package func submitAtElections(where isChosen: @escaping (_ leader: Int) -> Bool = { _ in true }) {
        var latestTerm: Int = 0
        group.observeSteps(
            by: StepWatch { [unowned self] server in
                let state: RaftState = rules.lastSeen(server)
                guard state.role == .leader, state.term > latestTerm else { return }
                latestTerm = state.term
                guard isChosen(server) else { return }
                world.spawn { _ = self.submit("as term \(state.term) begins", to: server) }
            })
    }

    /// Lets rivals overwrite each other's entries. The loser then leads again, and gets a command in the instant of its
    /// election, when nothing that it learnt in its last term may count.
    package func runRivalLeaders(rounds: Int) async throws {
        let churn: LeaderChurn = leaderChurn(crashes: false)
        var number: Int = 0
        submitAtElections { $0 == churn.returningLeader }
        try await churn.runRivals(rounds: rounds) { leader in
            number += 1
            _ = submit("among rivals, \(number)", to: leader)
        }
    }

    /// Ends all faults. Then each server in turn is down and needs a snapshot, while the others must apply commands. A
    /// leader serves its followers in some order, so it matters which one lags.
    /// - Throws: `noAgreement`.
    package func letEachServerLag() async throws {
        world.messages.endAll()
        heal()
        // With a snapshot after each entry, the server soon needs one from any new leader too.
        snapshotInterval = 1
        for server in 0..<size {
            try await agree(on: "before S\(server) is down", servers: size, retry: true)
            crash(server)
            for number in 0..<3 {
                try await agree(on: "while S\(server) is down, \(number)", servers: size - 1, retry: true)
            }
            start(server)
        }
    }

    /// Checks that the leader commits commands within a time limit, if each is submitted when the previous one is
    /// committed. The check ends if the leader steps down.
    /// - Throws: `tooSlow`.
    package func expectCommits(ofSingleCommands count: Int, within limit: Duration) async throws {
        let isTimed: Mark = world.mark("one leader accepts a series of single commands")
        let leader: Int = try await checkOneLeader()
        let start: VirtualTime = world.now
        world.enforces(limit, .tooSlow)
        for number in 0..<count {
            guard let submission = submit("single, \(number)", to: leader), submission.isLeader else { return }
            isTimed.reach(if: number == count - 1)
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
