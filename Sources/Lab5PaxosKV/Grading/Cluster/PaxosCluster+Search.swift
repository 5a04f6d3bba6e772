import Adversary
import Harness
import KeyValueClients
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which Paxos or the store is unsafe, or does not recover when the
    /// faults end.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchPaxos<Server: PaxosPeer, Clerk: PaxosClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, steps: Int, points: Int, file: StaticString = #filePath,
        line: UInt = #line
    ) {
        let target = SearchTarget(PaxosCluster<Server, Clerk>.self) { random in
            .init(servers: random.pick(3, 3, 3, 4, 5))
        } attack: {
            try await $0.attack()
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension PaxosClient: SearchClient {}

extension PaxosCluster {
    /// A run has either clients, or proposals and reads that compete for one instance after another.
    fileprivate func attack() async throws {
        let target = Target(servers)
        let adversary = Adversary(against: [target], within: FaultModel(.service, clocks: .bounded(0.01)), in: world)
        let dice = adversary.dice
        let demand = ProgressRequirement.newClient(
            citing: "5A.24",
            question: """
                Does the clerk try every server? Does a proposer ask every acceptor, and continue as soon as a \
                majority has replied?
                """, make: { self.makeClient() })
        guard dice.chance(0.5) else {
            let workload = StoreWorkload(for: adversary, make: makeClient, restart: restart)
            workload.other = { [unowned self] client, key in
                let version = dice.number(in: 1...6)
                guard let chosen = rules.chosen.value(at: Instance(key: key, version: version)) else { return }
                try await client.expect(chosen.content, at: key, version: version)
            }
            try await adversary.run(demanding: demand, work: workload.work)
            return try await workload.finish()
        }
        var number = 0
        var contested = Instance(key: "x", version: 1)
        var calls: [(proposal: Proposal, machine: Machine?)] = []
        try await adversary.run(demanding: demand) { [unowned self] server, kind in
            // Limit the concurrent proposals, because dozens would only preempt each other.
            calls.removeAll { $0.proposal.isOver || $0.machine?.isRunning != true }
            guard calls.count < 4 else { return }
            if rules.chosen.value(at: contested) != nil, dice.chance(0.4) { contested.version += 1 }
            number += 1
            let isRead = kind == .any ? dice.chance(0.35) : kind == .read
            let call = isRead ? read(contested, by: server) : propose("\(number)", at: contested, by: server)
            calls.append((call, servers.running[server]?.platform.machine))
        }
    }
}
