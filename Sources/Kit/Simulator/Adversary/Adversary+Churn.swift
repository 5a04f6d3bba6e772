import SimulatedWorld

// Short terms leave entries on few servers, so that later leaders must overwrite them. The labs' moves arrange that
// from the servers' terms and logs. This one needs to know only who leads, and waits for elections of any length.
extension Adversary {
    private static let longestElection: Duration = .seconds(5)

    func churn() async throws {
        guard target.hasLeaders, target.servers.count > 1 else { return }
        if dice.chance(0.2), target.servers.count > 2 { return try await contestTerm() }
        if dice.chance(0.5) { try await settle() }
        var former: Int?
        for _ in 0..<dice.number(in: 2...6) where hasTime && !world.leavesOut("terms") {
            guard let leader = target.leaders.first, leader != former else {
                heal()
                former = nil
                try await wait(Self.longestElection) { [target] in !target.leaders.isEmpty }
                continue
            }
            try await serveBriefly(at: leader)
            try await oust(leader, inFavourOf: dice.chance(0.7) ? former : nil)
            former = leader
        }
        if dice.chance(0.5) { try await probe() }
    }

    /// Gives a leader some writes, which reach nobody, or some followers for a few messages.
    private func serveBriefly(at leader: Int) async throws {
        if dice.chance(0.55) {
            // The links of the election remain, so the voters receive the beginning of the leader's log.
            for _ in 0..<dice.pick(0, 0, 1, 2) { work(leader, dice.pick(.write, .write, .read)) }
            var replies: Int = dice.number(in: 1...dice.pick(2, 4, 8))
            try await wait(.milliseconds(300)) { [unowned self] in
                if arriving?.receiver == leader, arriving.map({ target.contains($0.sender) }) == true { replies -= 1 }
                return replies < 0
            }
        }
        cutOff([leader])
        guard dice.chance(0.7) else { return }
        for _ in 0..<dice.number(in: 1...4) { work(leader, .write) }
        try await wait(dice.pick(.milliseconds(30), .milliseconds(150)))
    }

    /// Waits until the others have replaced a leader that is cut off. The successor's first messages are still under
    /// way when this returns.
    /// - Parameter favourite: the server that should time out first.
    private func oust(_ leader: Int, inFavourOf favourite: Int?) async throws {
        let target: Target = target
        let term: Int = target.term(of: leader)
        let isReplaced: () -> Bool = { target.leaders.first.map(target.term) ?? 0 > term }
        if model.crashes, dice.chance(0.3) { dice.pick([leader], [leader], target.servers).forEach(target.restart) }
        if let favourite {
            // With a bare quorum, the same voters decide between the two rivals every time.
            let rest: [Int] = target.servers.filter { $0 != leader && $0 != favourite }
            let spare: [Int] = rest.dropFirst(target.servers.count / 2).map(\.self)
            if !spare.isEmpty { cutOff([leader] + spare) }
            slowed = rest.filter { !target.leads($0) }
            for server in slowed { world.setClockRate(0.02, of: server) }
            if !isReplaced() { try await wait(.seconds(1), until: isReplaced) }
            restoreClocks()
        }
        if !isReplaced() { try await wait(Self.longestElection, until: isReplaced) }
    }

    private func cutOff(_ servers: [Int]) {
        let target: Target = target
        say("\(names(servers)) cannot communicate with the other servers")
        messages.isBlocked = { sender, receiver, _ in
            sender != receiver && target.contains(sender) && target.contains(receiver)
                && (servers.contains(sender) || servers.contains(receiver))
        }
    }
}
