import SimulatedWorld

/// The progress that a lab's servers must make while only a bare quorum of them is connected.
package struct ProgressRequirement {
    let kind: LabFailure.Kind
    let requirement: String
    let lack: String
    let question: String
    let situation: () -> String
    let work: @Sendable (_ connected: [Int]) async throws -> Void
    /// Progress counters for work that the servers must finish first. A change in any counter excuses the delay.
    package var milestones: () -> [Int] = { [] }
    /// The machines that wait for the progress. If there are any, the report shows their events and not the servers'.
    package var waiting: () -> [Int] = { [] }
    /// Whether a leader that is cut off may refuse the work in good faith, so that its callers stay with it.
    package var mayRefuse: (_ leader: Int) -> Bool = { _ in false }

    /// - Parameters:
    ///   - kind: the failure if there is no progress.
    ///   - requirement: the number of the requirement that demands the progress.
    ///   - lack: what did not happen, as a clause such as "no leader was elected".
    ///   - question: what the student should check.
    ///   - situation: describes the servers' state.
    ///   - work: gets the connected servers' machine numbers, and returns when they have made progress.
    package init(
        _ kind: LabFailure.Kind, citing requirement: String, lack: String, question: String,
        situation: @escaping () -> String = { "" }, work: @escaping @Sendable (_ connected: [Int]) async throws -> Void
    ) {
        self.kind = kind
        self.requirement = requirement
        self.lack = lack
        self.question = question
        self.situation = situation
        self.work = work
    }
}
