import Harness
import KeyValueClients
import Linearizability
import MITKit

/// A client of a store with versions. Its operations are recorded in a history, which must be linearizable.
public final class VersionedClient<Clerk: VersionedOperations>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The client's number. `C0` is the first client.
    public let number: Int
    /// The number of the client's machine.
    public let machineNumber: Int
    /// The underlying clerk. Direct calls to it bypass the history.
    package let clerk: Clerk
    let platform: SimulatedPlatform
    unowned let clients: VersionedClients<Clerk>
    /// The client's number in the history; nil after an operation that has not returned.
    private var historyNumber: Int?

    package var node: Node { clerk.node }
    var world: World { clients.world }

    init(_ machine: VersionedClients<Clerk>.ClientMachine, of clients: VersionedClients<Clerk>) {
        number = machine.client
        machineNumber = machine.number
        clerk = machine.clerk
        platform = machine.platform
        self.clients = clients
    }

    /// Returns a key's value and version, or nil if the key does not exist.
    @discardableResult
    public func get(_ key: String) async throws -> VersionedValue? {
        try await skipsOperation(on: key) ? nil : recordedGet(key)
    }

    /// Replaces a key's value, if the key has this version.
    @discardableResult
    public func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        try await skipsOperation(on: key) ? .ok : recordedPut(key, value, version: version)
    }

    /// Reads a key and checks its value and version.
    /// - Throws: `wrongValue`.
    public func expect(_ value: String, version: Int, at key: String) async throws {
        let found = try await get(key)
        let expected = VersionedValue(value: value, version: version)
        guard found?.version != version || found?.value.utf8.elementsEqual(value.utf8) != true else { return }
        try wrongValue("get of '\(key)' returned \(words(found)), but the completed puts produce \(words(expected)).")
    }

    /// Removes the client. Its pending operation never returns.
    public func leave() { clients.crash(platform) }

    /// Throws `wrongValue`, except in a shrunk run, which may have omitted the puts that the expectation rests on.
    func wrongValue(_ message: String) throws {
        guard world.reduction == nil else { return }
        throw LabFailure(
            .wrongValue, nodes: [machineNumber], message: "C\(number)'s \(message)", question: clients.questionOfValues)
    }

    // MARK: - Recording

    private func skipsOperation(on key: String) async throws -> Bool {
        guard clients.omitsOperation(of: number, on: key) else { return false }
        try await world.reduction?.skipOperation()
        return true
    }

    /// A get that shrinking never omits.
    func recordedGet(_ key: String) async throws -> VersionedValue? {
        let found = try await record(.get(key: key), as: VersionedRegisterModel.Output.init) {
            try await clerk.get(key)
        }
        world.reduction?.didRead()
        return found
    }

    /// A put that shrinking never omits.
    func recordedPut(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        try await record(.put(key: key, value: value, version: version), as: VersionedRegisterModel.Output.init) {
            try await clerk.put(key, value, version: version)
        }
    }

    private func record<Result>(
        _ input: VersionedRegisterModel.Input, as output: (Result) -> VersionedRegisterModel.Output,
        _ perform: () async throws -> Result
    ) async throws -> Result {
        let client = historyNumber.take() ?? clients.newHistoryNumber(on: machineNumber, shownAs: number)
        let operation = clients.begin(input, of: machineNumber, by: client)
        defer { clients.abandon(operation) }
        let earlierCalls: Int = callsMade
        let result = try await clerk.hosted(perform)
        // Code that still runs on a crashed machine gets no replies, so its result says nothing about the store.
        guard platform.machine.isRunning else { throw CancellationError() }
        clients.end(operation, output(result))
        // A retried put that returns `noKey` may still take effect, if a delayed copy arrives after the key is created.
        // MIT's clerk behaves this way, so allow it.
        if case .put = input, output(result) == .noKey, callsMade - earlierCalls > 1 {
            clients.allowLateCopy(of: operation)
        }
        historyNumber = client
        return result
    }

    private var callsMade: Int {
        let counts: [Int] = world.network.traffic.callsMade
        return counts.indices.contains(machineNumber) ? counts[machineNumber] : 0
    }
}

/// Formats the result of a get, such as `'b', version 2`.
func words(_ found: VersionedValue?) -> String {
    guard let found else { return "no key" }
    return "\(found.value.isEmpty ? "''" : oneLine(bytes: Array(found.value.utf8))), version \(found.version)"
}
