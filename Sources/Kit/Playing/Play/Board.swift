import Harness
import PlayProtocol
import RunRecord
import Wire

/// Holds every event that the simulator schedules after a player has taken over, until a move lets it happen.
///
/// No clock is ever changed. A timer that the player skips fires late, as it would on a machine that was paused.
final class Board {
    /// A message on its way.
    final class Flight {
        /// Flights are numbered in the order in which they were sent.
        let number: Int
        let message: Message
        let arrival: any Event
        /// When the network would deliver it.
        let due: VirtualTime
        fileprivate var shown: PlayView.Message = PlayView.Message()

        var id: String { shown.id }
        var isHeld: Bool {
            get { shown.isHeld }
            set { shown.isHeld = newValue }
        }
        /// Such as `RequestVote from S0`.
        var words: String { "\(shown.isReply ? "the reply to " : "")\(shown.rpc) from \(shown.from)" }

        fileprivate init(number: Int, _ message: Message, arrival: any Event, due: VirtualTime) {
            self.number = number
            self.message = message
            self.arrival = arrival
            self.due = due
        }
    }

    /// An event other than the arrival of a message.
    struct Pending {
        let time: VirtualTime
        let event: any Event
        fileprivate let isBrief: Bool

        /// Whether the event is a sleep's wake-up or the timeout of a pending call.
        var isTimer: Bool { event.isTimer || event.isCallPending == true }
    }

    /// Sleeps shorter than this may model work, such as a disk write, so they end without a move. They do so only
    /// within this time of the machine's last message, timer or operation, or a polling loop would run forever.
    static let briefSleep: Duration = .milliseconds(10)

    let world: World
    /// In the order in which they were sent.
    private(set) var flights: [Flight] = []
    private(set) var flightCount: Int = 0
    /// In order of time.
    private(set) var pending: [Pending] = []
    var operations: [PlayView.Operation] = []
    /// Hashes only what a player can see, so that a new line of logging does not change it.
    var digest: Digest = Digest()
    /// For each machine, the time until which its brief sleeps end automatically.
    private var busyUntil: [Int: VirtualTime] = [:]
    private var ordinals: [String: Int] = [:]
    private var methodNames: [ObjectIdentifier: String] = [:]
    private var machines: [Int: PlayView.Machine] = [:]
    var details: (_ server: Int) -> [PlayView.Variable] = { _ in [] }
    /// The operation that each leader has just received. It labels the entries that the leader appends before `until`.
    private var requests: [Int: (text: String, until: VirtualTime)] = [:]
    /// The client operation that created each log entry, keyed by index and term.
    private var commands: [[Int]: String] = [:]
    /// The names of the machines that have been shown, which stay known after the run.
    private(set) var names: [Int: String] = [:]

    /// Create the board before the run starts, because the recorder reports only incremental changes to each log.
    init(in world: World) {
        self.world = world
        world.recorder?.didChange = { [weak self] machine, changes in
            for (name, value) in changes { self?.show(name, value, of: machine) }
        }
    }

    // MARK: - Events

    /// Takes the newly scheduled events. The test's timers are discarded, which stops its script.
    func collect() {
        var arrivals: [(message: Message, event: any Event, time: VirtualTime)] = []
        for (time, event) in world.simulator.takeEvents() {
            if let message = event.arrivingMessage {
                arrivals.append((message, event, time))
            } else if !event.isTimer || event.machine?.number != MachineNames.tester {
                // Changing a machine's clock reschedules its sleeps, so remove the old entry.
                pending.removeAll { $0.event === event || $0.event.isCallPending == false }
                let place = pending.firstIndex { $0.time > time } ?? pending.count
                pending.insert(
                    Pending(time: time, event: event, isBrief: time < world.now + Self.briefSleep), at: place)
            }
        }
        for (message, event, time) in arrivals.sorted(by: { $0.message.number < $1.message.number }) {
            add(Flight(number: flightCount, message, arrival: event, due: time))
        }
    }

    private func add(_ flight: Flight) {
        let message = flight.message
        let method = ObjectIdentifier(flight.message.method)
        let rpc = methodNames[method] ?? message.method.name
        methodNames[method] = rpc
        let from = world.names[message.sender]
        let to = world.names[message.receiver]
        let kind = "\(from)>\(to):\(rpc.filter { !$0.isWhitespace })\(message.isReply ? ".Reply" : "")"
        ordinals[kind, default: 0] += 1
        flight.shown.id = "\(kind)#\(ordinals[kind, default: 0])"
        flight.shown.from = from
        flight.shown.to = to
        flight.shown.rpc = rpc
        flight.shown.isReply = message.isReply
        flight.shown.sent = world.now.nanoseconds
        digest.mix(kind)
        digest.mix(message.reply ?? message.arguments)
        flights.append(flight)
        flightCount += 1
    }

    /// Delivers or drops a message now.
    func land(_ flight: Flight, isLost: Bool = false) {
        flights.removeAll { $0 === flight }
        if isLost { flight.message.doom() }
        if let machine = flight.arrival.machine { markBusy(machine: machine.number) }
        let isFromClient = !isLost && !world.names.isServer(flight.message.sender)
        let operation = operations.last { isFromClient && $0.machine == flight.shown.from && $0.result == nil }
        noteRequest(operation?.text, at: flight.message.receiver)
        happen(flight.arrival)
    }

    /// Remembers a leader's current request as the label for its new log entries, which the kit cannot decode.
    func noteRequest(_ text: String?, at server: Int) {
        requests[server] = machines[server]?.role == "leader" ? text.map { ($0, world.now + Self.briefSleep) } : nil
    }

    func markBusy(machine: Int) { busyUntil[machine] = world.now + Self.briefSleep }

    /// Only timers wait for a move. Other events, such as the failure of a call, happen when they are due.
    private func waitsForPlayer(_ item: Pending) -> Bool {
        guard item.isTimer, item.isBrief, let end = item.event.machine.flatMap({ busyUntil[$0.number] }) else {
            return item.isTimer
        }
        return max(item.time, world.now) > end
    }

    func fire(at index: Int) { happen(pending.remove(at: index).event) }

    private func happen(_ event: any Event) { world.simulator.perform(as: event.machine) { event.happen() } }

    /// The index of the earliest timer of these machines.
    func nextTimer(of machines: [Int]) -> Int? {
        pending.firstIndex { $0.isTimer && $0.event.machine.map { machines.contains($0.number) } == true }
    }

    /// Advances the clock toward `time`, stopping at the next event that fires without a move.
    /// - Returns: false if such an event has happened. Let its tasks run, and call this again.
    func reach(_ time: VirtualTime) -> Bool {
        let index = pending.prefix { $0.time <= max(time, world.now) }.firstIndex { !waitsForPlayer($0) }
        world.simulator.advance(to: index.map { pending[$0].time } ?? time)
        index.map(fire)
        return index == nil
    }

    /// Lets the earliest events happen, as the simulator would.
    /// - Returns: true if there are none until `end`, to which the clock then advances.
    func run(until end: VirtualTime) -> Bool {
        let free = flights.filter { !$0.isHeld }
        let time = min(free.map(\.due).min() ?? end + .seconds(1), pending.first?.time ?? end + .seconds(1))
        world.simulator.advance(to: min(time, end))
        guard time <= end else { return true }
        while pending.first?.time == time { fire(at: 0) }
        for flight in free where flight.due == time { land(flight) }
        return false
    }

    /// Returns all events to the simulator.
    func handBack() {
        for item in pending { world.simulator.schedule(item.event, at: item.time) }
        for flight in flights { world.simulator.schedule(flight.arrival, at: flight.due) }
        pending = []
        flights = []
    }

    // MARK: - Links

    var cutLinks: [(from: Int, to: Int)] {
        let numbers = world.names.numbers
        return numbers.flatMap { from in
            numbers.filter { !world.network.canReach(from: from, to: $0) }.map { (from, $0) }
        }
    }

    func setLinks(isUp: (_ from: Int, _ to: Int) -> Bool) {
        for from in world.names.numbers {
            for to in world.names.numbers { world.network.setLink(from: from, to: to, isUp: isUp(from, to)) }
        }
    }

    /// Restarts a server from its disk. The lab's cluster may reconnect the server, so the links' previous state is
    /// restored.
    func restart(_ server: Int) {
        let cut = cutLinks
        machines[server] = nil
        world.setRunning(server, true)
        setLinks { from, to in !cut.contains { $0 == (from, to) } }
    }

    // MARK: - The view

    /// All servers, and the clients that have not left.
    var shownMachines: [Int] { world.names.numbers.filter { world.names.isServer($0) || world.machine($0) != nil } }

    private func show(_ name: String, _ value: RecordValue, of number: Int) {
        guard name != "stateSize" else { return }
        var machine = machines.removeValue(forKey: number) ?? PlayView.Machine()
        defer { machines[number] = machine }
        digest.mix("\(number) \(name) \(value.brief)")
        switch (name, value) {
        case ("role", .text(let role)): machine.role = role
        case ("term", .number(let term)): machine.term = term
        case ("commitIndex", .number(let index)): machine.commitIndex = index
        case ("snapshotIndex", .number(let index)): machine.snapshotIndex = index
        case ("log", .fields):
            let terms = (value["terms"]?.list ?? []).compactMap(\.number)
            machine.log = (machine.log ?? []).prefix((value["from"]?.number ?? 1) - 1) + terms
            if let request = requests.removeValue(forKey: number), world.now <= request.until, let term = terms.last {
                commands[[machine.log?.count ?? 0, term]] = request.text
            }
        default:
            let place = machine.variables.firstIndex { $0.name == name } ?? machine.variables.count
            let new = value == .none ? [] : [PlayView.Variable(name: name, value: value.brief)]
            machine.variables.replaceSubrange(place..<min(place + 1, machine.variables.count), with: new)
        }
    }

    var view: PlayView {
        var view = PlayView()
        let shown = shownMachines
        view.time = world.now.nanoseconds
        view.machines = shown.map(machineView)
        view.messages = flights.map(messageView)
        view.cutLinks = cutLinks.filter { $0 != $1 && shown.contains($0) && shown.contains($1) }
            .map { [world.names[$0], world.names[$1]] }
        view.operations = operations
        return view
    }

    private func machineView(_ number: Int) -> PlayView.Machine {
        var machine = machines[number] ?? PlayView.Machine()
        machine.name = world.names[number]
        machine.isServer = world.names.isServer(number)
        machine.isUp = world.machine(number) != nil
        machine.isPaused = world.machine(number)?.isPaused == true
        machine.firstIndex = machine.log.map { max(0, $0.count - 200) + 1 }
        machine.log = machine.log?.suffix(200)
        machine.commands = machine.log.map { zip((machine.firstIndex ?? 1)..., $0).map { commands[[$0, $1]] ?? "" } }
        machine.variables = machine.variables.suffix(40) + (machine.isServer && machine.isUp ? details(number) : [])
        names[number] = machine.name
        if let rate = world.machine(number)?.clockRate, abs(rate - 1) > 0.02 {
            machine.variables.append(PlayView.Variable(name: "clock", value: rate < 1 ? "slow" : "fast"))
        }
        machine.timers = pending.filter { $0.isTimer && $0.event.machine?.number == number }.map(\.time.nanoseconds)
        return machine
    }

    /// Describing a message is slow, so that is done only once, and only if it is shown.
    private func messageView(_ flight: Flight) -> PlayView.Message {
        guard flight.shown.json.isEmpty else { return flight.shown }
        let message = flight.message
        let json = JSONText()
        json.append(wire: message.reply ?? message.arguments)
        flight.shown.json = String(decoding: json.bytes, as: UTF8.self)
        flight.shown.text =
            message.reply.map(message.method.describe(reply:)) ?? message.method.describe(arguments: message.arguments)
        return flight.shown
    }
}
