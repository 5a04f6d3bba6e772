import Harness
import LabKit
import Linearizability
import RunRecord

/// A client of a key/value store. It performs one operation at a time, and its history is recorded.
public final class KVClient<Clerk: KeyValueOperations>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The client's number. `C0` is the first client.
    public let number: Int
    /// The number of the client's machine.
    public let machineNumber: Int
    private let historyNumber: Int
    private let clerk: Clerk
    private let platform: SimulatedPlatform
    private unowned let clients: KVClients<Clerk>
    /// What `expect` read last. A shrunk run continues even if that is not the expected value.
    package private(set) var lastChecked: String?

    init(_ machine: KVClients<Clerk>.ClientMachine, of clients: KVClients<Clerk>) {
        number = machine.client
        machineNumber = machine.number
        clerk = machine.clerk
        platform = machine.platform
        historyNumber = clients.newHistoryNumber(on: machine.number)
        self.clients = clients
    }

    /// Returns the value of a key.
    @discardableResult
    public func get(_ key: String) async throws -> String {
        if isOmitted(key) {
            if let reduction = clients.world.reduction { try await reduction.skipOperation() }
            return ""
        }
        let operation = clients.begin(.get(key: key), of: machineNumber, by: historyNumber)
        let value = try await clerk.hosted { try await clerk.get(key) }
        clients.end(operation, .value(value))
        clients.world.reduction?.didRead()
        return value
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        if isOmitted(key) {
            if let reduction = clients.world.reduction { try await reduction.skipOperation() }
            return
        }
        let operation = clients.begin(.put(key: key, value: value), of: machineNumber, by: historyNumber)
        try await clerk.hosted { try await clerk.put(key, value) }
        clients.end(operation, .done)
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        if isOmitted(key) {
            if let reduction = clients.world.reduction { try await reduction.skipOperation() }
            return
        }
        let operation = clients.begin(.append(key: key, value: value), of: machineNumber, by: historyNumber)
        try await clerk.hosted { try await clerk.append(key, value) }
        clients.end(operation, .done)
    }

    /// Whether a shrunk run omits the next operation.
    private func isOmitted(_ key: String) -> Bool {
        clients.omitsOperation(of: number, on: key)
    }

    /// Reads a key and checks that it has the expected value.
    /// - Throws: `wrongValue`.
    public func expect(_ expected: String, at key: String) async throws {
        let value = try await get(key)
        lastChecked = value
        // Bytes, because `==` treats composed and decomposed accents as equal.
        guard !value.utf8.elementsEqual(expected.utf8), clients.world.reduction == nil else { return }
        throw LabFailure(
            .wrongValue, nodes: [machineNumber],
            message: """
                C\(number)'s get of '\(key)' returned \(oneLine(bytes: Array(value.utf8))), but the completed writes \
                to that key produce \(oneLine(bytes: Array(expected.utf8))). \(difference(value, expected))
                """,
            question: clients.questionOfValues)
    }

    private func difference(_ value: String, _ expected: String) -> String {
        if value == expected { return "The two values print the same, but their bytes differ." }
        if expected.isEmpty { return "The expected value is empty." }
        let common = zip(value, expected).prefix { $0 == $1 }.count
        guard common > 0 else { return value.isEmpty ? "The result is empty." : "The first character differs." }
        let rest = { (text: String) in
            text.count == common ? "ends" : "continues with '\(text.dropFirst(common).prefix(24))'"
        }
        return
            "At offset \(common), the result \(rest(value)), but the expected value \(rest(expected))."
    }

    /// Removes the client. Its pending operation never returns.
    public func leave() { clients.crash(platform) }
}

/// The clients of a store with put, append and get.
package typealias KVClients<Clerk: KeyValueOperations> = RecordedClients<KeyValueModel, Clerk>

extension RecordedClients where Object == KeyValueModel, Clerk: KeyValueOperations {
    /// Creates a client on a machine of its own.
    /// - Parameter makeClerk: creates its clerk, if that differs from the other clients'.
    package func make(_ makeClerk: ((Node) -> Clerk)? = nil) -> KVClient<Clerk> {
        KVClient(addMachine(makeClerk), of: self)
    }

    /// Crashes a client's machine, and starts it again with a new clerk, which finds what the old one had saved.
    package func restart(_ client: KVClient<Clerk>) -> KVClient<Clerk> {
        client.leave()
        return KVClient(boot(client.machineNumber, of: client.number), of: self)
    }
}

extension KeyValueModel: RecordedModel {
    package static func fields(of input: Input) -> [(name: StaticString, value: RecordValue)] {
        switch input {
        case .get(let key): [("op", .text("get")), ("key", .text(key))]
        case .put(let key, let value): [("op", .text("put")), ("key", .text(key)), ("value", .text(value))]
        case .append(let key, let value): [("op", .text("append")), ("key", .text(key)), ("value", .text(value))]
        }
    }

    package static func field(of output: Output) -> RecordValue {
        if case .value(let text) = output { .text(text) } else { .none }
    }
}
