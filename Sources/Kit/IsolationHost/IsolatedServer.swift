import Foundation
import Harness
import IsolationGuest
import LabKit
import LabRPC
import Simulation

/// The host's end of a server whose actors run in a process of their own.
///
/// All that the server does to the world outside its machine arrives here, in the order in which it was done, and is
/// done here as if the server had done it here. What it says of itself is no more believed than what a server says that
/// shares the process of the graders.
package final class IsolatedServer: BoundToMachine, ServerProcess, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Request {
        let willBegin: () -> Void
        let didAnswer: ([UInt8]?) -> Void
    }

    /// What the harness does for the server, and sleeps.
    private struct Sleeper {
        let deadline: VirtualTime
        let continuation: UnsafeContinuation<Void, any Error>
    }

    private let platform: SimulatedPlatform
    private let doErrand: @Sendable ([UInt8]) async -> Void
    /// Nil once it has died.
    private var process: GuestProgram.Process?
    /// What was seen of the server after its latest step.
    package private(set) var look: [UInt8] = []
    /// How often that has changed.
    package private(set) var looks = 0

    /// How many jobs of it wait for their turn.
    private var readyJobs = 0
    private var calls: [Int: CallElsewhere] = [:]
    private var timers: [Int: IsolatedTimer] = [:]
    private var requests: [Int: Request] = [:]
    private var requestCount = 0
    private var sleepers: [Int: Sleeper] = [:]
    private var errandCount = 0
    /// The errand that is being done.
    private var errand = 0
    /// Whether the process waits for a word, and doesn't go on by itself.
    private var isListening = true
    /// What each word that is being obeyed has brought and nobody has looked at yet.
    private var unread: [[FramePipe.Frame]] = []

    private var machine: Machine { platform.machine }
    private var world: World { platform.world }

    /// Creates a server in a process of its own.
    /// - Parameters:
    ///   - node: the node that it runs on.
    ///   - peers: all servers of the cluster.
    ///   - me: its place among them.
    ///   - doErrand: does what the server's side of the lab's contract asks for.
    package init(on node: Node, peers: [Peer], me: Int, doErrand: @escaping @Sendable ([UInt8]) async -> Void) {
        platform = node.platform as! SimulatedPlatform
        self.doErrand = doErrand
        process = GuestProgram.current.start()
        super.init()
        (machine.process, platform.process) = (self, self)
        guard process != nil, machine.bind(self) else {
            fail(.testError, "a process for \(platform.name) could not be started on this machine.")
            return
        }
        let disk = platform.disk.storage
        tell(.boot) {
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
            $0.put(platform.world.simulator.suspendsWithinActor)
        }
    }

    private func read(_ block: Block) -> [UInt8] {
        block.bytes { platform.refuse("\(platform.name) can't encode what it saved: \($0)") }
    }

    // MARK: - The process

    /// Has the process do something, and does here what comes of it.
    /// - Returns: what a visit returns; nil if the process has died.
    @discardableResult
    private func tell(_ word: HostWord, _ put: (inout [UInt8]) -> Void = { _ in }) -> ByteReader? {
        guard let process else { return nil }
        if !isListening { hearItOut() }
        unread.append([])
        defer { unread.removeLast() }
        process.pipe.add(word.rawValue) {
            $0.put(machine.localTime.nanoseconds)
            put(&$0)
        }
        send()
        do {
            while let frame = nextFrame() {
                guard let word = GuestWord(rawValue: frame.word) else { throw ByteReader.Malformed() }
                var values = frame.values
                guard word == .done else {
                    try take(word, &values)
                    continue
                }
                if let look = try values.optional({ try $0.block() }) {
                    (self.look, looks) = (look, looks + 1)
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
        isListening = false
    }

    private func nextFrame() -> FramePipe.Frame? {
        if let last = unread.indices.last, !unread[last].isEmpty { return unread[last].removeFirst() }
        return receive()
    }

    private func receive() -> FramePipe.Frame? {
        guard let process else { return nil }
        var seconds = 0
        let frame = process.pipe.next {
            seconds += 1
            world.simulator.isWaiting(for: machine)
            return seconds < Watchdog.patience
        }
        if let frame {
            isListening = GuestWord(rawValue: frame.word)?.isQuestion ?? true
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

    /// Somebody wants something of the server in the middle of a step, at a moment at which its process doesn't listen.
    /// It does so when it asks something itself, or the step is over.
    private func hearItOut() {
        while !isListening, let frame = receive() { unread[unread.count - 1].append(frame) }
    }

    private func fail(_ kind: LabFailure.Kind, _ message: String) {
        process = nil
        isListening = true
        world.fail(LabFailure(kind, nodes: [machine.number], message: message))
    }

    // MARK: - What comes of it

    private func take(_ word: GuestWord, _ values: inout ByteReader) throws {
        switch word {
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
        case .lifeThrew: world.lifeDidThrow(try values.text(), on: platform)
        case .note: platform.log(try values.text())
        case .misuse: platform.refuse(try values.text())
        case .astray:
            guard let kind = SimulationFailure.Kind(rawValue: try values.text()) else { throw ByteReader.Malformed() }
            world.simulator.fail(kind, elsewhereOn: machine)
        case .save:
            try save(&values)
            answer()
        case .random: answer { for _ in 0..<8 { $0.put(platform.nextRandom()) } }
        case .errand:
            errandCount += 1
            let (number, request) = (errandCount, try values.block())
            go(on: number) { machine.runErrand { await self.doErrand(request) } }
        case .errandGoesOn:
            let (number, isCancelled) = (try values.integer(), try values.flag())
            guard let sleeper = sleepers.removeValue(forKey: number) else { throw ByteReader.Malformed() }
            go(on: number) { wake(sleeper, isCancelled: isCancelled) }
        case .done: break
        }
    }

    private func answer(_ put: (inout [UInt8]) -> Void = { _ in }) {
        process?.pipe.add(HostWord.answer.rawValue, put)
        send()
    }

    private func sleep(_ number: Int, until deadline: VirtualTime) {
        let timer = IsolatedTimer(on: machine, until: deadline) { [unowned self] in
            timers[number] = nil
            tell(.wake) { $0.put(number) }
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
        let method = IsolatedMethods.method(try values.text(), named: try values.text())
        let server = try values.integer()
        let timeout = try values.optional { try $0.number() }
        calls[number] = world.network.callFromElsewhere(
            machine, to: server, method: method, arguments: try values.block(),
            timeout: timeout.map { .nanoseconds(Int64(clamping: $0)) }
        ) { [weak self] reply in
            guard let self, calls.removeValue(forKey: number) != nil, machine.isRunning else { return }
            tell(.callDidEnd) {
                $0.put(number)
                $0.put(reply) { $0.put($1) }
            }
        }
    }

    package func answer(
        _ method: any Method.Type, arguments: [UInt8], willBegin: @escaping () -> Void,
        didAnswer: @escaping ([UInt8]?) -> Void
    ) {
        requestCount += 1
        requests[requestCount] = Request(willBegin: willBegin, didAnswer: didAnswer)
        tell(.request) {
            $0.put(requestCount)
            $0.put((method as? any Numbered.Type).map { IsolatedMethods.types[$0.number] } ?? "")
            $0.put(method.name)
            $0.put(arguments)
        }
    }

    // MARK: - Errands

    /// Does an errand as far as it goes without sleeping, and tells the process which waits for it.
    private func go(on number: Int, _ body: () -> Void) {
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

    private func wake(_ sleeper: Sleeper, isCancelled: Bool) {
        machine.perform {
            sleeper.continuation.resume(with: isCancelled ? .failure(CancellationError()) : .success(()))
        }
        machine.simulator?.runErrands()
    }

    // MARK: - Its life

    package func run(job number: Int) {
        readyJobs -= 1
        tell(.run) { $0.put(number) }
        forgetIfOver()
    }

    package func startLife() { tell(.live) }

    override package func machineDidCrash() {
        tell(.crash)
        forgetIfOver()
    }

    /// After a crash the tasks still end, as they would here. When nothing is left to run, whoever holds this is the
    /// last to look at it.
    private func forgetIfOver() {
        guard !machine.isRunning, readyJobs == 0, unread.isEmpty else { return }
        (machine.process, platform.process) = (nil, nil)
    }

    package func runDidEnd() {
        for number in sleepers.keys.sorted() { wake(sleepers.removeValue(forKey: number)!, isCancelled: true) }
        platform.process = nil
        process = nil
    }

    // MARK: - The contract

    /// Asks the server something of its lab's contract, between two of its steps.
    /// - Parameters:
    ///   - question: what the lab's guest understands.
    ///   - read: reads the answer.
    /// - Returns: nil if the process has died, or answers nonsense; then the run ends.
    package func ask<Value>(
        _ question: (inout [UInt8]) -> Void, _ read: (inout ByteReader) throws -> Value
    ) -> Value? {
        guard var answer = tell(.visit, question) else { return nil }
        do { return try read(&answer) } catch {
            fail(.misuse, "\(platform.name)'s process sent an invalid reply to the grader.")
            return nil
        }
    }
}
