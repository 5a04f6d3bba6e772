import Harness

extension World {
    /// Starts one of the fault profiles that Lab 4 uses.
    package func beginLab4FaultProfile(isTimed: Bool) {
        begin(oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.002)], isTimed: isTimed)
    }
}
