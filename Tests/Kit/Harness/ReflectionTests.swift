import LabKit
import XCTest

@testable import Harness
@testable import SimulatedWorld

/// What lab code holds must not lead it to the rest of the run.
final class ReflectionTests: XCTestCase {
    func testHandlesShowNothingToMirror() {
        let world = World(seed: 1, timeLimit: .seconds(60))
        _ = world.addMachine("S0", isServer: true)
        let failure = world.run {
            let node = Node(platform: world.boot(0, disk: SimulatedDisk()))
            let handles: [Any] = [node, Peer(from: node, to: 0, name: "S0"), node.disk, node.clock, node.random, world]
            for handle in handles {
                XCTAssertEqual(Mirror(reflecting: handle).children.map(\.label), [], "\(type(of: handle))")
            }
        }
        XCTAssertNil(failure)
    }
}
