import Foundation
import LabKit
import Simulation

/// The main loop of a guest, the process that runs one incarnation of one server.
///
/// It makes no scheduling decisions. The host says which job runs and what time it is, and the guest reports the
/// server's effects in order. A run therefore takes the same steps as it does in a single process.
package final class GuestProcess: Conductor, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Creates the server on its node.
    package typealias Maker = (Node, [Peer], _ me: Int, GuestProcess) -> GuestServer

    private struct ReadyJob {
        let job: UnownedJob
        let isIsolated: Bool
    }

    private let pipe: FramePipe
    private let make: Maker
    private let simulator = Simulator(seed: 0, traceCapacity: 0)
    private var platform: GuestPlatform?
    private var server: GuestServer?
    private var jobs: [Int: ReadyJob] = [:]
    private var jobCount = 0
    /// The pending sleeps, oldest first.
    private var timers: [(number: Int, event: any Event)] = []
    private var timerCount = 0
    /// The encoded state that the host received last.
    private var lastState: [UInt8] = []
    /// How many of the host's messages are being handled. It exceeds one if a message arrives during `ask`.
    private var depth = 0

    private init(_ pipe: FramePipe, make: @escaping Maker) {
        self.pipe = pipe
        self.make = make
    }

    /// Handles the host's messages on descriptor 3, and exits when that is closed.
    /// - Parameter hook: the address of the Swift runtime's `swift_task_enqueueGlobal_hook`.
    package static func serve(hook: UnsafeMutableRawPointer, _ make: @escaping Maker) -> Never {
        let guest = GuestProcess(FramePipe(3), make: make)
        guest.simulator.follow(guest, hook: hook)
        while true { guest.handle(guest.nextFrame()) }
    }

    // MARK: - The host

    private func nextFrame() -> FramePipe.Frame {
        guard let frame = pipe.next() else { _exit(0) }
        return frame
    }

    /// Buffers a message for the host. It is sent with the next `ask`, or when the step ends.
    func report(_ message: GuestMessage, _ put: (inout [UInt8]) -> Void = { _ in }) { pipe.add(message.rawValue, put) }

    /// Sends a message in the middle of a step, and waits for the answer. The host may first send other messages, such
    /// as a crash.
    func ask(_ message: GuestMessage, _ put: (inout [UInt8]) -> Void = { _ in }) -> ByteReader {
        report(message, put)
        pipe.send()
        while true {
            let frame = nextFrame()
            if frame.tag == HostMessage.answer.rawValue { return frame.values }
            handle(frame)
        }
    }

    private func handle(_ frame: FramePipe.Frame) {
        depth += 1
        defer { depth -= 1 }
        var values = frame.values
        do {
            guard let message = HostMessage(rawValue: frame.tag) else { throw ByteReader.Malformed() }
            simulator.setTime(VirtualTime(nanoseconds: try values.number()))
            let result = try handle(message, &values)
            reportDeferred()
            // Skip the state for a nested message: the server may be mutating it, and a read would violate exclusivity.
            let state = depth == 1 ? server?.encodeState() : nil
            report(.done) {
                $0.put(state == lastState ? nil : state) { $0.put($1) }
                $0.put(result)
            }
            if let state { lastState = state }
            pipe.send()
        } catch {
            fatalError("the host sent an invalid message")
        }
    }

    private func handle(_ message: HostMessage, _ values: inout ByteReader) throws -> [UInt8] {
        switch message {
        case .boot: try boot(&values)
        case .run:
            guard let platform, let next = jobs.removeValue(forKey: try values.integer()) else { break }
            simulator.run(next.job, on: platform.machine, isIsolated: next.isIsolated)
        case .wake:
            let number = try values.integer()
            guard let index = timers.firstIndex(where: { $0.number == number }) else { break }
            let event = timers.remove(at: index).event
            platform?.machine.perform { event.happen() }
        case .callDidEnd: platform?.callDidEnd(try values.integer(), try values.optional { try $0.block() })
        case .request:
            platform?.answer(
                request: try values.integer(), of: try values.text(), named: try values.text(),
                arguments: try values.block())
        case .start: if let server { start(of: server.actor) }
        case .contractCall:
            guard let server, let platform else { break }
            return try platform.machine.perform { try server.handleCall(&values) }
        case .crash: platform?.machine.crash()
        case .answer: throw ByteReader.Malformed()
        }
        return []
    }

    /// Reports the events that have no callback: cancelled sleeps and simulation failures.
    private func reportDeferred() {
        timers.removeAll { timer in
            guard !timer.event.isTimer else { return false }
            report(.timerIsOver) { $0.put(timer.number) }
            return true
        }
        if let kind = simulator.forbiddenAction { report(.simulationFailure) { $0.put(kind.rawValue) } }
    }

    // MARK: - The machine

    package func jobIsReady(_ job: UnownedJob, isIsolated: Bool) {
        jobCount += 1
        jobs[jobCount] = ReadyJob(job: job, isIsolated: isIsolated)
        report(.ready) {
            $0.put(jobCount)
            $0.put(isIsolated)
        }
    }

    package func eventIsScheduled(_ event: any Event, at time: VirtualTime) {
        timerCount += 1
        timers.append((timerCount, event))
        report(.timer) {
            $0.put(timerCount)
            $0.put(time.nanoseconds)
        }
    }

    // MARK: - The server

    private func boot(_ values: inout ByteReader) throws {
        let number = try values.integer()
        let name = try values.text()
        let me = try values.integer()
        var addresses: [(number: Int, name: String)] = []
        for _ in 0..<(try values.integer()) { addresses.append((try values.integer(), try values.text())) }
        let storage = Storage(
            raftState: Block(bytes: try values.block()), snapshot: Block(bytes: try values.block()))
        let machine = simulator.boot(number: number, name: name)
        let platform = GuestPlatform(machine: machine, guest: self, storage: storage)
        self.platform = platform
        let node = Node(platform: platform)
        let peers = addresses.map { Peer(from: node, to: $0.number, name: $0.name) }
        server = machine.perform { make(node, peers, me, self) }
    }

    private func start(of server: some LabActor) {
        guard let machine = platform?.machine else { return }
        machine.spawn(on: server) {
            do {
                try await server.run()
            } catch is CancellationError {
                return
            } catch {
                if machine.isRunning { self.report(.runThrew) { $0.put("\(error)") } }
            }
        }
    }

    /// Runs an *errand*: a callback of the graders that the server awaits, such as Raft's `apply`. It runs in the host.
    /// - Parameter request: the callback's arguments, in the lab's own encoding.
    package func runErrand(_ request: [UInt8], isolation: isolated (any Actor)? = #isolation) async {
        guard let machine = platform?.machine, machine.isOnRunThread() else { return }
        var answer = ask(.errand) { $0.put(request) }
        // If the callback sleeps, this task sleeps in its place, as it would without isolation.
        while let number = try? answer.integer(), let deadline = try? answer.number() {
            var isCancelled = false
            do {
                try await machine.sleep(until: VirtualTime(nanoseconds: deadline), isolation: isolation)
            } catch {
                isCancelled = true
            }
            answer = ask(.errandResumes) {
                $0.put(number)
                $0.put(isCancelled)
            }
        }
    }
}
