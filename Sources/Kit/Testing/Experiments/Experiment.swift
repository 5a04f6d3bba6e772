import Simulation

/// A request to run a test with modified choices. `labs` sends it to the graders.
package struct Experiment: Codable, Hashable, Sendable {
    /// The run's seed.
    package var seed: UInt64
    /// The source of the choices that override the seed.
    package var plan: ChoicePlan
    /// The virtual time, in nanoseconds, at which to stop. If it is nil, the test runs to its end.
    package var end: UInt64?
    /// The number of steps after which to stop. If it is nil, the test runs to its end.
    package var steps: Int?
    /// Whether to return the run's choices. With a limit on `steps`, only a run that fails returns them.
    package var wantsScript = false
    /// How many of the last events to return.
    package var events = 0
    /// Whether to measure the solution instead of running the test.
    package var isMeasured = false
    /// The part to measure, such as `Lab2A`; nil for the whole lab.
    package var measuredPart: String?
    /// Whether to perform the seed's whole series of runs, as grading does, and return the failing run.
    package var isSeries: Bool = false

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - plan: the source of the choices that override the seed.
    package init(seed: UInt64, plan: ChoicePlan = ChoicePlan()) {
        self.seed = seed
        self.plan = plan
    }
}

/// The result of an experiment.
package struct Outcome: Codable, Sendable {
    /// The failure of a run.
    package struct Failure: Codable, Sendable {
        /// The kind of the failure, such as `twoLeaders`.
        package let rule: String
        /// The servers, the term and the log index involved, if any.
        package let place: [Int?]
        /// The failure's message.
        package let message: String
        /// Whether an invariant was violated, as opposed to an expectation of the test.
        package let isOfRule: Bool
        /// Whether the failure concerns only efficiency or convention.
        package var isSlip: Bool?
        /// Whether it is a violation of safety.
        package var isUnsafe: Bool = false

        /// - Parameters:
        ///   - rule: the kind of the failure.
        ///   - place: the servers, the term and the log index involved.
        ///   - message: what was wrong.
        ///   - isOfRule: whether an invariant was violated.
        package init(rule: String, place: [Int?] = [], message: String, isOfRule: Bool = false) {
            self.rule = rule
            self.place = place
            self.message = message
            self.isOfRule = isOfRule
        }

        /// Whether another failure is of the same kind. All crashes share one kind, so their messages must also agree,
        /// apart from numbers.
        package func isLike(_ other: Failure?) -> Bool {
            guard let other, rule == other.rule, isOfRule == other.isOfRule else { return false }
            return rule != "crashed" || message.filter { !$0.isNumber } == other.message.filter { !$0.isNumber }
        }

        /// Whether another failure has the same kind, servers, term and index.
        package func isSame(as other: Failure?) -> Bool { other.map { rule == $0.rule && place == $0.place } ?? false }
    }

    /// The failure, or nil if there was none before the run stopped.
    package var failure: Failure?
    /// How many steps the run took.
    package var steps: Int
    /// When the run ended, in nanoseconds of virtual time.
    package var end: UInt64
    /// The run's digest.
    package var digest: String
    /// The number of displayable events.
    package var eventCount: Int
    /// The last events as text, if they were requested.
    package var events: [String]
    /// The run's choices, if they were requested.
    package var script: ChoiceScript?
    /// The actions that a smaller run could omit, keyed by list name. It is empty unless the script was requested.
    package var spare: [String: Spare]
    /// The measurements, if they were requested.
    package var measured: Measured?
    /// The run's own seed, if it was not the first run of its series.
    package var seed: UInt64?
    /// The processor time that the experiment took, in seconds. It does not affect the run.
    package var processorTime: Double?

    /// - Parameters:
    ///   - failure: the failure, if any.
    ///   - steps: how many steps the run took.
    ///   - end: when the run ended, in nanoseconds of virtual time.
    ///   - digest: the run's digest.
    ///   - eventCount: the number of displayable events.
    ///   - events: the last events.
    ///   - script: the choices.
    ///   - spare: the actions that a smaller run could omit.
    package init(
        failure: Failure?, steps: Int = 0, end: UInt64 = 0, digest: String = "", eventCount: Int = 0,
        events: [String] = [], script: ChoiceScript? = nil, spare: [String: Spare] = [:]
    ) {
        self.failure = failure
        self.steps = steps
        self.end = end
        self.digest = digest
        self.eventCount = eventCount
        self.events = events
        self.script = script
        self.spare = spare
    }
}
