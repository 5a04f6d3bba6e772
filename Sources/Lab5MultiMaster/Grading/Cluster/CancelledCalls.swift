import LabKit
import Simulation

/// Starts a write and a read at a replica, and cancels both after a while.
package func startCalls(
    at master: some MasterPeer, on machine: Machine, _ write: Write, cancelledAfter patience: Duration
) {
    machine.spawn(on: master) {
        // The result of a cancelled call does not matter.
        await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await master.write(write) }
            group.addTask { try? await master.synchronize() }
            try? await master.node.clock.sleep(for: patience)
            group.cancelAll()
        }
    }
}
