import LabKit
import Simulation

extension SimulatedPlatform: MissingMethodObserver {
    /// Reports that the solution lacks a method. The note goes only to the record, so that the digest does not change.
    package func defaultDidRun(for signature: String) {
        guard machine.isOnRunThread(), machine.isRunning, !isTrial else { return }
        let fact: String = "`\(signature)` is not implemented, so LabKit's default ran and did nothing"
        world.simulator.trace.notifyListener(.note, subject: machine.number, text: fact)
        world.hint("\(fact). Declare it with exactly this signature: public, without async and without throws.")
    }
}
