import Foundation
import LabKit
import Simulation

/// The process of one server: its machine, its actors and nothing else.
///
/// It decides nothing. The host says which job runs when, and what the clock shows; everything that the server does to
/// the world outside its machine goes to the host, in the order in which it is done. So a run takes the same steps as
/// one in which all servers share the host's process.
package final class GuestProcess: Conductor, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How a server is created on its node.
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
    /// Who sleeps, in the order in which they lay down.
    private var timers: [(number: Int, event: any Event)] = []
    private var timerCount = 0
    /// What the host knows of the server.
    private var lastLook: [UInt8] = []
    /// How many words of the host are being obeyed: one, or more in the middle of a step that waits for an answer.
    private var depth = 0

    private init(_ pipe: FramePipe, make: @escaping Maker) { (self.pipe, self.make) = (pipe, make) }

    /// Serves the host on the other side of descriptor 3 until that goes.
    /// - Parameters:
    ///   - hook: the Swift runtime's `swift_task_enqueueGlobal_hook`.
    ///   - make: how a server is created.
    package static func serve(hook: UnsafeMutableRawPointer, _ make: @escaping Maker) -> Never {
        let guest = GuestProcess(FramePipe(3), make: make)
        guest.simulator.follow(guest, hook: hook)
        while true { guest.obey(guest.nextFrame()) }
    }

    // MARK: - The host

    private func nextFrame() -> FramePipe.Frame {
        guard let frame = pipe.next() else { _exit(0) }
        return frame
    }

    /// Tells the host something. It arrives with the next question, or when the step is over.
    func tell(_ word: GuestWord, _ put: (inout [UInt8]) -> Void = { _ in }) { pipe.add(word.rawValue, put) }

    /// Asks the host something in the middle of a step. Meanwhile the host may want something itself, such as a crash.
    func ask(_ word: GuestWord, _ put: (inout [UInt8]) -> Void = { _ in }) -> ByteReader {
        tell(word, put)
        pipe.send()
        while true {
            let frame = nextFrame()
            if frame.word == HostWord.answer.rawValue { return frame.values }
            obey(frame)
        }
    }

    private func obey(_ frame: FramePipe.Frame) {
        depth += 1
        defer { depth -= 1 }
        var values = frame.values
        do {
            guard let word = HostWord(rawValue: frame.word) else { throw ByteReader.Malformed() }
            simulator.setTime(VirtualTime(nanoseconds: try values.number()))
            let result = try obey(word, &values)
            reportTheRest()
            // In the middle of a step nobody may look: the server may be changing the very same variables.
            let look = depth == 1 ? server?.look() : nil
            tell(.done) {
                $0.put(look == lastLook ? nil : look) { $0.put($1) }
                $0.put(result)
            }
            if let look { lastLook = look }
            pipe.send()
        } catch {
            fatalError("the host sent an invalid message")
        }
    }

    private func obey(_ word: HostWord, _ values: inout ByteReader) throws -> [UInt8] {
        switch word {
        case .boot: try boot(&values)
        case .run:
            guard let platform, let next = jobs.removeValue(forKey: try values.integer()) else { break }
            simulator.run(next.job, on: platform.machine, isIsolated: next.isIsolated)
        case .wake:
            let number = try values.integer()
            guard let place = timers.firstIndex(where: { $0.number == number }) else { break }
            let event = timers.remove(at: place).event
            platform?.machine.perform { event.happen() }
        case .callDidEnd: platform?.callDidEnd(try values.integer(), try values.optional { try $0.block() })
        case .request:
            platform?.answer(
                request: try values.integer(), of: try values.text(), named: try values.text(),
                arguments: try values.block())
        case .live: if let server { startLife(of: server.life) }
        case .visit:
            guard let server, let platform else { break }
            return try platform.machine.perform { try server.visit(&values) }
        case .crash: platform?.machine.crash()
        case .answer: throw ByteReader.Malformed()
        }
        return []
    }

    /// What isn't told when it happens.
    private func reportTheRest() {
        timers.removeAll { timer in
            guard !timer.event.isTimer else { return false }
            tell(.timerIsOver) { $0.put(timer.number) }
            return true
        }
        if let kind = simulator.astray { tell(.astray) { $0.put(kind.rawValue) } }
    }

    // MARK: - The machine

    package func jobIsReady(_ job: UnownedJob, isIsolated: Bool) {
        jobCount += 1
        jobs[jobCount] = ReadyJob(job: job, isIsolated: isIsolated)
        tell(.ready) {
            $0.put(jobCount)
            $0.put(isIsolated)
        }
    }

    package func eventIsScheduled(_ event: any Event, at time: VirtualTime) {
        timerCount += 1
        timers.append((timerCount, event))
        tell(.timer) {
            $0.put(timerCount)
            $0.put(time.nanoseconds)
        }
    }

    // MARK: - The server

    private func boot(_ values: inout ByteReader) throws {
        let (number, name, me) = (try values.integer(), try values.text(), try values.integer())
        var addresses: [(number: Int, name: String)] = []
        for _ in 0..<(try values.integer()) { addresses.append((try values.integer(), try values.text())) }
        let storage = Storage(
            raftState: Block(bytes: try values.block()), snapshot: Block(bytes: try values.block()))
        simulator.suspendsWithinActor = try values.flag()
        let machine = simulator.boot(number: number, name: name)
        let platform = GuestPlatform(machine: machine, guest: self, storage: storage)
        self.platform = platform
        let node = Node(platform: platform)
        let peers = addresses.map { Peer(from: node, to: $0.number, name: $0.name) }
        server = machine.perform { make(node, peers, me, self) }
    }

    private func startLife(of server: some LabActor) {
        guard let machine = platform?.machine else { return }
        machine.spawn(on: server) {
            do {
                try await server.run()
            } catch is CancellationError {
                return
            } catch {
                if machine.isRunning { self.tell(.lifeThrew) { $0.put("\(error)") } }
            }
        }
    }

    /// Lets the harness do something for the server, which waits for it, such as the service that takes an entry.
    /// - Parameter request: what the lab's host understands.
    package func runErrand(_ request: [UInt8], isolation: isolated (any Actor)? = #isolation) async {
        guard let machine = platform?.machine, machine.isOnRunThread() else { return }
        var answer = ask(.errand) { $0.put(request) }
        // What it does there may take its time. That passes here, in the task that waits.
        while let number = try? answer.integer(), let deadline = try? answer.number() {
            var isCancelled = false
            do {
                try await machine.sleep(until: VirtualTime(nanoseconds: deadline), isolation: isolation)
            } catch {
                isCancelled = true
            }
            answer = ask(.errandGoesOn) {
                $0.put(number)
                $0.put(isCancelled)
            }
        }
    }
}
