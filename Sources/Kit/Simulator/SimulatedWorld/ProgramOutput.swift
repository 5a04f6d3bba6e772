import Simulation

/// A line that the program under test has written. A report shows the first that differs between two runs of a seed.
package struct ProgramOutput {
    package let time: VirtualTime
    package let machine: String
    /// The name of the event that it answers.
    package let event: String
    package let line: any CustomStringConvertible

    package init(time: VirtualTime, machine: String, event: String, line: any CustomStringConvertible) {
        self.time = time
        self.machine = machine
        self.event = event
        self.line = line
    }
}

extension World {
    /// A longer run is not repeated for a comparison.
    package static let mostComparedSteps: Int = 10_000

    package var keepsProgramOutput: Bool {
        programOutput != nil && simulator.steps <= Self.mostComparedSteps && simulator.trace.isSmall
    }
}
