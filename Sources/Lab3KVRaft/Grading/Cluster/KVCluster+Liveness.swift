import Harness
import KitSupport
import Lab2RaftGrading
import LabKit
import Linearizability
import Simulation

// Liveness checks for clients that wait too long.

extension KVCluster {
    /// How long a client may wait. Only a search's long outage lasts longer.
    static var patience: Duration { .seconds(20) }

    /// Returns the failure for a client that has waited too long, or nil if no client has.
    /// - Parameter occasion: the reason for the check, which begins the message.
    @_optimize(none)
    func unanswered(when occasion: String) -> LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > Self.patience else { return nil }
        let leaders = (0..<size).filter { servers.status(of: $0)?.isLeader == true }
        let holders = (0..<size).compactMap { server in inspect(server).map { (server, $0.waitingRequests) } }
            .filter { $0.1 > 0 }
        let places = holders.map { "\(world.names[$0.0]) (\($0.1))" }.joined(separator: ", ")
        let requests: String = holders.isEmpty ? " No request waits in any server." : " Requests wait in \(places)."
        var failure = LabFailure(
            .unanswered,
            nodes: [waiting.machineNumber] + (holders.isEmpty ? leaders : holders.map(\.0)),
            since: waiting.since, section: "8",
            message: """
                \(occasion), and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since.seconds.formatted(.number.precision(.fractionLength(3)))) s for an answer to \
                \(waiting.call). \(servers.situation)\
                \(Limitation.storeSizes.applies ? "" : requests)
                """,
            question: raftAdvice ?? """
                If the request is waiting in a server, does the wait end when its entry is executed, when another \
                entry takes its index, and when the server stops being the leader? If not, which server does the clerk \
                try after a timeout or a refusal? Do two clients share an ID, so that a new command is treated as a \
                duplicate?
                """)
        // For a request that waits in a server, the relevant events are those around its arrival. For a clerk that is
        // still retrying, they are the latest ones.
        if !holders.isEmpty {
            failure.lastEvent = waiting.since + .seconds(2)
        }
        return failure
    }

    /// Advice that points to Raft rather than the service. Nil unless a leader has uncommitted entries of its own term,
    /// can reach a majority, and either nothing has been committed or it is the only server.
    @_optimize(none)
    private var raftAdvice: String? {
        let states: [RaftState] = (0..<size).compactMap { servers.inspect($0) }
        guard size == 1 || states.allSatisfy({ $0.commitIndex == 0 }),
            let leader = (0..<size).filter(servers.reachesMajority).compactMap(servers.inspect)
                .first(where: { $0.role == .leader && $0.lastTerm == $0.term }),
            states.allSatisfy({ $0.term <= leader.term }),
            leader.commitIndex < leader.lastIndex
        else { return nil }
        return "Look at Raft first: its leader has not committed index \(leader.commitIndex + 1). "
            + (size == 1
                ? "A single server gets no replies. Does \(word: .start) also try to advance commitIndex?"
                : "Does your Raft pass the tests of Lab 2B?")
    }

    /// The failure at the time limit if no single client has waited too long; nil if no client is waiting.
    @_optimize(none)
    var slowProgress: LabFailure? {
        guard let waiting = clients.longestWaiting else { return nil }
        return LabFailure(
            LabFailure.Kind(rawValue: SimulationFailure.Kind.timeLimit.rawValue), nodes: [waiting.machineNumber],
            section: "8",
            message: """
                the test reached its time limit after \(clients.history.operations.count) operations, and \
                \(world.names[waiting.machineNumber]) has waited since \(waiting.since) for an answer to \
                \(waiting.call). \(servers.situation)
                """,
            question: """
                No single operation hangs, but together they are too slow. Does each operation wait for a heartbeat, \
                for a timeout, or for the clerk to find the leader again?
                """)
    }

    /// Reports that an answer is late, and keeps waiting for it.
    /// - Throws: `slip`, or `unanswered` if the answer never arrives.
    package func report(delay slip: LabFailure, waitingUntil isAnswered: () -> Bool) async throws {
        try world.report(slip)
        if try await world.wait(within: Self.patience, until: isAnswered) { return }
        throw LabFailure(
            .unanswered, nodes: slip.nodes, section: slip.section,
            message: """
                \(slip.message) There was still no answer \(Self.patience.inSeconds) s later. \(servers.situation)
                """,
            question: slip.question)
    }

    /// Checks that clients get their answers in time.
    /// - Throws: `slip`, or `unanswered` if the answers never arrive.
    package func expectAnswers(
        within limit: Duration, to body: @escaping @Sendable () async throws -> Void, otherwise slip: () -> LabFailure
    ) async throws {
        world.enforces(limit, .tooSlow)
        let hasEnded = Flag()
        let work = Task {
            defer { hasEnded.isSet = true }
            try await body()
        }
        defer { work.cancel() }
        try await world.wait(within: limit) { hasEnded.isSet }
        if !hasEnded.isSet { try await report(delay: slip()) { hasEnded.isSet } }
        try await work.value
    }
}
