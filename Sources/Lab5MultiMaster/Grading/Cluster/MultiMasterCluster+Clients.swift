import Harness
import LabKit

// Clients at all replicas.

extension MultiMasterCluster {
    /// Runs clients at every replica that all append to one key, each with one write at a time.
    /// - Parameters:
    ///   - clients: the number of clients per replica.
    ///   - roundTrips: how long they keep starting new writes.
    /// - Returns: their calls, which were given ten more round trips to return.
    public func load(clients: Int, for roundTrips: Double) async throws -> [ClientCall] {
        try world.require("clients", clients, atLeast: 0)
        let end = world.now + roundTrip * roundTrips
        let calls = CallList()
        for (replica, running) in replicas.running.enumerated() {
            guard let running else { continue }
            for client in 0..<clients {
                // Stagger the clients, or all messages would cross at the same instants.
                let start = Duration.microseconds(random(below: 10_000))
                running.platform.machine.spawn(on: running.replica) {
                    guard (try? await running.replica.node.clock.sleep(for: start)) != nil else { return }
                    while self.world.now < end {
                        let id = RequestID(client: UInt64(100 + clients * replica + client), sequence: calls.all.count)
                        let write = Write(id: id, key: "x", value: ".", isAppend: true)
                        let call = ClientCall(write, by: replica, at: self.world.now)
                        calls.all.append(call)
                        guard (try? await self.run(call, "x", running.replica)) != nil else { return }
                    }
                }
            }
        }
        try await pass(roundTrips + 10)
        return calls.all
    }

    /// Cuts off a replica, and cancels a write and a read there. No other replica knows of the write's slot, so the
    /// replica must finish it when it reconnects. Otherwise no read there can return.
    /// - Throws: `tooSlow` or `notSettled`.
    package func giveUp(at replica: Int) async throws {
        guard let running = replicas.running[replica] else { return }
        setLinks(of: replica, areUp: false)
        let write = Write(id: RequestID(client: 99, sequence: 1), key: "given up", value: ".", isAppend: true)
        rules.order.didBegin(write)
        startCalls(at: running.replica, on: running.platform.machine, write, cancelledAfter: roundTrip * 10)
        try await pass(12)
        setLinks(of: replica, areUp: true)
        let reading = read(by: replica)
        let requirement = enforce(roundTrips: 100)
        let isOver = { reading.isOver }
        if try await world.wait(within: roundTrip * 100, until: isOver) { return }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [replica], section: "step 4",
                message: """
                    while R\(replica) was cut off, the tasks of a write and a read there were cancelled. It \
                    reconnected 100 round trips ago, but a new read there has not returned.
                    """,
                question: """
                    Does a replica finish its own open slot after the client's task is cancelled? Does a task that \
                    ends with a CancellationError leave state behind that blocks later calls?
                    """)
        }
    }

    /// Runs random writes and reads at all replicas. A client that waits too long retries at another replica.
    /// - Parameter isCut: whether replicas are cut off during the run, one at a time.
    public func use(rounds: Int, isCut: Bool = false) async throws {
        var calls: [ClientCall] = []
        for round in 0..<rounds {
            let alone = random(below: size)
            if isCut { setLinks(of: alone, areUp: false) }
            for number in 0..<2 + random(below: 4) {
                calls.append(append("\(round).\(number) ", to: "\(random(below: 2))", by: random(below: size)))
                if random(below: 3) == 0 { _ = read(by: random(below: size)) }
                try await world.sleep(for: .microseconds(500 * random(below: 20)))
            }
            try await pass(Double(random(below: isCut ? 20 : 6)))
            if isCut { setLinks(of: alone, areUp: true) }
            let waiting = calls.filter { !$0.isOver }
            if random(below: 4) == 0, let call = waiting.first {
                calls.append(ask(again: call, by: random(below: size)))
            }
        }
        try await pass(20)
        endFaults()
        for call in calls where !call.isOver {
            try await end(of: ask(again: call, by: random(below: size)), within: 200)
        }
    }
}

/// The calls that have begun. Used on the run's thread only.
private final class CallList: @unchecked Sendable {
    var all: [ClientCall] = []
}
