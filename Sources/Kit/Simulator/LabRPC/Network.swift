import Simulation

/// An in-process network between simulated machines. It has all the faults of MIT's labrpc, and several more. Messages
/// can be reordered on every link.
///
/// ```swift
/// let network = Network(simulator: simulator)
/// network.attach(machine, handler: handler)
/// network.conditions.setUnreliable(true)
/// network.setLink(from: 0, to: 1, isUp: false)      // one way only
/// let reply = await network.call(from: client, to: 1, method: Ping.self, arguments: bytes)
/// ```
public final class Network: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// A reachable machine and its request handler. A crash detaches it. Every machine crashes at the end of the run,
    /// which breaks any reference cycle between the handler and the network.
    final class Host: BoundToMachine {
        let machine: Machine
        let handler: any RequestHandler
        private let network: Network

        init(machine: Machine, handler: any RequestHandler, network: Network) {
            self.machine = machine
            self.handler = handler
            self.network = network
        }

        override func machineDidCrash() { network.detach(machine) }
    }

    /// The current latency and faults.
    public var conditions: Conditions {
        didSet {
            checker?.check(probability: conditions.requestLoss, in: "requestLoss")
            checker?.check(probability: conditions.replyLoss, in: "replyLoss")
            checker?.check(probability: conditions.duplication, in: "duplication")
            checker?.check(probability: conditions.replyHold, in: "replyHold")
            guard simulator.trace.hasListener, conditions != oldValue else { return }
            simulator.trace.notifyListener(.conditionsChanged, subject: nil, text: conditions.faults)
        }
    }
    /// The traffic so far.
    public internal(set) var traffic: Traffic = Traffic()

    /// Observes every message and must not affect the run. Set it to nil after the run to break reference cycles.
    public var observer: (any NetworkObserver)?

    /// Decides what happens to individual messages. Set it to nil after the run.
    public var interceptor: (any MessageInterceptor)?

    // The kit's checks and rules have hooks of their own, so that a test cannot switch them off. The kit's rules win.
    package var kitObserver: (any NetworkObserver)?
    package var kitInterceptor: (any MessageInterceptor)?

    /// Decides about messages as they arrive. Set it to nil after the run.
    package var gate: (any ArrivalGate)?

    /// Nil if there is no limit on calls and bytes.
    package var backlog: Backlog?

    /// Whether the run's digest has only the length of each message, because equal runs can encode it differently.
    package var digestsOnlyLengths: Bool = false

    /// Nil unless the test's arguments are checked.
    package weak var checker: (any ArgumentChecker)?

    let simulator: Simulator
    /// The requests that servers are handling.
    let handled: HandledRequests
    /// Decides what happens to each message.
    var choices: ChoiceStream
    private var hosts: [Host?] = []
    private var links = Links()
    private var messageCount = 0

    /// - Parameters:
    ///   - simulator: the simulator, whose seed determines the network's choices.
    ///   - conditions: the initial latency and faults.
    public init(simulator: Simulator, conditions: Conditions = .reliable()) {
        self.simulator = simulator
        self.conditions = conditions
        handled = HandledRequests(simulator: simulator)
        choices = ChoiceStream(seed: simulator.seed, purpose: "network", in: simulator.choices)
    }

    // MARK: - Servers

    /// Makes a machine reachable under its number until it crashes, replacing any earlier machine with that number. A
    /// machine with a negative number can make calls but cannot receive them.
    public func attach(_ machine: Machine, handler: any RequestHandler) {
        guard machine.number >= 0 else { return }
        if machine.number >= hosts.count {
            hosts.append(contentsOf: repeatElement(nil, count: machine.number + 1 - hosts.count))
        }
        let host = Host(machine: machine, handler: handler, network: self)
        hosts[machine.number] = machine.bind(host) ? host : nil
        traffic.startCounting(for: machine.number)
    }

    /// Removes a machine. Requests to it get no reply.
    public func detach(_ machine: Machine) {
        guard let host = host(machine.number), host.machine === machine else { return }
        machine.release(host)
        hosts[machine.number] = nil
    }

    func host(_ number: Int) -> Host? {
        hosts.indices.contains(number) ? hosts[number] : nil
    }

    // MARK: - Links

    /// Cuts or heals a link in one direction.
    public func setLink(from: Int, to: Int, isUp: Bool) {
        checker?.check(machines: [from, to], in: #function)
        if simulator.trace.hasListener, from != to, isLinkUp(from: from, to: to) != isUp {
            simulator.trace.notifyListener(isUp ? .linkHealed : .linkCut, subject: from, object: to)
        }
        links.setCut(!isUp, from: from, to: to)
    }

    /// Whether messages pass in this direction.
    public func canReach(from: Int, to: Int) -> Bool {
        checker?.check(machines: [from, to], in: #function)
        return isLinkUp(from: from, to: to)
    }

    package func isLinkUp(from: Int, to: Int) -> Bool { !links.isCut(from: from, to: to) }

    /// Sets the latency of one link. Pass nil to use the network's latency again.
    public func setLatency(_ latency: Latency?, from: Int, to: Int) {
        checker?.check(machines: [from, to], in: #function)
        if simulator.trace.hasListener {
            simulator.trace.notifyListener(.conditionsChanged, subject: from, object: to, text: latency?.words ?? "")
        }
        links.setLatency(latency, from: from, to: to)
    }

    /// Multiplies the latency of all messages to and from a machine by `factor`. Pass 1 to restore it.
    public func setSlowdown(_ factor: Double, of machine: Int) {
        checker?.check(machines: [machine], in: #function)
        checker?.check(factor >= 0, "the factor is \(factor), but must be at least 0.", in: #function)
        if simulator.trace.hasListener {
            let text = factor == 1 ? "" : "messages take \(factor) times as long"
            simulator.trace.notifyListener(.conditionsChanged, subject: machine, text: text)
        }
        links.setSlowdown(factor, of: machine)
    }

    /// The longest time that a request can now take on a link, unless a rule holds it; nil if there is no bound.
    @_optimize(none)
    package func longestRequestTime(from: Int, to: Int) -> Duration? {
        let latency: Duration
        switch links.latency(from: from, to: to) ?? conditions.latency {
        case .constant(let duration): latency = duration
        case .uniform(let range): latency = range.upperBound
        case .exponential, .logNormal: return nil
        }
        let travel: Double = min(Double(latency.wholeNanoseconds) * links.slowdown(from: from, to: to), 1e18)
        return .nanoseconds(Int64(travel)) + (conditions.requestDelay?.upperBound ?? .zero)
            + max(conditions.timerWait, conditions.arrivalInterval)
    }

    // MARK: - Messages

    func messageDidLeave(_ machine: Int, _ message: LeavingMessage) {
        kitObserver?.messageDidLeave(machine, message)
        observer?.messageDidLeave(machine, message)
    }

    var intercepts: Bool { kitInterceptor != nil || interceptor != nil }

    /// Asks the test's interceptor only about a message that the kit's lets pass, because it may hold that message.
    func fate(of message: Message) -> MessageFate {
        let fate: MessageFate = kitInterceptor?.fate(of: message) ?? .delivered
        guard fate == .delivered, let interceptor, interceptor !== kitInterceptor else { return fate }
        return interceptor.fate(of: message)
    }

    func messageDidArrive(_ message: Message) {
        kitInterceptor?.messageDidArrive(message)
        if interceptor !== kitInterceptor { interceptor?.messageDidArrive(message) }
    }

    /// Messages are numbered when they are made; calls that begin together may leave in another order.
    func nextMessageNumber() -> Int {
        messageCount += 1
        return messageCount
    }

    /// How long one message takes, in nanoseconds.
    func travelTime(from: Int, to: Int) -> UInt64 {
        let latency = links.latency(from: from, to: to) ?? conditions.latency
        let time = latency.draw(using: &choices, about: ChoiceTopic("time", from, to))
        let slowdown = links.slowdown(from: from, to: to)
        return slowdown == 1 ? time : UInt64(min(Double(time) * slowdown, 1e18))
    }

    /// The arrival time at `machine` of a message that travels for `delay` nanoseconds. The conditions may postpone it
    /// to the receiver's next timer or to a multiple of `arrivalInterval`.
    func arrival(after delay: UInt64, at machine: Int) -> VirtualTime {
        let time = simulator.now.advanced(byNanoseconds: delay)
        if conditions.timerWait > .zero, let machine = host(machine)?.machine,
            let timer = simulator.nextTimer(of: machine, from: time, to: time + conditions.timerWait)
        {
            return timer
        }
        let interval = UInt64(max(0, conditions.arrivalInterval.wholeNanoseconds))
        guard interval > 0, time.nanoseconds % interval > 0, conditions.arrivalReceivers?.contains(machine) ?? true
        else {
            return time
        }
        return time.advanced(byNanoseconds: interval - time.nanoseconds % interval)
    }
}

/// A remote procedure as the network sees it: a name, and functions that describe its encoded arguments and reply.
public protocol Method {
    /// The name that reports use, such as `RequestVote`.
    static var name: String { get }
    /// Describes the arguments. It must accept any bytes.
    static func describe(arguments: [UInt8]) -> String
    /// Describes the reply. It must accept any bytes.
    static func describe(reply: [UInt8]) -> String
}

/// Handles the requests that arrive at a server.
public protocol RequestHandler: AnyObject, Sendable {
    /// Returns the actor on which handlers of this method start, if any.
    func actor(for method: any Method.Type) -> (any Actor)?

    /// Handles one request, in its own task on the server's machine.
    /// - Parameters:
    ///   - method: the procedure that is called.
    ///   - arguments: its encoded arguments.
    /// - Returns: the encoded reply, or nil to send no reply. To the caller, nil looks like a lost reply.
    func answer(_ method: any Method.Type, arguments: [UInt8]) async -> [UInt8]?

    /// The handler in a separate process that takes this handler's requests, if any.
    var elsewhere: (any RequestHandlerElsewhere)? { get }
}

extension RequestHandler {
    /// By default, handlers do not start on an actor.
    public func actor(for method: any Method.Type) -> (any Actor)? { nil }

    /// By default, requests are handled in this process.
    public var elsewhere: (any RequestHandlerElsewhere)? { nil }
}

/// Handles requests for a machine whose code runs in a separate process.
public protocol RequestHandlerElsewhere: AnyObject {
    /// Starts to handle a request.
    /// - Parameters:
    ///   - method: the procedure that is called.
    ///   - arguments: its encoded arguments.
    ///   - willBegin: called in the step in which the handler begins.
    ///   - didAnswer: called in the step in which the handler returns, unless the machine has crashed.
    func answer(
        _ method: any Method.Type, arguments: [UInt8], willBegin: @escaping () -> Void,
        didAnswer: @escaping ([UInt8]?) -> Void)
}
