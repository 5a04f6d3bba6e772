import Simulation

/// Tracks one copy of a request through its trip to the server, the server's handler, and the reply's trip back. The
/// network supplies the hosts and the latencies.
final class Delivery: Event, TraceDetail, @unchecked Sendable {
    private enum Stage {
        /// On the way to the server.
        case request
        /// On the way to the server, but will be lost.
        case doomedRequest
        /// In the server's handler.
        case handling
        /// On the way back.
        case reply
        /// On the way back, but will be lost.
        case doomedReply
        /// The server is unreachable, and the call has not failed yet.
        case silence
        case over
    }

    let call: Call
    // Unowned, because the trace retains deliveries after the run. The network is alive whenever a delivery uses it,
    // because events fire only during a run. The reference is unchecked for speed, and functions that use it often copy
    // it to a local to avoid repeated retains.
    private unowned(unsafe) let network: Network
    private var stage: Stage
    private var server: Machine?
    private(set) var reply: [UInt8]?
    /// The reply's unique message number; 0 until there is a reply.
    private(set) var replyNumber = 0
    /// Whether the message is held until it is released or dropped.
    private var isHeld = false
    /// Whether the next arrival bypasses the network's `ArrivalGate`, because its outcome is already decided.
    private var skipsGate: Bool = false
    /// The value that the network's observer returned when the request arrived.
    private var stamp = 0
    private var kitStamp: Int = 0
    /// The step in which the request began to be handled.
    private var firstStep = 0
    /// This delivery's index in `HandledRequests`.
    fileprivate var handlingIndex = 0
    /// The bytes of the request and the reply that the network's backlog counts.
    private var countedBytes: Int = 0
    /// Whether the test keeps the message after its delivery.
    var isKept: Bool = false

    private init(call: Call, network: Network, isLost: Bool = false) {
        self.call = call
        self.network = network
        stage = isLost ? .doomedRequest : .request
        count(call.arguments, isReply: false)
    }

    private func count(_ message: [UInt8], isReply: Bool) {
        countedBytes += message.count
        network.backlog?.add(bytes: message.count, of: call, isReply: isReply)
    }

    /// A message counts until here, even if its caller has stopped waiting.
    private func end() {
        stage = .over
        guard !isKept else { return }
        network.backlog?.remove(bytes: countedBytes)
        countedBytes = 0
    }

    private var from: Int { call.caller.number }
    private var to: Int { call.server }

    /// The message that is on its way, unless the network has already decided to lose it.
    var arriving: Message? { stage == .request || stage == .reply ? Message(self, isReply: stage == .reply) : nil }

    var machine: Machine? {
        switch stage {
        case .request: network.host(call.server)?.machine
        default: call.caller
        }
    }

    func happen() {
        if stage == .request || stage == .reply, network.simulator.choices?.losesArrival() == true { doom() }
        if let gate = network.gate, stage == .request || stage == .reply, !passes(gate) { return }
        switch stage {
        case .request: requestArrives()
        case .reply: replyArrives()
        case .doomedRequest: fail(.requestLost)
        case .doomedReply: fail(.replyLost)
        case .silence: fail(.unanswered)
        case .handling, .over: break
        }
    }

    // MARK: - The request leaves

    /// Sends a request, and duplicates it with the probability that the network's conditions specify.
    static func send(_ call: Call, over network: Network) {
        network.messageDidLeave(
            call.caller.number, LeavingMessage(call.method, arguments: call.arguments))
        network.traffic.count(callOf: call.method, by: call.caller.number, bytes: call.arguments.count)
        network.backlog?.add(call)
        let from = call.caller.number
        let to = call.server
        let isLost = network.choices.chance(
            network.conditions.requestLoss, about: ChoiceTopic("loses request", from, to))
        let first = Delivery(call: call, network: network, isLost: isLost)
        first.requestLeaves()
        first.recordSending(.requestSent, of: call.arguments, by: from)
        let topic = ChoiceTopic("repeats request", from, to)
        guard network.choices.chance(network.conditions.duplication, about: topic) else { return }
        call.willBeRepeated()
        Delivery(call: call, network: network).requestLeaves()
    }

    private func requestLeaves() {
        guard network.intercepts else { return travelToServer() }
        let fate = network.fate(of: Message(self, isReply: false))
        if fate == .held, stage == .request {
            hold()
        } else {
            if fate == .lost { doom() }
            travelToServer(late: fate.delay)
        }
        for _ in 0..<fate.copies {
            call.willBeRepeated()
            Delivery(call: call, network: network).travelToServer()
        }
    }

    private func travelToServer(late: UInt64 = 0) {
        let network = network
        guard network.isLinkUp(from: from, to: to), network.host(to) != nil else { return scheduleTimeout() }
        var delay = network.travelTime(from: from, to: to) + late
        if let extra = network.conditions.requestDelay {
            delay += network.choices.nanoseconds(in: extra, about: ChoiceTopic("delays request", from, to))
        }
        network.simulator.schedule(self, at: network.arrival(after: delay, at: to))
    }

    /// Fails this copy after a random delay, as if it had timed out on an unreachable server.
    private func scheduleTimeout() {
        stage = .silence
        let silence = network.choices.nanoseconds(
            in: network.conditions.silence, about: ChoiceTopic("silence", from, to))
        network.simulator.schedule(self, at: network.simulator.now.advanced(byNanoseconds: silence))
    }

    // MARK: - The request arrives

    private func requestArrives() {
        let network = network
        guard let host = network.host(to), network.isLinkUp(from: from, to: to) else { return scheduleTimeout() }
        stage = .handling
        let machine = host.machine
        let handler = host.handler
        server = machine
        network.traffic.count(requestOf: call.arguments.count, to: to)
        network.handled.add(self)
        kitStamp = network.kitObserver?.requestDidArrive(at: to, call.method, arguments: call.arguments) ?? 0
        stamp = network.observer?.requestDidArrive(at: to, call.method, arguments: call.arguments) ?? 0
        if network.intercepts { network.messageDidArrive(Message(self, isReply: false)) }
        record(.requestArrived, by: to)
        if let elsewhere = handler.elsewhere {
            if let receiver = elsewhere as? any OneWayReceiver {
                return receiver.receive(IncomingRequest(delivery: self))
            }
            return elsewhere.answer(
                call.method, arguments: call.arguments, willBegin: handlerWillBegin, didAnswer: handlerDidReturn)
        }
        machine.spawn(on: handler.actor(for: call.method)) {
            self.handlerWillBegin()
            let reply = await handler.answer(self.call.method, arguments: self.call.arguments)
            if machine.isRunning { self.handlerDidReturn(reply) }
        }
    }

    func handlerWillBegin() {
        firstStep = network.simulator.steps
        network.kitObserver?.handlerWillBegin(at: to, from: from, call.method, arguments: call.arguments)
        network.observer?.handlerWillBegin(at: to, from: from, call.method, arguments: call.arguments)
    }

    /// Called periodically while the handler runs: a caller whose server died or was cut off need not wait for it.
    fileprivate func failIfUnreachable() {
        guard !canReplyArrive || network.gate?.cutsOff(to, from: from) == true else { return }
        network.handled.remove(self)
        fail(.unanswered)
    }

    /// Ends a request that needs no reply.
    func close() {
        guard stage == .handling else { return }
        network.handled.remove(self)
        end()
        call.copiesUnanswered -= 1
        call.copyFailed()
    }

    // MARK: - The reply leaves

    func handlerDidReturn(_ reply: [UInt8]?) {
        let network = network
        guard stage == .handling else { return }
        network.handled.remove(self)
        self.reply = reply
        if reply != nil { replyNumber = network.nextMessageNumber() }
        stage = .reply
        call.copiesUnanswered -= 1
        let isEarlier = network.conditions.losesEarlierReplies && call.copiesUnanswered > 0
        travelToCaller(isSilent: reply == nil || isEarlier)
        guard let reply else { return }
        count(reply, isReply: true)
        recordSending(.replySent, of: reply, by: to)
        var message = LeavingMessage(call.method, arguments: call.arguments, handledSince: firstStep)
        message.contents = reply
        network.messageDidLeave(to, message)
    }

    /// - Parameter isSilent: whether the handler chose not to answer, which to the caller is a lost reply.
    private func travelToCaller(isSilent: Bool) {
        let network = network
        var isLost =
            network.choices.chance(network.conditions.replyLoss, about: ChoiceTopic("loses reply", to, from))
            || isSilent || !network.isLinkUp(from: to, to: from)
        var delay = network.travelTime(from: to, to: from)
        if network.intercepts, !isSilent {
            let fate = network.fate(of: Message(self, isReply: true))
            if fate == .held, !isLost { return hold() }
            isLost = isLost || fate == .lost
            delay += fate.delay
        }
        if isLost {
            stage = .doomedReply
        } else if network.choices.chance(network.conditions.replyHold, about: ChoiceTopic("holds reply", to, from)) {
            // MIT: 200 + rand(1 + rand(2000)) ms, which favours short delays.
            let topic = ChoiceTopic("hold", to, from)
            let longest = network.choices.next(below: 2000, about: topic)
            delay += 1_000_000 * (200 + network.choices.next(below: 1 + longest, about: topic))
        }
        network.simulator.schedule(self, at: network.arrival(after: delay, at: from))
    }

    // MARK: - The reply arrives

    /// A reply is delivered only if the link is up. Its server must also still be running, unless
    /// `repliesOutliveServers` is set.
    private func replyArrives() {
        let network = network
        guard canReplyArrive, let reply else { return fail(.replyLost) }
        end()
        if !call.isOver {
            network.kitObserver?.replyDidArrive(at: from, from: to, reply, stamp: kitStamp, asked: call.start)
            network.observer?.replyDidArrive(at: from, from: to, reply, stamp: stamp, asked: call.start)
            network.traffic.count(replyOf: reply.count, to: from)
            if network.intercepts { network.messageDidArrive(Message(self, isReply: true)) }
            record(.replyArrived, by: from)
        } else if network.simulator.trace.hasListener {
            network.simulator.trace.notifyListener(.replyIgnored, subject: from, object: to, detail: self)
        }
        call.end(reply)
    }

    /// A reply needs only the link from the server to the caller, even if the opposite direction is cut.
    private var canReplyArrive: Bool {
        let isSent = stage == .reply && network.conditions.repliesOutliveServers
        return (isSent || server?.isRunning == true) && network.isLinkUp(from: to, to: from)
    }

    private func fail(_ kind: TraceKind) {
        end()
        record(kind, by: from)
        call.copyFailed()
    }

    // MARK: - Intercepted messages

    /// Holds the message until it is released or dropped.
    private func hold() {
        isHeld = true
        if reply == nil { record(.requestHeld, by: from) } else { record(.replyHeld, by: to) }
    }

    /// Delivers or drops the message now, if it is held.
    func endHold(isLost: Bool) {
        guard isHeld else { return }
        isHeld = false
        skipsGate = true
        if isLost { doom() }
        network.simulator.schedule(self, at: network.simulator.now)
    }

    /// Lets another copy of the request arrive now, however long ago it was sent.
    func repeatRequest() {
        call.willBeRepeated()
        let copy = Delivery(call: call, network: network)
        copy.skipsGate = true
        network.simulator.schedule(copy, at: network.simulator.now)
    }

    /// - Returns: whether the message arrives or is lost now.
    private func passes(_ gate: any ArrivalGate) -> Bool {
        defer { skipsGate = false }
        switch skipsGate ? .delivered : gate.fate(ofArriving: Message(self, isReply: stage == .reply)) {
        case .delivered: return true
        case .lost:
            doom()
            return true
        case .blocked: scheduleTimeout()
        case .held: hold()
        case .postponed: network.simulator.schedule(self, at: network.simulator.now.advanced(byNanoseconds: 1))
        }
        return false
    }

    /// Marks the message to be dropped when it would arrive.
    func doom() { stage = reply == nil ? .doomedRequest : .doomedReply }

    // MARK: - Trace

    private func record(_ kind: TraceKind, by machine: Int, fingerprint: UInt64 = 0) {
        network.simulator.trace.record(
            kind, subject: machine, object: machine == to ? from : to, fingerprint: fingerprint, detail: self)
    }

    private func recordSending(_ kind: TraceKind, of message: [UInt8], by machine: Int) {
        var digest = Digest()
        if network.digestsOnlyLengths { digest.mix(UInt64(message.count)) } else { digest.mix(message) }
        network.simulator.trace.count(bytes: message.count)
        record(kind, by: machine, fingerprint: digest.value)
    }

    func describe(_ kind: TraceKind) -> String {
        switch kind.code {
        case TraceKind.replySent.code, TraceKind.replyArrived.code, TraceKind.replyHeld.code:
            "\(call.method.name) → \(call.method.describe(reply: reply ?? []))"
        default:
            call.method.describe(arguments: call.arguments)
        }
    }
}

/// The requests that servers are handling. It periodically fails those whose server has crashed or become unreachable.
final class HandledRequests: Event {
    /// The polling interval, as in MIT's labrpc.
    private static let interval = Duration.milliseconds(100)

    private let simulator: Simulator
    private var deliveries: [Delivery] = []
    private var isScheduled = false

    init(simulator: Simulator) {
        self.simulator = simulator
    }

    func add(_ delivery: Delivery) {
        delivery.handlingIndex = deliveries.count
        deliveries.append(delivery)
        schedule()
    }

    func remove(_ delivery: Delivery) {
        let last = deliveries.removeLast()
        guard last !== delivery else { return }
        deliveries[delivery.handlingIndex] = last
        last.handlingIndex = delivery.handlingIndex
    }

    private func schedule() {
        guard !isScheduled else { return }
        isScheduled = true
        simulator.schedule(self, at: simulator.now + Self.interval)
    }

    var machine: Machine? { nil }

    func happen() {
        isScheduled = false
        for delivery in deliveries { delivery.failIfUnreachable() }
        if !deliveries.isEmpty { schedule() }
    }
}

extension MessageFate {
    /// How much longer the message takes, in nanoseconds.
    fileprivate var delay: UInt64 {
        if case .delayed(let duration) = self { duration.wholeNanoseconds } else { 0 }
    }

    /// The number of extra copies to deliver.
    fileprivate var copies: Int {
        if case .repeated(let times) = self { times } else { 0 }
    }
}
