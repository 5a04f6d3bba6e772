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
    /// Its number in the recorded history, which a client that restarts doesn't share with its earlier life.
    private let historyNumber: Int
    private let clerk: Clerk
    private let platform: SimulatedPlatform
    private unowned let clients: KVClients<Clerk>
    /// What `expect` read last. A shrunk run continues even if that is not the expected value.
    package private(set) var lastChecked: String?

    init(
        number: Int, machineNumber: Int, historyNumber: Int, clerk: Clerk, platform: SimulatedPlatform,
        clients: KVClients<Clerk>
    ) {
        self.number = number
        self.machineNumber = machineNumber
        self.historyNumber = historyNumber
        self.clerk = clerk
        self.platform = platform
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
        let value = try await clerk.get(key)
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
        try await clerk.put(key, value)
        clients.end(operation, .done)
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        if isOmitted(key) {
            if let reduction = clients.world.reduction { try await reduction.skipOperation() }
            return
        }
        let operation = clients.begin(.append(key: key, value: value), of: machineNumber, by: historyNumber)
        try await clerk.append(key, value)
        clients.end(operation, .done)
    }

    /// Whether a shrunk run omits the next operation.
    private func isOmitted(_ key: String) -> Bool {
        clients.world.reduction?.omits(client: number, key: key) == true || clients.world.leavesOut("operations")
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
        let common = zip(value, expected).prefix { $0 == $1 }.count
        guard common > 0 else { return value.isEmpty ? "The result is empty." : "The first character differs." }
        let rest = { (text: String) in
            text.count == common ? "ends" : "continues with '\(text.dropFirst(common).prefix(24))'"
        }
        return
            "At offset \(common), the result \(rest(value)), but the expected value \(rest(expected))."
    }

    /// Removes the client. Its pending operation never returns.
    public func leave() {
        clients.world.crash(platform)
        clients.forget(machineNumber)
    }
}

/// The clients of a key/value service under test, and what all of them asked and heard.
package final class KVClients<Clerk: KeyValueOperations> {
    let world: World
    private let makeClerk: (Node) -> Clerk
    package private(set) var history = ClientHistory()
    /// What a tutor asks when a client reads a wrong value.
    package var questionOfValues = """
        Can a command be executed twice, or be mistaken for a duplicate and skipped? Can a client receive another \
        command's result? Does a server reply only after the command is committed?
        """
    /// What a tutor asks when no order explains what the clients saw.
    package var questionOfOrder = """
        Can a get miss a completed write, because a deposed leader answers it or because it bypasses the log? Does \
        the service execute every committed entry, also one of an older term? Can a write be executed twice or lost? \
        Check the duplicate table and the snapshot.
        """
    /// Where the lab's paper says what clients may see; nil if it doesn't.
    package var sectionOfOrder: String? = "8"
    private var count = 0
    private var historyClients = 0
    /// The disks of the clients' machines, by machine: like a server's, a client's is the old one when it restarts.
    private var disks: [Int: SimulatedDisk] = [:]
    /// What was asked and has no answer yet, by its place in the history.
    private var waiting: [Int: Waiting] = [:]

    /// The numbers by which a record knows operations that have no answer yet, by their place in the history.
    private var told: [Int: Int] = [:]

    /// An operation without an answer.
    package struct Waiting {
        /// The number of the client's machine.
        package let machineNumber: Int
        package let input: KeyValueModel.Input
        package let since: VirtualTime
    }

    /// - Parameters:
    ///   - world: the run they belong to.
    ///   - makeClerk: creates the clerk of a client on its machine.
    package init(world: World, makeClerk: @escaping (Node) -> Clerk) {
        self.world = world
        self.makeClerk = makeClerk
    }

    /// A new client on a machine of its own.
    /// - Parameter makeClerk: creates its clerk, if that isn't one like all others'.
    package func make(_ makeClerk: ((Node) -> Clerk)? = nil) -> KVClient<Clerk> {
        let number = count
        count += 1
        return make(
            number: number, machine: world.addMachine("C\(number)", isServer: false), makeClerk ?? self.makeClerk)
    }

    /// Crashes a client's machine, and starts it again with a new clerk, which finds what the old one had saved.
    package func restart(_ client: KVClient<Clerk>) -> KVClient<Clerk> {
        client.leave()
        return make(number: client.number, machine: client.machineNumber, makeClerk)
    }

    private func make(number: Int, machine: Int, _ makeClerk: (Node) -> Clerk) -> KVClient<Clerk> {
        let disk = disks[machine] ?? SimulatedDisk()
        disks[machine] = disk
        let platform = world.boot(machine, disk: disk)
        let node = Node(platform: platform)
        let clerk = platform.machine.perform { makeClerk(node) }
        // A machine that restarts is another client: the first may have left an operation open.
        let historyNumber = historyClients
        historyClients += 1
        history.setMachine(of: historyNumber, to: machine)
        return KVClient(
            number: number, machineNumber: machine, historyNumber: historyNumber, clerk: clerk, platform: platform,
            clients: self)
    }

    func begin(_ input: KeyValueModel.Input, of machine: Int, by historyClient: Int) -> Int {
        let operation = history.begin(input, by: historyClient, at: world.now)
        if let recorder = world.recorder { told[operation] = recorder.operationDidBegin(on: machine, input.fields) }
        waiting[operation] = Waiting(machineNumber: machine, input: input, since: world.now)
        return operation
    }

    func end(_ operation: Int, _ output: KeyValueModel.Output) {
        if let recorder = world.recorder, let number = told.removeValue(forKey: operation) {
            recorder.operationDidEnd(
                number, on: waiting[operation]?.machineNumber ?? MachineNames.tester, output: output.value)
        }
        waiting[operation] = nil
        history.end(operation, output, at: world.now)
    }

    /// A client is taken away, and waits no longer.
    func forget(_ machine: Int) {
        waiting = waiting.filter { $0.value.machineNumber != machine }
    }

    /// What was wrong with what the clients saw, to be asked when the run is over; nil if it is linearizable.
    package var failure: LabFailure? { history.failure(question: questionOfOrder, section: sectionOfOrder) }

    /// The operation that has waited longest.
    package var longestWaiting: Waiting? { waiting.min { $0.key < $1.key }?.value }
}

extension KeyValueModel.Input {
    /// What a record tells of it, in the words of the histories that `labs check` reads.
    var fields: [(name: StaticString, value: RecordValue)] {
        switch self {
        case .get(let key): [("op", .text("get")), ("key", .text(key))]
        case .put(let key, let value): [("op", .text("put")), ("key", .text(key)), ("value", .text(value))]
        case .append(let key, let value): [("op", .text("append")), ("key", .text(key)), ("value", .text(value))]
        }
    }
}

extension KeyValueModel.Output {
    /// What a record tells of it: what was read, and nothing of a write.
    var value: RecordValue { if case .value(let text) = self { .text(text) } else { .none } }
}
