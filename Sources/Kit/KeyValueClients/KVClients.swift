import Harness
import LabKit
import Linearizability
import RunRecord

/// One client of a key/value store: it does one thing after the other, and what it asks and hears is recorded.
public final class KVClient<Clerk: KeyValueOperations>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Its number: `C0` is the first client.
    public let number: Int
    /// The number of its machine.
    public let machineNumber: Int
    /// Its number in the recorded history, which a client that restarts doesn't share with its earlier life.
    private let historyNumber: Int
    private let clerk: Clerk
    private let platform: SimulatedPlatform
    private unowned let clients: KVClients<Clerk>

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

    /// Asks for a key's value.
    @discardableResult
    public func get(_ key: String) async throws -> String {
        if clients.world.leavesOut("operations") { return "" }
        let operation = clients.begin(.get(key: key), of: machineNumber, by: historyNumber)
        let value = try await clerk.get(key)
        clients.end(operation, .value(value))
        return value
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        if clients.world.leavesOut("operations") { return }
        let operation = clients.begin(.put(key: key, value: value), of: machineNumber, by: historyNumber)
        try await clerk.put(key, value)
        clients.end(operation, .done)
    }

    /// Adds to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        if clients.world.leavesOut("operations") { return }
        let operation = clients.begin(.append(key: key, value: value), of: machineNumber, by: historyNumber)
        try await clerk.append(key, value)
        clients.end(operation, .done)
    }

    /// A key must have this value.
    /// - Throws: `wrongValue`.
    public func expect(_ expected: String, at key: String) async throws {
        let value = try await get(key)
        // Bytes, because `==` treats composed and decomposed accents as equal.
        guard !value.utf8.elementsEqual(expected.utf8) else { return }
        throw LabFailure(
            .wrongValue, nodes: [machineNumber],
            message: """
                C\(number)'s get of '\(key)' returned \(oneLine(bytes: Array(value.utf8))), but what it and the others \
                had written there came to \(oneLine(bytes: Array(expected.utf8))). \(difference(value, expected))
                """,
            question: clients.questionOfValues)
    }

    private func difference(_ value: String, _ expected: String) -> String {
        if value == expected { return "They look the same, but their bytes differ." }
        let common = zip(value, expected).prefix { $0 == $1 }.count
        guard common > 0 else { return value.isEmpty ? "Nothing of that is there." : "It begins differently." }
        let rest = { (text: String) in
            text.count == common ? "it ends" : "'\(text.dropFirst(common).prefix(24))' stands"
        }
        return "After \(common) letters that are right, \(rest(value)) where \(rest(expected))."
    }

    /// Takes the client away: what it was doing is never answered.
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
        Each command takes effect once, in the log's order, before its client hears of it: was one executed twice, \
        taken for a copy of another command and not executed, answered with another's result, or answered before it \
        was committed?
        """
    /// What a tutor asks when no order explains what the clients saw.
    package var questionOfOrder = """
        Was a read answered from a state that lacked a finished write (a deposed leader, a get that didn't go through \
        the log), or a write executed twice or lost (duplicate table, snapshot)?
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
