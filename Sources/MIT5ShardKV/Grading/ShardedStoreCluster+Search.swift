import Adversary
import Harness
import KeyValueClients
import Lab2RaftGrading
import MIT2KVServerGrading
import MIT4KVRaftGrading
import MITKit

/// What a search does to the controllers. Each level includes those before it.
package enum ControllerFaults: Comparable, Sendable {
    /// The only controller's requests arrive late, and its replies are lost.
    case messages
    /// A controller is paused, cut off, or crashed and replaced.
    case failures
    /// Several controllers are at work, among them ones that were replaced.
    case rivals
}

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the sharded store is unsafe, or does not recover when the
    /// faults end.
    /// - Parameter steps: the budget for each seed.
    package func searchShardedStore<Store, Server, Controller, Clerk>(
        _ cluster: ShardedStoreCluster<Store, Server, Controller, Clerk>.Type, with faults: ControllerFaults,
        steps: Int, points: Int, file: StaticString = #filePath, line: UInt = #line
    ) {
        let target: SearchTarget = SearchTarget(cluster) { random in
            .init(servers: 3, maxRaftState: random.pick(nil, 200, 1000))
        } attack: {
            try await $0.attack(with: faults)
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension ShardedStoreCluster {
    fileprivate func attack(with faults: ControllerFaults) async throws {
        try await setUp()
        for _ in 0..<1 + world.random(below: 2) { start(makeGroup()) }
        var model: FaultModel = FaultModel(.service)
        model.repeatsClientRequests = false
        let adversary: Adversary = Adversary(
            against: groups.map { Target($0.servers, watchedBy: $0.rules) }, within: model, hasAdministration: true,
            in: world)
        let keys: [String] = ["k0", "k1", "k2"]
        let workload = StoreWorkload.versioned(for: adversary, keys: keys, make: makeClient, restart: clients.restart)
        let changes = ChangeWorkload(in: self, for: adversary, with: faults, keys: keys)
        var demand: ProgressRequirement = ProgressRequirement(
            .unanswered, citing: Rubric.clerksFindOwners, lack: "a change stalled, or a client had no answer",
            question: "Do clerks and controllers try every server of a group? " + Self.questionOfWaiting,
            situation: { (self.waitingCallers.map(\.sentence) + [self.situation]).joined(separator: " ") }
        ) { [self] _ in
            try await changes.finish()
            let client: VersionedClient<Clerk> = makeClient()
            for key in keys { try await client.get(key) }
        }
        demand.milestones = { [self] in [owners.changes, history.latest.number] }
        demand.waiting = { [self] in waitingCallers.map(\.machine) }
        changes.begin()
        try await adversary.run(demanding: demand, work: workload.work) { _ in changes.change() }
        try await changes.finish()
        try await workload.finish()
    }
}
