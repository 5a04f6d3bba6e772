import LabRPC
import Simulation
import Wire

/// The minimum cost of an RPC, layer by layer: Swift's own tasks, the simulated network, and the coder. Any further
/// cost of a heartbeat in an idle cluster comes from the solution and the harness.
func floorFigures() throws -> [Figure] {
    let layers = [
        ("Swift alone: a job that resumes a continuation", resumeBare),
        ("Swift alone: a call, two tasks and a continuation", callBare),
        ("the same call over the simulated network", callOverNetwork),
        ("a heartbeat and its reply, encoded and decoded", codeHeartbeats),
    ]
    let count = 20_000
    return try layers.map { name, run in
        let times = try (0..<5).map { _ in try ContinuousClock().measure { try run(count) } }
        return Figure(name: name, value: times.sorted()[2] / .nanoseconds(count), unit: "ns")
    }
}

// MARK: - Swift alone

/// A minimal single-threaded executor, without a clock, scheduling choices or machines.
private final class BareExecutor: TaskExecutor, @unchecked Sendable {
    // @unchecked: used only on the thread that calls `run`.

    private var jobs: [UnownedJob] = []

    func enqueue(_ job: consuming ExecutorJob) { jobs.append(UnownedJob(job)) }

    /// Runs jobs until none is ready.
    func run() {
        while let job = jobs.popLast() { job.runSynchronously(on: asUnownedTaskExecutor()) }
    }
}

private func resumeBare(_ count: Int) throws {
    let executor = BareExecutor()
    nonisolated(unsafe) var waiting: UnsafeContinuation<Void, Never>?
    Task(executorPreference: executor) {
        for _ in 0..<count { await withUnsafeContinuation { waiting = $0 } }
    }
    executor.run()
    while let continuation = waiting.take() {
        continuation.resume()
        executor.run()
    }
}

/// The minimum that the kit guarantees for an RPC: a cancellable task for the caller, and a task for the handler.
private func callBare(_ count: Int) throws {
    let executor = BareExecutor()
    for _ in 0..<count {
        Task(executorPreference: executor) {
            await withTaskCancellationHandler {
                await withUnsafeContinuation { (reply: UnsafeContinuation<Void, Never>) in
                    Task(executorPreference: executor) { reply.resume() }
                }
            } onCancel: {
            }
        }
        executor.run()
    }
}

// MARK: - The kit

private final class Echo: LabRPC.Method, RequestHandler {
    static let name = "Echo"
    static func describe(arguments: [UInt8]) -> String { "\(arguments)" }
    static func describe(reply: [UInt8]) -> String { "\(reply)" }
    func answer(_ method: any LabRPC.Method.Type, arguments: [UInt8]) async -> [UInt8]? { arguments }
}

private func callOverNetwork(_ count: Int) throws {
    let simulator = Simulator(seed: 1)
    let network = Network(simulator: simulator)
    let caller = simulator.boot(number: 0, name: "S0")
    network.attach(simulator.boot(number: 1, name: "S1"), handler: Echo())
    try simulator.run(on: caller) {
        for number in 1...count {
            caller.spawn { _ = await network.call(from: caller, to: 1, method: Echo.self, arguments: []) }
            if number % 20 == 0 { try await caller.sleep(until: caller.localTime + .milliseconds(100)) }
        }
    }
}

/// AppendEntries, as in Figure 2 of the Raft paper.
private struct Heartbeat: Codable {
    struct Entry: Codable {
        var term: Int
    }

    struct Reply: Codable {
        var term = 1
        var success = true
    }

    var term = 1
    var leaderID = 0
    var prevLogIndex = 0
    var prevLogTerm = 0
    var entries: [Entry] = []
    var leaderCommit = 0
}

private func codeHeartbeats(_ count: Int) throws {
    for _ in 0..<count {
        _ = try WireDecoder().decode(Heartbeat.self, from: WireEncoder().encode(Heartbeat()))
        _ = try WireDecoder().decode(Heartbeat.Reply.self, from: WireEncoder().encode(Heartbeat.Reply()))
    }
}
