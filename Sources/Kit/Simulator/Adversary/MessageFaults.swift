import LabRPC
import SimulatedWorld
import Simulation

/// Blocks, loses, delays and repeats messages as they arrive. It knows who sent each one, but not what it says.
final class MessageFaults: ArrivalGate {
    typealias Links = (_ sender: Int, _ receiver: Int, _ isReply: Bool) -> Bool

    /// A message that will arrive late, if at all.
    struct Late {
        let message: Message
        /// Whether the original is held. Otherwise it was delivered or lost, and a copy of the request arrives.
        let isHeld: Bool
        /// The number of the move that captured it; nil if it was kept at random.
        let move: Int?
        let isAmongServers: Bool
    }

    /// Keeps a client away from some servers for a while, so that its request goes to the others.
    struct Detour {
        let avoided: [Int]
        let losesReplies: Bool
        let end: VirtualTime
    }

    /// Makes clients' requests reach a server together with the next message from another server.
    struct Meeting {
        let server: Int
        /// Called once, when such a message arrives.
        var action: (() -> Void)?
        var requests: [Message] = []
    }

    /// How many late messages of servers are kept, and how many of clients. More would mostly be heartbeats.
    private static let capacity: Int = 24

    /// Whether a message between two servers is blocked.
    var isBlocked: Links = { _, _, _ in false }
    /// The number of the move that is capturing messages for later delivery, and the links that it captures.
    var capture: (move: Int, matches: Links)?
    /// The server whose requests from other servers a move will repeat later, and the move's number.
    var copying: (move: Int, server: Int)?
    /// The detours by the client's machine number.
    var detours: [Int: Detour] = [:]
    var meeting: Meeting?
    /// Called before each arrival. It returns true if the adversary wants to act first.
    var interrupts: (Message) -> Bool = { _ in false }
    private(set) var late: [Late] = []

    private unowned let world: World
    private let swarm: Swarm
    private var choices: ChoiceStream

    init(_ swarm: Swarm, in world: World) {
        self.swarm = swarm
        self.world = world
        choices = world.stream(for: "adversary")
    }

    func fate(ofArriving message: Message) -> ArrivalFate {
        if interrupts(message) { return .postponed }
        if !late.isEmpty, chance(swarm.releasing, "releases", message) { release(at: number(below: late.count)) }
        let sender = message.sender
        let receiver = message.receiver
        let isReply = message.isReply
        if let capture, capture.matches(sender, receiver, isReply) { return keep(message, for: capture.move) }
        let isAmongServers = isAmongServers(message)
        if isAmongServers, isBlocked(sender, receiver, isReply) {
            return chance(swarm.keeping, "keeps", message) ? keep(message) : .blocked
        }
        if !isAmongServers, let detour = detours[isReply ? receiver : sender], world.now < detour.end {
            if isReply ? detour.losesReplies : detour.avoided.contains(receiver) { return .lost }
        }
        let noise = isAmongServers ? swarm.amongServers : swarm.withClients
        if chance(noise.loss, "loses", message) { return .lost }
        if chance(noise.delay, "delays", message) { return keep(message) }
        if !isReply, chance(noise.repetition, "repeats", message) {
            add(message, isHeld: false, move: nil)
        }
        if let copying, copying.server == receiver, isAmongServers, !isReply {
            add(message, isHeld: false, move: copying.move)
        }
        guard let current = meeting, current.server == receiver, sender != receiver else { return .delivered }
        guard isAmongServers else {
            meeting?.requests.append(message)
            return .held
        }
        for request in current.requests { request.release() }
        meeting = Meeting(server: receiver)
        current.action?()
        return .delivered
    }

    func cutsOff(_ server: Int, from caller: Int) -> Bool {
        world.names.isServer(server) && world.names.isServer(caller)
            && isBlocked(server, caller, true)
    }

    /// Delivers the requests that still wait for a server's message.
    func endMeeting() {
        for request in meeting?.requests ?? [] { request.release() }
        meeting = nil
    }

    /// Delivers the late messages that a condition selects, in the order in which they were kept.
    /// - Returns: their number.
    @discardableResult
    func release(where isDue: (Late) -> Bool) -> Int {
        var index = 0
        var count = 0
        while index < late.count {
            if isDue(late[index]) {
                release(at: index)
                count += 1
            } else {
                index += 1
            }
        }
        return count
    }

    /// Loses the messages that are still late.
    func end() {
        for entry in late where entry.isHeld { entry.message.lose() }
        late = []
    }

    /// Keeps a message for late delivery. A request's call either stays pending, or fails before the request arrives.
    private func keep(_ message: Message, for move: Int? = nil) -> ArrivalFate {
        let isHeld = message.isReply || !chance(move == nil ? 0.5 : 0.15, "gives up", message)
        add(message, isHeld: isHeld, move: move)
        return isHeld ? .held : .blocked
    }

    private func add(_ message: Message, isHeld: Bool, move: Int?) {
        let entry = Late(message: message, isHeld: isHeld, move: move, isAmongServers: isAmongServers(message))
        if late.count >= Self.capacity { makeRoom(for: entry) }
        late.append(entry)
    }

    /// Evicts a late message if the entry's category (server or client traffic) is full. Messages that a move has
    /// captured are evicted last.
    private func makeRoom(for entry: Late) {
        var rivals: [Int] = []
        var spare: [Int] = []
        // This module is not optimised, and so a `while` loop is much faster than `filter`.
        var index = 0
        while index < late.count {
            defer { index += 1 }
            guard late[index].isAmongServers == entry.isAmongServers else { continue }
            rivals.append(index)
            if late[index].move == nil { spare.append(index) }
        }
        guard rivals.count >= Self.capacity else { return }
        let dropped = late.remove(at: spare.isEmpty ? rivals[0] : spare[number(below: spare.count)])
        if dropped.isHeld { dropped.message.lose() }
    }

    private func isAmongServers(_ message: Message) -> Bool {
        world.names.isServer(message.sender) && world.names.isServer(message.receiver)
    }

    private func release(at index: Int) {
        let entry = late.remove(at: index)
        if entry.isHeld { entry.message.release() } else { entry.message.repeatRequest() }
    }

    private func chance(_ probability: Double, _ word: String, _ message: Message) -> Bool {
        choices.chance(probability, about: ChoiceTopic(word, message.sender, message.receiver))
    }

    private func number(below bound: Int) -> Int {
        Int(choices.next(below: UInt64(bound), about: ChoiceTopic("which")))
    }
}
