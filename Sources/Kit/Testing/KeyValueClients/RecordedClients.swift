import Harness
import LabKit
import Linearizability
import RunRecord

/// A model whose operations can be written to a run's record.
package protocol RecordedModel: Model {
    init()
    /// The fields of a call in the record.
    static func fields(of input: Input) -> [(name: StaticString, value: RecordValue)]
    /// The `output` field of a return in the record.
    static func field(of output: Output) -> RecordValue
    /// The indexes of the writes that a read's result repeats or lacks.
    static func writes(
        contradictedBy read: ClientOperation<Input, Output>, in history: [ClientOperation<Input, Output>]
    ) -> [Int]
}

extension RecordedModel {
    package static func writes(
        contradictedBy read: ClientOperation<Input, Output>, in history: [ClientOperation<Input, Output>]
    ) -> [Int] { [] }
}

/// The clients of a service under test: their machines, and the history of their operations.
package final class RecordedClients<Object: RecordedModel, Clerk> {
    /// A client's running machine, with its clerk.
    package struct ClientMachine {
        /// The client's number, as in `C0`.
        package let client: Int
        package let number: Int
        package let platform: SimulatedPlatform
        package let clerk: Clerk
    }

    /// An operation that has not returned.
    package struct Waiting {
        /// The number of the client's machine.
        package let machineNumber: Int
        package let input: Object.Input
        package let since: VirtualTime

        /// The operation without a result, such as `get(k)`.
        package var call: String {
            let text: String = Object().describe(input, nil)
            return text.hasSuffix(" → ?") ? String(text.dropLast(4)) : text
        }
    }

    package let world: World
    private let makeClerk: (Node) -> Clerk
    package private(set) var history: ClientHistory<Object> = ClientHistory()
    /// What the student should check when a client reads a wrong value.
    package var questionOfValues: String = """
        Can a command be executed twice, or be mistaken for a duplicate and skipped? Can a client receive another \
        command's result? Does a server reply only after the command is committed?
        """
    /// What the student should check when the history is not linearizable.
    package var questionOfOrder: String = """
        Can a get miss a completed write, because a deposed leader answers it or because it bypasses the log? Does \
        the service execute every committed entry, also one of an older term? Can a write be executed twice or lost? \
        Check the duplicate table and the snapshot.
        """
    /// The section of the lab's paper on what clients may see, if there is one.
    package var sectionOfOrder: String? = "8"
    private var count: Int = 0
    private var historyClients: Int = 0
    /// The clients' disks, by machine. They survive a restart, as a server's disk does.
    private var disks: [Int: SimulatedDisk] = [:]
    /// The pending operations, by index in the history.
    private var waiting: [Int: Waiting] = [:]
    /// Each client's latest operation, by its number in the history.
    private var latest: [Int: Int] = [:]

    /// - Parameter makeClerk: creates the clerk of a client on its machine.
    package init(world: World, makeClerk: @escaping (Node) -> Clerk) {
        self.world = world
        self.makeClerk = makeClerk
        world.recorder?.evidenceSources.append { [weak self] in self?.history.addingWrongRead(to: $0) ?? $0 }
    }

    // MARK: - Machines

    /// Starts the machine of a new client.
    package func addMachine(_ makeClerk: ((Node) -> Clerk)?) -> ClientMachine {
        let client = count
        count += 1
        return boot(world.addMachine("C\(client)", isServer: false), of: client, makeClerk)
    }

    /// Starts a client's machine with a new clerk.
    package func boot(_ machine: Int, of client: Int, _ makeClerk: ((Node) -> Clerk)? = nil) -> ClientMachine {
        let disk = disks[machine] ?? SimulatedDisk()
        disks[machine] = disk
        let platform = world.boot(machine, disk: disk)
        let node = Node(platform: platform)
        let clerk = platform.machine.perform { (makeClerk ?? self.makeClerk)(node) }
        return ClientMachine(client: client, number: machine, platform: platform, clerk: clerk)
    }

    /// Crashes a client's machine. Its pending operation never returns.
    package func crash(_ platform: SimulatedPlatform) {
        world.crash(platform)
        waiting = waiting.filter { $0.value.machineNumber != platform.machine.number }
    }

    // MARK: - Operations

    /// Allocates a client number in the history. A client needs a new one after an operation that never returned.
    /// - Parameter client: the number by which reports name the client; nil for the new number.
    package func newHistoryNumber(on machine: Int, shownAs client: Int? = nil) -> Int {
        history.setMachine(of: historyClients, to: machine, shownAs: client)
        historyClients += 1
        return historyClients - 1
    }

    /// Whether a shrunk run omits a client's next operation.
    package func omitsOperation(of client: Int, on key: String) -> Bool {
        world.reduction?.omits(client: client, key: key) == true || world.leavesOut("operations")
    }

    /// - Returns: the operation's index in the history.
    package func begin(_ input: Object.Input, of machine: Int, by historyClient: Int, call: StaticString = #function)
        -> Int
    {
        let operation = history.begin(input, by: historyClient, at: world.now)
        if world.checksArguments, let previous = latest.updateValue(operation, forKey: historyClient) {
            world.check(
                waiting[previous] == nil,
                "\(world.names[machine])'s previous operation has not returned. Use another client.", in: call)
        }
        if let recorder = world.recorder {
            history.recordNumbers[operation] = recorder.operationDidBegin(on: machine, Object.fields(of: input))
        }
        waiting[operation] = Waiting(machineNumber: machine, input: input, since: world.now)
        return operation
    }

    package func end(_ operation: Int, _ output: Object.Output) {
        if let recorder = world.recorder, let number = history.recordNumbers[operation] {
            // A client that has crashed no longer counts as waiting, but its clerk can still return.
            let caller: Int = recorder.service.operations[number - 1].machine
            recorder.operationDidEnd(number, on: caller, output: Object.field(of: output))
        }
        waiting[operation] = nil
        history.end(operation, output, at: world.now)
    }

    /// Allows a delayed duplicate of an operation to take effect after the operation has returned.
    package func allowLateCopy(of operation: Int) { history.allowLateCopy(of: operation) }

    /// Records that the caller has stopped waiting for an operation, which may still take effect.
    package func abandon(_ operation: Int) { waiting[operation] = nil }

    /// The failure if the history so far is not linearizable; otherwise nil.
    package var failure: LabFailure? { history.failure(question: questionOfOrder, section: sectionOfOrder) }

    /// The operation that has waited longest.
    package var longestWaiting: Waiting? { waiting.min { $0.key < $1.key }?.value }
}
