import Foundation
import Harness
import IsolationGuest
import LabKit
import LabRPC
import ProcessHosting
import Simulation
import Spawning

/// The host's side of a server that runs in a guest process.
///
/// It applies the guest's effects to the simulation in order, as if the server had run here. The guest can lie about
/// its state, just as a server in this process can in `inspect()`; the invariants compare that state with its messages
/// and its disk.
package final class IsolatedServer: BoundToMachine, ServerProcess, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Request {
        let willBegin: () -> Void
        let didAnswer: ([UInt8]?) -> Void
    }

    /// An errand that is sleeping. An errand is a callback of the graders that the server awaits, such as Raft's
    /// `apply`.
    private struct Sleeper {
        let deadline: VirtualTime
        let continuation: UnsafeContinuation<Void, any Error>
    }

    private let platform: SimulatedPlatform
    private let doErrand: @Sendable ([UInt8]) async -> Void
    /// Nil once the guest has died, or the run has ended.
    private var process: GuestProgram.Process?
    /// The server's encoded state after its latest step.
    package private(set) var state: [UInt8] = []
    /// Increases whenever `state` changes.
    package private(set) var stateVersion = 0

    /// How many of the guest's jobs are in the simulator's queue.
    private var readyJobs = 0
    private var calls: [Int: CallElsewhere] = [:]
    private var timers: [Int: HostedTimer] = [:]
    private var requests: [Int: Request] = [:]
    private var requestCount = 0
    private var sleepers: [Int: Sleeper] = [:]
    private var errandCount = 0
    /// The number of the errand that is running.
    private var errand = 0
    /// Whether the guest is waiting for a message. Otherwise it is running, and more frames will come.
    private var isGuestWaiting = true
    /// For each nested `perform`, the frames that have been received but not yet handled.
    private var unread: [[FramePipe.Frame]] = []

    private var machine: Machine { platform.machine }
    private var world: World { platform.world }

    /// Starts a guest, and creates the server in it.
    /// - Parameters:
    ///   - me: its index in `peers`.
    ///   - doErrand: decodes and runs a callback that the server awaits.
    package init(on node: Node, peers: [Peer], me: Int, doErrand: @escaping @Sendable ([UInt8]) async -> Void) {
        platform = node.platform as! SimulatedPlatform
        self.doErrand = doErrand
        process = GuestProgram.current.start()
        super.init()
        machine.process = self
        platform.process = self
        guard process != nil, machine.bind(self) else {
            fail(.testError, "a process for \(platform.name) could not be started on this machine.")
            return
        }
        let disk = platform.disk.storage
        perform(.boot) {
            $0.put(machine.number)
            $0.put(platform.name)
            $0.put(me)
            $0.put(peers.count)
            for peer in peers {
                $0.put(peer.address)
                $0.put(peer.name)
            }
            $0.put(read(disk.raftState))
            $0.put(read(disk.snapshot))
        }
    }

    private func read(_ block: Block) -> [UInt8] {
        block.bytes { platform.refuse("\(platform.name) can't encode what it saved: \($0)") }
    }

    // MARK: - The process

    /// Sends a message, and applies the guest's effects until it reports `done`.
    /// - Returns: the result of a `contractCall`; nil if the guest has died.
    @discardableResult
    private func perform(_ message: HostMessage, _ put: (inout [UInt8]) -> Void = { _ in }) -> ByteReader? {
        guard let process else { return nil }
        if !isGuestWaiting { bufferUntilGuestWaits() }
        unread.append([])
        defer { unread.removeLast() }
        process.pipe.add(message.rawValue) {
            $0.put(machine.localTime.nanoseconds)
            put(&$0)
        }
        send()
        do {
            while let frame = nextFrame() {
                guard let message = GuestMessage(rawValue: frame.tag) else { throw ByteReader.Malformed() }
                var values = frame.values
                guard message == .done else {
                    try apply(message, &values)
                    continue
                }
                if let encoded = try values.optional({ try $0.block() }) {
                    self.state = encoded
                    stateVersion = stateVersion + 1
                }
                return ByteReader(try values.block())
            }
        } catch {
            fail(.misuse, "\(platform.name)'s process sent an invalid message to the grader.")
        }
        return nil
    }

    private func send() {
        process?.pipe.send()
        isGuestWaiting = false
    }

    private func nextFrame() -> FramePipe.Frame? {
        if let last = unread.indices.last, !unread[last].isEmpty { return unread[last].removeFirst() }
        return receive()
    }

    private func receive() -> FramePipe.Frame? {
        guard let process else { return nil }
        var clock = WorkClock(interval: .milliseconds(900))
        var seconds: Int { Int(clock.charged.components.seconds) }
        let frame = process.pipe.next {
            clock.advance { WorkClock.Sample(of: [process.pid]) }
            world.simulator.isWaiting(for: machine)
            return seconds < Watchdog.patience
        }
        if let frame {
            isGuestWaiting = GuestMessage(rawValue: frame.tag)?.awaitsHost ?? true
        } else if seconds >= Watchdog.patience {
            kill(process.pid, SIGKILL)
            fail(
                .blocked,
                """
                \(platform.name) has blocked its process for \(seconds) real seconds. Check for a semaphore, a lock, \
                sleep() or an endless loop without an await.
                """)
        } else {
            fail(.crashed, "\(platform.name)'s process \(GuestProgram.current.ending(of: process)).")
        }
        return frame
    }

    /// Buffers the guest's remaining frames for the message in progress. Applying an effect, such as a reply that
    /// triggers a crash, can send a nested message, and these frames must not be mistaken for the response to it.
    private func bufferUntilGuestWaits() {
        while !isGuestWaiting, let frame = receive() { unread[unread.count - 1].append(frame) }
    }

    private func fail(_ kind: LabFailure.Kind, _ message: String) {
        process = nil
        isGuestWaiting = true
        world.fail(LabFailure(kind, nodes: [machine.number], message: message))
    }

    // MARK: - The guest's effects

    private func apply(_ message: GuestMessage, _ values: inout ByteReader) throws {
        switch message {
        case .ready:
            readyJobs += 1
            world.simulator.makeReady(
                jobElsewhere: try values.integer(), on: machine, isIsolated: try values.flag())
        case .timer: sleep(try values.integer(), until: VirtualTime(nanoseconds: try values.number()))
        case .timerIsOver: timers.removeValue(forKey: try values.integer())?.end()
        case .call: try call(&values)
        case .callIsOver: calls.removeValue(forKey: try values.integer())?.cancel()
        case .handlerBegins: requests[try values.integer()]?.willBegin()
        case .handlerAnswers:
            let request = requests.removeValue(forKey: try values.integer())
            request?.didAnswer(try values.optional { try $0.block() })
        case .handlerIsMissing: platform.missesHandler(for: try values.text())
        case .runThrew: world.runDidThrow(try values.text(), on: platform)
        case .note: platform.log(try values.text())
        case .misuse: platform.refuse(try values.text())
        case .simulationFailure:
            guard let kind = SimulationFailure.Kind(rawValue: try values.text()) else { throw ByteReader.Malformed() }
            world.simulator.fail(kind, elsewhereOn: machine)
        case .save:
            try save(&values)
            answer()
        case .random: answer { for _ in 0..<8 { $0.put(platform.nextRandom()) } }
        case .errand:
            errandCount += 1
            let number = errandCount
            let request = try values.block()
            advance(errand: number) { machine.runErrand { await self.doErrand(request) } }
        case .errandResumes:
            let number = try values.integer()
            let isCancelled = try values.flag()
            guard let sleeper = sleepers.removeValue(forKey: number) else { throw ByteReader.Malformed() }
            advance(errand: number) { machine.resumeErrand(sleeper.continuation, isCancelled: isCancelled) }
        case .done: break
        }
    }

    private func answer(_ put: (inout [UInt8]) -> Void = { _ in }) {
        process?.pipe.add(HostMessage.answer.rawValue, put)
        send()
    }

    private func sleep(_ number: Int, until deadline: VirtualTime) {
        let timer = HostedTimer(on: machine, until: deadline) { [unowned self] in
            timers[number] = nil
            perform(.wake) { $0.put(number) }
        }
        timers[number] = timer
        timer.begin()
    }

    private func save(_ values: inout ByteReader) throws {
        let problem = try values.optional { try $0.text() }
        let state = try values.block()
        let snapshot = try values.optional { try $0.block() }
        platform.store(
            Storage(
                raftState: problem.map { Block(encoding: Unencodable($0), of: 0) } ?? Block(bytes: state),
                snapshot: snapshot.map(Block.init(bytes:)) ?? platform.storage.snapshot))
    }

    // MARK: - Messages

    private func call(_ values: inout ByteReader) throws {
        let number = try values.integer()
        let method = HostedMethods.method(try values.text(), named: try values.text())
        let server = try values.integer()
        let timeout = try values.optional { try $0.number() }
        calls[number] = world.network.callFromElsewhere(
            machine, to: server, method: method, arguments: try values.block(),
            timeout: timeout.map { .nanoseconds(Int64(clamping: $0)) }
        ) { [weak self] reply in
            guard let self, calls.removeValue(forKey: number) != nil, machine.isRunning else { return }
            perform(.callDidEnd) {
                $0.put(number)
                $0.put(reply) { $0.put($1) }
            }
        }
    }

    package func answer(
        _ method: any LabRPC.Method.Type, arguments: [UInt8], willBegin: @escaping () -> Void,
        didAnswer: @escaping ([UInt8]?) -> Void
    ) {
        requestCount += 1
        requests[requestCount] = Request(willBegin: willBegin, didAnswer: didAnswer)
        perform(.request) {
            $0.put(requestCount)
            $0.put(HostedMethods.type(of: method) ?? "")
            $0.put(method.name)
            $0.put(arguments)
        }
    }

    // MARK: - Errands

    /// Runs an errand until it returns or sleeps, and then answers the guest.
    private func advance(errand number: Int, _ body: () -> Void) {
        let earlier = errand
        errand = number
        body()
        errand = earlier
        answer {
            guard let sleeper = sleepers[number] else { return }
            $0.put(number)
            $0.put(sleeper.deadline.nanoseconds)
        }
    }

    package func sleep(until deadline: VirtualTime) async throws {
        try await withUnsafeThrowingContinuation { continuation in
            sleepers[errand] = Sleeper(deadline: deadline, continuation: continuation)
        }
    }

    // MARK: - Running and crashing

    package func run(job number: Int) {
        readyJobs -= 1
        perform(.run) { $0.put(number) }
        detachIfFinished()
    }

    package func startIncarnation() { perform(.start) }

    override package func machineDidCrash() {
        perform(.crash)
        detachIfFinished()
    }

    /// Detaches from a crashed machine once the cancelled tasks have finished running, as they do without isolation.
    private func detachIfFinished() {
        guard !machine.isRunning, readyJobs == 0, unread.isEmpty else { return }
        machine.process = nil
        platform.process = nil
    }

    package func runDidEnd() {
        for number in sleepers.keys.sorted() {
            machine.resumeErrand(sleepers.removeValue(forKey: number)!.continuation, isCancelled: true)
        }
        platform.process = nil
        process = nil
    }

    // MARK: - The contract

    /// Calls a method of the lab's contract between two of the server's steps.
    /// - Parameters:
    ///   - question: encodes the call.
    ///   - read: decodes the result.
    /// - Returns: nil if the guest has died or its reply is malformed. The run has then failed.
    package func ask<Value>(
        _ question: (inout [UInt8]) -> Void, _ read: (inout ByteReader) throws -> Value
    ) -> Value? {
        guard var answer = perform(.contractCall, question) else { return nil }
        do { return try read(&answer) } catch {
            fail(.misuse, "\(platform.name)'s process sent an invalid reply to the grader.")
            return nil
        }
    }
}
