import Harness
import LabKit

// Clients at all replicas.

extension MultiMasterCluster {
    /// Clients at each replica write one key, each one write after the other.
    /// - Parameters:
    ///   - clients: how many at each replica.
    ///   - roundTrips: for how long they begin new writes.
    /// - Returns: their calls, which had ten round trips more to come to their ends.
    public func load(clients: Int, for roundTrips: Double) async throws -> [ClientCall] {
        let (end, calls) = (world.now + roundTrip * roundTrips, CallList())
        for (replica, running) in replicas.running.enumerated() {
            guard let running else { continue }
            for client in 0..<clients {
                // Each at a time of its own, or all messages would cross at the same instants.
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

    /// A replica is cut off, and its clients give up a write and a read: their tasks are cancelled. Nobody else has
    /// heard of the write's slot, so when the replica is back it must finish that itself, or no read returns there.
    /// - Throws: `tooSlow` or `notSettled`.
    public func giveUp(at replica: Int) async throws {
        guard let running = replicas.running[replica] else { return }
        setLinks(of: replica, areUp: false)
        let write = Write(id: RequestID(client: 99, sequence: 1), key: "given up", value: ".", isAppend: true)
        rules.order.didBegin(write)
        let (master, patience) = (running.replica, roundTrip * 10)
        running.platform.machine.spawn(on: master) {
            // Who has given up doesn't care how a call ends.
            await withTaskGroup(of: Void.self) { group in
                group.addTask { try? await master.write(write) }
                group.addTask { try? await master.synchronize() }
                try? await master.node.clock.sleep(for: patience)
                group.cancelAll()
            }
        }
        try await pass(12)
        setLinks(of: replica, areUp: true)
        let reading = read(by: replica)
        let (requirement, isOver) = (enforce(roundTrips: 100), { reading.isOver })
        if try await world.wait(within: roundTrip * 100, until: isOver) { return }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [replica], section: "rule 9",
                message: """
                    R\(replica) was cut off, and its clients gave up a write and a read: their tasks were cancelled. \
                    For 100 round trips it has reached the others again, and a new read there has not returned.
                    """,
                question: """
                    A slot stays open when its client gives up, and only its owner may know of it. Who finishes it \
                    then? What does a task leave behind that ends with a CancellationError?
                    """)
        }
    }

    /// Clients write and read everywhere; each that hears nothing for long asks another replica.
    /// - Parameter isCut: whether replicas are cut off meanwhile, one at a time.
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

/// Calls that were begun; used on the run's thread only.
private final class CallList: @unchecked Sendable {
    var all: [ClientCall] = []
}
