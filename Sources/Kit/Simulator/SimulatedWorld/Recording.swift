import RunRecord

// Methods with which labs add events to a run's record. They act only if the run is recorded, and do not affect the
// digest.

extension World {
    /// Records that the test calls a server directly.
    /// - Parameter call: such as `change(to: S0, S1)`.
    /// - Returns: a function that records the answer; nil if the run is not recorded.
    package func recordCall(_ call: @autoclosure () -> String, on server: Int) -> (@Sendable (String?) -> Void)? {
        guard let recorder else { return nil }
        let operation = recorder.operationDidBegin(
            on: MachineNames.tester, [("op", .text(call())), ("at", .text(names[server]))])
        return { recorder.operationDidEnd(operation, on: MachineNames.tester, output: .optional($0)) }
    }
}

extension ReplicaGroup {
    /// Records a server's variables when it starts and after each of its steps.
    /// - Parameter variables: nil if the server is down.
    package func recordState(_ variables: @escaping (_ server: Int) -> [(name: String, value: RecordValue)]?) {
        guard let recorder = world.recorder else { return }
        let observer = StateObserver { [numbers] server in recorder.look(at: numbers[server], variables(server) ?? []) }
        observeLifecycle(by: observer)
        observeSteps(by: observer)
    }
}

private final class StateObserver: LifecycleObserver, StepObserver {
    private let record: (_ server: Int) -> Void

    init(_ record: @escaping (_ server: Int) -> Void) { self.record = record }

    func serverDidStart(_ server: Int, isRestart: Bool) { record(server) }
    func serverDidStep(_ server: Int, isIsolated: Bool) { record(server) }
}
