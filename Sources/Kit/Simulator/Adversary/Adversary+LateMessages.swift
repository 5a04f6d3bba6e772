import LabRPC
import SimulatedWorld

// The moves that deliver messages late.
extension Adversary {
    /// Delivers a share of the late messages that a condition selects.
    func releaseLate(_ share: Double, where isDue: (MessageFaults.Late) -> Bool) {
        guard share > 0 else { return }
        let count = messages.release { isDue($0) && dice.chance(share) }
        if count > 0 { say("\(counted(count, "late message")) will arrive now") }
    }

    func release() async throws {
        let server = dice.chance(0.3) ? nil : dice.chance(0.5) ? likelyServer() : anyServer()
        releaseLate(dice.pick(1, 0.3)) { server == nil || $0.message.receiver == server }
        try await waitBriefly()
    }

    /// Keeps the messages that a server sends or receives until `messages.capture` is cleared.
    /// - Parameter spared: machines whose messages pass.
    func capture(at server: Int, isOutgoing: Bool, sparing spared: [Int] = [], onlyReplies: Bool = false) {
        let subject = "\(onlyReplies ? "replies" : "messages") \(isOutgoing ? "from" : "to") \(world.names[server])"
        say("\(subject) are held for a moment")
        let matches: MessageFaults.Links = { sender, receiver, isReply in
            let (near, far) = isOutgoing ? (sender, receiver) : (receiver, sender)
            return near == server && !spared.contains(far) && (isReply || !onlyReplies)
        }
        messages.capture = (moveNumber, matches)
    }

    /// Holds the messages of one request, or of whatever a server is doing anyway, while the cluster moves on.
    func delay() async throws {
        let isAdministration = administer != nil && dice.chance(0.5)
        if isAdministration || dice.chance(0.7) { try await settle() }
        let group = target
        let number = moveNumber
        let server = likelyServer()
        if isAdministration { administer?(server) } else if dice.chance(0.8) { work(server, dice.pick(.any, .read)) }
        if dice.chance(0.25) { try await waitBriefly() }
        let isOutgoing = dice.chance(isAdministration ? 0.85 : 0.5)
        let spared = dice.some(of: group.servers, dice.pick(0, 0, 0, 0.5))
        capture(at: server, isOutgoing: isOutgoing, sparing: spared, onlyReplies: !isOutgoing && dice.chance(0.7))
        if model.separatesServers, dice.chance(0.2) {
            try await wait(dice.milliseconds(in: 100...250))
        } else {
            try await waitForRoundTrips(model.separatesServers ? dice.number(in: 1...4) : 1)
        }
        messages.capture = nil
        switch model.separatesServers ? (isAdministration ? dice.pick(1, 1, 2) : dice.pick(0, 0, 1, 2, 2)) : 0 {
        case 0:
            try await complete(.write, at: likelyServer())
            work(server, .read)
            try await waitForRoundTrips(2)
        case 1:
            heal()
            try await wait(dice.milliseconds(in: 700...1500))
        default:
            for _ in 0..<dice.number(in: 1...3) where hasTime { try await move(depth: 1) }
            if dice.chance(0.5) { try await settle() }
        }
        target = group
        let isCutOff = model.separatesServers && dice.chance(0.65)
        if isCutOff { separate([group.leaders.first ?? server]) }
        releaseLate(1) { $0.move == number }
        try await waitForRoundTrips(3)
        if isCutOff || !model.separatesServers || dice.chance(0.3) { return try await probe() }
        // Force an election, which may be needed to expose damage done by the late messages.
        try await depose()
    }
}
