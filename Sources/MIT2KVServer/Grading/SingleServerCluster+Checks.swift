import Harness
import KeyValueClients
import MITKit

extension SingleServerCluster {
    /// Checks the result of a put on a key whose state is certain, because no other put is under way.
    /// - Throws: `wrongValue` or `needlessMaybe`.
    package func expect(
        _ expected: PutResult, from client: VersionedClient<Clerk>, putting value: String, at key: String, version: Int
    ) async throws {
        let result = try await client.put(key, value, version: version)
        guard result != expected else { return }
        let fact = "put of '\(key)' with version \(version) returned \(result)"
        guard result == .maybe else {
            return try client.wrongValue("\(fact), but the only correct result is \(expected).")
        }
        throw needlessMaybe(client, "\(fact) instead of \(expected), although no message was lost or late.")
    }

    /// Replaces a key's current version while no other client runs, and repeats the put with other values while the
    /// result is `maybe`. Only the first of these puts may take effect.
    /// - Returns: whether any result was `maybe`.
    package func expectOnePut(by client: VersionedClient<Clerk>, at key: String, version: Int) async throws -> Bool {
        let put = "put of '\(key)' with version \(version)"
        var repeats = 0
        let earlierRequests: Int = world.network.traffic.totalRequestsReceived
        var result = try await client.put(key, "0", version: version)
        let copies: Int = world.network.traffic.totalRequestsReceived - earlierRequests
        // The first copy of the request must succeed, so `maybe` is justified only if the server received a second.
        if result == .maybe, copies < 2 {
            let reason: String = copies == 0 ? "no request" : "only one request"
            let problem: String = "\(put) returned maybe, although S0 had received \(reason) since the call began."
            try world.report(needlessMaybe(client, "\(problem) That version was the key's current one."))
        }
        while result == .maybe {
            repeats += 1
            guard repeats < 100 else { throw needlessMaybe(client, "\(put) returned maybe 100 times in a row.") }
            result = try await client.put(key, "\(repeats)", version: version)
        }
        let found = try await client.get(key)
        if result == (repeats == 0 ? .ok : .wrongVersion), found == VersionedValue(value: "0", version: version + 1) {
            return repeats > 0
        }
        guard var failure = clients.failure else {
            throw needlessMaybe(
                client, "\(put) returned maybe, but had no effect, although no other client was running.")
        }
        if repeats == 0 {
            failure.message = """
                C\(client.number)'s \(put) returned \(result), and the next get returned \(words(found)). No other \
                client was running, and the put had the key's current version.
                """
        }
        throw failure
    }

    private func needlessMaybe(_ client: VersionedClient<Clerk>, _ message: String) -> LabFailure {
        LabFailure(
            .needlessMaybe, nodes: [client.machineNumber], message: "C\(client.number)'s \(message)",
            question: """
                Does the clerk keep trying until it has a reply, and return maybe only if that reply is wrongVersion \
                and this put was sent more than once? Is its timeout at least 50 ms?
                """)
    }

    /// The failure of a clerk that has not returned `maybe` although many replies were lost.
    package func missingMaybe(of client: VersionedClient<Clerk>, after puts: Int) -> LabFailure {
        LabFailure(
            .missingMaybe, nodes: [client.machineNumber],
            message: "none of C\(client.number)'s \(puts) puts returned maybe, although one reply in ten was lost.",
            question: """
                When a put that was sent again is rejected for its version, does the clerk guess that it succeeded? \
                Another client could have written the same value. Does the server remember its replies? It need not.
                """)
    }

    /// Checks how much the server's memory grows while some clients work.
    /// - Throws: `memoryGrows`.
    package func expectSteadyMemory(clients count: Int, during work: () async throws -> Void) async throws {
        let before = memory
        let bytesPerClient = 10
        world.enforces(bytesPerClient, "bytes", .memoryGrows)
        try await work()
        let after = memory
        guard after - before > bytesPerClient * count else { return }
        try world.report(
            LabFailure(
                .memoryGrows, nodes: group.numbers,
                message: """
                    S0's state grew from \(before) to \(after) bytes while \(count) clients each replaced the value of \
                    one key. That is \((after - before) / count) bytes for each client; the limit is \(bytesPerClient).
                    """,
                question: "Does the server keep old values, or anything about clients or requests? It needs neither."))
    }

    private var memory: Int { group.look(at: 0) { reachableBytes(from: $0) } ?? 0 }

    /// Checks that each lock in the scenario blocks a new client while it is held, and that the client acquires it
    /// after its release.
    func expectWorkingLocks() async throws {
        let limit = Duration.seconds(10)
        for (name, type) in locks.known {
            world.enforces(limit, .lockUnavailable)
            let first = makeLock(type, named: name, for: makeClient())
            let second = makeLock(type, named: name, for: makeClient())
            let isDone = try await world.ends(within: limit) { [world] in
                try await first.acquire()
                async let waiting: Void = second.acquire()
                try await world.sleep(for: .milliseconds(100))
                try await first.release()
                try await waiting
                try await second.release()
            }
            if !isDone { throw locks.unavailable(name, "two new clients could not hold a lock in turn within 10 s") }
        }
    }
}
