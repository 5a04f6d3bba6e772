import Harness
import Linearizability
import Register

typealias Operation = ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>

final class RegisterTests: LabTestCase {
    func testLinearizableOverALossyNetwork() {
        simulate(isUnreliable: true) { cluster in
            let servers = cluster.addServers(["S0", "S1"]) { node, peers, _ in Server(node: node, peers: peers) }
            let tasks = (0..<3).map { number in
                let client = cluster.addClient("C\(number)", of: servers, make: Client.init)
                return Task { try await operations(of: client, number: number, in: cluster.world) }
            }
            var history: [Operation] = []
            for task in tasks { history += try await task.value }

            let verdict = try check(history, CompareAndSetRegister())
            if case .linearizable = verdict { return }
            let explanation = Explanation(of: verdict, history, CompareAndSetRegister())
            throw LabFailure(.init(rawValue: "notLinearizable"), message: explanation.words)
        }
    }
}

/// Writes and reads in turn, and records when each operation was called and when it returned.
func operations(of client: Client, number: Int, in world: World) async throws -> [Operation] {
    var history: [Operation] = []
    var now: Int { Int(world.now.nanoseconds) }
    for value in (100 * number)..<(100 * number + 10) {
        var call = now
        try await client.write(value)
        history.append(Operation(client: number, input: .write(value), output: .done, call: call, end: now))
        try await world.sleep(for: .milliseconds(1))

        call = now
        let read = try await client.read()
        history.append(Operation(client: number, input: .read, output: .value(read), call: call, end: now))
        try await world.sleep(for: .milliseconds(1))
    }
    return history
}
