import LabKit
import LiveSupport
import XCTest

@testable import LiveServer

/// Real servers in this process, on real sockets and lossy disks. The test drives their event loops.
///
/// The service is a toy: a server saves each write and passes it to the next server, until all have it.
final class ToyCluster {
    /// Deliberately private, to cover an RPC type whose reflected name contains a memory address.
    private struct Command: RPC {
        var key: String
        var value: String?
        var hops: Int = 0

        typealias Reply = String
    }

    actor Server: LabActor, SnapshottingServer {
        nonisolated let node: Node
        private let next: Peer
        nonisolated(unsafe) var maxRaftState: Int?
        nonisolated(unsafe) var requests = 0

        init(_ node: Node, next: Peer) {
            self.node = node
            self.next = next
        }

        func setMaxRaftState(_ bytes: Int) { maxRaftState = bytes }

        /// Sends a request to the next server.
        func read(_ key: String) async -> String? { await next.call(Command(key: key)) }

        func run() { node.serve(Command.self) { await self.answer($0) } }

        private func answer(_ command: Command) async -> String? {
            requests += 1
            var values = node.disk.load([String: String].self) ?? [:]
            guard let value = command.value else { return values[command.key] ?? "" }
            values[command.key] = value
            node.disk.save(values)
            guard command.hops > 0 else { return "" }
            return await next.call(Command(key: command.key, value: value, hops: command.hops - 1))
        }
    }

    /// A raw connection to a server.
    final class Client {
        private let socket: Socket
        private var input: ByteQueue = ByteQueue()
        private var output: OutputQueue = OutputQueue()
        var isReading: Bool = true
        private(set) var isClosed: Bool = false

        fileprivate init(to address: Address) throws { socket = try Socket.connecting(to: address) }

        var bytes: [UInt8] { Array(input.bytes) }
        var text: String { String(decoding: input.bytes, as: UTF8.self) }

        func send(_ text: String) { send(bytes: Array(text.utf8)) }
        func send(bytes: [UInt8]) { output.append(bytes) }
        func takeFrame() throws -> Frame? { try Frame.take(from: &input, limit: 1000) }

        fileprivate func pump() {
            guard !isClosed else { return }
            let isBroken = !output.write(to: socket)
            if (isReading && socket.read(into: &input) != .open) || isBroken { isClosed = true }
        }
    }

    static let method: String = Handlers().name(of: Command.self)

    private(set) var settings: [ServerSettings] = []
    let disks: [LossyFiles]
    /// Nil for a server that is down.
    private(set) var processes: [ServerProcess?]
    private(set) var servers: [Int: Server] = [:]
    var role = "toy"
    private let reservations: [Socket]
    private var clients: [Client] = []

    init(size: Int, change: (inout ServerSettings) -> Void = { _ in }) throws {
        reservations = try (0..<size).map { _ in try Socket.reserving(.loopback(port: 0)) }
        disks = (0..<size).map { _ in LossyFiles() }
        processes = Array(repeating: nil, count: size)
        for id in 0..<size {
            var settings = ServerSettings(lab: "Lab9", options: [:])
            settings.id = id
            settings.addresses = reservations.map(\.localAddress)
            settings.timeout = .seconds(60)
            change(&settings)
            self.settings.append(settings)
        }
    }

    deinit {
        for id in processes.indices { stop(id) }
    }

    func start(_ id: Int) throws {
        let service = Service { [unowned self] setup in
            let server = Server(setup.node, next: setup.peers[(setup.me + 1) % setup.peers.count])
            servers[id] = server
            return Service.Server(server) { [role] in (role, 2, 3) }
        } client: { setup in
            let node = setup.node
            let server = setup.peers[setup.me]
            let hops = setup.peers.count - 1
            let ask: @Sendable (String, String?) async throws -> String = { key, value in
                while true {
                    if let reply = await server.call(Command(key: key, value: value, hops: hops)) { return reply }
                    try await node.clock.sleep(for: .milliseconds(1))
                }
            }
            return Service.Client(
                get: { try await ask($0, nil) }, put: { _ = try await ask($0, $1) },
                append: { _ = try await ask($0, ask($0, nil) + $1) })
        }
        processes[id] = try ServerProcess(service, settings: settings[id], files: disks[id], loop: EventLoop())
    }

    func stop(_ id: Int) {
        for case let connection as Connection in processes[id]?.loop.sources ?? [] { connection.close() }
        processes[id] = nil
    }

    /// The result of a task, once it has one.
    final class TaskResult<Value>: @unchecked Sendable {
        var value: Value?
    }

    /// Starts a task on a server.
    func spawn<Value: Sendable>(on id: Int, _ body: @escaping @Sendable (Server) async -> Value) -> TaskResult<Value> {
        let outcome = TaskResult<Value>()
        let server = servers[id]!
        processes[id]?.loop.executor.start { _ in outcome.value = .some(await body(server)) }
        return outcome
    }

    func connect(to id: Int = 0) throws -> Client {
        clients.append(try Client(to: settings[id].addresses[id]))
        return clients[clients.count - 1]
    }

    /// The values that a server would recover after a power failure at this moment.
    func durableValues(of id: Int) throws -> [String: String] {
        let bytes = try Journal(in: disks[id].synced, owner: "S\(id) of \(settings[id].clusterIdentity)").blocks[0]
        return bytes.isEmpty ? [:] : try WireDecoder().decode([String: String].self, from: bytes)
    }

    /// Lets the servers work until a condition holds. A server whose disk fails is stopped.
    func run(file: StaticString = #filePath, line: UInt = #line, until isDone: () throws -> Bool) throws {
        let deadline = uptime(after: .seconds(60))
        while try !isDone() {
            guard uptime() < deadline else { throw LiveError("the condition at \(file):\(line) never held") }
            for id in processes.indices {
                turn(id)
                for client in clients { client.pump() }
            }
        }
    }

    /// Runs one iteration of a server's event loop. The server takes over Swift's global executor only temporarily,
    /// because the simulator's tests need it too.
    private func turn(_ id: Int) {
        guard let process = processes[id], let symbol = dlsym(dlopen(nil, RTLD_NOW), "swift_task_enqueueGlobal_hook")
        else { return }
        let hook = symbol.load(as: UnsafeRawPointer?.self)
        defer { symbol.storeBytes(of: hook, as: UnsafeRawPointer?.self) }
        process.loop.executor.replaceGlobalExecutor()
        do { try process.turn(waitingAtMost: .microseconds(200)) } catch { stop(id) }
    }

    /// Sends commands on a new connection.
    /// - Returns: all that the server says before it closes the connection.
    func talk(_ commands: String, to id: Int = 0) throws -> [String] {
        let client = try connect(to: id)
        client.send(commands + "\nQUIT\n")
        try run { client.isClosed }
        return client.text.split(separator: "\r\n").map(String.init)
    }
}
