import LabKit
import LabRPC
import Simulation
import Synchronization
import Wire

/// The `Platform` of a simulated node. It gives lab code the machine's clock and executor, the network and a disk,
/// until the machine crashes.
package final class SimulatedPlatform: Platform, RequestHandler, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Handler {
        let actor: (any Actor)?
        let answer: @Sendable ([UInt8]) async -> [UInt8]?
    }

    private static let incarnations = Atomic(0)

    package let life = incarnations.add(1, ordering: .relaxed).newValue
    package let machine: Machine
    package let world: World
    package let disk: SimulatedDisk
    private var encoder = SaveEncoder()
    private var choices: ChoiceStream
    /// The random numbers that were drawn before the run or on another thread.
    private let strayDraws: Atomic<UInt64> = Atomic(0)
    /// Whether this is a hidden copy of a server, started only to inspect what its disk restores. It has no effect on
    /// the run.
    package let isTrial: Bool
    /// The process in which the server runs; nil if that is this one.
    package var process: (any ServerProcess)?
    private var handlers: [ObjectIdentifier: Handler] = [:]
    /// When a request first found no handler.
    private var firstMiss: VirtualTime?

    package init(machine: Machine, world: World, disk: SimulatedDisk, randomPurpose: String, isTrial: Bool = false) {
        self.isTrial = isTrial
        self.machine = machine
        self.world = world
        self.disk = disk
        choices = world.stream(for: randomPurpose)
    }

    /// Releases the handlers, and with them the actors that they capture.
    func unplug() {
        handlers.removeAll()
    }

    package var name: String { machine.name }
    package var unownedExecutor: UnownedSerialExecutor { machine.unownedExecutor }

    // MARK: - Time and randomness

    package var nanoseconds: UInt64 { machine.isOnRunThread() ? machine.localTime.nanoseconds : 0 }

    package func sleep(untilNanoseconds nanoseconds: UInt64, isolation: isolated (any Actor)?) async throws {
        try await machine.sleep(until: VirtualTime(nanoseconds: nanoseconds), isolation: isolation)
    }

    /// Sleeps on the server's machine, for work that the harness does on the server's behalf.
    package func pause(for duration: Duration, isolation: isolated (any Actor)? = #isolation) async throws {
        let end = machine.localTime + duration
        if let process { return try await process.sleep(until: end) }
        try await machine.sleep(until: end, isolation: isolation)
    }

    /// Waits for the machine's disk, which a clock that the test has slowed down does not affect.
    package func waitForDisk(for duration: Duration, isolation: isolated (any Actor)?) async throws {
        // The slight drift of every clock still applies, which keeps the runs of tests that set no rate.
        let isSet: Bool = world.chosenClockRates[machine.number] != nil
        let end: VirtualTime = isSet ? world.now + duration : machine.trueTime(ofLocal: machine.localTime + duration)
        try await machine.sleep(until: end, followsClock: false, isolation: isolation)
    }

    package func nextRandom() -> UInt64 {
        if machine.isOnRunThread() { return choices.next() }
        // The numbers must vary here too, or `Int.random(in:using:)` could reject them for ever.
        return strayDraws.add(1, ordering: .relaxed).newValue &* 0x9E37_79B9_7F4A_7C15
    }

    // MARK: - Disk

    package var storage: Storage { machine.isOnRunThread() ? disk.storage : Storage() }

    package func block(saving value: some Encodable & Sendable) -> Block {
        guard machine.isOnRunThread(), disk.mayHoldLongLog else { return Block(encoding: value, of: life) }
        return encoder.block(saving: value, of: life)
    }

    package func store(_ storage: Storage) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        disk.save(storage)
    }

    package func fileSystem() -> (any NodeFileSystem)? {
        guard machine.isOnRunThread() else { return nil }
        guard let files = world.files else {
            refuse(
                "\(name) used node.files, which this test does not allow. Use node.disk or, in a test of your own, "
                    + "call cluster.world.allowFiles() first.")
            return nil
        }
        return files.fileSystem(of: self)
    }

    // MARK: - Network

    package var elsewhere: (any RequestHandlerElsewhere)? { process }

    package func serve<R: RPC>(
        _ type: R.Type, on actor: (any Actor)?, handler: @escaping @Sendable ([UInt8]) async -> [UInt8]?
    ) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        handlers[ObjectIdentifier(RPCMethod<R>.self)] = Handler(actor: actor, answer: handler)
        if let supervisor = world.supervisors[machine.number], !isTrial {
            supervisor.serverIsAtWork(on: machine.number)
            world.servedMethods.insert(RPCMethod<R>.name)
        }
        // The requests that it missed came a moment too early.
        if firstMiss != nil { world.missingHandlers.removeAll { $0 == RPCMethod<R>.name } }
    }

    package func actor(for method: any Method.Type) -> (any Actor)? {
        handlers[ObjectIdentifier(method)]?.actor
    }

    package func answer(_ method: any Method.Type, arguments: [UInt8]) async -> [UInt8]? {
        guard let handler = handlers[ObjectIdentifier(method)] else {
            missesHandler(for: method.name)
            return nil
        }
        return await handler.answer(arguments)
    }

    /// A request has arrived for which the server has no handler.
    package func missesHandler(for method: String) {
        log("no handler for \(method)")
        // Give no hint for misses at the first instant: a request may arrive just before `run()` registers handlers.
        firstMiss = firstMiss ?? world.now
        guard firstMiss != world.now else { return }
        if !world.missingHandlers.contains(method) { world.missingHandlers.append(method) }
    }

    package func call<R: RPC>(
        _ type: R.Type, at address: Int, arguments: [UInt8], timeout: Duration?, isolation: isolated (any Actor)?
    ) async -> [UInt8]? {
        await world.network.call(
            from: machine, to: address, method: RPCMethod<R>.self, arguments: arguments, timeout: timeout,
            isolation: isolation)
    }

    // MARK: - Reports

    package func log(_ line: String) {
        guard machine.isOnRunThread(), machine.isRunning, !isTrial else { return }
        world.note(line, by: machine.number)
    }

    package func stop(because reason: String) {
        guard machine.isOnRunThread(), machine.isRunning, !isTrial else { return }
        guard let supervisor = world.supervisors[machine.number], world.server(on: machine.number) != nil else {
            return refuse(
                "\(name) called node.stop, which is not available in init, to a client, or in a lab. In a test of your "
                    + "own protocol, call it from a server's run() or from a handler.")
        }
        supervisor.stop(machine.number, because: reason)
    }

    package func refuse(_ message: String) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        world.fail(LabFailure(.misuse, nodes: [machine.number], message: message))
    }
}

/// Adapts a lab's request type to the network, which carries only bytes.
enum RPCMethod<R: RPC>: LabelledMethod {
    package static var name: String { "\(R.self)" }

    package static func describe(arguments: [UInt8]) -> String { describe(R.self, arguments) }

    package static func describe(reply: [UInt8]) -> String { describe(R.Reply.self, reply) }

    package static func terms(in arguments: [UInt8]) -> [Int] {
        guard let request = try? WireDecoder().decode(R.self, from: arguments) else { return [] }
        return Mirror(reflecting: request).children.compactMap { child in
            isTerm(child.label ?? "") ? child.value as? Int : nil
        }
    }

    private static func describe<Value: Decodable>(_ type: Value.Type, _ bytes: [UInt8]) -> String {
        guard let value = try? WireDecoder().decode(type, from: bytes) else { return "\(type) (unreadable)" }
        return oneLine(value)
    }
}

/// An RPC method whose arguments have field names.
package protocol LabelledMethod: Method {
    /// The arguments whose names identify them as the sender's term.
    static func terms(in arguments: [UInt8]) -> [Int]
}

extension LabelledMethod {
    /// Whether an argument of this name is the sender's term, and not that of an entry.
    package static func isTerm(_ label: String) -> Bool {
        let words: String = label.lowercased()
        return words.includes("term") && !["log", "prev", "last", "entr", "include"].contains(where: words.includes)
    }
}

/// The process in which a server runs, if it has one of its own.
package protocol ServerProcess: MachineProcess, RequestHandlerElsewhere {
    /// Calls the server's `run()` in that process.
    func startIncarnation()
    /// Sleeps in that process, for work that the harness does on the server's behalf. After a crash, all of the
    /// machine's sleeps then end in the order in which they began, as they do without isolation.
    /// - Throws: `CancellationError` when the server's task is cancelled or the machine crashes.
    func sleep(until deadline: VirtualTime) async throws
    /// The server's variables, for a report; nil if the process cannot tell them.
    var reportedVariables: [(name: String, value: String)]? { get }
    /// Asks for the variables of the server's service, unabridged, as a value that can be read by reflection.
    func serviceVariables() -> Any?
}

extension ServerProcess {
    package var reportedVariables: [(name: String, value: String)]? { nil }
    package func serviceVariables() -> Any? { nil }
}
