import LabKit
import Simulation

extension SimulatedPlatform: MissingMethodObserver {
    /// Adds a hint to the report, and a note to the record. An ordinary note would change the digest.
    package func defaultDidRun(for signature: String) {
        guard machine.isOnRunThread(), machine.isRunning, !isTrial else { return }
        let fact: String = "`\(signature)` is not implemented, so LabKit's default ran and did nothing"
        world.simulator.trace.notifyListener(.note, subject: machine.number, text: fact)
        world.hint("\(fact). Declare it with exactly this signature: public, without async and without throws.")
    }
}
