import LabRPC
import SimulatedWorld

// The moves that apply to any protocol.
extension Adversary {
    func move(depth: Int = 0) async throws {
        moveNumber += 1
        if dice.chance(0.5) { target = dice.pick(from: targets) ?? target }
        let move = dice.pick(from: swarm.moves) ?? .serve
        guard !world.leavesOut("faults") else { return }
        for server in target.servers where !target.runs(server) && dice.chance(0.5) { target.boot(server) }
        switch move {
        case .serve: try await serve()
        case .work: try await keepWorking()
        case .restrict: try await restrict(likelyServer())
        case .elect: try await changeLeader()
        case .split: try await splitVote()
        case .reelect: try await reelect()
        case .depose: try await depose()
        case .partition: try await partition()
        case .crash: try await crash()
        case .pause: try await pause()
        case .release: try await release()
        case .delay: if depth == 0 { try await delay() }
        case .administer:
            administer?(likelyServer())
            if model.separatesServers, dice.chance(0.4) {
                try await restrict(likelyServer())
            } else {
                try await waitAWhile()
            }
        case .suspend: if depth == 0 { try await suspendClient() }
        case .coincide: try await coincide()
        case .outage: if depth == 0 { try await outage() }
        case .regain: try await regain()
        case .interrupt: try await interrupt()
        case .takeOver: try await takeOver()
        case .replay: try await replay()
        case .churn: try await churn()
        }
    }

    /// Mostly the newest leader, but also a deposed one or any other server.
    func likelyServer() -> Int {
        let leaders = target.leaders
        if leaders.isEmpty || dice.chance(0.2) { return anyServer() }
        return dice.chance(0.3) ? dice.pick(from: leaders) ?? leaders[0] : leaders[0]
    }

    /// Any server of the group, with a bias towards those that earlier moves attacked.
    func anyServer() -> Int {
        let known = recent.suffix(3).filter(target.contains)
        return dice.pick(from: !known.isEmpty && dice.chance(0.4) ? Array(known) : target.servers) ?? target.servers[0]
    }

    // MARK: - Links

    func heal() {
        say("the network heals")
        messages.isBlocked = { _, _, _ in false }
        target.servers.forEach(target.boot)
        for client in busyClients where dice.chance(0.8) { wake(client) }
    }

    /// Blocks all messages within the group, except those from one server to `receivers` and from `senders` to it.
    func connect(_ server: Int, to receivers: [Int], from senders: [Int]) {
        let target = target
        say("\(world.names[server]) reaches \(names(receivers)) and receives from \(names(senders))")
        messages.isBlocked = { sender, receiver, _ in
            guard sender != receiver, target.contains(sender), target.contains(receiver) else { return false }
            return !(sender == server && receivers.contains(receiver) || receiver == server && senders.contains(sender))
        }
        recent.append(server)
    }

    /// Lets a server do part of its work with a changing set of others.
    /// - Parameter excluded: servers that it does not reach at all.
    func restrict(_ server: Int, excluding excluded: [Int] = []) async throws {
        let others = target.others(than: server).filter { !excluded.contains($0) }
        for _ in 0..<dice.number(in: 1...3) {
            let receivers = dice.some(of: others, dice.pick(1, 1, 0.5, 0.5, 0))
            connect(server, to: receivers, from: dice.some(of: receivers, dice.pick(1, 1, 0.5, 0)))
            for _ in 0..<dice.pick(1, 1, 0, 2) { work(server) }
            if dice.chance(0.15) { administer?(server) }
            releaseLate(dice.pick(0, 0, 0.5, 1)) { $0.message.receiver == server }
            try await waitAWhile()
            maybeRestartServer()
        }
    }

    /// Separates some servers from the others, in one direction or both.
    func separate(_ side: [Int]) {
        let target = target
        let (losesOutgoing, losesIncoming) = dice.chance(0.25) ? dice.pick((true, false), (false, true)) : (true, true)
        // A server on both sides, or another group, can relay information across the partition.
        let bridges = dice.chance(0.08) ? [anyServer()] : []
        let reachesOtherGroups = dice.chance(0.6)
        say(
            "\(names(side)) cannot \(losesIncoming ? losesOutgoing ? "communicate with" : "receive from" : "send to") "
                + "the other servers\(bridges.isEmpty ? "" : ", except \(names(bridges))")")
        messages.isBlocked = { sender, receiver, _ in
            if reachesOtherGroups, !target.contains(sender) || !target.contains(receiver) { return false }
            if bridges.contains(sender) || bridges.contains(receiver) { return false }
            return side.contains(sender) != side.contains(receiver)
                && (side.contains(sender) ? losesOutgoing : losesIncoming)
        }
        recent += side.prefix(1)
    }

    private func partition() async throws {
        let server = dice.chance(0.7) ? likelyServer() : anyServer()
        let companions = dice.chance(0.5) ? 0 : dice.number(in: 0...target.servers.count / 2)
        let isWholeGroup = targets.count > 1 && dice.chance(0.3)
        if dice.chance(0.3) {
            work(server)
            try await waitBriefly()
        }
        separate(isWholeGroup ? target.servers : [server] + dice.sample(companions, of: target.others(than: server)))
        if dice.chance(0.5) { work(server) }
        if !isWholeGroup, target.leads(server) { return try await replace(server) }
        for _ in 0..<dice.number(in: 1...3) { try await keepWorking() }
        guard dice.chance(0.6) else { return }
        // Reconnect the lagging server, and make it serve a read or lead before it has caught up.
        heal()
        work(server, .read)
        try await waitAWhile()
        if target.hasLeaders, !target.leads(server), dice.chance(0.6) { try await changeLeader(to: server) }
    }

    // MARK: - Machines

    private func crash() async throws {
        let victims = dice.pick([likelyServer()], [anyServer()], dice.some(of: target.servers, 0.5), target.servers)
        victims.forEach(target.stop)
        if dice.chance(0.7) { victims.forEach(target.boot) }
        try await waitBriefly()
    }

    func maybeRestartServer() {
        if dice.chance(swarm.crashing) { target.restart(anyServer()) }
    }

    /// Pauses a server, so that it resumes to a backlog of requests, replies and expired timers.
    private func pause() async throws {
        let server = likelyServer()
        work(server)
        try await waitBriefly()
        world.pause(server, for: .seconds(3))
        if target.leads(server), dice.chance(0.7) {
            separate([server])
            try await replace(server)
        } else {
            try await keepWorking()
        }
        work(server, .read)
        releaseLate(dice.pick(1, 0)) { $0.message.receiver == server }
        try await waitBriefly()
        world.resume(server)
        try await waitAWhile()
    }
}
