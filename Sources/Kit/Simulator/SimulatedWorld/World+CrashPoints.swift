import LabRPC
import Simulation

extension World {
    /// Runs `body` without a fault, and makes the test repeat its whole scenario for each message that is sent
    /// meanwhile, with one fault at that message. The runs are equal up to their fault.
    ///
    /// ```swift
    /// try await cluster.world.atEveryCrashPoint { try await client.put("x", "1") }
    /// try await cluster.makeClient().get("x")
    /// ```
    /// Call it once in a scenario, around a short operation. If a client crashes, the `CancellationError` of its
    /// operation ends `body`, and the scenario continues.
    /// - Parameters:
    ///   - faults: the faults to try. Leave out those that the lab's servers or clerks need not survive.
    ///   - outage: how long a server stays down, a client stays paused, or a copy takes.
    ///   - body: the operation.
    public func atEveryCrashPoint(
        _ faults: [PointFault] = [.loss, .serverCrash, .clientCrash], outage: Duration = .milliseconds(500),
        _ body: () async throws -> Void
    ) async throws {
        guard crashPoints == nil else {
            throw LabFailure(.testError, message: "a scenario can call atEveryCrashPoint only once.")
        }
        check(!faults.isEmpty, "name at least one fault, such as .loss.")
        crashPoints = []
        let injector = CrashPointInjector(faults, outage: outage, in: self)
        let rule = messages.drop(MessageMatch { injector.loses($0) })
        rule.isOfKit = true
        // Deliver the replies of crashed servers, to expose a server that replies before it saves.
        let repliesOutlivedServers = network.conditions.repliesOutliveServers
        network.conditions.repliesOutliveServers = true
        fileCrashPoint = injector.serverUsesFile
        defer {
            rule.end()
            fileCrashPoint = nil
            if injector.fileEvents > CrashPoint.messageLimit {
                _ = mark("a fault at each change or sync of a file after the first \(CrashPoint.messageLimit)")
            }
            network.conditions.repliesOutliveServers = repliesOutlivedServers
            if injector.messages > CrashPoint.messageLimit {
                _ = mark("a fault at each message after the first \(CrashPoint.messageLimit)")
            }
        }
        do { try await body() } catch is CancellationError where injector.hasCrashedClient {}
    }
}

/// Collects the possible crash points of each message, and injects the fault that this run's seed selects.
private final class CrashPointInjector: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let faults: [PointFault]
    private let outage: Duration
    private unowned let world: World
    private(set) var messages: Int = 0
    private(set) var fileEvents: Int = 0
    private(set) var hasCrashedClient: Bool = false
    /// A machine whose crash must wait for the end of its step. Its messages are dropped until then.
    private var doomed: Int?

    init(_ faults: [PointFault], outage: Duration, in world: World) {
        self.faults = faults
        self.outage = outage
        self.world = world
    }

    /// Called when a message is sent.
    /// - Returns: whether the message is lost.
    func loses(_ message: Message) -> Bool {
        if message.sender == doomed { return true }
        defer { messages += 1 }
        guard messages < CrashPoint.messageLimit else { return false }
        let points = CrashPoint.Action.allCases.filter { fault(of: $0, at: message).map(faults.contains) ?? false }
            .map { CrashPoint(message: messages, action: $0) }
        world.crashPoints? += points
        guard let point = world.crashPoint, points.contains(point) else { return false }
        inject(point.action, at: message)
        return point.action == .lose || point.action == .crashReceiver
    }

    /// Called after a change to a file, and during a sync.
    func serverUsesFile(on machine: Int, _ moment: String) {
        // A server that is still being created cannot be crashed.
        guard faults.contains(.serverCrash), world.server(on: machine) != nil else { return }
        defer { fileEvents += 1 }
        guard fileEvents < CrashPoint.messageLimit else { return }
        let points: [CrashPoint] = [.killAtFile, .cutPowerAtFile].map { CrashPoint(message: fileEvents, action: $0) }
        world.crashPoints? += points
        guard let point = world.crashPoint, points.contains(point) else { return }
        let cutsPower: Bool = point.action == .cutPowerAtFile
        let fault: String = "\(world.names[machine]) \(cutsPower ? "loses power" : "is killed") \(moment)"
        announce(fault, at: point, as: "file event")
        stopServer(machine, cutsPower: cutsPower)
    }

    private func fault(of action: CrashPoint.Action, at message: Message) -> PointFault? {
        switch action {
        case .lose: .loss
        case .repeatLate: message.isReply ? nil : .lateCopy
        case .crashSender: world.names.isServer(message.sender) ? .serverCrash : .clientCrash
        case .crashReceiver: world.names.isServer(message.receiver) ? .serverCrash : .clientCrash
        case .pauseSender: world.names.isServer(message.sender) ? nil : .clientPause
        case .cutPowerOfSender: world.files != nil && world.names.isServer(message.sender) ? .serverCrash : nil
        case .killAtFile, .cutPowerAtFile: nil
        }
    }

    @_optimize(none)
    private func inject(_ action: CrashPoint.Action, at message: Message) {
        let sender = world.names[message.sender]
        let receiver = world.names[message.receiver]
        let subject = "\(sender)'s \(message.isReply ? "reply to " : "")\(message.method.name) for \(receiver)"
        let fault: String
        switch action {
        case .lose:
            fault = "\(subject) is lost"
        case .repeatLate:
            fault = "a copy of \(subject) arrives \(outage.inMilliseconds) ms late"
            world.after(outage) { message.repeatRequest() }
        case .crashSender:
            fault = "\(sender) crashes right after \(subject) has left"
            crash(message.sender)
        case .crashReceiver:
            fault = "\(receiver) crashes before \(subject) arrives"
            crash(message.receiver)
        case .pauseSender:
            fault = "\(sender) is paused for \(outage.inMilliseconds) ms right after \(subject) has left"
            world.pause(message.sender, for: outage)
        case .cutPowerOfSender:
            fault = "\(sender) loses power right after \(subject) has left"
            crash(message.sender, cutsPower: true)
        case .killAtFile, .cutPowerAtFile: return
        }
        announce(fault, at: CrashPoint(message: messages, action: action), as: "message")
    }

    private func announce(_ fault: String, at point: CrashPoint, as noun: String) {
        // Reseed, so that each crash point of a seed continues with different random choices.
        world.random = world.stream(for: "test after crash point \(point.message) \(point.action.rawValue)")
        world.files?.crashPointWillStrike(point)
        world.note("crash point: \(fault)", by: MachineNames.tester)
        world.hint("this run has a fault at \(noun) \(point.message + 1) of the operation under test: \(fault).")
    }

    private func crash(_ machine: Int, cutsPower: Bool = false) {
        doomed = machine
        world.spawn { [self, world] in
            doomed = nil
            guard world.names.isServer(machine) else {
                hasCrashedClient = true
                return world.crashClient(machine)
            }
            stopServer(machine, cutsPower: cutsPower)
        }
    }

    private func stopServer(_ machine: Int, cutsPower: Bool) {
        world.setRunning(machine, false)
        if cutsPower { world.files?.cutPower(of: machine) }
        world.after(outage) { [world] in world.setRunning(machine, true) }
    }
}
