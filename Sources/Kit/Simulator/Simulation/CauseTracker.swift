/// Follows each event of a recorded run to the jobs that it makes ready, and to those that they make ready in turn.
package final class CauseTracker {
    /// Stands for a timer, and for any other event that has no line in the record.
    package static let unrecorded: Int = 0

    /// The record's line for the event that the running code responds to; nil if there may be several.
    package var cause: Int? = CauseTracker.unrecorded
    private var running: (machine: Int, cause: Int?)?
    /// By job. `switches` is that of its machine when another job made it ready.
    private var jobs: [UInt32: (cause: Int?, switches: Int?)] = [:]
    /// The cause of each machine's latest job, and how often that has changed.
    private var machines: [Int: (cause: Int?, switches: Int)] = [:]

    package init() {}

    /// The cause of whatever the running job has changed on a machine. A job can handle a reply and then begin a call.
    package func causeOfChanges(on machine: Int) -> Int? {
        guard let running, running.machine == machine, running.cause != Self.unrecorded else { return cause }
        return running.cause == cause ? cause : nil
    }

    func reset() {
        cause = Self.unrecorded
        running = nil
    }

    @_optimize(none)
    func jobIsReady(_ job: UInt32, on machine: Int) {
        jobs[job] = (cause, running == nil ? nil : switches(of: machine))
    }

    @_optimize(none)
    func jobWillRun(_ job: UInt32, on machine: Int) {
        let origin: (cause: Int?, switches: Int?)? = jobs.removeValue(forKey: job)
        cause = origin?.cause
        // A task that waits for a queue or a group also takes whatever others have added since it was woken.
        if let earlier = origin?.switches, earlier != machines[machine]?.switches, cause != Self.unrecorded {
            cause = nil
        }
        _ = switches(of: machine)
        running = (machine, cause)
    }

    /// Notes that the current cause has reached a machine.
    @_optimize(none)
    private func switches(of machine: Int) -> Int {
        let count: Int = machines[machine].map { $0.switches + ($0.cause == cause ? 0 : 1) } ?? 0
        machines[machine] = (cause, count)
        return count
    }
}
