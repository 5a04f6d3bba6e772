import Harness
import PlayProtocol

/// A move that is legal in the current state.
struct Plan {
    let sentence: String
    /// Called whenever no job is ready, until it returns true.
    let proceed: () throws(Misfit) -> Bool

    init(_ sentence: String, proceed: @escaping () throws(Misfit) -> Bool) {
        self.sentence = sentence
        self.proceed = proceed
    }

    /// A move with a single action.
    static func once(_ sentence: String, _ action: @escaping () -> Void) -> Plan {
        Plan(sentence) {
            action()
            return true
        }
    }
}

/// Validates and implements moves. The player is offered exactly those candidate moves that `plan` accepts.
struct Moves {
    /// The time limit of the `timeout` and `elect` moves.
    private static let waitLimit: Duration = .seconds(10)

    let board: Board
    let rules: PlayRules
    /// Starts an operation.
    let ask: (PlayOperation, _ arguments: [String]) -> Void

    private var world: World { board.world }
    private var servers: [Int] { world.names.numbers.filter(world.names.isServer) }

    /// Checks a move without changing anything.
    func plan(_ words: [String]) throws(Misfit) -> Plan {
        let rest = Array(words.dropFirst())
        switch (words.first ?? "", rest.count) {
        case ("drop", 1) where !rest[0].contains(">"):
            let sender = try machine(rest[0])
            return .once("The messages from \(rest[0]) are lost") {
                for flight in board.flights where flight.message.sender == sender { board.land(flight, isLost: true) }
            }
        case ("deliver", 1), ("drop", 1), ("duplicate", 1), ("hold", 1), ("release", 1):
            guard let flight = board.flights.first(where: { $0.id == rest[0] }) else {
                throw Misfit("the message \(rest[0]) is not in flight.")
            }
            return try plan(words[0], flight)
        case ("timer", 1), ("timeout", 1), ("elect", 1): return try planTimers(words[0], of: rest[0])
        case ("crash", 1), ("restart", 1), ("pause", 1), ("resume", 1): return try planFault(words[0], of: rest[0])
        case ("settle", _): return try settle(among: rest)
        case ("partition", 1...): return try partition(rest)
        case ("heal", 0): return .once("The network heals") { board.setLinks { _, _ in true } }
        case ("clock", 2): return try setClock(of: rest[0], to: rest[1])
        case ("ask", 2...): return try planOperation(rest[1], of: rest[0], Array(rest.dropFirst(2)))
        case ("run", 1):
            guard let count = Self.milliseconds(ofRun: words) else {
                throw Misfit("run takes a whole number of milliseconds from 1 to 120000.")
            }
            let end = world.now + .milliseconds(count)
            return Plan("\(count) ms pass") { board.run(until: end) }
        default:
            throw Misfit(
                """
                this is not a move. Moves look like timeout S0, elect S0, ask S0 submit x, settle or run 100. The \
                page's Help lists the others.
                """)
        }
    }

    static func milliseconds(ofRun words: [String]) -> Int? {
        words.count == 2 && words[0] == "run" ? Int(words[1]).flatMap { (1...120_000).contains($0) ? $0 : nil } : nil
    }

    private func machine(_ name: some StringProtocol) throws(Misfit) -> Int {
        guard let number = world.names.numbers.first(where: { world.names[$0] == name }) else {
            let all: [String] = board.shownMachines.map { world.names[$0] }
            throw Misfit("there is no machine \(name). The machines are \(all.joined(separator: ", ")).")
        }
        return number
    }

    /// A machine whose code can run now.
    private func activeMachine(_ name: String) throws(Misfit) -> Int {
        let number = try machine(name)
        guard let running = world.machine(number) else { throw Misfit("\(name) is down.") }
        guard !running.isPaused else { throw Misfit("\(name) is paused.") }
        return number
    }

    // MARK: - Messages

    private func plan(_ verb: String, _ flight: Board.Flight) throws(Misfit) -> Plan {
        let message = flight.message
        let receiver = world.names[flight.message.receiver]
        let subject = "\(flight.words.prefix(1).uppercased())\(flight.words.dropFirst()) to \(receiver)"
        switch verb {
        case "deliver":
            let isReachable =
                world.machine(message.receiver) != nil
                && world.network.canReach(from: message.sender, to: message.receiver)
            return Plan(isReachable ? "\(receiver) receives \(flight.words)" : "\(subject) cannot arrive") {
                deliver(flight)
            }
        case "drop": return .once("\(subject) is lost") { board.land(flight, isLost: true) }
        case "duplicate":
            guard !message.isReply, rules.duplicatesClientRequests || isAmongServers(message) else {
                throw Misfit("this lab's network never duplicates \(message.isReply ? "a reply" : "that request").")
            }
            return .once("\(subject) is duplicated", message.repeatRequest)
        default:
            let holds = verb == "hold"
            guard flight.isHeld != holds else { throw Misfit("\(flight.id) is \(holds ? "already" : "not") held.") }
            return .once("\(subject) is \(holds ? "held" : "released")") { flight.isHeld = holds }
        }
    }

    /// Whether a request is a Raft RPC. A server may also forward a client's request, and that has no term.
    private func isAmongServers(_ message: Message) -> Bool {
        world.names.isServer(message.sender)
            && (message.method as? any LabelledMethod.Type)?.terms(in: message.arguments).isEmpty == false
    }

    /// - Returns: false if an earlier event fired instead, so the caller must try again.
    private func deliver(_ flight: Board.Flight) -> Bool {
        guard board.reach(min(flight.due, world.now + Player.latency)) else { return false }
        board.land(flight)
        return true
    }

    private func settle(among names: [String]) throws(Misfit) -> Plan {
        let members = try names.map(machine)
        // Limit the deliveries, because a clerk that retries immediately would produce messages forever.
        let last = board.flightCount + 1000
        let scope = names.isEmpty ? "" : " among \(names.joined(separator: ", "))"
        var quietUntil = world.now + Board.briefSleep
        return Plan("All messages\(scope) arrive") {
            let flight = board.flights.first {
                !$0.isHeld && $0.number < last
                    && (names.isEmpty || members.contains($0.message.sender) && members.contains($0.message.receiver))
            }
            guard let flight else { return board.reach(quietUntil) }
            if deliver(flight) { quietUntil = world.now + Board.briefSleep }
            return false
        }
    }

    // MARK: - Timers

    private func planTimers(_ verb: String, of name: String) throws(Misfit) -> Plan {
        let number = try activeMachine(name)
        let end = world.now + Self.waitLimit
        guard let first = board.nextTimer(of: [number]), board.pending[first].time <= end else {
            throw Misfit("\(name) has no timer that is due within 10 s.")
        }
        if verb == "elect" { return try elect(number, until: end) }
        if verb == "timer" {
            return Plan("\(name)'s next timer fires") { fireTimer(of: [number], until: end) != false }
        }
        let calls = world.network.traffic.callsMade[number]
        let leads = world.names.isServer(number) && rules.leads?(number) == true
        return Plan(leads ? "\(name) sends heartbeats" : "\(name) times out") { () throws(Misfit) in
            guard world.network.traffic.callsMade[number] == calls else { return true }
            guard fireTimer(of: [number], until: end) != nil else { throw Misfit("\(name) sends nothing within 10 s.") }
            return false
        }
    }

    /// - Returns: nil if the machines have no timer due by `end`; false if an earlier event fired instead.
    private func fireTimer(of machines: [Int], until end: VirtualTime) -> Bool? {
        guard let index = board.nextTimer(of: machines), board.pending[index].time <= end else { return nil }
        guard board.reach(board.pending[index].time) else { return false }
        if let machine = board.pending[index].event.machine { board.markBusy(machine: machine.number) }
        board.fire(at: index)
        return true
    }

    private func elect(_ candidate: Int, until end: VirtualTime) throws(Misfit) -> Plan {
        let name = world.names[candidate]
        let first = board.flightCount
        guard let leads = rules.leads, world.names.isServer(candidate) else {
            throw Misfit("\(name) is never elected.")
        }
        guard !leads(candidate) else { throw Misfit("\(name) already believes that it leads.") }
        let rivalsDeadline = world.now + .seconds(6)
        var wakeRivalsAt: VirtualTime? = world.now + .seconds(3)
        // The other servers that are being made to time out, each with its RPC count before the timeout.
        var rivals: [(server: Int, calls: Int)] = []
        return Plan("\(name) is elected") { () throws(Misfit) in
            if leads(candidate) { return true }
            let flight = board.flights.first {
                let ends = [$0.message.sender, $0.message.receiver]
                return $0.number >= first && ends.allSatisfy(world.names.isServer)
                    && (ends.contains(candidate) || !rivals.isEmpty)
            }
            if let flight {
                if rivals.isEmpty { _ = deliver(flight) } else { board.land(flight, isLost: true) }
                return false
            }
            // A follower that counts ticks may refuse votes until its own timeout has expired. So if the
            // candidate does not win soon, each follower times out once, and its requests are lost.
            let calls = world.network.traffic.callsMade
            if let time = wakeRivalsAt, world.now >= time {
                wakeRivalsAt = nil
                rivals = servers.filter { $0 != candidate && !leads($0) }.map { ($0, calls[$0]) }
            }
            rivals.removeAll { calls[$0.server] != $0.calls }
            if fireTimer(of: rivals.map(\.server), until: rivalsDeadline) != nil { return false }
            rivals = []
            guard fireTimer(of: [candidate], until: end) != nil else {
                throw Misfit("\(name) is not elected within 10 s. \(reasonForDefeat(of: candidate))")
            }
            return false
        }
    }

    private func reasonForDefeat(of candidate: Int) -> String {
        let reached: [String] = servers.filter {
            $0 != candidate && world.machine($0)?.isPaused == false && world.network.canReach(from: candidate, to: $0)
        }.map { world.names[$0] }
        return reached.isEmpty
            ? "It can reach no other server."
            : "It can reach \(reached.joined(separator: ", ")), but gets too few votes."
    }

    // MARK: - Faults

    private func planFault(_ verb: String, of name: String) throws(Misfit) -> Plan {
        let server = try machine(name)
        guard world.names.isServer(server) else { throw Misfit("\(name) is not a server.") }
        switch (verb, world.machine(server)) {
        case ("restart", nil): return .once("\(name) restarts") { board.restart(server) }
        case ("restart", _): throw Misfit("\(name) is running.")
        case (_, nil): throw Misfit("\(name) is down.")
        case ("crash", _):
            guard rules.allowsCrashes else { throw Misfit("servers do not crash in this part of the lab.") }
            return .once("\(name) crashes") { world.setRunning(server, false) }
        case ("pause", let running?) where !running.isPaused:
            return .once("\(name) is paused") { running.pause(for: Player.timeLimit * 10) }
        case ("resume", let running?) where running.isPaused: return .once("\(name) resumes", running.endPause)
        default: throw Misfit("\(name) is \(verb == "pause" ? "already" : "not") paused.")
        }
    }

    private func partition(_ words: [String]) throws(Misfit) -> Plan {
        var sides: [Int: Int] = [:]
        for (side, word) in words.enumerated() {
            for name in word.split(separator: ",", omittingEmptySubsequences: false) {
                guard sides.updateValue(side, forKey: try machine(name)) == nil else {
                    throw Misfit("\(name) is named twice.")
                }
            }
        }
        let rest = servers.filter { sides[$0] == nil }
        for server in rest { sides[server] = words.count }
        let parts = words + (rest.isEmpty ? [] : [rest.map { world.names[$0] }.joined(separator: ",")])
        return .once("The network is partitioned: \(parts.joined(separator: " | "))") {
            board.setLinks { sides[$0] == nil || sides[$1] == nil || sides[$0] == sides[$1] }
        }
    }

    private func setClock(of name: String, to speed: String) throws(Misfit) -> Plan {
        let server = try machine(name)
        guard let error = rules.clockError, world.names.isServer(server) else {
            throw Misfit("the clock of \(name) cannot be changed in this lab.")
        }
        guard let rate = ["slow": 1 - error, "exact": 1, "fast": 1 + error][speed] else {
            throw Misfit("a clock is slow, exact or fast.")
        }
        return .once("\(name)'s clock is \(speed)") { world.setClockRate(rate, of: server) }
    }

    // MARK: - Operations

    private func planOperation(_ verb: String, of name: String, _ arguments: [String]) throws(Misfit) -> Plan {
        let number = try activeMachine(name)
        guard let operation = rules.operations.first(where: { $0.machine == number && $0.name == verb }) else {
            throw Misfit("\(name) has no operation \(verb).")
        }
        let parameters = operation.parameters
        guard arguments.count == parameters.count else {
            let words: [String] = parameters.map { $0.choices.count == 1 ? $0.choices[0] : $0.name.uppercased() }
            throw Misfit("write 'ask \(([name, verb] + words).joined(separator: " "))'.")
        }
        for (word, parameter) in zip(arguments, parameters)
        where !parameter.choices.isEmpty && !parameter.choices.contains(word) {
            throw Misfit("at \(name), the \(parameter.name) must be \(parameter.choices.joined(separator: " or ")).")
        }
        guard
            world.names.isServer(number)
                || !board.operations.contains(where: { $0.machine == name && $0.result == nil })
        else { throw Misfit("\(name) is still waiting for a result.") }
        return .once("\(name): \(([verb] + arguments).joined(separator: " "))") { ask(operation, arguments) }
    }

    // MARK: - Offers

    var offers: [PlayReply.Offer] {
        typealias Parameter = PlayReply.Parameter
        func offer(_ words: [String], _ parameters: [Parameter] = [], saying sentence: String? = nil) -> PlayReply
            .Offer?
        {
            (try? plan(words + parameters.map(\.suggestion))).map {
                PlayReply.Offer(words, sentence ?? $0.sentence, parameters: parameters)
            }
        }
        var offers = board.flights.flatMap { flight in
            ["deliver", "drop", "duplicate", "hold", "release"].map { offer([$0, flight.id]) }
        }
        for number in board.shownMachines {
            let name = world.names[number]
            offers += ["timer", "timeout", "elect", "crash", "restart", "pause", "resume"].map { offer([$0, name]) }
            if board.flights.contains(where: { $0.message.sender == number }) { offers.append(offer(["drop", name])) }
            let speed = Parameter("speed", "slow", choices: ["slow", "exact", "fast"])
            offers.append(offer(["clock", name], [speed], saying: "\(name)'s clock changes its speed"))
            offers += rules.operations.filter { $0.machine == number }.map {
                offer(["ask", name, $0.name], $0.parameters, saying: $0.name)
            }
        }
        let minority = servers.prefix(max(1, servers.count / 2)).map { world.names[$0] }.joined(separator: ",")
        offers.append(offer(["partition"], [Parameter("sides", minority)], saying: "The network is partitioned"))
        if !board.cutLinks.isEmpty { offers.append(offer(["heal"])) }
        if board.flights.contains(where: { !$0.isHeld }) { offers.append(offer(["settle"])) }
        offers.append(offer(["run"], [Parameter("milliseconds", "100")], saying: "Time passes"))
        return offers.compactMap(\.self)
    }
}
