import Harness
import Lab2RaftGrading
import LabKit
import Linearizability
import Simulation

// Clients that wait too long.

extension KVCluster {
    /// How long a client may wait: no fault of a scenario lasts as long.
    static var patience: Duration { .seconds(20) }

    /// What is wrong if a client has waited too long; nil if none has.
    /// - Parameter occasion: why that is asked now; it begins the message.
    func unanswered(when occasion: String) -> LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > Self.patience else { return nil }
        let leaders = (0..<size).filter { servers.status(of: $0)?.isLeader == true }
        let holders = (0..<size).compactMap { server in inspect(server).map { (server, $0.waitingRequests) } }
            .filter { $0.1 > 0 }
        let places = holders.map { "\(world.names[$0.0]) (\($0.1))" }.joined(separator: ", ")
        var failure = LabFailure(
            .unanswered,
            nodes: [waiting.machineNumber] + (holders.isEmpty ? leaders : holders.map(\.0)),
            since: waiting.since, section: "8",
            message: """
                \(occasion), and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since.seconds.formatted(.number.precision(.fractionLength(3)))) s for an answer to \
                \(KeyValueModel().describe(waiting.input, nil)). \(servers.situation) \
                \(holders.isEmpty ? "No request waits in any server." : "Requests wait in \(places).")
                """,
            question: """
                If the request waits in a server: who tells it that its entry was executed, that another entry stands \
                at its index, or that the leadership is lost? If it waits nowhere: which server does the clerk ask, \
                and what does it do after silence or a refusal? Or is the command taken for an old copy, because two \
                clients have the same name?
                """)
        // If the request waits in a server, the events that matter are from the time when it came; a clerk that asks in
        // vain does so still.
        if !holders.isEmpty {
            failure.lastEvent = waiting.since + .seconds(2)
        }
        return failure
    }

    /// The failure at the time limit if no client has waited too long; nil if none waits.
    var slowProgress: LabFailure? {
        guard let waiting = clients.longestWaiting else { return nil }
        return LabFailure(
            LabFailure.Kind(rawValue: SimulationFailure.Kind.timeLimit.rawValue), nodes: [waiting.machineNumber],
            section: "8",
            message: """
                the time of the test is up after \(clients.history.operations.count) operations, and \
                \(world.names[waiting.machineNumber]) has waited since \(waiting.since) for an answer to \
                \(KeyValueModel().describe(waiting.input, nil)). \(servers.situation)
                """,
            question: """
                No single operation hangs, but together they take too long: does each wait for a heartbeat, for a \
                timeout, or for the clerk to find the leader again?
                """)
    }

    /// Reports that an answer is late, and goes on waiting for it.
    /// - Throws: the slip, or `unanswered` if the answer does not come at all.
    package func report(delay slip: LabFailure, waitingUntil isAnswered: () -> Bool) async throws {
        try world.report(slip)
        if try await world.wait(within: Self.patience, until: isAnswered) { return }
        throw LabFailure(
            .unanswered, nodes: slip.nodes, section: slip.section,
            message: "\(slip.message) Another \(Self.patience.inSeconds) s did not help. \(servers.situation)",
            question: slip.question)
    }

    /// Clients must have their answers in time.
    /// - Throws: `slip`, or `unanswered` if they do not get them at all.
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
