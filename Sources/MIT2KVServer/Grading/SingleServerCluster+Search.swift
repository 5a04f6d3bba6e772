import Adversary
import Harness
import KeyValueClients
import MITKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the store or the lock is unsafe, or does not recover.
    /// - Parameters:
    ///   - lock: the lock under test; nil to attack the store with gets and puts.
    ///   - steps: the budget for each seed.
    package func searchSingleServer<Server: VersionedServer, Clerk: VersionedClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, lock: (any DistributedLock.Type)? = nil, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(SingleServerCluster<Server, Clerk>.self) { _ in
        } attack: { cluster in
            var model = FaultModel(.service, crashes: false, separatesServers: false)
            model.repeatsClientRequests = false
            let adversary = Adversary(against: [Target(cluster.group)], within: model, in: cluster.world)
            if let lock { return try await cluster.attack(lock, by: adversary) }
            let workload = StoreWorkload.versioned(
                for: adversary, isReplicated: false, make: cluster.makeClient, restart: cluster.clients.restart)
            try await adversary.run(work: workload.work)
            try await workload.finish()
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension SingleServerCluster {
    /// Clients take one or both of two locks, always in the same order, and hold them for a while.
    fileprivate func attack(_ type: any DistributedLock.Type, by adversary: Adversary) async throws {
        let dice = adversary.dice
        let world = world
        let names = ["a", "b"].prefix(dice.pick(1, 1, 2))
        let pool = ClientPool(of: dice.pick(2, 3, 5), for: adversary) { [self] in
            let client = makeClient()
            return (machine: client.machineNumber, locks: names.map { makeLock(type, named: $0, for: client) })
        } machine: {
            $0.machine
        }
        try await adversary.run { server, _ in
            pool.start(at: server) { client in
                let locks = dice.pick(client.locks, client.locks.suffix(1), Array(client.locks.prefix(1)))
                for lock in locks { try await lock.acquire() }
                let hold: Duration = dice.pick(.zero, .zero, .milliseconds(5), .milliseconds(50), .seconds(5))
                try await world.wait(within: hold, lookingEvery: hold / 10 + .milliseconds(1)) { adversary.isOver }
                for lock in dice.chance(0.5) ? locks : locks.reversed() { try await lock.release() }
            }
        }
        try await pool.finish()
    }
}
