import Simulation

/// A timer of a server in another process. It mirrors the timer of `Machine.sleep`, so that time passes in the same
/// steps as for a server in this process.
package final class HostedTimer: BoundToMachine, Event {
    private let sleeping: Machine
    private let deadline: VirtualTime
    private let wake: () -> Void
    private var isOver = false

    /// - Parameter deadline: on the machine's own clock.
    package init(on machine: Machine, until deadline: VirtualTime, wake: @escaping () -> Void) {
        sleeping = machine
        self.deadline = deadline
        self.wake = wake
    }

    package func begin() {
        isOver = !sleeping.bind(self)
        schedule()
    }

    private func schedule() { sleeping.simulator?.schedule(self, at: sleeping.trueTime(ofLocal: deadline)) }

    package var machine: Machine? { sleeping }
    package var isTimer: Bool { !isOver }

    package func happen() {
        guard !isOver, sleeping.localTime >= deadline else { return }
        end()
        wake()
    }

    package func end() {
        isOver = true
        sleeping.release(self)
    }

    override package func clockDidChange() { schedule() }
    override package func machineDidCrash() { isOver = true }
}
