import Lab4ShardKVSolution
import Lab4ShardMasterSolution
import Lab5MultiMasterSolution
import Lab5PaxosKVSolution
import Lab6ReadsSolution
import Lab8CurpSolution
import Lab9TransactionsSolution
import LabHarness
import MIT2KVServerSolution
import MIT5ShardKVSolution

/// It is compiled with the examples of the manual, which declare `Lab4`.
final class ServiceMistakes: LabTestCase {
    // Says: join(_:): there is no group 0. The groups are 100 to 102.
    func testJoin() {
        shardKV(Lab4.self, points: 1) { try await $0.join(0) }
    }

    // Says: cluster[group]: there is no group 1.
    func testGroup() {
        shardKV(Lab4.self, points: 1) { $0[1].crashAll() }
    }

    // Says: move(shard:to:): there is no group 2.
    func testMove() {
        shardKV(Lab4.self, points: 1) { try await $0.administrator.move(shard: 0, to: 2) }
    }

    // Says: propose(_:at:by:): there is no server 3.
    func testProposer() {
        paxos(PaxosServer.self, Lab5PaxosKVSolution.Clerk.self, points: 1) {
            _ = $0.propose("a", at: Instance(key: "x", version: 1), by: 3)
        }
    }

    // Says: append(_:to:by:): there is no server 3.
    func testReplica() {
        masters(Master.self, points: 1) { _ = $0.append("a", by: 3) }
    }

    // Says: transferLeadership(from:to:): there is no server 5.
    func testSuccessor() {
        reads(ReadServer.self, Lab6ReadsSolution.Clerk.self, points: 1) { $0.transferLeadership(from: 0, to: 5) }
    }

    // Says: record(_:at:in:): there is no server 3.
    func testWitness() {
        curp(CurpServer.self, Lab8CurpSolution.Clerk.self, points: 1) { cluster in
            let script = cluster.makeScript()
            _ = await script.record(script.command(.get, at: "k"), at: [3], in: .none)
        }
    }

    // Says: interleave(_:): transaction 1 must end with one .commit
    func testSchedule() {
        transactions(TxnServer.self, TxnClerk.self, points: 1) { try await $0.interleave([(1, .read("x"))]) }
    }

    // Says: append(_:): C0 is in no transaction.
    func testTransaction() {
        transactions(TxnServer.self, TxnClerk.self, points: 1) { try await $0.makeClient().append("x") }
    }

    // Says: release(): C0 does not hold
    func testLock() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 1) {
            try await $0.makeLock(ClerkLock.self, named: "l", for: $0.makeClient()).release()
        }
    }

    // Says: join(_:by:): there is no group 2.
    func testGroupOfTheTrack() {
        shardedStore(ShardedStoreCluster<SingleServer, ShardServer, ShardController, ShardClerk>.self, points: 1) {
            try await $0.join(2)
        }
    }
}
