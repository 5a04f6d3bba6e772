import Simulation

/// The task that explains a stall: one that spins without sleeping, or that waits on a server without any timer.
package struct StuckTask: Sendable {
    package let heading: String
    package let addresses: [UInt]

    /// Call it between two steps. Nil if no task stands out.
    init?(behind failure: LabFailure, in world: World) {
        guard failure.severity == .liveness else { return nil }
        if failure.kind.rawValue == SimulationFailure.Kind.livelock.rawValue {
            guard let machine = failure.nodes.first.flatMap(world.machine) else { return nil }
            heading = "A task of \(machine.name) was last suspended here:"
            addresses = machine.spinningTaskAddresses
            return
        }
        let servers: [Int] = (failure.nodes.isEmpty ? Array(world.names.numbers) : failure.nodes)
        let machines: [Machine] = servers.filter(world.names.isServer).compactMap(world.machine)
        guard !failure.isMisbehaviour, let idle = machines.first(where: { !$0.idleTaskAddresses.isEmpty }) else {
            return nil
        }
        heading = "\(idle.name) has no timer and no pending call. One of its tasks is waiting here:"
        addresses = idle.idleTaskAddresses
    }
}
