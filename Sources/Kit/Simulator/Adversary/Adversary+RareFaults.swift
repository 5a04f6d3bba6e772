import SimulatedWorld

// The faults that replace most of a run's moves in rare runs.
extension Adversary {
    /// An outage ends early after this many steps, so that servers which poll very often stay within the run's limit.
    private static let mostStepsOfOutage: Int = 400_000
    /// The wait for clients ends after this many steps of all machines, because they may be waiting for the test.
    private static let mostStepsOfReturn: Int = 10_000
    /// No further links are delayed after this many steps.
    private static let mostStepsOfLateLinks: Int = 5000

    /// Injects the fault after a few moves, ends all faults, and waits for clients that have backed off.
    func inject(_ fault: RareFault) async throws {
        world.allowTimeForRareFault()
        hasBackgroundLoad = false
        try await serve()
        for _ in 0..<dice.number(in: 0...2) { try await move(depth: 1) }
        switch fault {
        case .longOutage: try await longOutage()
        case .lateLinks: try await delayPairsOfLinks()
        }
        endFaults()
        let lastStep: Int = world.simulator.steps + Self.mostStepsOfReturn
        try await world.wait(within: RareFault.outage, lookingEvery: .milliseconds(100)) {
            busyClients.isEmpty || world.simulator.steps > lastStep
        }
    }

    // MARK: - A long outage

    private func longOutage() async throws {
        target = dice.pick(from: targets) ?? target
        try await settle()
        var absent: [Int?] = []
        for _ in 0..<(model.subject == .log ? 0 : 2) { absent.append(try await pauseBusyClient()) }
        if model.separatesServers { beginOutage() }
        for _ in 0..<dice.number(in: 1...3) { work(likelyServer(), .write) }
        try await waitForRoundTrips(4)
        let lastStep: Int = world.simulator.steps + Self.mostStepsOfOutage
        let parts: Int = 12
        for part in 0..<parts where world.simulator.steps < lastStep && !world.leavesOut("waiting") {
            if part < 3 { administer?(likelyServer()) }
            if part == parts / 2 { work(likelyServer()) }
            try await wait(RareFault.outage / parts)
        }
        // Some servers remove expired state only when another client writes.
        try await settle()
        busyClients += absent.compactMap(\.self).filter { attempts[$0] != nil }
    }

    /// Pauses a client that has missed a reply, so that it must repeat its request after the outage.
    /// - Returns: its machine; nil if the lab has no clients, or the operation has ended.
    private func pauseBusyClient() async throws -> Int? {
        latestClient = nil
        let server: Int = target.leaders.first ?? anyServer()
        work(server, .write)
        guard let client = latestClient else { return nil }
        // Without a leader, the client takes several steps itself, and any of them can be the last.
        if !target.hasLeaders { try await waitForRoundTrips(dice.number(in: 0...dice.pick(0, 8))) }
        // Without replies, the client would be slow to find the leader.
        messages.detours[client] = MessageFaults.Detour(
            avoided: model.clientsBroadcast ? [] : target.others(than: server), losesReplies: true,
            end: world.now + .seconds(1))
        try await waitForRoundTrips(target.servers.count + 1)
        guard busyClients.contains(client) else { return nil }
        // Healing the network must not resume it.
        busyClients.removeAll { $0 == client }
        world.pause(client, for: RareFault.outage * 2)
        return client
    }

    /// Separates the groups, denies one group its quorum, or takes one server away.
    private func beginOutage() {
        let target: Target = target
        let length: String = "for up to \(RareFault.outage.inSeconds) s"
        if targets.contains(where: \.isConfigurationService), dice.chance(0.7) {
            say("the groups cannot communicate with each other \(length)")
            let groups: [Target] = targets.filter { !$0.isConfigurationService }
            messages.isBlocked = { sender, receiver, _ in
                groups.contains { $0.contains(sender) && !$0.contains(receiver) }
                    && groups.contains { $0.contains(receiver) }
            }
            return
        }
        let isolated: [Int] = dice.chance(0.8) ? target.servers : [anyServer()]
        if isolated.count == 1, model.crashes, dice.chance(0.4) {
            say("\(names(isolated)) is down \(length)")
            return target.stop(isolated[0])
        }
        say("\(names(isolated)) cannot communicate with any other server \(length)")
        messages.isBlocked = { sender, receiver, _ in
            sender != receiver && (isolated.contains(sender) || isolated.contains(receiver))
        }
    }

    // MARK: - Two late links

    private func delayPairsOfLinks() async throws {
        // A late heartbeat would depose a leader that must stay.
        guard model.separatesServers || !target.hasLeaders else { return }
        let lastStep: Int = world.simulator.steps + Self.mostStepsOfLateLinks
        let end: VirtualTime = world.now + RareFault.outage
        // A leader sends nearly all requests of its group, so a second link needs a slow election first.
        for _ in 0..<(target.hasLeaders ? 1 : 40) where world.simulator.steps < lastStep && world.now < end {
            if world.leavesOut("faults") { continue }
            target = dice.pick(from: targets) ?? target
            try await settle()
            try await delayTwoLinks(to: anyServer())
        }
    }

    /// Holds the requests of the first two machines that call a server, each after a few have passed, and then opens
    /// one link before the other. A late request can then arrive in the middle of another machine's recovery.
    private func delayTwoLinks(to server: Int) async throws {
        moveNumber += 1
        let number: Int = moveNumber
        let isAmongServers: Bool = world.hasServerCalls && dice.chance(0.85)
        var passes: [Int] = [dice.pick(0, 0, 0, 1, 2), dice.pick(1, 1, 1, 0, 2)]
        var senders: [Int] = []
        var held: [Int] = []
        var reopened: [Int] = []
        let holds: MessageFaults.Links = { [unowned world] sender, receiver, isReply in
            guard receiver == server, !isReply, sender != server, !reopened.contains(sender),
                world.names.isServer(sender) || !isAmongServers
            else { return false }
            if senders.count < 2, !senders.contains(sender) { senders.append(sender) }
            guard let link = senders.firstIndex(of: sender) else { return false }
            passes[link] -= 1
            if passes[link] == -1 { held.append(sender) }
            return passes[link] < 0
        }
        say("the requests of up to two machines to \(world.names[server]) will be late")
        messages.capture = (number, holds)
        defer { messages.capture = nil }
        for _ in 0..<dice.number(in: 1...2) { work(likelyServer(), .write) }
        try await wait(.milliseconds(300)) { !held.isEmpty }
        guard !held.isEmpty else { return }
        try await wait(.milliseconds(2500)) { held.count == 2 }
        for sender in dice.chance(0.7) ? senders : senders.reversed() {
            say("the requests of \(world.names[sender]) reach \(world.names[server]) again")
            reopened.append(sender)
            releaseLate(1) { $0.move == number && $0.message.sender == sender }
            try await wait(dice.milliseconds(in: 200...400))
        }
    }
}
