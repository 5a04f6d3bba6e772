import Adversary
import Harness
import KeyValueClients
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the store is unsafe, or does not recover when the faults end.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - hasSnapshots: whether servers take snapshots. Half of the runs then attack their Raft alone.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchKeyValue<Server: KeyValueServer, Clerk: KeyValueClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, hasSnapshots: Bool, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let store = SearchTarget(KVCluster<Server, Clerk>.self) { random in
            let limit = hasSnapshots ? random.pick(200, 400, 1000) : nil
            return .init(servers: random.pick(3, 3, 3, 4, 5), maxRaftState: limit, isTimed: true)
        } attack: { cluster in
            var model = FaultModel(.service)
            model.strandsLeaders = true
            let adversary = Adversary(against: [cluster.servers.target], within: model, in: cluster.world)
            let workload = StoreWorkload(
                for: adversary, emptiesKeys: true, make: cluster.makeClient, restart: cluster.restart)
            let demand = ProgressRequirement.newClient(
                citing: "3A.1",
                question: """
                    Does the clerk try every server? Can the leader commit with only the connected followers? In the \
                    timeline, read the replies of one that makes no progress: does the leader act on each rejection?
                    """, situation: { cluster.servers.situation }, make: { cluster.makeClient() })
            try await adversary.run(demanding: demand, work: workload.work)
            try await workload.finish()
        }
        let raft = RaftCluster<Server.Raft>.searchTarget(stage: .persistence, hasSnapshots: true)
        search(hasSnapshots ? [raft, store] : [store], steps: steps, points: points, file: file, line: line)
    }
}
