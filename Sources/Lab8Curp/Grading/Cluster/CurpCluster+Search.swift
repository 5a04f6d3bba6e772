import Adversary
import Harness
import KeyValueClients
import Lab2RaftGrading
import Lab7MembershipGrading
import LabKit
import Simulation

extension LabTestCase {
    /// Lets an adversary search for a schedule in which CURP is unsafe, or does not recover when the faults end.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - hasRecovery: whether leaders and members change and servers crash. Otherwise mostly clients have faults.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchCurp<Server: CurpPeer, Clerk: CurpClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, hasRecovery: Bool, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(CurpCluster<Server, Clerk>.self) { random in
            guard hasRecovery else { return .init(servers: random.pick(3, 3, 5)) }
            let (size, members) = random.pick((3, 3), (3, 3), (5, 5), (4, 3), (5, 3), (5, 2))
            return .init(servers: size, members: members, maxRaftState: random.pick(nil, nil, 600, 2000))
        } attack: {
            try await $0.attack(hasRecovery: hasRecovery)
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension CurpClient: SearchClient {
    package var machineNumber: Int { machine }
}

extension CurpCluster {
    fileprivate func attack(hasRecovery: Bool) async throws {
        var scripts: ChoiceStream = world.stream(for: "scripts")
        // Only the adversary injects rare faults.
        if hasRecovery, !membersMayChange, world.rareFault == nil, scripts.chance(0.4, about: ChoiceTopic("backlog")) {
            return try await recoverBacklog()
        }
        let target = servers.target
        if membersMayChange {
            target.voters = { [unowned self] in
                membership(of: $0)?.voters.servers.filter((0..<size).contains) ?? []
            }
            target.mustProgress = { [unowned self] in isSettledQuorum($0) }
        }
        var model = FaultModel(.service, crashes: hasRecovery, separatesServers: hasRecovery)
        model.clientsBroadcast = true
        let adversary = Adversary(against: [target], within: model, hasAdministration: membersMayChange, in: world)
        let dice = adversary.dice
        let workload = StoreWorkload(for: adversary, make: makeClient)
        let change = { (server: Int) in
            self.change(to: dice.sample(dice.number(in: 2...4), of: Array(0..<self.size)).sorted(), at: server)
        }
        let demand = ProgressRequirement.newClient(
            citing: "8B.10",
            question: """
                Does a new leader go on as soon as a majority has replied to Collect? Does the clerk try every server, \
                and take the slow path without waiting for all witnesses?
                """, situation: { self.situation }, make: { self.makeClient() })
        try await adversary.run(demanding: demand, work: workload.work, administer: membersMayChange ? change : nil)
        try await workload.finish()
    }

    /// Whether these servers must make progress on their own: they are a majority of their membership, and are in a
    /// view of that membership. During a change, a new leader may also need the previous members' records.
    private func isSettledQuorum(_ some: [Int]) -> Bool {
        let entry = MembershipEntry.shared(byQuorum: some) { look(at: $0) { $0.membership() }.flatMap(\.self) }
        guard let entry, case .majority = entry.membership.voters else { return false }
        return some.allSatisfy { inspect($0)?.view.membership == entry.index }
    }
}
