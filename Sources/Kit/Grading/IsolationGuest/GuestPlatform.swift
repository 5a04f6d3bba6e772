import LabKit
import Simulation

/// The `Platform` of a server in its own process. It forwards disk writes, RPCs and requests for random numbers to the
/// host.
///
/// It mirrors `SimulatedPlatform`, so that a run takes the same steps with and without isolation.
final class GuestPlatform: Platform, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Handler {
        let actor: (any Actor)?
        let answer: @Sendable ([UInt8]) async -> [UInt8]?
    }

    let machine: Machine
    private unowned let guest: GuestProcess
    private(set) var storage: Storage
    private var randomNumbers: [UInt64] = []
    private var handlers: [String: Handler] = [:]
    private var typeNames: [ObjectIdentifier: String] = [:]
    private var calls: [Int: GuestCall] = [:]
    private var callCount = 0

    init(machine: Machine, guest: GuestProcess, storage: Storage) {
        self.machine = machine
        self.guest = guest
        self.storage = storage
    }

    var name: String { machine.name }
    /// The incarnation number. It is constant, because each process runs only one incarnation.
    let life = 0
    var unownedExecutor: UnownedSerialExecutor { machine.unownedExecutor }

    // MARK: - Time and randomness

    var nanoseconds: UInt64 { machine.isOnRunThread() ? machine.localTime.nanoseconds : 0 }

    func sleep(untilNanoseconds nanoseconds: UInt64, isolation: isolated (any Actor)?) async throws {
        try await machine.sleep(until: VirtualTime(nanoseconds: nanoseconds), isolation: isolation)
    }

    func nextRandom() -> UInt64 {
        guard machine.isOnRunThread() else { return 0 }
        if randomNumbers.isEmpty {
            var answer = guest.ask(.random)
            while let number = try? answer.number() { randomNumbers.append(number) }
            randomNumbers.reverse()
        }
        return randomNumbers.popLast() ?? 0
    }

    // MARK: - Disk

    func store(_ storage: Storage) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        var problem: String?
        let state = storage.raftState.bytes { problem = "\($0)" }
        let snapshot = storage.snapshot === self.storage.snapshot ? nil : storage.snapshot.bytes { _ in }
        self.storage = storage
        if let problem { self.storage.raftState = Block(encoding: Unencodable(problem), of: life) }
        _ = guest.ask(.save) {
            $0.put(problem) { $0.put($1) }
            $0.put(state)
            $0.put(snapshot) { $0.put($1) }
        }
    }

    // MARK: - Network

    /// The key of a request type in `handlers`. It is the same in every process of this program.
    private func name(of type: Any.Type) -> String {
        if let name = typeNames[ObjectIdentifier(type)] { return name }
        let name = _mangledTypeName(type) ?? String(reflecting: type)
        typeNames[ObjectIdentifier(type)] = name
        return name
    }

    func serve<R: RPC>(
        _ type: R.Type, on actor: (any Actor)?, handler: @escaping @Sendable ([UInt8]) async -> [UInt8]?
    ) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        handlers[name(of: type)] = Handler(actor: actor, answer: handler)
    }

    /// Begins to answer a request, in a task of its own.
    func answer(request: Int, of type: String, named name: String, arguments: [UInt8]) {
        machine.spawn(on: handlers[type]?.actor) {
            self.guest.report(.handlerBegins) { $0.put(request) }
            let reply = await self.answer(type, named: name, arguments: arguments)
            guard self.machine.isRunning else { return }
            self.guest.report(.handlerAnswers) {
                $0.put(request)
                $0.put(reply) { $0.put($1) }
            }
        }
    }

    private func answer(_ type: String, named name: String, arguments: [UInt8]) async -> [UInt8]? {
        guard let handler = handlers[type] else {
            guest.report(.handlerIsMissing) { $0.put(name) }
            return nil
        }
        return await handler.answer(arguments)
    }

    func call<R: RPC>(
        _ type: R.Type, at address: Int, arguments: [UInt8], timeout: Duration?, isolation: isolated (any Actor)?
    ) async -> [UInt8]? {
        guard machine.isOnRunThread() else { return nil }
        guard machine.isRunning, !Task.isCancelled else {
            await Task.yield()
            return nil
        }
        let call = GuestCall(by: machine, isActorWaiting: isolation != nil)
        callCount += 1
        let number = callCount
        return await withTaskCancellationHandler {
            _ = isolation  // Capturing it keeps the closure on the caller's actor.
            return await withUnsafeContinuation { continuation in
                guard call.begin(continuation) else { return }
                calls[number] = call
                guest.report(.call) {
                    $0.put(number)
                    $0.put(name(of: type))
                    $0.put(String(describing: type))
                    $0.put(address)
                    $0.put(timeout) { $0.put($1.wholeNanoseconds) }
                    $0.put(arguments)
                }
            }
        } onCancel: {
            if machine.isOnRunThread() { cancel(call, number) }
        }
    }

    private func cancel(_ call: GuestCall, _ number: Int) {
        call.end(nil)
        if calls.removeValue(forKey: number) != nil { guest.report(.callIsOver) { $0.put(number) } }
    }

    func callDidEnd(_ number: Int, _ reply: [UInt8]?) { calls.removeValue(forKey: number)?.end(reply) }

    // MARK: - Reports

    func log(_ line: String) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        guest.report(.note) { $0.put(line) }
    }

    func refuse(_ message: String) {
        guard machine.isOnRunThread(), machine.isRunning else { return }
        guest.report(.misuse) { $0.put(message) }
    }
}
