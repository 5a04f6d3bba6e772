import ProtocolTesting

@testable import Register

final class PartitionTests: LabTestCase {
    func testPartition() {
        simulate { cluster in
            let servers = cluster.addServers(["S0", "S1"]) { node, peers, _ in Server(node: node, peers: peers) }
            let client = cluster.addClient("C0", of: servers, make: Client.init)
            cluster.partition([["S0", "C0"], ["S1"]])
            let write = Task { try await client.write(1) }
            try await cluster.world.sleep(for: .seconds(1))
            cluster.heal()
            try await write.value
            guard try await client.read() == 1 else {
                throw LabFailure(.init(rawValue: "lostWrite"), message: "the write has returned, but S1 lacks it.")
            }
        }
    }
}
