import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// Lab code must not be able to reach the rest of the simulation by reflecting on its handles.
final class ReflectionTests: XCTestCase {
    func testHandlesExposeNoStateThroughReflection() {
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
