import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit
import Simulation

/// Maps the server names in a configuration to machines.
final class Directory: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private unowned let world: World
    /// The number of each server's machine, by its name.
    var addresses: [String: Int] = [:]

    init(world: World) {
        self.world = world
    }

    /// Returns the `Connect` function of a node.
    func connect(from node: Node) -> Connect {
        { [unowned self] name in
            if addresses[name] == nil {
                world.fail(
                    LabFailure(
                        .misuse,
                        message: "\(node.name) called connect with '\(name)', but no server has this name.",
                        question: "Does the name come unchanged from the groups of a configuration?"))
            }
            return Peer(from: node, to: addresses[name] ?? MachineNames.tester, name: name)
        }
    }
}
