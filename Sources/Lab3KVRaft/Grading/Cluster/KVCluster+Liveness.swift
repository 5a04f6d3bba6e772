import Harness
import Lab2RaftGrading
import LabKit
import Linearizability
import Simulation

// Who waits when a test doesn't end.

extension KVCluster {
    /// How long a client may wait: no fault of a scenario lasts as long.
    private static var patience: Duration { .seconds(20) }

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
}
