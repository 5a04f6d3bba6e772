/// A recorded run, as graders in grading's sandbox hand it to `labs checkoff`. They can write no files there.
package struct RunCapture: Codable, Sendable {
    /// The stored properties that one step of a server has changed.
    package struct Change: Codable, Sendable {
        /// In nanoseconds of virtual time.
        package let time: UInt64
        package let machine: String
        /// By a path such as `S0.log.entries`. A property that no longer shows has an empty text.
        package let values: [String: String]

        package init(time: UInt64, machine: String, values: [String: String]) {
            self.time = time
            self.machine = machine
            self.values = values
        }
    }

    /// The most lines of a record that are handed over.
    package static let mostLines: Int = 8000

    /// Repeats the run.
    package let experiment: Experiment
    package let isPassed: Bool
    /// The lines of its record. A longer record loses its end, and so its verdict.
    package let lines: [String]
    /// Nil if the properties could not be read.
    package let changes: [Change]?

    package init(experiment: Experiment, isPassed: Bool, lines: [String], changes: [Change]?) {
        self.experiment = experiment
        self.isPassed = isPassed
        self.lines = lines
        self.changes = changes
    }
}
