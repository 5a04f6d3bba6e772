import LabKit

/// Maps the server names in a configuration to machines.
package final class ServerDirectory: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private unowned let world: World
    /// The number of each server's machine, by its name.
    package var addresses: [String: Int] = [:]

    package init(world: World) {
        self.world = world
    }

    /// Returns the function with which a node turns a server's name into a peer.
    package func connect(from node: Node) -> @Sendable (_ name: String) -> Peer {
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
