import Harness

/// Checks that all servers execute one sequence of requests, in which no request occurs twice.
final class ExecutionOrder: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private unowned let world: World
    /// Each request, with the server that executed it first.
    private var sequence: [(request: ReplicatedCounter.Request, server: Int)] = []
    /// Each request's position in the sequence, counting from 1.
    private var positions: [ReplicatedCounter.Request: Int] = [:]
    /// The state at the end of the sequence.
    private(set) var latest: ReplicatedCounter.State = ReplicatedCounter.State()

    init(in world: World) { self.world = world }

    /// The server that first reached `latest`.
    var serverOfLatest: Int { sequence.last?.server ?? 0 }

    /// - Parameter state: the server's counter after the request.
    func server(_ server: Int, didExecute request: ReplicatedCounter.Request, reaching state: ReplicatedCounter.State) {
        let position = state.executed
        world.note("executes \(request.name) at position \(position)", by: server)
        if position <= sequence.count {
            let first = sequence[position - 1]
            if first.request == request { return }
            let place = positions[request].map { "is at position \($0)" } ?? "has not been executed before"
            return violate(
                .replicasDiverge, by: [server, first.server],
                """
                S\(server) executed \(request.name) at position \(position) of its sequence of requests, but \
                S\(first.server) had executed \(first.request.name) there. \(request.name) \(place).
                """,
                """
                Does every server execute every committed entry once and in order, whether or not it leads or a call \
                is waiting, and also after a restart? Is a request executed before it is committed?
                """)
        }
        if let earlier = positions[request] {
            return violate(
                .executedTwice, by: [server],
                """
                S\(server) executed \(request.name) at position \(position) of its sequence of requests, but that \
                request is at position \(earlier) already. The test submitted it once.
                """,
                "Does submit pass a request to Raft more than once? An entry of an earlier term may still be committed."
            )
        }
        sequence.append((request, server))
        positions[request] = sequence.count
        latest = state
    }

    private func violate(_ kind: LabFailure.Kind, by servers: [Int], _ message: String, _ question: String) {
        world.violate(LabFailure(kind, nodes: servers.uniqued(), section: "2", message: message, question: question))
    }
}
