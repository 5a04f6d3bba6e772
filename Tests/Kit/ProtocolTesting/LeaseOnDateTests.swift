import CPlatform
import Foundation
import ProtocolTesting
import XCTest

@testable import Harness
@testable import HarnessCore

private actor Holder: LabActor {
    nonisolated let node: Node
    private let granted = Date()
    private(set) var hasLease = true

    init(node: Node) { self.node = node }

    func run() async throws {
        while Date().timeIntervalSince(granted) < 5 { try await node.clock.sleep(for: .seconds(1)) }
        hasLease = false
    }
}

final class LeaseOnDateTests: XCTestCase {
    func testTheLeaseExpiresInVirtualTimeOrTheTestFails() {
        nonisolated(unsafe) var seen: [Bool] = []
        let result = runCells { cluster, _, _ in
            let holders = cluster.addServers(["H0"]) { node, _, _ in Holder(node: node) }
            for _ in 0..<2 {
                try await cluster.world.sleep(for: .seconds(4))
                seen += holders.look { $0.hasLease }.map(\.value)
            }
        }
        if quorum_has_virtual_clocks() {
            XCTAssertNil(result.failure)
            XCTAssertEqual(seen, [true, false])
        } else {
            XCTAssertEqual(result.failure?.kind, .misuse)
            XCTAssert(result.failure?.message.contains("H0 read a real clock") == true)
        }
    }
}
