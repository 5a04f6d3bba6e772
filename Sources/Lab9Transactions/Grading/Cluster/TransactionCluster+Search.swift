import Adversary
import Harness
import Simulation

extension LabTestCase {
    /// Lets an adversary search for a schedule in which transactions lack their isolation, or do not recover.
    /// - Parameters:
    ///   - hasFailures: whether servers crash and clients die.
    ///   - steps: the budget for each seed.
    package func searchTransactions(
        _ server: any TransactionServer.Type, _ clerk: any TransactionClerk.Type,
        isolation: TransactionIsolation = .snapshot, hasFailures: Bool, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(TransactionCluster.self) { _ in
            TransactionCluster.Setup(server, clerk, isolation: isolation)
        } attack: { cluster in
            try await cluster.attack(hasFailures: hasFailures)
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension TransactionCluster {
    fileprivate func attack(hasFailures: Bool) async throws {
        // Only the adversary injects rare faults.
        let mayUseScript: Bool = world.rareFault == nil
        var scripts: ChoiceStream = world.stream(for: "scripts")
        if mayUseScript, hasFailures, history.isolation != .snapshot, scripts.chance(0.2, about: ChoiceTopic("readers"))
        {
            return try await restartReaders()
        }
        if mayUseScript, world.random.chance(0.3) {
            return try await useArbitraryValues(rounds: 8, hasFailures: hasFailures)
        }
        if mayUseScript, world.random.chance(0.2) {
            return try await overtakeTransactions(hasFailures: hasFailures)
        }
        // Half of the runs never partition the servers, so that more faults hit the clients' messages.
        let separatesServers: Bool = world.random(below: 2) == 0 || world.rareFault == .longOutage
        var model = FaultModel(.service, crashes: hasFailures, separatesServers: separatesServers)
        model.clientsBroadcast = true
        let adversary = Adversary(against: [Target(servers)], within: model, in: world)
        let dice = adversary.dice
        let keys = Array(listKeys().prefix(dice.pick(2, 3, 6)))
        let deaths = hasFailures ? dice.pick(0, 0.1, 0.3) : 0
        let pauses = dice.pick(0, 0.1, 0.3)
        let pool = ClientPool(of: dice.pick(2, 3, 5), for: adversary, make: makeClient, machine: \.machineNumber)

        @Sendable func interrupt(_ client: TransactionClient) {
            let dies = dice.chance(deaths)
            guard dies || dice.chance(pauses), !world.leavesOut("faults") else { return }
            world.after(timeIntoCommit()) { [self] in
                if adversary.isOver { return }
                guard dies else { return client.pause(for: dice.milliseconds(in: 20...dice.pick(200, 3000))) }
                pool.restartOne(interrupts: true) { victim in
                    victim.leave()
                    return makeClient()
                }
            }
        }

        try await adversary.run { [self] server, _ in
            pool.start(at: server) { [self] client in
                await addJob(of: client).run { client in
                    // Two late links matter only to a commit on all three servers.
                    if world.rareFault == .lateLinks {
                        _ = try await client.attempt { for key in Self.keys { try await client.append(key) } }
                        return
                    }
                    // Clients that keep working let the faults outlast a lock's lifetime.
                    repeat {
                        try await useLists(keys, by: client) { interrupt(client) }
                    } while !adversary.isOver && dice.chance(0.6)
                }
            }
        }
        // Sometimes wait while clients are still paused, because the adversary's moves are too short for locks to
        // expire.
        try await wait(within: dice.pick(.zero, .seconds(3)), for: jobs)
    }
}
