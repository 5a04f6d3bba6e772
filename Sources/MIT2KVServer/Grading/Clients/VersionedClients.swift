import Harness
import KeyValueClients
import Linearizability
import MITKit
import RunRecord

/// The clients of a store with versions.
package typealias VersionedClients<Clerk: VersionedOperations> = RecordedClients<VersionedRegisterModel, Clerk>

extension RecordedClients where Object == VersionedRegisterModel, Clerk: VersionedOperations {
    /// Creates a client on a machine of its own.
    /// - Parameter makeClerk: creates its clerk, if that differs from the other clients'.
    package func make(_ makeClerk: ((Node) -> Clerk)? = nil) -> VersionedClient<Clerk> {
        VersionedClient(addMachine(makeClerk), of: self)
    }

    /// Crashes a client's machine, and starts it again with a new clerk.
    package func restart(_ client: VersionedClient<Clerk>) -> VersionedClient<Clerk> {
        client.leave()
        return VersionedClient(boot(client.machineNumber, of: client.number), of: self)
    }

    /// The failure at the time limit if an operation has waited for more than 20 s; otherwise nil.
    /// - Parameter situation: a sentence on what the servers are doing.
    package func unanswered(situation: String = "", question: String) -> LabFailure? {
        guard let waiting = longestWaiting, world.now - waiting.since > .seconds(20) else { return nil }
        return LabFailure(
            .unanswered, nodes: [waiting.machineNumber], since: waiting.since,
            message: "the test reached its limit, and \(describe(waiting))\(situation.isEmpty ? "" : " ")\(situation)",
            question: question)
    }

    /// Describes a waiting client, its operation and the start of its wait.
    package func describe(_ waiting: Waiting) -> String {
        """
        \(world.names[waiting.machineNumber]) has waited since \(waiting.since) for an answer to \
        \(waiting.call).
        """
    }

    /// Runs new clients concurrently, and removes them when all are done (MIT's `SpawnClientsAndWait`).
    /// - Parameter body: a client's work, which should return soon after `end`.
    /// - Returns: the clients' results, in the order in which they finished.
    @discardableResult
    package func spawn<Result: Sendable>(
        _ count: Int, for duration: Duration,
        _ body: @escaping @Sendable (VersionedClient<Clerk>, _ end: VirtualTime) async throws -> Result
    ) async throws -> [Result] {
        let clients = (0..<count).map { _ in make() }
        let end = world.now + duration
        return try await withThrowingTaskGroup(of: Result.self) { group in
            // After a failure, the group waits for the other clients, and a clerk may ignore cancellation.
            defer { for client in clients where client.platform.machine.isRunning { client.leave() } }
            for client in clients { group.addTask { try await body(client, end) } }
            return try await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// Lets new clients compete for some keys with `putRepeatedly`.
    package func racePuts(
        clients count: Int, keys: [String], for duration: Duration, pause: Duration = .zero
    ) async throws -> PutCounts {
        try await spawn(count, for: duration) { try await $0.putRepeatedly(keys: keys, until: $1, pause: pause) }
            .reduce(PutCounts(), +)
    }
}

extension VersionedRegisterModel: RecordedModel {
    package static func fields(of input: Input) -> [(name: StaticString, value: RecordValue)] {
        switch input {
        case .get(let key): [("op", .text("get")), ("key", .text(key))]
        case .put(let key, let value, let version):
            [("op", .text("put")), ("key", .text(key)), ("value", .text(value)), ("version", .number(version))]
        }
    }

    package static func field(of output: Output) -> RecordValue {
        switch output {
        case .value(let value, let version): .text(words(VersionedValue(value: value, version: version)))
        case .noKey: .text("no key")
        case .done: .text("ok")
        case .wrongVersion: .text("wrong version")
        case .maybe: .text("maybe")
        }
    }
}

extension VersionedRegisterModel.Output {
    init(_ found: VersionedValue?) { self = found.map { .value($0.value, version: $0.version) } ?? .noKey }

    init(_ result: PutResult) {
        switch result {
        case .ok: self = .done
        case .noKey: self = .noKey
        case .wrongVersion: self = .wrongVersion
        case .maybe: self = .maybe
        }
    }
}
