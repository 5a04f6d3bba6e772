import Lab4ShardKV
import Lab4ShardMaster
import LabHarness

typealias MasterClerk = Lab4ShardMaster.Clerk
typealias Clerk = Lab4ShardKV.Clerk

/// A hidden test that names the four types of a sharded service one by one.
final class Lab4BFourTypesTests: LabTestCase {
    func testOneGroup() {
        shardKV(ShardMaster.self, MasterClerk.self, ShardKV.self, Clerk.self, points: 4) { cluster in
            let client = cluster.makeClient()
            try await cluster.join(100)
            try await client.put("a", "1")
            try await client.expect("1", at: "a")
        }
    }
}
