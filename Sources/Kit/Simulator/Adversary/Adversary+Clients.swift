import SimulatedWorld

// The moves that let clients work.
extension Adversary {
    /// Heals the network, and waits until a write has succeeded.
    func settle() async throws {
        heal()
        if target.hasLeaders {
            // A deposed leader steps down when it reaches the others.
            let isSettled = { [target] in
                target.leaders.count == 1
                    && target.voters(for: target.leaders[0]).allSatisfy {
                        target.term(of: $0) == target.term(of: target.leaders[0])
                    }
            }
            if !isSettled() { try await wait(.milliseconds(1500), until: isSettled) }
        }
        try await complete(.write, at: target.leaders.first ?? anyServer())
    }

    func serve() async throws {
        try await settle()
        try await keepWorking()
    }

    func keepWorking() async throws {
        for _ in 0..<dice.number(in: 1...dice.pick(2, 6)) {
            if dice.chance(0.5) {
                try await complete(.any, at: likelyServer())
            } else {
                work(likelyServer())
                if dice.chance(0.7) { try await waitBriefly() }
            }
            guard dice.chance(swarm.administering) else { continue }
            administer?(likelyServer())
            try await waitAWhile()
        }
    }

    /// Makes a request, and waits a short time for its result.
    func complete(_ kind: Request, at server: Int) async throws {
        latestClient = nil
        work(server, kind)
        guard let client = latestClient else { return try await waitForRoundTrips(dice.number(in: 1...2)) }
        let target = target
        for _ in 0..<target.servers.count + 4 where busyClients.contains(client) { try await waitForRoundTrips(1) }
    }

    /// Tries to provoke a stale read: writes at the newest leader, and then queries servers that may have missed the
    /// write. It also delivers old replies, which may convince those servers that they are up to date.
    /// - Parameter suspects: servers to ask besides the deposed leaders.
    func probe(_ suspects: [Int] = []) async throws {
        let leader = target.leaders.first ?? anyServer()
        if dice.chance(0.3) { try await complete(.read, at: leader) }
        for _ in 0..<dice.pick(1, 1, 2, 4) {
            try await complete(.write, at: leader)
            let stale = (target.leaders.dropFirst() + suspects).uniqued()
            for server in stale where dice.chance(0.8) { work(server, dice.pick(.read, .read, .read, .write)) }
            guard !stale.isEmpty else { continue }
            try await waitForRoundTrips(dice.number(in: 1...3))
            releaseLate(dice.pick(0, 1, 1, 0.5)) { stale.contains($0.message.receiver) && $0.message.isReply }
            try await waitForRoundTrips(2)
        }
    }

    /// Drops the reply to a client's write, and delays the retry until the servers may have forgotten the write.
    func suspendClient() async throws {
        try await settle()
        latestClient = nil
        work(target.leaders.first ?? anyServer(), .write)
        guard let client = latestClient else { return }
        messages.detours[client] = MessageFaults.Detour(avoided: [], losesReplies: true, end: world.now + .seconds(1))
        try await waitForRoundTrips(dice.pick(4, 2))
        guard busyClients.contains(client) else { return }
        // Other moves must not resume the suspended client.
        busyClients.removeAll { $0 == client }
        world.pause(client, for: .seconds(60))
        switch dice.chance(0.8) ? 0 : dice.pick(1, 2) {
        case 0: break
        case 1:
            for _ in 0..<dice.pick(60, 130) where hasTime {
                try await complete(.write, at: target.leaders.first ?? anyServer())
            }
        default:
            for _ in 0..<4 where world.now.seconds < 35 {
                try await wait(.seconds(9))
                try await complete(.write, at: likelyServer())
            }
        }
        for _ in 0..<dice.number(in: 0...3) where hasTime { try await move(depth: 1) }
        messages.detours[client] = nil
        world.resume(client)
        if attempts[client] != nil { busyClients.append(client) }
        try await settle()
    }

    /// Holds clients' requests to a server until another server's message arrives there, so that the scheduler can
    /// interleave their handlers in any way. That message often deposes a leader, or commits an entry.
    func coincide() async throws {
        try await settle()
        let target = target
        let server = likelyServer()
        say("clients' requests to \(world.names[server]) wait for a message from another server")
        messages.meeting = MessageFaults.Meeting(server: server)
        if model.separatesServers, target.leads(server), target.servers.count > 2, dice.chance(0.8) {
            let term = target.term(of: server)
            say("\(world.names[server]) cannot communicate with the other servers")
            messages.isBlocked = { sender, receiver, _ in (sender == server) != (receiver == server) }
            try await wait(.milliseconds(1500)) { target.leaders.first.map(target.term) ?? 0 > term }
            for _ in 0..<dice.number(in: 2...4) { try await complete(.write, at: target.leaders.first ?? server) }
        }
        for _ in 0..<dice.number(in: 2...4) { work(server, dice.pick(.write, .read)) }
        try await waitForRoundTrips(target.servers.count)
        heal()
        // In some labs clients call a server directly, leaving no message to hold, so also start a request on arrival.
        let kind: Request = dice.pick(.read, .write)
        messages.meeting?.action = { [unowned self] in world.spawn { self.work(server, kind) } }
        try await wait(.milliseconds(250)) { [messages] in messages.meeting?.action == nil }
        messages.endMeeting()
        try await waitAWhile()
    }

    /// Forces exponential back-off on a retrying client, whose requests would otherwise use up the run's steps.
    func throttle(_ sender: Int) {
        guard let count = attempts[sender] else { return }
        attempts[sender] = count + 1
        let (rounds, rest) = (count + 1).quotientAndRemainder(dividingBy: 2 * target.servers.count + 2)
        if rest == 0 { world.pause(sender, for: .milliseconds(25 << min(2 * rounds - 2, 6))) }
    }

    func wake(_ client: Int) {
        attempts[client] = 0
        setPatient(false, client)
        world.resume(client)
    }

    func setPatient(_ isPatient: Bool, _ client: Int) {
        guard isPatient != patientClients.contains(client) else { return }
        if isPatient { patientClients.append(client) } else { patientClients.removeAll { $0 == client } }
        world.setClockRate(isPatient ? 0.1 : 1, of: client)
    }
}
