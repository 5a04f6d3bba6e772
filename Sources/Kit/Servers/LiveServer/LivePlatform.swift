import LabKit
import LiveSupport

/// The real `Platform`. A process has one for its server and one for its clerks, which share the event loop's thread.
final class LivePlatform: Platform, @unchecked Sendable {
    // @unchecked: used on the event loop's thread only.

    let name: String
    let life: Int
    private let loop: EventLoop
    private let transport: Transport
    /// Nil for clerks, whose saved state is kept only in memory.
    private let disk: GroupCommit?
    private var memory: Storage = Storage()
    private var encoder = SaveEncoder()
    private let isVerbose: Bool
    private let isGateway: Bool
    /// The end of an injected outage, during which all calls fail. Only the gateway of `labs serve --check` has these.
    private var cutOffUntil: UInt64 = 0

    init(settings: ServerSettings, loop: EventLoop, transport: Transport, disk: GroupCommit?) {
        self.loop = loop
        self.transport = transport
        self.disk = disk
        isVerbose = settings.isVerbose
        isGateway = settings.gateway != nil
        (name, life) = disk == nil ? ("C\(settings.id)", 2) : ("S\(settings.id)", 1)
    }

    var unownedExecutor: UnownedSerialExecutor { loop.executor.asUnownedSerialExecutor() }
    var nanoseconds: UInt64 { uptime() }

    func sleep(untilNanoseconds deadline: UInt64, isolation: isolated (any Actor)?) async throws {
        _ = await Waiter(on: loop).wait(until: deadline, isolation: isolation) {}
        if disk != nil { await transport.grace.wait(isolation: isolation) }
        try Task.checkCancellation()
    }

    func nextRandom() -> UInt64 { .random(in: 0 ... .max) }

    var storage: Storage { disk?.storage ?? memory }

    func block(saving value: some Encodable & Sendable) -> Block { encoder.block(saving: value, of: life) }

    func store(_ storage: Storage) {
        if let disk { disk.storage = storage } else { memory = storage }
    }

    func serve<R: RPC>(_ type: R.Type, on actor: (any Actor)?, handler: @escaping Handlers.Handler) {
        // No request is ever addressed to a clerk.
        if disk != nil { transport.handlers.register(type, handler) }
    }

    func call<R: RPC>(
        _ type: R.Type, at address: Int, arguments: [UInt8], timeout: Duration?, isolation: isolated (any Actor)?
    ) async -> [UInt8]? {
        if isGateway, uptime() < cutOffUntil {
            return await Waiter(on: loop).wait(until: uptime(after: PeerLink.failureTime), isolation: isolation) {}
        }
        let reply = await transport.call(
            type, at: address, arguments: arguments, timeout: timeout, isFromClerk: disk == nil, isolation: isolation)
        guard isGateway, reply != nil, Int.random(in: 0..<20) == 0 else { return reply }
        // Test duplicate detection: drop this reply, and block retries long enough for snapshots and restarts to occur.
        cutOffUntil = uptime(after: .milliseconds(.random(in: 1000...4000)))
        return nil
    }

    func log(_ line: String) {
        if isVerbose { Console.print("\(name): \(line)") }
    }

    func fileSystem() -> (any NodeFileSystem)? {
        Console.stop("misuse: \(name) used node.files, which only the simulator has. Save its state with node.disk.")
    }

    /// This must not return: `Disk.load` would then report an undecodable disk as a new one.
    func refuse(_ message: String) {
        Console.stop("\(message). If the types that you save have changed, start again with another --data.")
    }

    func rejectMessage(from callee: Int?, because reason: String) {
        transport.rejectMessage(from: callee, because: reason)
    }
}
