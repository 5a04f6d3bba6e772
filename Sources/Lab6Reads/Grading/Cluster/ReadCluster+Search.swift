import Adversary
import Harness
import KeyValueClients
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which a read is stale, or the store does not recover when the faults
    /// end. Clocks stay within the bound that the servers are given.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - modes: the modes of which each run uses one or all.
    ///   - transfers: whether the adversary also transfers leadership.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchReads<Server: ReadPeer, Clerk: ReadClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, modes: [ReadMode], transfers: Bool, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(ReadCluster<Server, Clerk>.self) { random in
            .init(servers: random.pick(3, 3, 3, 3, 4, 5, 5, 5), clockError: random.pick(0.05, 0.5))
        } attack: {
            try await $0.attack(modes: modes, transfers: transfers)
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension ReadClient: SearchClient {
    package var machineNumber: Int { machine }
}

extension ReadCluster {
    fileprivate func attack(modes: [ReadMode], transfers: Bool) async throws {
        let model = FaultModel(.reads, clocks: .bounded(clockError))
        let adversary = Adversary(against: [servers.target], within: model, hasAdministration: transfers, in: world)
        let dice = adversary.dice
        let used = dice.sample(dice.pick(1, 1, modes.count), of: modes)
        let workload = StoreWorkload(for: adversary, keys: ["x", "y"]) {
            self.makeClient(dice.pick(from: used) ?? .log)
        }
        let transfer = { (server: Int) in
            self.transferLeadership(from: server, to: (server + dice.number(in: 1...4)) % self.size)
        }
        let demand = ProgressRequirement(
            .unanswered, citing: "6A.2", lack: "a new client's get did not return",
            question: """
                Does the clerk try every server? Can the leader commit, and confirm a read, with only the connected \
                followers? Does it give up a transfer to a server that it cannot reach?
                """, situation: { self.situation }
        ) { [self] _ in
            for mode in ([.log] + used).uniqued() { try await makeClient(mode).get("x") }
        }
        try await adversary.run(demanding: demand, work: workload.work, administer: transfers ? transfer : nil)
        try await workload.finish()
    }
}
