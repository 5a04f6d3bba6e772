import ProtocolTesting

@testable import Register

final class PartitionTests: LabTestCase {
    func testPartition() {
        simulate { cluster in
            let servers = cluster.addServers(["S0", "S1"]) { node, peers, _ in Server(node: node, peers: peers) }
            let client = cluster.addClient("C0", of: servers, make: Client.init)
            cluster.partition([["S0", "C0"], ["S1"]])
            if try await cluster.world.ends(within: .seconds(1), { try await client.write(1) }) {
                throw LabFailure(.init(rawValue: "earlyReply", severity: .safety), message: "S1 lacks the write.")
            }
            cluster.heal()
            try await client.write(2)
        }
    }
}
