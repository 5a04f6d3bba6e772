/// The source of a run's choices, when the seed does not make all of them.
public struct ChoicePlan: Codable, Hashable, Sendable {
    /// The point at which a run diverges from the original run.
    public struct Turn: Codable, Hashable, Sendable {
        /// The first step whose choices are redrawn.
        public let step: Int
        /// The seed for the redrawn choices.
        public let seed: UInt64
        /// The maximum delay, in nanoseconds, that is added to the pending timers of servers and clients. Their
        /// deadlines were drawn earlier and cannot be redrawn. A script cannot express this delay.
        public let lateness: UInt64
        /// An additional probability, from 0 to 1, that a message is lost after this point. A script cannot express it.
        public let loss: Double

        /// - Parameters:
        ///   - step: the first step whose choices are redrawn. With 0, all choices are redrawn.
        ///   - seed: the seed for the redrawn choices.
        ///   - lateness: the maximum delay of pending timers, in nanoseconds.
        ///   - loss: the additional probability that a message is lost.
        public init(step: Int, seed: UInt64, lateness: UInt64 = 0, loss: Double = 0) {
            self.step = step
            self.seed = seed
            self.lateness = lateness
            self.loss = loss
        }
    }

    /// Fixed choices, or nil if the seed makes all choices. A choice that the script omits takes its default: no fault,
    /// the shortest delay, or the job that has waited longest.
    public var script: ChoiceScript?
    /// The point from which choices are redrawn, if any.
    public var turn: Turn?

    /// - Parameters:
    ///   - script: fixed choices, or nil if the seed makes them.
    ///   - turn: the point from which choices are redrawn.
    public init(script: ChoiceScript? = nil, turn: Turn? = nil) {
        self.script = script
        self.turn = turn
    }
}
